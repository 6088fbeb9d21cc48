package fleet

import (
	"context"
	"maps"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store"
)

// This file keeps the keys of [Once] from expiring while their work is unfinished.

// holdKey makes an event hold its Once key, if it has one, for as long as it waits.
func holdKey(e *store.Send, once string) {
	if once != "" {
		record.HoldKey(&e.Event, plan.KeyOfSend(e.DefinitionID, e.ExecutionID, once))
	}
}

// withKey returns the event as it is sent with its Once key.
func (s *sending) withKey(ctx context.Context) store.Send {
	e := s.Send
	holdKey(&e, s.once)
	if request := process.RequestIn(ctx); request != nil {
		record.SetRequest(&e.Event, request)
	}
	return e
}

// keyKeeper is shared by the definitions whose cleanup a process leads.
type keyKeeper struct {
	turn sync.Mutex // held during a renewal
	done plan.Renewal
}

// renewalSpread keeps processes from beginning a renewal together, so that most find it done.
const renewalSpread = 10 * time.Minute

// keepKeys renews keys until ctx ends. It calls caughtUp after its first renewal, which revives the keys that have expired
// while no worker ran, provided that they have not been removed yet.
func (f *Fleet) keepKeys(ctx context.Context, caughtUp func()) {
	caughtUp = sync.OnceFunc(caughtUp)
	for ctx.Err() == nil {
		due := plan.RenewalAt(f.now())
		if err := f.renewKeysOnce(ctx, due); err != nil {
			if ctx.Err() == nil {
				f.options.log.Warn("fleet: the Once keys of unfinished work cannot be renewed", "error", err)
			}
			retry.Sleep(ctx, time.Minute)
			continue
		}
		caughtUp()
		// Timers stand still while the machine sleeps, so the wait goes by the wall clock.
		next := due.End().Add(rand.N(renewalSpread))
		for f.now().Before(next) && retry.Sleep(ctx, min(next.Sub(f.now()), time.Hour)) {
		}
	}
}

func (f *Fleet) now() time.Time { return clock.Now(f.store.Sync().Engine()) }

// renewKeysOnce waits for a renewal that is under way, and does not repeat it.
func (f *Fleet) renewKeysOnce(ctx context.Context, due plan.Renewal) error {
	for !f.keys.turn.TryLock() {
		if !retry.Sleep(ctx, cleanup.Interval) {
			return retry.Ended(ctx)
		}
	}
	defer f.keys.turn.Unlock()
	if f.keys.done == due {
		return nil
	}
	if err := f.renewKeys(ctx, due); err != nil {
		return err
	}
	f.keys.done = due
	return nil
}

func (f *Fleet) renewKeys(ctx context.Context, due plan.Renewal) error {
	renewal, err := cleanup.BeginRenewal(ctx, f.tables(), due)
	if renewal == nil {
		return err
	}
	if err := renewal.OfEvents(ctx); err != nil {
		return err
	}
	f.mu.Lock()
	definitions := slices.Collect(maps.Values(f.definitions))
	f.mu.Unlock()
	for _, d := range definitions {
		if !d.handlers.Workflow {
			continue
		}
		if err := renewal.OfRuns(ctx, d.name, f.unfinishedRuns(ctx, d.name)); err != nil {
			return err
		}
	}
	return nil
}

// unfinishedRuns returns a function that lists the next page of their ids.
func (f *Fleet) unfinishedRuns(ctx context.Context, workflow string) func() ([]string, bool, error) {
	q := store.ListQuery{DefinitionID: workflow, Status: []store.Status{store.StatusRunning, store.StatusSuspended}, Limit: cleanup.RenewalPage}
	return func() (ids []string, more bool, _ error) {
		page, err := f.store.Sync().List(ctx, q)
		for _, run := range page.Items {
			ids = append(ids, run.ID)
		}
		q.Cursor = page.Next
		return ids, page.Next != "", err
	}
}
