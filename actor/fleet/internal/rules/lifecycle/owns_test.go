package lifecycle

import (
	"testing"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/store"
)

func TestEventsForRecords(t *testing.T) {
	job, workflow := Rules{Name: "d", Job: true, Reuse: true}, Rules{Name: "d", Workflow: true}
	handlers, reusing := Rules{Name: "d"}, Rules{Name: "d", Reuse: true}
	for _, c := range []struct {
		name   string
		rules  Rules
		status store.Status
		e      *store.InboxEntry
		want   Verdict
	}{
		{"a job", job, store.StatusPending, start(1), Foreign},
		{"a job after the record's end", job, store.StatusDone, start(1), Foreign},
		{"a request to cancel", job, store.StatusPending, event(record.CancelKind, 1, urgent), Foreign},
		{"a wake-up", job, store.StatusDone, event(record.WakeKind, 1), Ignore},
		{"a run", workflow, store.StatusPending, start(1), Foreign},
		{"a message", workflow, store.StatusRunning, event("pay", 1), Foreign},
		{"handlers", handlers, store.StatusPending, event("pay", 1), Handle},
		{"handlers after the end", handlers, store.StatusDone, event("pay", 1), Stray},
		{"handlers with reuse", reusing, store.StatusPending, event("pay", 1), Handle},
		{"handlers with reuse after the end", reusing, store.StatusDone, event("pay", 1), Foreign},
	} {
		x := &store.Execution{ID: "x", DefinitionID: "d", Status: c.status, Version: 1}
		if got := c.rules.Decide(x, false, nil, c.e); got != c.want {
			t.Errorf("%s: %s, want %s", c.name, got, c.want)
		}
		if c.rules.Restarts(x, c.e) || c.rules.NeedsReuseMark(x, false) {
			t.Errorf("%s: the record's id is reused", c.name)
		}
	}
}
