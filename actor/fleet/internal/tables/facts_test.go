//go:build extra

package tables_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/sql/facts"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// mimic makes the texts and values of a user who has all our words.
type mimic struct{ *rand.Rand }

func oneOf[T any](m mimic, all ...T) T { return all[m.IntN(len(all))] }

func (m mimic) sometimes() bool { return m.IntN(3) == 0 }

// note returns a true one: fresh, lapsed, hung, or of release 0.3.
func (m mimic) note() string {
	note := inboxrow.Note(time.Now(), 1+m.IntN(999), oneOf(m, "web-1", "on", "", "ü"))
	return oneOf(m, inboxrow.Vouched(note, time.Now()), inboxrow.Vouched(note, time.Now().Add(-time.Hour)), inboxrow.Hung(note), note)
}

func (m mimic) text() string {
	var text string
	for range 1 + m.IntN(3) {
		text += oneOf(m, "", "", "\n", " ", "é") + oneOf(m, "running since 10:00 in process 12 on web-1", m.note(), strings.ToUpper(m.note()),
			strings.Replace(m.note(), " on ", "x on ", 1), ",hung", inboxrow.Until(time.Now().Add(time.Hour)), "/a;is=retrying;since=1;v=1", ";v=1",
			`"quorate_workflow":`, `,"kind":"start",`, "start", "100%_")
	}
	return text
}

func (m mimic) members(depth int) map[string]any {
	members := make(map[string]any)
	for range m.IntN(4) {
		key := oneOf(m, inboxrow.RunHeader, inboxrow.Reusable, inboxrow.HaltedBy, inboxrow.Withdrawn, inboxrow.LastFailure, "history", "context", "kind", "a")
		members[key] = oneOf[any](m, true, 1_000_000, "start", struct{}{}, m.text())
		if depth > 0 && m.sometimes() {
			members[key] = m.members(depth - 1)
		}
	}
	return members
}

func (m mimic) object() store.Object {
	o, _ := store.NewObject(m.members(2)) // maps of such values always encode
	return o
}

// execution returns one that has some of the facts, and users' words wherever those can stand.
func (m mimic) execution(t *testing.T, id string) *store.Execution {
	x := record.New("j", id)
	x.Context = m.object()
	if m.IntN(3) == 0 { // as in a record
		x.CreatedAt = time.Time{}
	}
	if m.sometimes() {
		x.ParentID = oneOf(m, "p", "a;is=retrying;b;v=1")
	}
	if m.IntN(2) == 0 {
		harness.Must(t, record.SetRunHeader(x, m.object()))
		x.Version = oneOf[int64](m, 0, 0, 10) // the position is void unless the version is right
		record.SetPosition(x, record.Position{Step: m.text(), State: oneOf(m, record.StepRetrying, record.StepHung, record.StepRunning), Error: m.text()})
		x.Version = 0
	}
	if m.sometimes() {
		record.MarkReusable(x)
	}
	if m.sometimes() {
		record.CancelEventsUpTo(x, oneOf[int64](m, 0, 1_000_000))
	}
	if m.sometimes() {
		record.LeaveToOnFailure(x)
	}
	switch m.IntN(6) {
	case 0:
		record.Suspend(x)
	case 1:
		record.Halt(x, &store.InboxEntry{}, m.text())
	case 2, 3:
		record.End(x, oneOf(m, store.StatusDone, store.StatusFailed, store.StatusCancelled), m.text(), m.text())
		record.KeepJob(x, record.JobEnd{Start: &store.Event{Data: m.object()}, Errors: []string{m.text()}}, 1<<20)
	}
	return x
}

// event returns the statement that inserts one. Its error is as any release may have left it.
func (m mimic) event(t *testing.T, id string) engine.Statement {
	kind, _ := json.Marshal(oneOf(m, "start", "start", "other", "Start", m.text()))
	key, _ := json.Marshal(id + oneOf(m, "", "{", m.text()))
	data := oneOf(m, m.object().Raw(), `{"a":1,"kind":"start","b":2}`)
	event := fmt.Sprintf(oneOf(m, `{"id":%s,"kind":%s,"data":%s}`, `{"id":%[1]s,"data":%[3]s,"kind":%[2]s}`, `{ "data": %[3]s, "kind": %[2]s, "id": %[1]s }`), key, kind, data)
	if !json.Valid([]byte(event)) {
		t.Fatal(event)
	}
	text := m.text()
	stored := oneOf(m, engine.Value{}, engine.Text(text), engine.Text(text), engine.Text(inboxrow.WithNote(inboxrow.Failure(text), m.note())), engine.Text(m.note()))
	rarely := func(n int64) engine.Value { return engine.Int(oneOf(m, 0, 0, 0, n)) }
	later := time.Now().Add(farAhead).UnixMilli()
	return engine.Statement{
		SQL:  `INSERT INTO quorate_inbox(definition_id,execution_id,slot,event,error,attempts,parked,due,retry_at,exhausted_after) VALUES('j',?,?,?,?,?,?,?,?,?)`,
		Args: []engine.Value{engine.Text(id), engine.Int(store.Slot("j", id)), engine.Text(event), stored, rarely(2), rarely(1), rarely(later), rarely(later), rarely(1)},
	}
}

// agree checks that a condition selects the rows of which a fact holds in Go, that NOT selects the others, and that both occur.
func (w *world) agree(fact, idFrom, condition string, ids []string, holds func(id string) bool) {
	w.Helper()
	for _, want := range []bool{true, false} {
		where := map[bool]string{true: ` (`, false: ` NOT (`}[want] + condition + `)`
		got := w.column(`SELECT ` + idFrom + where)
		for _, id := range ids {
			if slices.Contains(got, id) != (holds(id) == want) {
				w.Errorf("%s: in Go it is %t of %s, and SQL disagrees", fact, holds(id), id)
			}
		}
		if len(got) == 0 {
			w.Errorf("%s: it is %t of no row", fact, want)
		}
	}
}

func TestEachFactIsTheSameInGoAndInSQL(t *testing.T) {
	rows := testkit.Size(300, 900)
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		w, m := newWorld(t, eng), mimic{rand.New(rand.NewPCG(1, 2))}
		s, d, now := w.op.Store().Sync(), eng.Traits().Dialect, time.Now()
		var ids, storedIDs []string
		var inserts []engine.Statement
		stored := make(map[string]*store.Execution)
		for i := range rows {
			id := fmt.Sprint("x/", i)
			ids, inserts = append(ids, id), append(inserts, m.event(t, id))
			if i%3 > 0 {
				_, err := s.Save(w.ctx, m.execution(t, id))
				w.ok(err)
				stored[id], err = s.Load(w.ctx, id)
				w.ok(err)
				storedIDs = append(storedIDs, id)
			}
		}
		_, err := eng.Exec(w.ctx, inserts)
		w.ok(err)
		events := make(map[string]*store.InboxEntry)
		for _, parked := range []bool{false, true} {
			entries, err := s.Inbox(w.ctx, store.InboxQuery{Parked: parked, Limit: rows})
			w.ok(err)
			for _, e := range entries {
				w.ok(e.Err)
				events[e.ExecutionID] = &e
			}
		}

		ofExecution := func(fact, condition string, holds func(*store.Execution) bool) {
			t.Helper()
			w.agree(fact, `e.id AS id FROM executions e WHERE`, condition, storedIDs, func(id string) bool { return holds(stored[id]) })
		}
		const isUnderWay = `rtrim(e.quorate_list,'+')='RUNNING' AND `
		ofExecution("finished", facts.SQLIsFinished("e"), func(x *store.Execution) bool { return x.Status.Finished() })
		ofExecution("run", facts.SQLIsRun(d, "e"), record.IsRun)
		ofExecution("reusable", facts.SQLIsReusable(d, "e"), record.IsReusable)
		ofExecution("halted", facts.SQLIsHalted(d, "e"), func(x *store.Execution) bool { return record.PhaseOf(x) == record.Halted })
		ofExecution("has withdrawn", facts.SQLHasWithdrawn(d, "e"), record.CancelledEventsUpTo.In)
		ofExecution("current", isUnderWay+facts.SQLIsCurrent(d, "e"), func(x *store.Execution) bool {
			return x.Status == store.StatusRunning && facts.IsCurrent(x.ActivePath, x.Version)
		})
		ofExecution("retrying", isUnderWay+facts.SQLIsRetrying(d, "e"), func(x *store.Execution) bool { return record.PositionIn(x).State == record.StepRetrying })
		ofExecution("may be a job or run", facts.SQLMayBeJobOrRun(d, "e"), record.MayBeJobOrRun)
		ofExecution("may be of handlers", facts.SQLMayBeOfHandlers(d, "e"), record.MayBeOfHandlers)
		ofExecution("may be a job", facts.SQLMayBeJob(d, "e"), func(x *store.Execution) bool {
			return record.IsReusable(x) || x.Status == store.StatusCancelled && x.Context.Len() == 0
		})

		ofEvent := func(fact, condition string, holds func(*store.InboxEntry) bool) {
			t.Helper()
			w.agree(fact, `q.execution_id AS id FROM quorate_inbox q WHERE`, condition, ids, func(id string) bool { return holds(events[id]) })
		}
		until := `'` + inboxrow.Until(now) + `'`
		ofEvent("start", facts.SQLIsStart(d, "q"), func(e *store.InboxEntry) bool { return facts.IsStart(e.Event.Kind) })
		ofEvent("running", facts.SQLIsRunning(d, "q", until), func(e *store.InboxEntry) bool { return facts.IsRunning(e.Error, now) })
		ofEvent("vouched for", facts.SQLIsVouchedFor(d, "q", until), func(e *store.InboxEntry) bool {
			_, note := inboxrow.SplitNote(e.Error)
			return inboxrow.HasUntil(note) && facts.IsRunning(e.Error, now)
		})
		ofEvent("hung", facts.SQLIsHung(d, "q"), func(e *store.InboxEntry) bool { return facts.IsHung(e.Error) })
		ofEvent("withdrawn", facts.SQLIsWithdrawn(d, "q"), func(e *store.InboxEntry) bool {
			return stored[e.ExecutionID] != nil && record.IsCancelledEvent(stored[e.ExecutionID], e)
		})

		split, err := query.Rows(w.ctx, s, "notes", `SELECT execution_id AS id,`+inboxrow.SQLWithoutNote(d, "error")+` AS failure,`+inboxrow.SQLNote(d, "error")+` AS note FROM quorate_inbox`)
		w.ok(err)
		for _, row := range split {
			e := events[row.Text(0)]
			if failure, note := inboxrow.SplitNote(e.Error); row.Text(1) != failure || row.Text(2) != note {
				t.Errorf("SQL splits %q into %q and %q", e.Error, row.Text(1), row.Text(2))
			}
		}
		states, err := jobrows.StatesAt(w.ctx, s, ids)
		w.ok(err)
		seen := make(map[jobrows.State]bool)
		for id, got := range states {
			seen[got[0]] = true
			if want := lifecycle.StateOfJob(stored[id], events[id], now); got[0] != want {
				t.Errorf("%s is %s in Go, and %s in SQL", id, want, got)
			}
		}
		if len(seen) != 5 || len(split) != rows {
			t.Errorf("%d rows had the states %v", len(split), seen)
		}
	})
}
