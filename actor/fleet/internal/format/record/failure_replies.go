package record

import (
	"time"

	"github.com/quorate/quorate/store"
)

// A call with a key gets the same reply for a day. But the failure of a run is not final, since an operator may mend or
// restart the run. A failed run therefore records the calls with a key to which it has replied.

const (
	failureRepliesKey = "quorate_told" // in History: those calls, with the expiry of their replies in milliseconds since 1970
	maxFailureReplies = 1000
)

// RememberFailureReplies records the replies that report a run's failure, and reports whether it has recorded any. It
// omits replies that expire too soon to belong to a call with a key.
func RememberFailureReplies(x *store.Execution, replies []store.Reply) (recorded bool) {
	if x.Status != store.StatusFailed || x.ParentID != "" || !IsRun(x) {
		return false
	}
	all := FailureReplies(x)
	for _, r := range replies {
		if len(all) < maxFailureReplies && time.Until(r.Expires) > ReplyLife {
			all[r.CallID], recorded = r.Expires.UnixMilli(), true
		}
	}
	if recorded {
		_ = x.History.Set(failureRepliesKey, all)
	}
	return recorded
}

// FailureReplies returns the expiries of the replies that [RememberFailureReplies] has recorded, by call id.
func FailureReplies(x *store.Execution) map[string]int64 {
	all := get[map[string]int64](x.History, failureRepliesKey)
	if all == nil {
		return make(map[string]int64)
	}
	return all
}

// AwaitAgain makes the calls from [FailureReplies] wait for the next end of the run.
func AwaitAgain(x *store.Execution, calls map[string]int64) error {
	x.History.Delete(failureRepliesKey)
	if len(calls) == 0 {
		return nil
	}
	all := TakeCallers(x)
	if all == nil {
		all = make(Callers)
	}
	for id, expires := range calls {
		all[CallerPrefix+id] = expires + 1 // the next reply must be another row, even in the commit that removes this one
	}
	return SetCallers(x, all)
}
