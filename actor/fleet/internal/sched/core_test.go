package sched

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/sched/feed"
	"github.com/quorate/quorate/actor/fleet/internal/sched/permit"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
)

// rig is a core that owns all slots of its definitions and has read an empty inbox.
type rig struct {
	*Core
	seq  int64
	read *feed.Read // in flight
}

// rows answers every query with the same rows.
type rows []store.InboxEntry

func (rows) Prioritized([]string, time.Time, int) ([]feed.Ref, error) { return nil, nil }
func (rows) Tried([]string) ([]int64, bool, error)                    { return nil, true, nil }
func (rows) PlainStarts([]feed.Ref, int) ([][]int64, error)           { return nil, nil }

func (r rows) Inbox(store.InboxQuery) ([]store.InboxEntry, error) { return r, nil }
func (rows) Now() time.Time                                       { return time.Time{} }
func (rows) Probe(feed.ProbeQuery) (*feed.Probe, error)           { return &feed.Probe{}, nil }

func (r rows) Poll(question *feed.ProbeQuery, q store.InboxQuery) (feed.Page, error) {
	return feed.PollInTwoRequests(r, question, q)
}

func newRig(t *testing.T, workers int, definitions ...Definition) *rig {
	cfg := Defaults()
	cfg.Workers = workers
	r := &rig{Core: New(cfg, definitions)}
	r.Tick(time.Unix(2e9, 0))
	r.Notified(true)
	for _, d := range definitions {
		r.OpenDefinition(d.Name)
		for n := range int64(store.Slots) {
			r.AddSlot(d.Name, store.Slot(d.Name, "")&^0xff|n, func(string) bool { return true }, false)
		}
	}
	for range 20 {
		r.Tick(r.now.Add(10 * time.Millisecond))
		if r.flush(); r.read != nil {
			r.answer()
		}
	}
	t.Cleanup(func() {
		r.flush()
		if err := r.Verify(); err != nil {
			t.Error(err)
		}
	})
	return r
}

func (r *rig) answer(found ...store.InboxEntry) {
	r.ReadDone(r.read.Perform(rows(found)))
	r.read = nil
}

func (r *rig) flush() (started []*Task) {
	effects, _ := r.Flush()
	for _, e := range effects {
		switch e.Action {
		case Start:
			started = append(started, e.Task)
		case Read:
			r.read = e.Read
		}
	}
	return started
}

func event(seq int64, definition, id string) store.InboxEntry {
	return store.InboxEntry{Seq: seq, Send: store.Send{DefinitionID: definition, ExecutionID: id, Event: store.Event{ID: fmt.Sprint(seq)}}}
}

func (r *rig) send(events ...store.InboxEntry) { r.Sent(events) }

// ready makes n mailboxes ready, whose cached states have a priority.
func (r *rig) ready(definition string, priority, n int) {
	for range n {
		r.seq++
		id := fmt.Sprint(r.seq)
		r.send(event(r.seq, definition, id))
		m := r.mailbox(definition, id)
		r.setState(m, unscheduled)
		m.cache.State = &store.Execution{Priority: priority}
		r.updateState(m)
	}
}

func (r *rig) mailbox(definition, id string) *mailbox {
	return r.slots[store.Slot(definition, id)].mailboxes[id]
}

func (r *rig) holds(t *testing.T, want ...int64) {
	t.Helper()
	var got []int64
	for it := range r.mailbox("order", "a").events.All {
		got = append(got, it.Seq)
	}
	if !slices.Equal(got, want) {
		t.Errorf("the mailbox holds %v, want %v", got, want)
	}
}

func share(tasks []*Task, definition string, priority int) (n int) {
	for _, t := range tasks {
		if t.Definition == definition && t.Cache.State.Priority == priority {
			n++
		}
	}
	return n
}

var order, other = Definition{Name: "order"}, Definition{Name: "other"}

func TestDefinitionsTakeTurns(t *testing.T) {
	r := newRig(t, 20, order, other)
	r.ready("order", 0, 500)
	r.ready("other", 0, 10)
	if n := share(r.flush(), "other", 0); n != 10 {
		t.Errorf("the quiet definition had %d of 20 turns", n)
	}
}

func TestPriorities(t *testing.T) {
	for definition, priority := range map[string]int{"order": Priorities - 1, "urgent": 0} {
		r := newRig(t, 100, order, Definition{Name: "urgent", Priority: Priorities - 1})
		r.ready("order", 0, 100)
		r.ready(definition, priority, 100)
		if n := share(r.flush(), definition, priority); n < 60 || n > 97 {
			t.Errorf("urgent executions of %s had %d of 100 turns", definition, n)
		}
	}
}

func TestNoPriorityStarves(t *testing.T) {
	r := newRig(t, 1000, order, other)
	r.ready("order", 0, 100)
	r.ready("order", Priorities-1, 5000)
	r.ready("other", 0, 5000)
	if share(r.flush(), "order", 0) == 0 {
		t.Error("none of 100 calm executions had one of 1000 turns")
	}
}

func TestLimitOfADefinition(t *testing.T) {
	r := newRig(t, 10, Definition{Name: "limited", Workers: 2}, other)
	r.ready("limited", 0, 100)
	r.ready("other", 0, 100)
	if tasks := r.flush(); len(tasks) != 10 || share(tasks, "limited", 0) != 2 {
		t.Errorf("%d tasks, %d of the limited definition", len(tasks), share(tasks, "limited", 0))
	}
}

// Only Workers bounds the handlers, and those that hang do not count.
func TestThousandsOfHandlers(t *testing.T) {
	r := newRig(t, 5000, order)
	r.ready("order", 0, 10_001)
	for range 2 {
		tasks := r.flush()
		if len(tasks) != 5000 {
			t.Fatalf("%d tasks have started", len(tasks))
		}
		for _, task := range tasks {
			r.Begin(task)
			r.Stuck(task)
		}
	}
}

func TestOwnEventsNeedNoReading(t *testing.T) {
	r := newRig(t, 0, order)
	r.send(event(1, "order", "a"), event(2, "order", "a"))
	r.send(event(5, "order", "a"))
	r.send(event(4, "order", "a"))
	r.holds(t, 1, 2)
	r.send(event(3, "order", "a"))
	if r.flush(); r.read != nil {
		t.Error("the inbox is read")
	}
	r.send(event(7, "order", "a"))
	if r.flush(); r.read == nil {
		t.Error("an event behind a gap is not read at once")
	}
	r.send(event(3, "order", "a")) // its response came twice
	r.holds(t, 1, 2, 3, 4, 5)
}

func TestLongMailboxIsReadAgain(t *testing.T) {
	testkit.Slow(t)
	const events = 300_000
	r := newRig(t, 0, order)
	for range 2 {
		for seq := range int64(events) {
			e := event(seq+1, "order", "a")
			if seq%10 == 0 { // timers too come in when memory is full
				e.At = r.now.Add(-time.Hour)
			}
			sink{r.Core}.Put(&e, false)
		}
	}
	if n := r.mailbox("order", "a").events.Len(); n != events || r.eventBytes > r.cfg.Bytes+2*itemOverhead {
		t.Errorf("%d events take %d bytes", n, r.eventBytes)
	}
}

func (r *rig) timer(seq int64, in time.Duration) store.InboxEntry {
	e := event(seq, "order", "a")
	e.Name, e.At = "tick", r.now.Add(in)
	return e
}

func TestTimerSetAgainDuringARead(t *testing.T) {
	r := newRig(t, 0, order)
	r.Tick(r.now.Add(3 * time.Second))
	if r.flush(); r.read == nil {
		t.Fatal("no read is in flight")
	}
	r.send(r.timer(1, time.Second))
	m := r.mailbox("order", "a")
	r.applyResult(m, &Result{StoppedTimers: []string{"tick"}, SentEventIDs: []string{"1"}})
	r.send(r.timer(2, time.Second))
	r.holds(t, 1, 2)
	r.applyResult(m, &Result{StoppedTimers: []string{"tick"}, SentEventIDs: []string{"2"}})
	r.holds(t, 2)
}

// Events that may have been stopped behind a gap, and those beyond memory, are read before they run.
func TestEventsWithoutABody(t *testing.T) {
	r := newRig(t, 1, order)
	r.cfg.Bytes = 2 * itemOverhead
	r.send(r.timer(2, 0))
	r.send(event(1, "order", "a"), event(3, "order", "a"), event(4, "order", "a"))
	var unread []int64
	for _, e := range r.flush()[0].Events {
		if e.Entry == nil {
			unread = append(unread, e.Seq)
		}
	}
	if slices.Sort(unread); !slices.Equal(unread, []int64{2, 4}) {
		t.Errorf("%v are read", unread)
	}
}

func TestManyInBackoff(t *testing.T) {
	testkit.Slow(t)
	r := newRig(t, 1, order)
	for seq := range int64(r.cfg.Active + 10) {
		e := event(seq+1, "order", fmt.Sprint(seq))
		e.RetryAt = r.now.Add(time.Hour)
		sink{r.Core}.Put(&e, false)
	}
	if room := r.room(r.definitions["order"]); room != feed.Plenty || r.eventBytes > 0 || len(r.flush()) > 0 {
		t.Errorf("room is %d, they take %d bytes, or one has started", room, r.eventBytes)
	}
}

// A request to cancel waits a moment for the database, and not for another event's backoff.
func TestBackoffsAreTheirOwn(t *testing.T) {
	r := newRig(t, 1, order)
	failed, cancel := event(1, "order", "a"), event(2, "order", "a")
	failed.RetryAt, cancel.At, cancel.Event.Kind = r.now.Add(time.Hour), inboxrow.UrgentAt, inboxrow.CancelKind
	sink{r.Core}.Put(&cancel, false)
	r.Finish(r.flush()[0], &Result{Hold: DatabaseUnavailable})
	sink{r.Core}.Put(&failed, false)
	if len(r.flush()) > 0 {
		t.Error("it does not wait for the database")
	}
	r.Tick(r.now.Add(time.Second))
	if tasks := r.flush(); len(tasks) != 1 || len(tasks[0].Events) != 1 || tasks[0].Events[0].Seq != 2 {
		t.Errorf("after a second, tasks are %+v", tasks)
	}
}

// Behind 100,000 events of one group, another group's first event gets one of the next two permits.
func TestGroupsTakeTurns(t *testing.T) {
	testkit.Slow(t)
	each, total := &permit.Limit{Definition: "order", Running: 10}, &permit.Limit{Definition: "order", Running: 1}
	r := newRig(t, 10, Definition{Name: "order", Grouped: true, Needs: func(e *store.InboxEntry) *Needs {
		return &Needs{Keys: []permit.Key{{Limit: each, Group: e.ExecutionID[:1]}, {Limit: total}}}
	}})
	next := func() *Task {
		for range 10 {
			if tasks := r.flush(); len(tasks) > 0 {
				return tasks[0]
			}
			var grants []permit.Grant
			for _, p := range r.requestsInFlight {
				grants = append(grants, permit.Grant{Status: permit.Granted, Permits: p.Running, Share: p.Running})
			}
			r.PermitsExchanged(grants)
		}
		return nil
	}
	for seq := range int64(100_000) {
		r.send(event(seq+1, "order", fmt.Sprint("a", seq)))
	}
	task := next()
	if r.send(event(100_001, "order", "b")); next() != nil {
		t.Fatal("two run at once")
	}
	for range 2 {
		r.Finish(task, &Result{Gone: []int64{task.Events[0].Seq}})
		task = next()
	}
	if task.Execution != "b" {
		t.Errorf("%s runs", task.Execution)
	}
}

func TestWakeFromBeforeARollback(t *testing.T) {
	r := newRig(t, 0, order)
	wake := event(2, "order", "a")
	wake.At, wake.Event.Kind = inboxrow.UrgentAt, inboxrow.WakeKind
	wake.Event.Data, _ = store.NewObject(record.Wake{Discarded: []int64{1, 2}})
	r.send(event(1, "order", "a"), wake)
	r.holds(t, 2)
}
