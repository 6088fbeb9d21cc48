package fleet

import "github.com/quorate/quorate/store"

// JobInfo is what [Method.Info] tells of a start that waits, or else of a stored execution.
func (bridge) JobInfo(x *store.Execution, start *store.InboxEntry) JobInfo { return jobInfo(x, start) }
