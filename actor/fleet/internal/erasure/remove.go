package erasure

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

const (
	// A transaction removes between minIDsPerTx and maxIDsPerTx ids. The number adapts so that it takes about
	// targetTxTime.
	minIDsPerTx, maxIDsPerTx = 4, 512
	targetTxTime             = 50 * time.Millisecond
	maxEvents                = 2000

	// ownerWaitLimit is how long an erasure waits for owners to stop their handlers.
	ownerWaitLimit = 5 * time.Second
)

// remove removes the candidates, and waits until their owners have handled the wake events.
func (e *Erasure) remove(ctx context.Context, s *scan, candidates []*candidate) error {
	r := removal{Erasure: e, workers: make(map[string]bool)}
	for len(candidates) > 0 {
		n := 1
		for events := len(candidates[0].events); n < min(e.idsPerTx, len(candidates)); n++ {
			events += len(candidates[n].events)
			if events > maxEvents {
				break
			}
		}
		for _, v := range candidates[:n] {
			err := s.notifyWaiters(ctx, v)
			if err == nil && v.shared && v.occupied {
				err = s.emptySharedChild(ctx, v)
			}
			if err != nil {
				return err
			}
		}
		began := time.Now()
		if err := r.removeTogether(ctx, candidates[:n]); err != nil {
			return err
		}
		if work := time.Duration(timeShare * float64(time.Since(began))); work > targetTxTime {
			e.idsPerTx = max(e.idsPerTx/2, minIDsPerTx)
		} else if work <= targetTxTime/2 {
			e.idsPerTx = min(2*e.idsPerTx, maxIDsPerTx)
		}
		candidates = candidates[n:]
	}
	return e.awaitOwners(ctx, r.woken)
}

// removal is the state of the removing phase of one pass.
type removal struct {
	*Erasure
	workers map[string]bool // by definition, whether it has workers
	woken   []string        // ids for which wake events wait
}

func (r *removal) removeTogether(ctx context.Context, candidates []*candidate) error {
	var events []event
	for _, v := range candidates {
		events = append(events, v.events...)
	}
	// A long queue is removed from its end, so that no event is handled without the events before it.
	slices.SortFunc(events, func(a, b event) int { return cmp.Compare(b.Seq, a.Seq) })
	for ; len(events) > maxEvents; events = events[maxEvents:] {
		if err := r.removeAndWake(ctx, nil, events[:maxEvents]); err != nil {
			return err
		}
	}
	if err := r.removeAndWake(ctx, candidates, events); err != nil {
		return err
	}
	for _, v := range candidates {
		if n := r.noted[v.id]; n != nil {
			n.removed = true
		}
	}
	return nil
}

// removeAndWake removes candidates and events in one transaction. The transaction also wakes the owners that may have
// their state or events in memory.
func (r *removal) removeAndWake(ctx context.Context, candidates []*candidate, events []event) error {
	type mailbox struct{ definition, id string }
	var tx cleanup.Erasure
	gone, deleted := make(map[mailbox][]int64), make(map[string]bool)
	for _, v := range candidates {
		erased := cleanup.Erased{ID: v.id}
		if v.row != nil && (v.isRemovedWhole() || v.occupied) {
			erased.Created = &v.row.created
			if !v.row.finished {
				gone[mailbox{v.row.definition, v.id}] = nil
			}
		}
		deleted[v.id] = true
		if v.isRemovedWhole() {
			tx.IDs = append(tx.IDs, erased)
			continue
		}
		if v.whole {
			tx.Choosers = append(tx.Choosers, v.id)
		}
		for _, parent := range v.writers {
			tx.Entries = append(tx.Entries, cleanup.Entries{ID: v.id, Parent: parent})
		}
	}
	for _, ev := range events {
		runs, err := r.hasWorkers(ctx, ev.definition)
		at := mailbox{ev.definition, ev.ID}
		switch {
		case err != nil:
			return err
		case ev.wake && runs: // an interrupted erasure may have sent it
			r.woken = append(r.woken, ev.ID)
		case ev.wake:
			tx.Uncounted = append(tx.Uncounted, ev.Event)
		default:
			tx.Events = append(tx.Events, ev.Event)
			if !ev.parked {
				gone[at] = append(gone[at], ev.Seq)
			}
		}
	}
	for at, seqs := range gone {
		if runs, err := r.hasWorkers(ctx, at.definition); err != nil {
			return err
		} else if !runs {
			continue
		}
		wake, err := store.NewEvent(record.WakeKind, record.Wake{Discarded: seqs, Deleted: deleted[at.id]})
		if err != nil {
			return err
		}
		text, err := wake.MarshalJSON()
		if err != nil {
			return err
		}
		tx.Wakes = append(tx.Wakes, plan.Send{Definition: at.definition, ID: at.id, Due: inboxrow.UrgentAt.UnixMilli(), Event: string(text)})
		if deleted[at.id] {
			r.woken = append(r.woken, at.id)
		}
	}
	return r.erase(ctx, tx)
}

func (r *removal) hasWorkers(ctx context.Context, definition string) (runs bool, err error) {
	runs, known := r.workers[definition]
	if !known {
		if runs, err = r.MayRunHandlers(ctx, definition); err == nil {
			r.workers[definition] = runs
		}
	}
	return runs, err
}

func (e *Erasure) erase(ctx context.Context, tx cleanup.Erasure) error {
	var notify []engine.Statement
	if n, ok := e.db.Engine.(engine.Notifier); ok {
		notify = append(notify, n.Notification(store.InboxChannel))
	}
	n, err := cleanup.Erase(ctx, e.db, tx, notify...)
	e.removed = cleanup.Removed{Executions: e.removed.Executions + n.Executions, Events: e.removed.Events + n.Events, Replies: e.removed.Replies + n.Replies}
	if e.Progress != nil {
		e.Progress(e.removed)
	}
	return err
}

// awaitOwners waits until the owners have removed the wake events for ids, which they do after their handlers and
// commits have ended. It removes the events itself if that takes too long, since they contain the erased ids.
func (e *Erasure) awaitOwners(ctx context.Context, ids []string) error {
	began := time.Now()
	for some := range slices.Chunk(ids, idsAtOnce) {
		for {
			events, err := e.lastingOf(ctx, some)
			if err != nil {
				return err
			}
			var wakes []cleanup.Event
			worthWaiting := false
			for _, ev := range events {
				if ev.wake {
					wakes = append(wakes, ev.Event)
					worthWaiting = worthWaiting || !e.caller.isAwaitedBy(ev)
				}
			}
			if len(wakes) == 0 {
				break
			} else if !worthWaiting || time.Since(began) >= ownerWaitLimit {
				if err := e.erase(ctx, cleanup.Erasure{Uncounted: wakes}); err != nil {
					return err
				}
				break
			} else if !retry.Sleep(ctx, 2*time.Millisecond+time.Since(began)/4) {
				return retry.Ended(ctx)
			}
		}
	}
	return nil
}
