package replies

import (
	"errors"
	"strings"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/store"
)

// A rejection is passing if it says only that the call has come at the wrong time. It is stored as any reply, so that its caller
// finds it, and names its event. A caller who repeats the call with its key, and finds such a rejection of another event, frees the key
// and sends the call again.

// The codes of the rejections of a question that the run does not wait for.
const (
	TooEarly = "too_early"
	TooLate  = "too_late"
)

// passingMember follows the verdict of such a reply.
const passingMember = "passing"

type passing struct{ error }

func (p passing) Unwrap() error { return p.error }

// Passing marks a rejection as passing.
func Passing(rejection error) error { return passing{rejection} }

// Rejection returns the reply to a call that is rejected. why is the error that stored stands for.
func Rejection(e *store.Event, stored any, why error) (store.Reply, error) {
	r, err := CallRejected.Encode(e, stored)
	if _, passes := errors.AsType[passing](why); passes && err == nil && record.HasKey(e) {
		err = r.Data.Set(passingMember, e.ID)
	}
	return r, err
}

// PassingRejection returns the data of a passing rejection of the call with an event's id.
func PassingRejection(eventID string, stored any) (store.Object, error) {
	data, err := CallRejected.With(stored)
	if err != nil {
		return data, err
	}
	err = data.Set(passingMember, eventID)
	return data, err
}

// isForEarlierTry reports whether a result is the passing rejection of another event with the call's key.
func (c *Call) isForEarlierTry(r Result) bool {
	if c.Event == "" || r.State != Answered || !strings.Contains(r.Text, passingMember) {
		return false
	}
	reply, err := store.ParseObject(r.Text)
	if err != nil {
		return false
	}
	var rejected string
	found, err := reply.Get(passingMember, &rejected)
	return found && err == nil && rejected != c.Event
}

// mustRepeat reports whether a call has to be sent again. Once is enough: any later rejection was decided after the call began.
func (c *Call) mustRepeat(r Result) bool {
	return c.Repeat != nil && c.result.State == Waiting && c.isForEarlierTry(r)
}
