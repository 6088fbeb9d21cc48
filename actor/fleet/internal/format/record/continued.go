package record

import "github.com/quorate/quorate/store"

// continuedKey is in the History of a run that was restarted after it had continued as new. The run's new journal does
// not show that it had continued.
const continuedKey = "quorate_continued"

// MarkContinued records that the input of a restarted run comes from continuing as new, and not from its first start.
func MarkContinued(x *store.Execution) { _ = x.History.Set(continuedKey, true) }

// IsMarkedContinued reports whether [MarkContinued] was called for a run.
func IsMarkedContinued(x *store.Execution) bool { return x.History.Has(continuedKey) }
