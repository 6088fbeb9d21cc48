package record

import "github.com/quorate/quorate/store"

// continued is in the History of a run that was restarted after it had continued as new. Its new journal does not show that.
const continued = "quorate_continued"

// MarkContinued notes that the input of a restarted run is that of a later round.
func MarkContinued(x *store.Execution) { _ = x.History.Set(continued, true) }

// IsMarkedContinued reports whether [MarkContinued] was called for a run.
func IsMarkedContinued(x *store.Execution) bool { return x.History.Has(continued) }
