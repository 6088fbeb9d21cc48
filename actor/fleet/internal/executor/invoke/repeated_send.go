package invoke

import (
	"context"

	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
)

// What code sends apart from its commit stays if its attempt fails, and the next attempt sends it again.

// NoteSend tells the code that ctx belongs to, if any, of such a send to a definition, which has no key against repetitions.
func NoteSend(ctx context.Context, definition string) {
	c := CodeOf(ctx)
	if c == nil || c.memoOf(ctx) != nil { // the next attempt skips the function of a Memo
		return
	}
	c.sentTo.Store(new(definition))
}

// watchSends calls the application's code, and warns if that fails after such a send. Sends are meant for each attempt if
// they are a middleware's, or if the code asks to run again.
func (c *Code) callAndWarnOfSends(ctx context.Context, do Func) (err error) {
	c.sentTo.Store(nil)
	err = fault.ErrExited // unless it returns
	defer func() {
		to, t := c.sentTo.Load(), c.Call.task
		if to == nil || err == nil || fault.IsAgain(err) || t.Process.Rejected(err) != nil {
			return
		}
		t.Process.WarnOfMistake(t.Scheduled.Definition, t.ID,
			"fleet: an attempt has failed after Enqueue or Send, which each retry repeats; use fleet.EnqueueTo or fleet.SendTo, or give the send a Once key",
			"to", *to)
	}()
	return do(ctx, c.step)
}
