//go:build extra

package datatest

import (
	"errors"
	"testing"

	"github.com/quorate/quorate/actor/fleet/internal/data/replies"
	"github.com/quorate/quorate/store"
)

func TestACallThatMayBeRefusedGetsNoReplyIfItsSendFails(t *testing.T) {
	for mayBeRefused, want := range map[bool]replies.State{false: replies.Answered, true: replies.Aborted} {
		var hub replies.Hub
		c := &replies.Call{ID: "key", MayBeRefused: mayBeRefused}
		hub.Add(nil, c)
		hub.Deliver([]store.Reply{{CallID: "key"}})
		hub.Abort(c, errors.New("the store is overloaded"))
		if got := c.Result().State; got != want {
			t.Errorf("with MayBeRefused=%t the state is %d, want %d", mayBeRefused, got, want)
		}
	}
}
