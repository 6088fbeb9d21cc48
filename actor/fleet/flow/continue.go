package flow

import (
	"encoding/json"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/format/runlog"
)

// ContinueAsNew returns an error for the workflow's function to return. The run then ends its work as if it had
// succeeded, with the steps of [Run.Finally], and its function begins again with this input, an empty journal and new keys.
// So a loop without end stays within [WithJournalLimit], and its replays stay short.
//
// It is still the same run: it keeps its id, parent, callers, labels, what it shows, the messages that it has not received,
// and the children that run, which it can no longer await. Its compensations are forgotten. If it was cancelled, it ends so instead.
func (r *Run) ContinueAsNew(in any) error {
	input, err := encodeAny(in)
	if err == nil {
		err = r.m.accepts(input)
	}
	if !r.dry && !r.m.isClosing() {
		r.require("the next input of", r.m.name, err)
	}
	return continuation{input}
}

type continuation struct{ input json.RawMessage }

func (continuation) Error() string { return "the run continues as new" }

// continueAsNew ends the turn with a new journal. The run's timer brings the next one.
func (m *machine) continueAsNew() error {
	if err := m.saveOutcomes(); err != nil { // they could not be kept if the commit were refused
		return err
	}
	m.voidEndedSteps()
	old, next := m.lastHeader(), newJournal(nil)
	next.succeed(next.add(&runlog.Entry{Kind: runlog.Input, Digest: runlog.StartDigest(m.log.entries[0])}), m.run.next)
	for _, e := range m.log.entries {
		if e.Kind == runlog.Message && e.Open() {
			next.add(new(*e))
		}
	}
	h := runlog.Header{Start: strings.TrimSuffix(m.keyPrefix, "/"), Entries: len(next.entries), Wake: time.Now().UnixMicro()}
	h.Mail, h.Holding, h.Position = old.Mail, old.Holding, old.Position
	m.header.Stamp = ""
	return m.turn.Journal.Continue(h, next.takeChanged())
}
