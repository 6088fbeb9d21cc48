package main

import (
	"context"
	"fmt"
	"strings"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/bench/internal/trouble"
	"github.com/quorate/quorate/internal/base/retry"
)

// In a rolling upgrade the first workers are an older build of this program. So the types job and
// line may gain fields, but must keep the ones they have.

const (
	oldPrefix = "old-" // of the names of old workers

	handledByOld = "events handled by old processes after the migration"
	handledByNew = "events handled by new processes"

	enoughHandled = 20 // by either
)

// isOld reports whether a worker in this life runs the older build.
func (r *run) isOld(life int) bool { return r.cfg.upgradeFrom != "" && life == 0 }

// await waits for a condition, as long as the run's patience lasts.
func (r *run) await(ctx context.Context, what string, holds func() (bool, error)) error {
	ctx, cancel := context.WithTimeout(ctx, r.cfg.patience)
	defer cancel()
	for {
		if ok, err := holds(); ok || err != nil {
			return err
		}
		if !retry.Sleep(ctx, 200*time.Millisecond) {
			return fmt.Errorf("wait until %s: %w", what, ctx.Err())
		}
	}
}

// createOldTables lets the older build make the store's tables: it cannot start on newer ones.
func (r *run) createOldTables(ctx context.Context) error {
	var opened atomic.Bool
	j := job{Database: *r.workers.Database, Lease: r.workers.Lease}
	p, err := trouble.SpawnProgram(r.cfg.upgradeFrom, j, r.workers.Progress, func(line) { opened.Store(true) })
	if err != nil {
		return err
	}
	defer p.End()
	return r.await(ctx, "the older build has made its tables", func() (bool, error) {
		if p.Ended() {
			return false, fmt.Errorf("%s has ended: it must be a build of chaosfleet, and the database must be empty", r.cfg.upgradeFrom)
		}
		return opened.Load(), nil
	})
}

// handled counts the events that each old worker has handled, and those of all new ones.
func handled(rows []row) (byOld map[string]int, byNew int) {
	byOld = make(map[string]int)
	for _, r := range rows {
		for _, process := range r.state.By {
			if strings.HasPrefix(process, oldPrefix) {
				byOld[process]++
			} else {
				byNew++
			}
		}
	}
	return byOld, byNew
}

// awaitOldWorkers waits until none of the old workers is still starting.
func (r *run) awaitOldWorkers(ctx context.Context) error {
	return r.await(ctx, "all old workers work", func() (bool, error) {
		rows, err := r.rows(ctx)
		byOld, _ := handled(rows)
		r.mu.Lock()
		defer r.mu.Unlock()
		return len(byOld) == r.cfg.processes && r.sent[r.name(r.cfg.processes, 0)+".0.0"] != nil, err
	})
}

// upgrade replaces the old workers one by one, evenly over the time that is left. Every second one
// is killed, the others shut down. It calls migrated when the first new one has opened the database.
func (r *run) upgrade(ctx context.Context, until time.Time, migrated func()) error {
	lasting := context.WithoutCancel(ctx)
	var before map[string]int
	handledSince := func() (sum int, err error) {
		rows, err := r.rows(lasting)
		after, _ := handled(rows)
		for process, n := range after {
			sum += n - before[process]
		}
		return sum, err
	}
	for i, workers := 0, r.cfg.processes+1; i < workers; i++ {
		retry.Sleep(ctx, time.Until(until)/time.Duration(workers-i+1))
		if err := r.workers.Replace(i, i%2 == 0); err != nil {
			return err
		}
		r.report.Fault(r.workers.Progress, "old process replaced", nil)
		if i > 0 {
			continue
		}
		if err := r.await(lasting, "a new worker has opened the database", func() (bool, error) { return r.opened.Load(), nil }); err != nil {
			return err
		}
		rows, err := r.rows(lasting)
		if err != nil {
			return err
		}
		before, _ = handled(rows)
		// What migrated starts may kill the old workers before they have shown anything.
		if err := r.await(lasting, "old workers handle events after the migration", func() (bool, error) {
			n, err := handledSince()
			return n >= enoughHandled || time.Now().After(until), err
		}); err != nil {
			return err
		}
		migrated()
	}
	n, err := handledSince()
	r.report.Count(handledByOld, n)
	return err
}
