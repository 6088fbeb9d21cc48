package record

import (
	"time"

	"github.com/quorate/quorate/store"
)

// A call with a key gets the same reply for a day. The failure of a run is no lasting reply, since an operator may mend
// or restart the run. So a failed run remembers the calls with a key that it has told.

const (
	told    = "quorate_told" // in History: such calls, with the expiry of their replies in milliseconds since 1970
	maxTold = 1000
)

// RememberFailureReplies remembers the replies that tell of a run's failure, and reports whether any is new. It leaves
// out those that expire too soon to be of a call with a key.
func RememberFailureReplies(x *store.Execution, replies []store.Reply) (noted bool) {
	if x.Status != store.StatusFailed || x.ParentID != "" || !IsRun(x) {
		return false
	}
	all := Told(x)
	for _, r := range replies {
		if len(all) < maxTold && time.Until(r.Expires) > ReplyLife {
			all[r.CallID], noted = r.Expires.UnixMilli(), true
		}
	}
	if noted {
		_ = x.History.Set(told, all)
	}
	return noted
}

// Told returns the expiries of those replies, by the ids of their calls.
func Told(x *store.Execution) map[string]int64 {
	all := get[map[string]int64](x.History, told)
	if all == nil {
		return make(map[string]int64)
	}
	return all
}

// AwaitAgain lets the calls that were told wait for the next end of a run.
func AwaitAgain(x *store.Execution, calls map[string]int64) error {
	x.History.Delete(told)
	if len(calls) == 0 {
		return nil
	}
	all := TakeCallers(x)
	if all == nil {
		all = make(Callers)
	}
	for id, expires := range calls {
		all[CallerPrefix+id] = expires + 1 // the next reply is another row, even in the commit that removes the last
	}
	return SetCallers(x, all)
}
