package replies

import (
	"fmt"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/internal/json/statejson"
	"github.com/quorate/quorate/internal/json/strictjson"
	"github.com/quorate/quorate/store"
)

// Verdict is the name of the member of a stored reply that says how the call has ended.
type Verdict string

// The verdicts.
const (
	CallReplied   Verdict = "value"
	CallRejected  Verdict = "rejected" // with a RejectedError
	CallFailed    Verdict = "failed"   // with the error's text
	CallHandled   Verdict = "handled"  // by a handler that does not reply
	CallEnded     Verdict = "ended"    // with the error of a workflow's run
	CallStrayed   Verdict = "stray"
	CallDiscarded Verdict = "discarded"
)

// Encode returns the reply to a call.
func (v Verdict) Encode(e *store.Event, value any) (store.Reply, error) {
	data, err := v.With(value)
	return store.Reply{CallID: record.CallID(e), Expires: record.ReplyExpiry(e), Data: data}, err
}

// With returns the data of a reply.
func (v Verdict) With(value any) (data store.Object, err error) {
	text, err := strictjson.Marshal(value)
	if len(text) > MaxSize {
		err = fmt.Errorf("%w: %d bytes, and the limit is %d", store.ErrTooLarge, len(text), MaxSize)
	}
	if err == nil {
		data, err = store.ParseObject(`{"` + string(v) + `":` + text + `}`)
	}
	if err != nil {
		return data, fault.Permanent(fmt.Errorf("the reply: %w", err))
	}
	return data, nil
}

// To returns a reply that carries nothing but the verdict.
func (v Verdict) To(e *store.Event) store.Reply {
	r, _ := v.Encode(e, true) // which always fits
	return r
}

// shapeKey follows the value of a reply that a struct has written.
const shapeKey = "shape"

// SetShape adds the shape of its value to the data of a reply.
func SetShape(data *store.Object, shape statejson.Shape) {
	if shape != "" {
		_ = data.Set(shapeKey, string(shape))
	}
}

// ShapeIn returns what [SetShape] has added to the data of a reply, or "".
func ShapeIn(data store.Object) (shape statejson.Shape) {
	if data.Has(shapeKey) {
		_, _ = data.Get(shapeKey, &shape) // A broken mark counts as none.
	}
	return shape
}
