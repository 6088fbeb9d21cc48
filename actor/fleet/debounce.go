package fleet

import (
	"context"
	"fmt"
	"reflect"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/store"
)

// Debounce defines work that runs after a burst of requests has ended. Send payloads to an id with the
// returned method. Once the id has received nothing for the quiet period, your function is called with the last
// payload.
//
// A payload that is sent while or after the debounced function runs starts a new quiet period. If the function has
// failed, the next payload replaces the failed one. [Method.Call] resolves when the quiet period starts, without
// waiting for the function. [WithLimit] limits how often the function runs, not how often you can send.
//
// Debounce accepts the same options as [Define], and panics in the same cases. It also panics if quiet is not
// positive.
func Debounce[In any](f *Fleet, name string, quiet time.Duration, run func(ctx context.Context, last In) error, opts ...Option) *Method[In, struct{}] {
	if quiet <= 0 {
		must("define "+name, &store.InvalidError{Field: "quiet", Reason: "is not positive"})
	}
	mustHaveFunction(name, run != nil)
	d := Define[store.Object](f, name, append([]Option{WithReuse()}, opts...)...)
	OnTimer(d, "quiet", func(ctx context.Context, s *Step[store.Object]) error {
		var last In
		kept := record.KeptPayload(s.to.Commit.Execution)
		kept.Accepted = record.AcceptedIn(&s.to.Event)
		if err := checkNames(kept, &last); err != nil {
			return err
		}
		if err := unpackInput(kept, &last); err != nil {
			return Permanent(fmt.Errorf("the last payload: %w", err))
		}
		s.Finish(record.Done)
		return run(ctx, last)
	})
	return OnCall(d, Start, func(_ context.Context, s *Step[store.Object], in In) (_ struct{}, err error) {
		p := record.PayloadOf(&s.to.Event)
		if p.Accepted != "" && p.Shape.Check(record.Unpack(p.Data), reflect.TypeFor[In]()) != nil { // or the timer would wait too
			p, err = packPayload(in)
		}
		s.State = p.Data
		record.KeepPayload(s.to.Commit.Execution, p)
		s.to.Postpone("quiet", quiet)
		return struct{}{}, err
	}, unwrapped)
}
