package fleet

import (
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/store"
)

// Priority gives an event a priority from 0 to 4 in place of its definition's: see [WithPriority]. It holds for
// workers and for the permits of limits, also after a delay or a failed attempt. The events of one id keep their order, so
// those that wait before it are taken along. A workflow's run keeps the priority of its start, and gives it to
// the children and calls that it starts, and to their answers. A message to the run that has none gets the run's once
// it has waited for half a second. Any other number fails the send with [store.ErrInvalid].
//
// A process holds about 100,000 executions of a definition that only wait for a worker. Of a larger backlog it reads ahead
// only what was sent with a priority above 0 and cannot overtake an event of its id: jobs, and the starts of runs that
// [Method.Enqueue] has made without [At]. Other events count from when they have been read, also the answers to such a run.
// A worker of release 0.5 ignores the option.
func Priority(n int) SendOption {
	return func(s *sending) {
		priority := record.NewPriority(n)
		if priority == 0 {
			s.invalid = &store.InvalidError{Field: "Priority", Reason: "is not within 0 to 4"}
		}
		record.SetPriority(&s.Event, priority)
	}
}
