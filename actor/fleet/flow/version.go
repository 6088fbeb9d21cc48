package flow

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/executor/turn"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// WithVersion lets a workflow's code change while runs are in flight. A run gets the version current when it starts, is
// restarted or continues as new, and keeps it: see [Run.Version]. The code also serves runs of the other versions.
// Runs that began without this option have version 0. For [Define], which panics if a number is negative or repeated.
//
//	flow.WithVersion(1, 0) // the first version of a workflow that has runs already
//	flow.WithVersion(2, 1) // new runs get 2, and those of 1 go on
//	flow.WithVersion(1, 2) // 2 is deployed, but not switched on yet
//
// A process leaves a run to others if it does not serve the run's version. So it does if its function would begin a
// step, wait, return or panic before it has come to all that the run has stored, as after a change without a new
// version. The run then waits unharmed for code that fits, and so does a request to cancel it. [fleet.Fleet.Status]
// reports such runs, and [fleet.Fleet.Terminate] ends one.
//
// So each replay has to come to the same steps in the same order: sort the keys of a map before you loop over it.
//
// A worker never calls the function of a run with a version above 0 on invented results. Such a run differs from one
// of version 0 in these ways too:
//
//   - If it fails or is cancelled, it withdraws each [Call] that has no reply yet. Send a notice that must arrive
//     in any case with [fleet.SendTo] in a step.
//   - The call of a [Question] waits for as long as the function waits for a step.
//   - It is parked if a deferred call begins a step during a panic, even one that this call has recovered.
func WithVersion(current int, others ...int) fleet.Option {
	versions := append([]int{current}, others...)
	return turn.Option[fleet.Option](func(s *turn.Settings) { s.Versions = versions })
}

// Version returns the version with which the run has started, was restarted or has continued as new: see [WithVersion].
func (r *Run) Version() int { return r.m.header.Version }

func (w *workflow) currentVersion() int { return w.Versions[0] }

func (m *machine) hasVersion() bool { return m.header.Version != 0 }

// checkVersion returns an error unless the code serves a run's version.
func (w *workflow) checkVersion(version int) error {
	if slices.Contains(w.Versions, version) {
		return nil
	}
	var served strings.Builder
	for _, v := range w.Versions {
		fmt.Fprintf(&served, "%d, ", v)
	}
	return fmt.Errorf("%w: version %d is not served; deploy its code with flow.WithVersion(%s%[2]d)", record.ErrOtherVersion, version, served.String())
}

// begin gives an empty journal its first entries.
func (l *journal) begin(version int, input json.RawMessage, digest string) {
	l.succeed(l.add(&runlog.Entry{Kind: runlog.Input, Digest: digest}), input)
	if version != 0 {
		for _, e := range runlog.NewFence() {
			l.set(l.add(e), runlog.Done)
		}
	}
}
