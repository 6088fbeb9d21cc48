package process

import (
	"context"
	"fmt"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/json/jsontext"
	"github.com/quorate/quorate/store"
)

// maxValues is the maximum size in bytes of one event's values, as a JSON object.
const maxValues = 4 << 10

// carried holds the values for the events that are sent under a context.
type carried struct {
	values store.Object
	err    error // why a value was refused
}

type carriedKey struct{}

// WithValues returns a context with these values in place of all others.
func WithValues(ctx context.Context, values store.Object) context.Context {
	return context.WithValue(ctx, carriedKey{}, carried{values: values})
}

// ValuesIn returns the values of a context, and an error if [Carry] has refused one.
func ValuesIn(ctx context.Context) (store.Object, error) {
	c, _ := ctx.Value(carriedKey{}).(carried)
	return c.values, c.err
}

// Carry is fleet.Carry.
func Carry(ctx context.Context, name, value string) context.Context {
	values, err := ValuesIn(ctx)
	if err != nil {
		return ctx
	}
	next, field := values, func() string { return fmt.Sprintf("the carried value %.100q", name) }
	switch {
	case name == "":
		err = &store.InvalidError{Field: field(), Reason: "has no name"}
	case value == "":
		next.Delete(name)
	case next.Set(name, value) != nil:
		err = &store.InvalidError{Field: field(), Reason: "is not UTF-8"}
	case len(next.Raw()) > maxValues:
		err = &store.InvalidError{Field: field(), Reason: fmt.Sprintf("makes all values %d bytes, above the limit of %d", len(next.Raw()), maxValues), TooLarge: true}
	}
	if err != nil {
		return context.WithValue(ctx, carriedKey{}, carried{values, err})
	}
	return WithValues(ctx, next)
}

// Carried is fleet.Carried.
func Carried(ctx context.Context, name string) (value string) {
	values, _ := ValuesIn(ctx)
	for key, text := range jsontext.Parts(values.Raw()) { // Get would allocate
		if jsontext.Is(key, name) && text[0] == '"' {
			value = jsontext.Unquote(text)
		}
	}
	return value
}

// Complete gives an event of the application what its context carries, and checks its options.
func (p *Process) Complete(ctx context.Context, s *store.Send) error {
	p.Trace(ctx, &s.Event)
	values, err := ValuesIn(ctx)
	record.SetValues(&s.Event, values)
	if err == nil && record.IsUnique(&s.Event) {
		return p.completeUnique(s)
	}
	return err
}
