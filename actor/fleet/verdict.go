package fleet

import (
	"errors"
	"fmt"

	"github.com/quorate/quorate/actor/fleet/internal/replies"
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/internal/runlog"
	"github.com/quorate/quorate/internal/strictjson"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// This file is the stored format of replies.

// verdict is the name of a reply's only member.
type verdict string

const (
	callReplied   verdict = "value"
	callRejected  verdict = "rejected" // with a RejectedError
	callFailed    verdict = "failed"   // with the error's text
	callHandled   verdict = "handled"  // by a handler that does not reply
	callEnded     verdict = "ended"    // with the error of a workflow's run
	callStrayed   verdict = "stray"
	callDiscarded verdict = "discarded"
)

// encode returns the reply to a call.
func (v verdict) encode(e *store.Event, value any) (store.Reply, error) {
	data, err := v.with(value)
	return store.Reply{CallID: record.CallID(e), Expires: record.ReplyExpiry(e), Data: data}, err
}

// with returns the data of a reply.
func (v verdict) with(value any) (data store.Object, err error) {
	text, err := strictjson.Marshal(value)
	if len(text) > replies.MaxSize {
		err = fmt.Errorf("%w: %d bytes, and the limit is %d", store.ErrTooLarge, len(text), replies.MaxSize)
	}
	if err == nil {
		data, err = store.ParseObject(`{"` + string(v) + `":` + text + `}`)
	}
	if err != nil {
		return data, Permanent(fmt.Errorf("the reply: %w", err))
	}
	return data, nil
}

// to returns a reply that carries nothing but the verdict.
func (v verdict) to(e *store.Event) store.Reply {
	r, _ := v.encode(e, true) // which always fits
	return r
}

// decode sets reply, or returns the call's error.
func (v verdict) decode(text string, reply any) (known bool, err error) {
	switch v {
	case callReplied:
		if err := strictjson.Unmarshal(text, reply); err != nil {
			return true, withOutcome(fmt.Errorf("the reply does not fit the caller's type: %w", err), engine.ErrApplied)
		}
		return true, nil
	case callHandled:
		if _, empty := reply.(*struct{}); !empty {
			return true, withOutcome(errors.New("the handler does not reply: it was not set with OnCall"), engine.ErrApplied)
		}
		return true, nil
	case callRejected:
		rejected := new(RejectedError)
		err := strictjson.Unmarshal(text, rejected)
		return err == nil, withOutcome(rejected, engine.ErrNotApplied)
	case callFailed:
		var why string
		err := strictjson.Unmarshal(text, &why)
		return err == nil, withOutcome(fmt.Errorf("%w: %s", ErrFailed, why), engine.ErrApplied)
	case callEnded:
		why := new(runlog.Error)
		err := strictjson.Unmarshal(text, why)
		return err == nil, withOutcome(fmt.Errorf("%w: %w", ErrFailed, why), engine.ErrApplied)
	case callStrayed:
		return true, withOutcome(ErrStray, engine.ErrNotApplied)
	case callDiscarded:
		return true, withOutcome(ErrDiscarded, engine.ErrNotApplied)
	}
	return false, nil
}
