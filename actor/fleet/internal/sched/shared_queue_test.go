package sched

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

func TestListIsSortedWhateverJoinsAndLeaves(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 0))
	var l list
	var want []*mailbox
	for step := range int64(2000) {
		switch op := random.IntN(10); {
		case op < 5:
			m := &mailbox{position: queuePosition{step - random.Int64N(100), step}}
			l.pushRanked(m)
			want = append(want, m)
		case op < 9 && len(want) > 0:
			at := random.IntN(len(want))
			want[at].unlink()
			want = slices.Delete(want, at, at+1)
		default:
			l.sort()
			slices.SortFunc(want, compareRanks)
			if !slices.Equal(slices.Collect(l.all), want) || l.len != len(want) {
				t.Fatalf("step %d: the list of %d is not sorted", step, len(want))
			}
		}
	}
}

// newLine returns a rig that has peers, and whose handlers are known to take so long.
func newLine(t *testing.T, workers int, takes time.Duration, definitions ...Definition) *rig {
	for i := range definitions {
		definitions[i].HasHandler = func(string) bool { return true }
	}
	r := newRig(t, workers, definitions...)
	for _, d := range r.sortedDefinitions {
		d.ownedSlots--
		d.meanRunTime.add(takes)
	}
	return r
}

// offered delivers an offer of another process, which was sent so long ago.
func (r *rig) offered(definition string, ago time.Duration) {
	r.seq++
	e := event(1000+r.seq, definition, fmt.Sprint("guest", r.seq))
	e.Passed, e.Event.CreatedTime = true, r.now.Add(-ago)
	sink{r.Core}.PutGuest(&e)
}

func TestOnlySlowHandlersOfFewWorkersUseTheSharedQueue(t *testing.T) {
	for _, c := range []struct {
		workers, own int
		takes        time.Duration
		offers       int
	}{{2, 0, 10 * time.Second, 4}, {256, 1, 10 * time.Second, 3}, {2, 0, 500 * time.Millisecond, 0}, {256, 0, 10 * time.Second, 0}} {
		r := newLine(t, c.workers, c.takes, Definition{Name: "order", Workers: c.own})
		r.ready("order", 0, 300)
		if offers := slices.DeleteFunc(r.flush(), func(t *Task) bool { return !t.Offer }); len(offers) != c.offers {
			t.Errorf("%+v: %d events are offered at once", c, len(offers))
		}
	}
}

func TestLosingTheLockOfAnOfferCostsNoTurn(t *testing.T) {
	r := newLine(t, 1, time.Minute, order, Definition{Name: "urgent", Priority: 1})
	for range 10 {
		r.offered("order", time.Minute)
		r.offered("urgent", time.Second)
	}
	var turns []string
	for n := range 12 {
		task := r.flush()[0]
		if n%2 == 0 {
			r.Finish(task, &Result{Hold: Locked})
			continue
		}
		turns = append(turns, task.Definition)
		r.Begin(task)
		r.Finish(task, &Result{Gone: []int64{task.Events[0].Seq}})
	}
	if want := []string{"urgent", "order", "urgent", "urgent", "order", "urgent"}; !slices.Equal(turns, want) {
		t.Errorf("the turns were those of %v", turns)
	}
}

func TestWorkerDoesNotWaitLongForAPollForOffers(t *testing.T) {
	r := newLine(t, 1, time.Minute, order)
	r.offered("order", time.Minute)
	r.offered("order", time.Second)
	task := r.flush()[0]
	r.Begin(task)
	r.Tick(r.now.Add(time.Second))
	r.Returned(task, 1)
	if len(r.flush()) > 0 || r.read == nil {
		t.Fatal("the worker does not look first")
	}
	r.Tick(r.now.Add(offerPollTimeout))
	if len(r.flush()) != 1 {
		t.Error("it still waits")
	}
}

func TestWhatStaysWithItsOwner(t *testing.T) {
	now := time.Unix(2e9, 0)
	urgent := func(kind string) func(*store.InboxEntry) {
		return func(e *store.InboxEntry) { e.At, e.Event.Kind = inboxrow.UrgentAt, kind }
	}
	timer := func(e *store.InboxEntry) { e.At, e.Name = now, "tick" }
	debounce := func(e *store.InboxEntry) {
		timer(e)
		_ = e.Event.Meta.Set(inboxrow.Replaceable, true)
	}
	for name, c := range map[string]struct {
		change func(*store.InboxEntry)
		stays  bool
	}{
		"plain":           {change: func(*store.InboxEntry) {}},
		"retry":           {change: func(e *store.InboxEntry) { e.Attempts, e.RetryAt = 1, now }},
		"put off":         {change: func(e *store.InboxEntry) { e.RetryAt = now }},
		"replay":          {change: func(e *store.InboxEntry) { e.At, e.Replayed = inboxrow.UrgentAt, true }},
		"delayed":         {change: func(e *store.InboxEntry) { e.At = now.Add(time.Second) }},
		"delayed job":     {change: func(e *store.InboxEntry) { e.At = now.Add(time.Second) }},
		"timer of a job":  {change: timer},
		"timer":           {change: timer},
		"debounce":        {change: debounce, stays: true},
		"cancel":          {change: urgent(record.CancelKind), stays: true},
		"cancel of a run": {change: urgent(record.CancelKind)},
		"wake of a run":   {change: urgent(record.WakeKind), stays: true},
	} {
		e := event(1, "order", "a")
		c.change(&e)
		d := &definition{Definition: Definition{Job: strings.HasSuffix(name, "job"), Workflow: strings.HasSuffix(name, "run")}}
		if got := d.staysWithOwner(&e); got != c.stays {
			t.Errorf("%s: it stays: %t, want %t", name, got, c.stays)
		}
	}
}
