package trouble

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/quorate/quorate/internal/base/retry"
)

// Workers are the processes of a run, which fail.
type Workers struct {
	Settings
	Report   *Report
	Database *Database
	Lease    time.Duration
	// Spawn starts worker i. life is 0 for the first ones, and a new number for each later one.
	Spawn func(i, life int) (*Process, error)
	// KeepFirst keeps Torment from killing the first workers, which are left to Replace.
	KeepFirst bool
	// Weather is what Torment brings beside its other faults. TearAt is a text in the midst of a commit, for [Torn].
	Weather []Weather
	TearAt  string

	list  []*place
	lives atomic.Int64
	tear  <-chan error // tells when the latest tear has struck
}

// place is where one worker after the other runs.
type place struct {
	mu      sync.Mutex // held during a fault
	process *Process
	life    int
}

// Start starts n workers.
func (w *Workers) Start(n int) error {
	fmt.Fprintf(w.Progress, "%d processes on %s, lease %v\n", n, w.Database.Engine, w.Lease)
	for i := range n {
		p, err := w.Spawn(i, 0)
		if err != nil {
			return err
		}
		w.list = append(w.list, &place{process: p})
	}
	return nil
}

// Torment pauses workers for longer than their leases, kills and replaces them, and makes the
// database's servers fail, until ctx ends.
func (w *Workers) Torment(ctx context.Context) error {
	g, ctx := errgroup.WithContext(ctx)
	if w.Database.Cluster != nil {
		g.Go(func() error { w.failLeaders(ctx); return nil })
	}
	if s := w.Database.servers; s != nil && s.bouncer != nil {
		g.Go(func() error { w.failLink(ctx, s.bouncer.Link); return nil })
	}
	if s := w.Database.servers; s != nil && s.address != nil {
		g.Go(func() error { return w.failPrimaries(ctx, s) })
	}
	if len(w.Weather) > 0 {
		g.Go(func() error { return w.bringWeather(ctx) })
	}
	g.Go(func() error {
		for rng := w.Rand(1); retry.Sleep(ctx, Between(rng, w.Lease/5, w.Lease)); {
			if err := w.failWorker(ctx, rng); err != nil {
				return err
			}
		}
		return nil
	})
	return g.Wait()
}

func (w *Workers) failWorker(ctx context.Context, rng *rand.Rand) error {
	i := rng.IntN(len(w.list))
	at := w.list[i]
	at.mu.Lock()
	defer at.mu.Unlock()
	if at.process.Ended() {
		return w.revive(i)
	}
	if rng.IntN(3) > 0 || w.KeepFirst && at.life == 0 {
		w.Report.Fault(w.Progress, "process paused (SIGSTOP)", nil)
		err := at.process.Pause(ctx, Between(rng, w.Lease*3/4, 3*w.Lease))
		if errors.Is(err, os.ErrProcessDone) {
			<-at.process.done
			return w.revive(i)
		}
		return err
	}
	w.Report.Fault(w.Progress, "process killed (SIGKILL)", nil)
	at.process.Kill()
	return w.respawn(i)
}

// Replace shuts worker i down or kills it, and starts another in its place.
func (w *Workers) Replace(i int, gracefully bool) error {
	at := w.list[i]
	at.mu.Lock()
	defer at.mu.Unlock()
	switch {
	case at.process.Ended():
		return w.revive(i)
	case !gracefully:
		at.process.Kill()
	case !at.process.End():
		w.Report.Violated("process %d did not end as it should", i)
	}
	return w.respawn(i)
}

// Supervise replaces the workers that call [Crash], until ctx ends or one ends in another way.
func (w *Workers) Supervise(ctx context.Context) (err error) {
	for err == nil && retry.Sleep(ctx, 50*time.Millisecond) {
		for i, at := range w.list {
			if at.mu.TryLock() {
				if at.process.Ended() {
					err = errors.Join(err, w.revive(i))
				}
				at.mu.Unlock()
			}
		}
	}
	return err
}

// revive replaces a worker that has ended by itself. The caller holds its place.
func (w *Workers) revive(i int) error {
	if p := w.list[i].process; !p.crashed() {
		return fmt.Errorf("process %d ended by itself: %v", i, p.cmd.ProcessState)
	}
	return w.respawn(i)
}

// respawn starts the next worker in a place, which the caller holds.
func (w *Workers) respawn(i int) error {
	life := int(w.lives.Add(1))
	p, err := w.Spawn(i, life)
	if err == nil {
		w.list[i].process, w.list[i].life = p, life
	}
	return err
}

func (w *Workers) failLeaders(ctx context.Context) {
	for rng := w.Rand(2); ; {
		retry.Sleep(ctx, Between(rng, 4*time.Second, 8*time.Second))
		if ctx.Err() != nil {
			return
		}
		what, err := FailLeader(ctx, w.Database.Cluster, rng)
		w.Report.Fault(w.Progress, what, err)
	}
}

// End ends all workers in order.
func (w *Workers) End() {
	var wg sync.WaitGroup
	for i, at := range w.list {
		wg.Go(func() {
			if !at.process.End() {
				w.Report.Violated("process %d did not end as it should", i)
			}
		})
	}
	wg.Wait()
	w.list = nil
}
