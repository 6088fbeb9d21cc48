//go:build extra

package roundtriptest

import (
	"context"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store/engine"
)

// lateSends is a distant database. It may hold back the responses to lone sends.
type lateSends struct {
	engine.Engine
	delay atomic.Int64
}

func (s *lateSends) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	if wire.Has(stmts, "unstored") {
		defer time.Sleep(time.Duration(s.delay.Load()))
	}
	return s.Engine.Exec(ctx, stmts)
}

func onDistantDatabases(t *testing.T, test func(*testing.T, *lateSends)) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) { test(t, &lateSends{Engine: distant{eng}}) })
}

func TestAProcessNeedNotLoadTheNewJobThatItHasSent(t *testing.T) {
	onDistantDatabases(t, func(t *testing.T, db *lateSends) {
		f := harness.Open(t, db)
		started := make(chan time.Time, 1)
		job := fleet.Job(f, "job", func(context.Context, int) (int, error) {
			started <- time.Now()
			return 0, nil
		})
		harness.Run(t, f)
		settle()
		wantTrips(t, "a job's pickup", 1, func() float64 {
			began := time.Now()
			job.Enqueue(t.Context(), 0)
			return float64((<-started).Sub(began)) / float64(roundTrip)
		})
	})
}

// seenSums defines a counter, and returns the sums that its handler has begun with.
func seenSums(f *fleet.Fleet) (add *fleet.Method[int, int], seen <-chan int) {
	sums := make(chan int, 10)
	return fleet.OnCall(fleet.Define[counter](f, "counter"), "add", func(_ context.Context, s *fleet.Step[counter], n int) (int, error) {
		sums <- s.State.Sum
		s.State.Sum += n
		return s.State.Sum, nil
	}), sums
}

func TestAnExecutionThatIsStoredIsLoadedForAnOwnEvent(t *testing.T) {
	onDistantDatabases(t, func(t *testing.T, db *lateSends) {
		var sums []int
		for range 2 { // the second process has no cached state
			f := harness.Open(t, db)
			add, seen := seenSums(f)
			stop := harness.Run(t, f)
			settle()
			_, err := add.Call(t.Context(), "c", 5).Await(t.Context())
			must(t, err)
			stop()
			for len(seen) > 0 {
				sums = append(sums, <-seen)
			}
		}
		if !slices.Equal(sums, []int{0, 5}) {
			t.Errorf("the handler has seen the sums %v", sums)
		}
	})
}

// The second send finds no execution, but the first job has stored one when that response arrives.
func TestAJobRunsOnceIfAnEarlierOneEndsWhileItIsSent(t *testing.T) {
	onDistantDatabases(t, func(t *testing.T, db *lateSends) {
		f := harness.Open(t, db)
		d := newDiary()
		d.defineJobs(f, roundTrip)
		harness.Run(t, f)
		settle()
		work := fleet.NewMethod[int, int](f, "work", fleet.Start)
		const pairs = 5 // a poll may be faster than some of the responses
		for n := 0; n < 2*pairs; n += 2 {
			id := fleet.NewID()
			db.delay.Store(0)
			_, err := work.Send(t.Context(), id, n).Await(t.Context())
			must(t, err)
			db.delay.Store(int64(2 * roundTrip))
			_, err = work.Send(t.Context(), id, n+1).Await(t.Context())
			must(t, err)
			awaitRest(t, f)
		}
		if d.count() != 2*pairs {
			t.Errorf("%d jobs have begun %d times", 2*pairs, d.count())
		}
	})
}

// The send, and perhaps a poll, find no execution. An operator stops the job before those responses arrive.
func TestAJobDoesNotStartIfItIsStoppedWhileResponsesStall(t *testing.T) {
	const stall = 400 * time.Millisecond
	for name, stop := range map[string]action{"terminate": (*fleet.Fleet).Terminate, "suspend": (*fleet.Fleet).Suspend} {
		t.Run(name, func(t *testing.T) {
			harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
				link := &wire.Wire{Engine: eng}
				worker, operator := harness.Open(t, link), harness.Open(t, eng)
				d := newDiary()
				d.defineJobs(worker, 0)
				harness.Run(t, worker)
				settle()

				stallEnds := time.Now().Add(stall)
				holdResponse := func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
					results, err := send()
					time.Sleep(time.Until(stallEnds))
					return results, err
				}
				link.OnRead(holdResponse)
				link.OnWrite(holdResponse)
				fleet.NewMethod[int, int](worker, "work", fleet.Start).Send(t.Context(), "0", 0)
				time.Sleep(stall / 2)
				must(t, stop(operator, t.Context(), "0"))
				settle()
				if d.count() > 0 {
					t.Fatal("the stopped job has started")
				}

				sendWork(t, worker, 1, 2)
				d.await(t, 1)
			})
		})
	}
}
