package sched

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/sched/feed"
	"github.com/quorate/quorate/store"
)

// flood is an inbox with so many events of the definition "order", and one of "other" behind them.
type flood int64

func (flood) Now() time.Time { return time.Time{} }

func (flood) Prioritized([]string, time.Time, int) ([]feed.Ref, error) { return nil, nil }
func (flood) Tried([]string) ([]int64, bool, error)                    { return nil, true, nil }
func (flood) PlainStarts([]feed.Ref, int) ([][]int64, error)           { return nil, nil }

func (f flood) Probe(feed.ProbeQuery) (*feed.Probe, error) {
	return &feed.Probe{Last: int64(f) + 1, LastIsExact: true}, nil
}

func (f flood) Poll(question *feed.ProbeQuery, q store.InboxQuery) (feed.Page, error) {
	return feed.PollInTwoRequests(f, question, q)
}

func (f flood) Inbox(q store.InboxQuery) (found []store.InboxEntry, _ error) {
	wants := func(definition string) bool {
		return !q.Delayed && slices.Contains(q.Slots, store.Slot(definition, ""))
	}
	if wants("order") {
		for seq := q.After + 1; seq <= int64(f) && len(found) < q.Limit; seq++ {
			found = append(found, event(seq, "order", fmt.Sprint(seq)))
		}
	}
	if wants("other") && len(found) < q.Limit && q.After <= int64(f) {
		found = append(found, event(int64(f)+1, "other", "a"))
	}
	return found, nil
}

// readUntil reads a flood until a condition holds, and returns how many reads that took.
func (r *rig) readUntil(t *testing.T, f flood, done func() bool) (reads int) {
	t.Helper()
	r.Notified(true)
	for deadline := r.now.Add(time.Second); !done(); r.Tick(r.now.Add(time.Millisecond)) {
		if r.now.After(deadline) {
			t.Fatalf("it is not over after %d reads", reads)
		}
		if r.flush(); r.read != nil {
			r.ReadDone(r.read.Perform(f))
			r.read = nil
			reads++
		}
	}
	return reads
}

func TestUrgentEventPassesAFlood(t *testing.T) {
	for _, size := range []flood{5_000, 500_000} {
		r := newRig(t, 1, order, Definition{Name: "other", Priority: 1})
		if reads := r.readUntil(t, size, func() bool { return r.mailbox("other", "a") != nil }); reads > 5 {
			t.Errorf("behind %d events it is found by read %d", size, reads)
		}
	}
}

// Timers wait while a definition has a scan of its own, so that must not last until the flood is handled.
func TestPassedFloodIsStillRead(t *testing.T) {
	const size = 20_000
	r := newRig(t, 1, order, Definition{Name: "other", Priority: 1})
	r.readUntil(t, size, func() bool {
		return r.definitions["order"].mailboxCount() == size && r.feed.IsCurrent(r.now, store.Slot("order", ""))
	})
}

func TestFloodBesideItsEqualsCostsNoFurtherReads(t *testing.T) {
	r := newRig(t, 1, order, other)
	r.readUntil(t, 10_000, func() bool { return r.mailbox("other", "a") != nil })
	if n := r.definitions["order"].mailboxCount(); n != 10_000 {
		t.Errorf("the flood was set aside after %d events", n)
	}
}

func TestFloodOfJobsStaysInTheInbox(t *testing.T) {
	const size = 20_000
	r := newRig(t, 1, Definition{Name: "order", Job: true}, other)
	r.readUntil(t, size, func() bool { return r.mailbox("other", "a") != nil })
	if n := r.definitions["order"].mailboxCount(); n > r.cfg.ReadAhead+r.cfg.Feed.Page {
		t.Errorf("%d of %d jobs wait in memory", n, size)
	}
}
