package fleet

import (
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/store"
)

// Priority sets the priority of one job or event, from 0 to 4 (the most urgent), overriding the definition's
// [WithPriority]. Any other number fails the send with [store.ErrInvalid]. The priority applies when waiting
// for a worker or a limit, including after a delay or a failed attempt. Events for one id stay in order, so
// earlier events for that id are expedited too.
//
// A workflow run keeps the priority that it was started with, and passes it to its children, its calls and their
// replies. If a message is sent to the run without a priority, it inherits the run's priority once it has waited for
// half a second.
//
// A process keeps only a part of a large backlog in memory: see [Fleet.Run]. It therefore
// also searches the database for jobs with a priority above 0, and for workflow runs that [Method.Enqueue] started
// with such a priority. The search skips runs that use [At], or both [For] and [WithReuse]. For those runs and all
// other events, including replies to an urgent run, the priority applies only once the process has read that far
// into the backlog.
func Priority(n int) SendOption {
	return func(s *sending) {
		priority := record.NewPriority(n)
		if priority == 0 {
			s.invalid = &store.InvalidError{Field: "Priority", Reason: "is not within 0 to 4"}
		}
		record.SetPriority(&s.Event, priority)
	}
}
