package flow

import (
	"fmt"
	"slices"
	"strings"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/executor/turn"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// WithVersion lets a workflow's code change while runs are in flight. The argument current is the version for new
// runs. The argument others lists any additional versions whose runs this code can execute. The code is said to
// "serve" all of these versions. A run gets the current version when a worker starts it, and when it is restarted or
// continues as new. Use [Run.Version] to branch on a run's version. Without this option, a workflow has
// version 0. [Define] panics if a version is negative or repeated.
//
//	flow.WithVersion(1, 0) // the first change of a workflow that has runs
//	flow.WithVersion(2, 1) // new runs get version 2, and runs of version 1 continue
//	flow.WithVersion(1, 2) // version 2 is deployed, but not switched on yet
//
// All versions share the input type, and a run of any version may get its input from an older or newer sender. So
// never change what an input field means. Add a field instead, and deploy the workers before the senders.
//
// If a process does not list a run's version in WithVersion, it leaves the run for other processes to execute. It
// does the same if its code does not match the journal: that is, if the function would start a step, wait, return or
// panic before reaching all stored steps. The run then waits unharmed for matching code, even if you cancel the run.
// [fleet.Fleet.Status] reports such runs, and [fleet.Fleet.Terminate] ends them.
func WithVersion(current int, others ...int) fleet.Option {
	versions := append([]int{current}, others...)
	return turn.Option[fleet.Option](func(s *turn.Settings) { s.Versions = versions })
}

// Version returns the run's version (see [WithVersion]). The version is assigned when the run starts, and again when
// it is restarted or continues as new.
func (r *Run) Version() int { return r.m.header.Version }

// setVersion gives the header of a new journal the current version.
func (w *workflow) setVersion(h *runlog.Header) {
	h.Version = w.Versions[0]
	h.IsLenient = w.Lenient && h.Version == 0
}

// isLenient reports whether the run follows the rules in guess.go instead of the rules in strict.go.
func (m *machine) isLenient() bool { return m.header.IsLenient }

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

// begin gives an empty journal its first entry.
func (l *journal) begin(input turn.Input, digest string) {
	l.succeed(l.add(&runlog.Entry{Kind: runlog.Input, Digest: digest, Shape: input.Shape}), input.JSON)
}
