package main

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/base/retry"
)

// trip is a workflow, and leg its child. Each step draws a random number, so two runs of it differ.
const (
	trip = "trip"
	leg  = "leg"

	approved  = flow.Message[int]("approved")
	neverSent = flow.Message[int]("never sent")
)

var errDeclined = errors.New("declined")

// endOfTrip returns the status in which trip number n must end.
func endOfTrip(n int) string { return []string{"DONE", "FAILED", "CANCELLED"}[n%3] }

func tripID(n int) string { return fmt.Sprint(trip, ".", n) }

// stepCall is an attempt of a step or compensation.
type stepCall struct {
	Run, Step, Key string
	// Declared is when a replay came to the step. The commit that lets the attempt start is later.
	Declared, Began, Ended time.Time
	OK                     bool
	Result                 int
	// Seen are the results that the replay had by then, and Undos its compensations. That commit stores them.
	Seen  map[string]int
	Undos []string
}

// replay is one call of a workflow's function.
type replay struct {
	*flow.Run
	w     *worker
	seen  map[string]int
	undos []string
}

// step returns the function of a step, which fails now and then.
func (r *replay) step(name string) func(context.Context, string) (int, error) {
	//quoratevet:ignore the checker needs the time of this very replay
	declared := stepCall{Run: r.ID(), Step: name, Declared: time.Now(), Seen: maps.Clone(r.seen), Undos: slices.Clone(r.undos)}
	return func(ctx context.Context, key string) (int, error) {
		c := declared
		c.Key, c.Began, c.Result = key, time.Now(), rand.Int()
		c.OK = retry.Sleep(ctx, rand.N(r.w.Lease/10)) && rand.IntN(5) > 0
		c.Ended = time.Now()
		if r.w.tell(line{Kind: trip, Step: c}); !c.OK {
			return 0, errChance
		}
		return c.Result, nil
	}
}

// book runs steps in parallel, and registers their compensations.
func (r *replay) book(names ...string) error {
	var steps []*flow.Future[int]
	for _, name := range names {
		steps = append(steps, flow.Go(r.Run, name, r.step(name)))
	}
	for i, name := range names {
		result, err := steps[i].Await()
		if err != nil {
			return err
		}
		r.seen[name], r.undos = result, append(r.undos, name+"#undo")
		undo := r.step(name + "#undo")
		r.Undo(name, func(ctx context.Context, key string) error {
			_, err := undo(ctx, key)
			return err
		})
	}
	return nil
}

func (w *worker) defineWorkflows() {
	w.defineRelay()
	opts := []fleet.Option{fleet.WithRetryPause(time.Millisecond), fleet.WithMaxAttempts(100)}
	legs := flow.Define(w.f, leg, func(run *flow.Run, _ int) (state, error) {
		r := &replay{Run: run, w: w, seen: make(map[string]int)}
		err := r.book("out", "back")
		return state{Results: r.seen}, err
	}, opts...)
	flow.Define(w.f, trip, func(run *flow.Run, n int) (state, error) {
		r := &replay{Run: run, w: w, seen: make(map[string]int)}
		err := r.travel(n, legs)
		return state{Results: r.seen}, err
	}, opts...)
}

func (r *replay) travel(n int, legs *fleet.Method[int, state]) error {
	if err := r.book("hotel"); err != nil {
		return err
	}
	if err := flow.Sleep(r.Run, "rest", restOfTrip(r.w.Lease)); err != nil {
		return err
	}
	child := flow.Spawn(r.Run, leg, legs, n)
	if err := r.book("car", "boat", "guide"); err != nil {
		return err
	}
	booked, err := child.Await()
	if err != nil {
		return err
	}
	maps.Copy(r.seen, booked.Results)
	if _, err := flow.Receive(r.Run, neverSent, r.w.Lease/10); !errors.Is(err, flow.ErrTimeout) {
		return errors.Join(errors.New("no timeout"), err)
	}
	if got, err := flow.Expect(r.Run, approved).Await(); err != nil || got != n {
		return errors.Join(errors.New("not approved"), err)
	}
	if err := r.book("pay"); err != nil || endOfTrip(n) == "DONE" {
		return err
	}
	_, err = flow.Do(r.Run, "confirm", func(context.Context, string) (int, error) { return 0, fleet.Permanent(errDeclined) })
	return err
}

// startTrips starts runs until ctx ends. Each is approved or cancelled at a random point of its way.
func (r *run) startTrips(ctx context.Context, f *fleet.Fleet) error {
	var g errgroup.Group
	g.SetLimit(100)
	rng := rand.New(rand.NewPCG(r.workers.Seed, 0))
	for ; r.trips < 3 || retry.Sleep(ctx, 150*time.Millisecond); r.trips++ {
		n, id, delay := r.trips, tripID(r.trips), time.Duration(rng.Int64N(int64(2*r.workers.Lease)))
		if n%2 == 0 {
			g.Go(func() error { return r.raceRelay(ctx, f, n, delay/4) })
		}
		g.Go(func() error {
			trips := fleet.NewMethod[int, state](f, trip, fleet.Start)
			if err := deliver(ctx, id, func(ctx context.Context) *actor.DoneFuture { return trips.Send(ctx, id, n, fleet.Once("start")) }); err != nil {
				return err
			}
			retry.Sleep(ctx, delay)
			return deliver(ctx, id, func(ctx context.Context) *actor.DoneFuture {
				if endOfTrip(n) == "CANCELLED" {
					return f.Cancel(ctx, trip, id)
				}
				return flow.Send(ctx, trips, id, approved, n, fleet.Once("approval"))
			})
		})
	}
	return g.Wait()
}

// restOfTrip is the length of the one sleep. A journal has no finer times than microseconds.
func restOfTrip(lease time.Duration) time.Duration { return (lease / 10).Truncate(time.Microsecond) }
