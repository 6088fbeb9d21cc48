package flow

import (
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/executor/turn"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// ContinueAsNew returns an error that the workflow's function must return. The run then finishes its work as if it
// had succeeded, including the steps of [Run.Finally]. After that, the function starts again with the given input, an
// empty journal and new idempotency keys. This keeps an endless loop within [WithJournalLimit], and keeps its replays
// short. The run moves to the current version ([WithVersion]), so that version must understand the input.
//
// After ContinueAsNew, the run keeps its id, parent, waiting callers, labels, status and unreceived messages. Its
// running children continue, but it can no longer await them. Its compensations are dropped. A cancelled run does not
// start again, and ends as cancelled.
func (r *Run) ContinueAsNew(in any) error {
	input, err := encodeAny(in)
	if err == nil {
		err = r.m.accepts(turn.Input{JSON: input})
	}
	// A closing run does not continue, so a bad input must not park it.
	if !r.dry && !r.m.isClosing() {
		r.require("the next input of", r.m.name, err)
	}
	return continuation{turn.Input{JSON: input, Shape: record.ShapeOf(in)}}
}

// continuation is the error that carries the next input from the function to [Run.call].
type continuation struct{ input turn.Input }

func (continuation) Error() string { return "the run continues as new" }

// continueAsNew ends the turn with a new journal, which holds only the next input and the unread messages. The run's
// timer is set to now, and starts the next turn.
func (m *machine) continueAsNew() error {
	// Store the outcomes of steps first. The commit with the new journal lacks them, so they would be lost if that
	// commit were refused.
	if err := m.saveOutcomes(); err != nil {
		return err
	}
	m.voidEndedSteps()
	old, next := m.lastHeader(), newJournal(nil)
	// The new input keeps the digest of the run's first input, with which later starts are compared.
	next.begin(*m.run.next, runlog.StartDigest(m.log.entries[0]))
	// The run's clock must not go backwards, even if an earlier worker's clock was ahead.
	next.entries[0].Ended = max(next.entries[0].Ended, m.run.clock.now)
	for _, e := range m.log.entries {
		if e.Kind == runlog.Message && e.Open() {
			next.add(new(*e))
		}
	}
	// The key prefix is derived from Start. Using the old prefix as Start gives the new journal its own keys.
	h := runlog.Header{Start: strings.TrimSuffix(m.keyPrefix, "/"), Entries: len(next.entries), Wake: time.Now().UnixMicro()}
	m.setVersion(&h)
	h.Mail, h.EventInProgress, h.Position = old.Mail, old.EventInProgress, old.Position
	// This machine still has the old journal. Clearing the stamp prevents it from staying in memory.
	m.header.Stamp = ""
	return m.turn.Journal.Continue(h, next.takeChanged())
}
