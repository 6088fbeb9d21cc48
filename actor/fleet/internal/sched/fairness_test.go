package sched

import (
	"cmp"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/sched/feed"
	"github.com/quorate/quorate/actor/fleet/internal/sched/permit"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

func TestEachPriorityHasTwiceTheShare(t *testing.T) {
	for _, priorities := range [][]int{{0, 1}, {0, 2}, {0, 4}, {3, 4}, {1, 2, 4}, {0, 1, 2, 3, 4}} {
		const rounds = 10
		starts := 0
		for _, p := range priorities {
			starts += rounds << p
		}
		r := newRig(t, starts, order)
		for _, p := range priorities {
			r.ready("order", p, starts)
		}
		tasks := r.flush()
		for _, p := range priorities {
			if n := share(tasks, "order", p); n != rounds<<p {
				t.Errorf("of %v, priority %d had %d of %d starts, want %d", priorities, p, n, starts, rounds<<p)
			}
		}
	}
}

func TestAPrioritySavesNoTurns(t *testing.T) {
	for _, c := range []struct{ busy, rested, want int }{{0, 1, 20}, {1, 0, 10}} {
		r := newRig(t, 500, order)
		r.ready("order", c.busy, 600)
		r.flush()
		r.ready("order", c.rested, 100)
		r.cfg.Workers += 30
		if n := share(r.flush(), "order", c.rested); n < c.want-1 || n > c.want+1 {
			t.Errorf("after its rest, priority %d had %d of 30 starts, want %d", c.rested, n, c.want)
		}
	}
}

// ledgers is a permit.Table for one process.
type ledgers struct {
	*rig
	rows map[permit.Key]permit.Row
}

func (ledgers) Alive(permit.Holder) bool { return true }

func (l ledgers) Read(keys []permit.Key) (rows []permit.Row, now time.Time, err error) {
	for _, key := range keys {
		row := l.rows[key]
		row.Key = key
		rows = append(rows, row)
	}
	return rows, l.now, nil
}

func (l ledgers) Swap(rows []permit.Row) (won []bool, err error) {
	for _, row := range rows {
		l.rows[row.Key], won = row, append(won, true)
	}
	return won, nil
}

// work runs handlers, which end one at a time after 10 ms or more, and answers each request after a
// millisecond. It stops when started says so.
func (r *rig) work(t *testing.T, inbox feed.Source, started func(*Task) (stop bool)) {
	t.Helper()
	table, agenda := ledgers{r, make(map[permit.Key]permit.Row)}, make(map[int][]func())
	if r.read != nil {
		r.answer()
	}
	for ms, end, stop := 0, 0, false; !stop; ms++ {
		if ms > 200_000 {
			t.Fatal("it does not end")
		}
		r.Tick(r.now.Add(time.Millisecond))
		for _, do := range agenda[ms] {
			do()
		}
		effects, _ := r.Flush()
		for _, e := range effects {
			switch e.Action {
			case Read:
				agenda[ms+1] = append(agenda[ms+1], func() { r.ReadDone(e.Read.Perform(inbox)) })
			case ExchangePermits:
				agenda[ms+1] = append(agenda[ms+1], func() {
					grants, err := permit.Exchange(table, permit.Holder{}, e.PermitRequests)
					if r.PermitsExchanged(grants); err != nil {
						t.Fatal(err)
					}
				})
			case Start:
				stop = started(e.Task) || stop
				seq := e.Task.Events[0].Seq
				end = max(end+2, ms+10)
				agenda[end] = append(agenda[end], func() {
					r.Returned(e.Task, 1)
					r.Finish(e.Task, &Result{Gone: []int64{seq}})
				})
			}
		}
	}
}

func TestGroupsTakeTurnsAtALimitThatEqualsTheirs(t *testing.T) {
	for name, l := range map[string]permit.Limit{
		"4 running": {Running: 4}, "1 running": {Running: 1},
		"200 a second": {Interval: 5 * time.Millisecond, Burst: 1}, "10 a second": {Interval: 100 * time.Millisecond, Burst: 1},
		"1 a second": {Interval: time.Second, Burst: 1},
	} {
		for _, late := range []int{1, 20} {
			l.Definition = "order"
			each, total := l, l
			r := newRig(t, 100, Definition{Name: "order", Grouped: true, Needs: func(e *store.InboxEntry) *Needs {
				return &Needs{Keys: []permit.Key{{Limit: &each, Group: e.ExecutionID[:1]}, {Limit: &total}}}
			}})
			inbox := &table{rig: r}
			send := func(group string, n int) {
				for i := range n {
					r.send(inbox.add(fmt.Sprint(group, i), time.Time{}))
				}
			}
			send("a", 200)
			const before = 8
			starts, left := 0, late
			r.work(t, inbox, func(task *Task) bool {
				if starts++; starts == before {
					send("b", late)
				}
				if task.Execution[0] == 'b' {
					left--
				}
				return left == 0
			})
			ahead := 5
			if others := starts - before - late; others > late+ahead {
				t.Errorf("%s: %d events of one group waited for %d of the other", name, late, others)
			}
		}
	}
}

// table is an inbox whose rows stay.
type table struct {
	*rig
	rows []store.InboxEntry
}

func (t *table) add(id string, at time.Time) store.InboxEntry {
	e := event(int64(len(t.rows)+1), "order", id)
	e.At, e.Event.CreatedTime = at, t.now
	t.rows = append(t.rows, e)
	return e
}

func (t *table) Now() time.Time { return t.now }

func (*table) Prioritized([]string, time.Time, int) ([]feed.Ref, error) { return nil, nil }
func (*table) Tried([]string) ([]int64, bool, error)                    { return nil, true, nil }
func (*table) PlainStarts([]feed.Ref, int) ([][]int64, error)           { return nil, nil }

func (t *table) Probe(feed.ProbeQuery) (*feed.Probe, error) {
	return &feed.Probe{Last: int64(len(t.rows)), LastIsExact: true}, nil
}

func (t *table) Poll(question *feed.ProbeQuery, q store.InboxQuery) (feed.Page, error) {
	return feed.PollInTwoRequests(t, question, q)
}

func (t *table) Inbox(q store.InboxQuery) (found []store.InboxEntry, err error) {
	byDue := func(a, b store.InboxEntry) int { return cmp.Or(a.At.Compare(b.At), cmp.Compare(a.Seq, b.Seq)) }
	for _, e := range t.rows[q.After:] {
		switch {
		case e.At.After(q.Until), q.Delayed && e.At.IsZero(), q.Behind != nil && byDue(e, *q.Behind) <= 0,
			q.Executions != nil && !slices.Contains(q.Executions, e.ExecutionID):
		default:
			found = append(found, e)
		}
	}
	if q.Delayed {
		slices.SortFunc(found, byDue)
	}
	return found[:min(len(found), q.Limit)], nil
}

// restart gives the rig a new core with small limits, which has yet to read the inbox.
func (r *rig) restart(concurrent bool) {
	cfg, now := r.cfg, r.now
	cfg.Feed.Page, cfg.Feed.Concurrent, cfg.ReadAhead = 100, concurrent, 500
	r.Core, r.read = New(cfg, []Definition{order}), nil
	r.Tick(now)
	r.OpenDefinition("order")
	for n := range int64(store.Slots) {
		r.AddSlot("order", store.Slot("order", "")&^0xff|n, func(string) bool { return true }, false)
	}
}

func TestADelayedEventKeepsItsPlaceInABacklog(t *testing.T) {
	for _, concurrent := range []bool{false, true} {
		for _, waiting := range []int{700, 730} {
			r := newRig(t, 10, order)
			inbox := &table{rig: r}
			for i := range waiting {
				inbox.add(fmt.Sprint("old", i), time.Time{})
			}
			inbox.add("delayed", r.now.Add(20*time.Millisecond))
			r.restart(concurrent)
			starts := 0
			r.work(t, inbox, func(task *Task) bool {
				if starts++; starts == 50 {
					for i := range 300 {
						inbox.add(fmt.Sprint("new", i), time.Time{})
					}
				}
				if task.Execution == "delayed" && starts != waiting+1 {
					t.Errorf("concurrent %t: behind %d events, it is start %d", concurrent, waiting, starts)
				}
				return task.Execution == "delayed"
			})
		}
	}
}

// An earlier owner has tried the later of two timers, and a page ends between them.
func TestATriedTimerGoesFirstAfterARestart(t *testing.T) {
	r := newRig(t, 200, order)
	inbox := &table{rig: r}
	for i := range 99 {
		inbox.add(fmt.Sprint(i), r.now.Add(-time.Hour))
	}
	inbox.add("a", r.now.Add(-time.Minute))
	tried := inbox.add("a", r.now.Add(-time.Second))
	inbox.rows[tried.Seq-1].Attempts = 1
	r.restart(false)
	r.work(t, inbox, func(task *Task) bool {
		if task.Execution == "a" && task.Events[0].Seq != tried.Seq {
			t.Error("another timer comes between two attempts")
		}
		return task.Execution == "a"
	})
}

func TestADelayedEventInABacklogWaitsForAReplayedOne(t *testing.T) {
	r := newRig(t, 10, order)
	inbox := &table{rig: r}
	fill := func(n int) {
		for range n {
			inbox.add(fmt.Sprint(len(inbox.rows)), time.Time{})
		}
	}
	fill(200)
	inbox.add("a", r.now.Add(20*time.Millisecond))
	r.restart(false)
	r.cfg.ReadAhead = 50 // so its turn comes before the next sweep for urgent events
	starts, replayed := 0, int64(0)
	r.work(t, inbox, func(task *Task) bool {
		if starts++; starts == 50 {
			fill(1000)
			replayed = inbox.add("a", inboxrow.UrgentAt).Seq
		}
		if task.Execution == "a" && task.Events[0].Seq != replayed {
			t.Error("the delayed event goes first")
		}
		return task.Execution == "a"
	})
}

// Each page ends with an event whose sender's clock is ahead, as are those of all that waited at the start.
func TestAWrongClockLetsNoTimerOvertakeInABacklog(t *testing.T) {
	r := newRig(t, 10, order)
	inbox, due := &table{rig: r}, r.now.Add(100*time.Millisecond)
	fill := func(n, every int) {
		for i := range n {
			if inbox.add(fmt.Sprint(len(inbox.rows)), time.Time{}); i%every == every-1 {
				inbox.rows[len(inbox.rows)-1].Event.CreatedTime = due.Add(time.Millisecond)
			}
		}
	}
	fill(800, 1)
	inbox.add("a", due)
	r.restart(false)
	var paid store.InboxEntry
	r.work(t, inbox, func(task *Task) bool {
		if paid.Seq == 0 {
			fill(1000, 100)
			paid = inbox.add("a", time.Time{})
		}
		if task.Execution == "a" && task.Events[0].Seq != paid.Seq {
			t.Error("the timer goes before an event that was sent before it fell due")
		}
		return task.Execution == "a"
	})
}

func TestStartsBesideAFullDefinitionLeaveItsSharesAlone(t *testing.T) {
	for _, beside := range []int{0, 2, 4} {
		r := newRig(t, 1000, Definition{Name: "order", Workers: 1}, other)
		r.ready("order", 0, 40)
		r.ready("order", 4, 40)
		var tasks []*Task
		for range 34 {
			task := r.flush()[0]
			tasks = append(tasks, task)
			r.ready("other", beside, 20)
			r.flush()
			r.Finish(task, &Result{Gone: []int64{task.Events[0].Seq}})
		}
		if n := share(tasks, "order", 4); n != 32 {
			t.Errorf("beside work of priority %d, priority 4 had %d of 34 starts, want 32", beside, n)
		}
	}
}
