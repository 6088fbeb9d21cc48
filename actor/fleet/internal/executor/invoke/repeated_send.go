package invoke

import (
	"context"

	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
)

// An event that the application's code sends outside its commit stays sent if the attempt fails, and the retry sends it
// again. That is usually a mistake, so this file warns of it.

// NoteSend records that the code that ctx belongs to has sent an event to definition, outside its commit and without a
// Once key. callAndWarnOfSends warns if that code then fails. NoteSend does nothing if ctx belongs to no such code, or
// to the function of a Memo, which a retry skips once its result is stored.
func NoteSend(ctx context.Context, definition string) {
	c := CodeOf(ctx)
	if c == nil || c.memoOf(ctx) != nil {
		return
	}
	c.sentTo.Store(new(definition))
}

// callAndWarnOfSends calls the application's code, and warns if the code fails after a send that [NoteSend] has
// recorded. It does not warn of a middleware's sends, or if the code asks to run again, because such sends are meant to
// be repeated. Nor does it warn if the code returns fleet.Reject, because a rejected event is not retried.
func (c *Code) callAndWarnOfSends(ctx context.Context, do Func) (err error) {
	c.sentTo.Store(nil)   // Forget the sends of the middleware.
	err = fault.ErrExited // This error stays if the code panics or calls runtime.Goexit.
	defer func() {
		t := c.Call.task
		to := c.sentTo.Load()
		hasFailedAfterSend := to != nil && err != nil
		if !hasFailedAfterSend || fault.IsAgain(err) {
			return
		}
		if isRejection := t.Process.Rejected(err) != nil; isRejection {
			return
		}
		t.Process.WarnOfMistake(t.Scheduled.Definition, t.ID,
			"fleet: an attempt has failed after Enqueue or Send, which each retry repeats; use fleet.EnqueueTo or fleet.SendTo, or give the send a Once key",
			"to", *to)
	}()
	return do(ctx, c.step)
}
