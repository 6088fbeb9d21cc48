//go:build extra

package main

import (
	"context"
	"fmt"
	"runtime"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/store/sqlite"
	"github.com/quorate/quorate/store/workspace"
	"github.com/quorate/quorate/store/workspace/rules"
)

// newWorker returns a worker with the given effect, and a run that is due for each user.
func newWorker(t *testing.T, lockOut func(context.Context, string) error, users ...string) *worker {
	ctx := t.Context()
	db := must(sqlite.Open(":memory:"))
	t.Cleanup(func() { check(db.Close()) })
	ws := must(workspace.New(ctx, db))
	t.Cleanup(func() { check(ws.Close()) })
	w := &worker{name: "anna", ws: ws, runs: must(rules.New(ctx, ws)), now: time.Now, lockOut: lockOut}
	for _, user := range users {
		check(w.runs.Transact(ctx, logins, func(_ context.Context, tx *rules.Tx) error {
			return tx.SaveRuns(rules.Run{ID: user, Rule: rule, ScopeKey: user, Status: rules.Pending, NextAttemptAt: time.Now()})
		}))
	}
	return w
}

func storedRun(t *testing.T, w *worker, id string) rules.Run {
	return must(w.runs.Runs(t.Context(), logins, rules.Filter{ID: id}))[0]
}

func TestTwoWorkersExecuteEachRunOnce(t *testing.T) {
	for _, effect := range []time.Duration{lease * 2 / 3, 3 * lease} {
		faketime.Test(t, func(t *testing.T) {
			var mu sync.Mutex
			calls := make(map[string]int)
			lockOut := func(_ context.Context, user string) error {
				mu.Lock()
				defer mu.Unlock()
				calls[user]++
				return nil
			}
			anna := newWorker(t, func(ctx context.Context, user string) error {
				time.Sleep(effect)
				return lockOut(ctx, user)
			}, "u1", "u2", "u3", "u4")
			ben := *anna
			ben.name, ben.lockOut = "ben", lockOut
			var wg sync.WaitGroup
			wg.Go(func() { check(anna.poll(t.Context())) })
			for range 20 {
				time.Sleep(lease * 5 / 4)
				check(ben.poll(t.Context()))
			}
			wg.Wait()
			if got := fmt.Sprint(calls); got != "map[u1:1 u2:1 u3:1 u4:1]" {
				t.Errorf("effects that take %v were called so often: %s", effect, got)
			}
		})
	}
}

func TestRunWhoseLeaseWasExtendedIsNotClaimed(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		ctx := t.Context()
		w := newWorker(t, nil, "u1")
		due := func() []rules.Found { return must(w.runs.Due(ctx, time.Now(), 0, rules.Policy{})) }
		run, _, err := w.claim(ctx, due()[0])
		check(err)
		time.Sleep(lease)
		seen := due()[0]
		must(w.update(ctx, logins, run, func(run *rules.Run) { run.NextAttemptAt = time.Now().Add(lease) }))
		if _, isClaimed, err := w.claim(ctx, seen); isClaimed || err != nil || len(due()) > 0 {
			t.Errorf("claimed: %t, %v; due: %v", isClaimed, err, due())
		}
	})
}

func TestRunThatKillsItsWorkerHasBoundedAttempts(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		calls := 0
		w := newWorker(t, func(context.Context, string) error {
			calls++
			runtime.Goexit()
			return nil
		}, "u1")
		for range 2 * maxAttempts {
			var process sync.WaitGroup
			process.Go(func() { check(w.poll(t.Context())) })
			process.Wait()
			time.Sleep(lease)
		}
		if run := storedRun(t, w, "u1"); calls != maxAttempts || run.Status != rules.Dead {
			t.Errorf("the run is %s after %d calls", run.Status, calls)
		}
	})
}
