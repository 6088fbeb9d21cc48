package record

import (
	"fmt"
	"reflect"
	"strings"
	"sync"

	"github.com/quorate/quorate/internal/json/statejson"
	"github.com/quorate/quorate/store"
)

// A missing field together with an unknown key looks like a renamed field. But JSON from another service may have both
// and be harmless. An event or state that was encoded from a Go struct is therefore marked as typed. The mark holds the
// struct's [statejson.Shape], so the data and the mark together show the fields of that struct.

// typedKey has the shape, in the Meta of an event or the History of an execution. Releases up to 0.12 did not write it.
const typedKey = "quorate_typed"

// loneMarks has the objects whose only member is a mark, by shape. Such an object is the Meta of most events.
var loneMarks sync.Map // statejson.Shape -> store.Object

func loneMark(shape statejson.Shape) (mark store.Object) {
	if known, ok := loneMarks.Load(shape); ok {
		return known.(store.Object)
	}
	_ = mark.Set(typedKey, string(shape))
	loneMarks.Store(shape, mark)
	return mark
}

// loneShape returns the shape in an object that has no other member. It allocates nothing, because every job pays for it.
func loneShape(o store.Object) (shape statejson.Shape, ok bool) {
	rest, isMark := strings.CutPrefix(o.Raw(), `{"`+typedKey+`":"`)
	text, isLast := strings.CutSuffix(rest, `"}`)
	return statejson.Shape(text), isMark && isLast && !strings.Contains(text, `"`) && !strings.Contains(text, `\`)
}

// shapeIn returns the shape in a Meta or History, or "" if there is none.
func shapeIn(o store.Object) statejson.Shape {
	if shape, ok := loneShape(o); ok {
		return shape
	}
	return statejson.Shape(get[string](o, typedKey))
}

// setShape replaces the shape in a Meta or History. An empty shape removes the mark.
func setShape(o *store.Object, shape statejson.Shape) {
	switch {
	case shape == "":
		o.Delete(typedKey)
	case *o == store.Object{}:
		*o = loneMark(shape)
	case shape != shapeIn(*o):
		_ = o.Set(typedKey, string(shape))
	}
}

// ShapeOf returns the shape of a value's type. It is empty unless the value is or holds a struct whose fields JSON writes.
func ShapeOf(v any) statejson.Shape {
	if v == nil {
		return ""
	}
	return statejson.ShapeOf(reflect.TypeOf(v))
}

// Payload is the data of an event or a state. It is typed if it has a shape.
type Payload struct {
	Data  store.Object
	Shape statejson.Shape
	// Accepted is what operators have accepted for the event whose handler reads the payload.
	Accepted Accepted
}

// PayloadOf returns the payload of an event.
func PayloadOf(e *store.Event) Payload {
	if shape, ok := loneShape(e.Meta); ok {
		return Payload{Data: e.Data, Shape: shape}
	}
	return Payload{e.Data, shapeIn(e.Meta), AcceptedIn(e)}
}

// PackPayload is [Pack] that refuses a value of which JSON would leave out a field.
func PackPayload(v any) (Payload, error) {
	data, err := Pack(v)
	if err == nil {
		err = statejson.CheckSkipped(v)
	}
	return Payload{Data: data, Shape: ShapeOf(v)}, err
}

// NewPayload is [PackPayload] for a value that must encode to an object. A Payload is returned unchanged, and nil
// becomes {}.
func NewPayload(v any) (Payload, error) {
	if p, isEncoded := v.(Payload); isEncoded || v == nil {
		return p, nil
	}
	data, err := store.NewObject(v)
	if err != nil {
		return Payload{}, err
	}
	if err := statejson.CheckSkipped(v); err != nil {
		return Payload{}, &store.InvalidError{Field: "data", Reason: "cannot be encoded: " + err.Error()}
	}
	return Payload{Data: data, Shape: ShapeOf(v)}, nil
}

// PutInto makes p the data of e, whose Kind must already be set. The fleet's own events are never marked as typed.
func (p Payload) PutInto(e *store.Event) {
	e.Data = p.Data
	if p.Shape != "" && !strings.HasPrefix(e.Kind, OwnPrefix) && !strings.HasPrefix(e.Kind, ChildPrefix) {
		setShape(&e.Meta, p.Shape)
	}
}

// CheckNames returns an [ErrOtherInput] if the payload is typed, and [statejson.CheckRenamed] refuses it for t,
// unless an operator has accepted that.
func (p Payload) CheckNames(t reflect.Type) error {
	if p.Shape == "" {
		return nil
	}
	if err := p.Shape.Check(Unpack(p.Data), t); err != nil && !p.Accepted.Covers(err) {
		return fmt.Errorf("%w: %w", ErrOtherInput, err)
	}
	return nil
}

// KeepPayload makes a payload the state of an execution.
func KeepPayload(x *store.Execution, p Payload) {
	x.Context = p.Data
	setShape(&x.History, p.Shape)
}

// KeptPayload returns the payload that [KeepPayload] has stored in x.
func KeptPayload(x *store.Execution) Payload {
	return Payload{Data: x.Context, Shape: shapeIn(x.History)}
}

// Mark is a key of History that holds the shape of a value other than the state. Release 0.13 wrote none.
type Mark string

// The marks.
const (
	ResultMark Mark = "quorate_result_typed"
	ShownMark  Mark = "quorate_shown_typed" // of the value that a run shows
)

// Of returns the shape, or "".
func (m Mark) Of(x *store.Execution) statejson.Shape {
	return statejson.Shape(get[string](x.History, string(m)))
}

// Set replaces the shape. An empty shape removes the mark.
func (m Mark) Set(x *store.Execution, shape statejson.Shape) {
	if shape == "" {
		x.History.Delete(string(m))
	} else {
		_ = x.History.Set(string(m), string(shape))
	}
}

// MarkChildEnd stores the shape of the child's result in the event that reports its end, where [PayloadOf] finds it.
func MarkChildEnd(end *store.Event, result statejson.Shape) { setShape(&end.Meta, result) }
