package sched

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"runtime"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/sched/feed"
	"github.com/quorate/quorate/actor/fleet/internal/sched/permit"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

func TestPackingChangesNoOrder(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 3))
	needs := []*Needs{nil, {Keys: make([]permit.Key, 1)}, {Keys: make([]permit.Key, 2)}}
	var q eventQueue
	var model inboxrow.Queue[eventInfo]
	var bytes, chunks int
	remove := func(seq int64) {
		it, found := q.Remove(seq)
		if want, there := model.Remove(seq); found != there || it.Row != want.Row {
			t.Fatalf("removing %d gives %+v, want %+v", seq, it, want)
		}
		bytes -= it.Value.size()
	}
	const growing = 3000
	for step := int64(1); step < growing || model.Len() > 0; step++ {
		seq := 3 * step
		if r.IntN(3) == 0 {
			seq = 1 + r.Int64N(seq)
		}
		if q.Has(seq) != model.Has(seq) || q.Len() != model.Len() {
			t.Fatalf("step %d: has %d: %t, among %d of %d", step, seq, q.Has(seq), q.Len(), model.Len())
		}
		switch op := r.IntN(100); {
		case model.Has(seq):
			remove(seq)
		case op == 0:
			bytes -= q.pack()
		case op == 1:
			q.withdraw(seq/3, "")
			for it := range model.All {
				if it.Seq <= seq/3 {
					it.Value.needs = nil
				}
			}
		case op < 6 || step >= growing:
			n := min(1+r.IntN(20), model.Len())
			for q.unpack(n); n > 0 && r.IntN(9) > 0; n-- {
				got, want := q.Head(), model.Head()
				if got.Row != want.Row || got.Value.digest != want.Value.digest || got.Value.needs != want.Value.needs {
					t.Fatalf("step %d: %+v is next, want %+v", step, got, want)
				}
				remove(got.Seq)
			}
		default:
			row := inboxrow.Columns{Seq: seq, Created: time.Unix(2e9+seq-r.Int64N(9), 0)}
			if op < 10 {
				row.At = row.Created
			}
			it := item{Row: row.Row(), Value: eventInfo{digest: uint16(r.Uint32()), needs: needs[r.IntN(3)]}}
			if r.IntN(2) == 0 {
				it.Value.entry = &store.InboxEntry{}
			}
			bytes += q.Add(it)
			model.Add(it)
			q.Advance(row.Created)
			model.Advance(row.Created)
		}
		chunks = max(chunks, len(q.packed))
	}
	if bytes != 0 || q.packed != nil || chunks < 4 {
		t.Errorf("%d bytes and %d of at most %d chunks are left", bytes, len(q.packed), chunks)
	}
}

var waiting = flag.Int("waiting", 100_000, "events that wait behind suspended executions")

func TestEventsBehindSuspendedExecutionsTakeLittleMemory(t *testing.T) {
	heap := func() int {
		var m runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&m)
		return int(m.HeapAlloc)
	}
	r := newRig(t, 10, order)
	before := heap()
	for i := range *waiting {
		e := event(int64(i+1), "order", fmt.Sprint(i%10))
		e.Event.CreatedTime = r.now.Add(time.Duration(i) * time.Millisecond)
		if r.send(e); i == 30 {
			for _, task := range r.flush() {
				r.Finish(task, &Result{Hold: Suspended, MaxBatch: 1})
			}
		}
	}
	each := float64(heap()-before) / float64(*waiting)
	if n := r.mailbox("order", "0").events.Len(); n != *waiting/10 || each > 10 {
		t.Errorf("an execution has %d events, which take %.1f bytes each", n, each)
	}
}

// passed are rows that polls have left behind, so that only sweeps find them.
type passed struct{ rows }

func (p passed) Poll(question *feed.ProbeQuery, q store.InboxQuery) (feed.Page, error) {
	if q.Delayed {
		return p.rows.Poll(question, q)
	}
	return feed.PollInTwoRequests(rows(nil), question, q)
}

func TestTimersAreNotReadLongBeforeTheirTurn(t *testing.T) {
	r := newRig(t, 100, order)
	r.feed.MaxEarlyEvents = 3
	due := r.now.Add(8 * time.Second)
	timers := make(rows, 10)
	for i := range timers {
		timers[i] = event(int64(i+1), "order", fmt.Sprint(i))
		timers[i].At = due
	}
	at := func(now time.Time) (started int) {
		r.Tick(now)
		for started = len(r.flush()); r.read != nil; started += len(r.flush()) {
			r.ReadDone(r.read.Perform(passed{timers}))
			r.read = nil
		}
		return started
	}
	at(due.Add(-time.Second))
	if n := r.definitions["order"].mailboxCount(); n != 3 {
		t.Errorf("%d timers wait in memory, want 3", n)
	}
	if n := at(due); n != len(timers) {
		t.Errorf("%d of %d timers fire on time", n, len(timers))
	}
}
