//go:build extra

package executortest

import (
	"context"
	"errors"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func cancelJob(t *testing.T, f *fleet.Fleet, definition, id string) {
	t.Helper()
	_, err := f.Cancel(t.Context(), definition, id).Await(t.Context())
	must(t, err)
}

func parkedSeqs(t *testing.T, f *fleet.Fleet) (seqs []int64) {
	t.Helper()
	parked, err := f.Parked(t.Context(), 0, 0)
	must(t, err)
	for _, e := range parked {
		seqs = append(seqs, e.Seq)
	}
	return seqs
}

func TestCancelledJobStaysCancelledThroughReplay(t *testing.T) {
	testkit.Slow(t)
	for _, how := range []string{"cancel", "terminate"} {
		for _, between := range []string{"nothing", "workers down", "another run", "retention", "the store replays"} {
			t.Run(how+"/"+between, func(t *testing.T) {
				inMemory(t, func(t *testing.T, eng engine.Engine) {
					var mended atomic.Bool
					var charged harness.Recorder[int]
					f := open(t, eng)
					job := fleet.Job(f, "charge", func(_ context.Context, cents int) (none, error) {
						if !mended.Load() {
							return none{}, fleet.Permanent(errors.New("declined"))
						}
						charged.Add(cents)
						return none{}, nil
					}, fleet.WithRetention(time.Second, time.Second))
					stop := run(t, f)
					harness.SendJob(t, job, "a", 500)
					until(t, "it is parked", func() bool { return len(parkedSeqs(t, f)) == 1 })
					if mended.Store(true); between == "workers down" {
						stop()
					}
					if how == "cancel" {
						cancelJob(t, f, "charge", "a")
					} else {
						must(t, f.Terminate(t.Context(), "a"))
					}
					want, replay := []int{7}, f.Replay
					switch time.Sleep(200 * time.Millisecond); between {
					case "another run":
						harness.SendJob(t, job, "a", 6)
						want = []int{6, 7}
						time.Sleep(200 * time.Millisecond)
					case "retention":
						time.Sleep(25 * time.Second)
					case "the store replays":
						replay = func(ctx context.Context, seqs ...int64) error {
							return tables.Inbox{Store: f.Store().Sync()}.Replay(ctx, seqs, nil)
						}
					}
					must(t, replay(t.Context(), parkedSeqs(t, f)...))
					if harness.SendJob(t, job, "a", 7); between == "workers down" {
						run(t, f)
					}
					until(t, "all is handled", func() bool { return count(t, f, "quorate_inbox") == 0 })
					if got := charged.All(); !slices.Equal(got, want) {
						t.Errorf("charged %v, want %v", got, want)
					}
				})
			})
		}
	}
}

func TestJobThatWasSentAfterCancelCanBeReplayed(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var mended atomic.Bool
		var charged harness.Recorder[int]
		job := fleet.Job(f.Fleet, "charge", func(_ context.Context, cents int) (none, error) {
			if !mended.Load() {
				return none{}, fleet.Permanent(errors.New("declined"))
			}
			charged.Add(cents)
			return none{}, nil
		})
		harness.SendJob(t, job, "a", 1)
		f.Wait()
		cancelJob(t, f.Fleet, "charge", "a")
		harness.SendJob(t, job, "a", 2)
		f.Wait()
		mended.Store(true)
		must(t, f.Replay(t.Context(), parkedSeqs(t, f.Fleet)...))
		if f.Wait(); !slices.Equal(charged.All(), []int{2}) {
			t.Errorf("charged %v", charged.All())
		}
	})
}

func TestCorrectedJobSurvivesRemovalOfItsTerminatedRun(t *testing.T) {
	testkit.Slow(t)
	for _, how := range []string{"retention", "purge", "DoAll"} {
		t.Run(how, func(t *testing.T) {
			inMemory(t, func(t *testing.T, eng engine.Engine) {
				ctx := t.Context()
				var ran harness.Recorder[int]
				f := open(t, eng)
				job := fleet.Job(f, "job", func(_ context.Context, n int) (none, error) { ran.Add(n); return none{}, nil },
					fleet.WithRetention(time.Second, time.Second))
				for _, id := range ofOneSlot("job", 20) {
					harness.SendJob(t, job, id, -1)
					must(t, f.Terminate(ctx, id))
					harness.SendJob(t, job, id, 1)
				}
				switch time.Sleep(time.Hour); how {
				case "purge":
					_, err := f.Store().Sync().Purge(ctx, store.ListQuery{FinishedBefore: time.Now()}, 1)
					must(t, err)
				case "DoAll":
					found, _, err := f.Find(ctx, fleet.ActionDelete.Narrow(store.ListQuery{}), 100)
					must(t, err)
					if n, err := f.DoAll(ctx, fleet.ActionDelete, found); n != 0 || err != nil || len(found) != 20 {
						t.Errorf("deleted %d of %d: %v", n, len(found), err)
					}
				}
				run(t, f)
				until(t, "all is handled", func() bool { return count(t, f, "quorate_inbox") == 0 })
				if got := ran.All(); !slices.Equal(got, slices.Repeat([]int{1}, 20)) {
					t.Errorf("ran %v", got)
				}
			})
		})
	}
}

func TestCancelLetsOnJobFailureComplete(t *testing.T) {
	for _, when := range []string{"while it runs", "between its attempts"} {
		t.Run(when, func(t *testing.T) {
			fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
				var ran, cleaned harness.Recorder[int]
				var attempts atomic.Int64
				job := fleet.Job(f.Fleet, "job", func(_ context.Context, n int) (none, error) {
					ran.Add(n)
					return none{}, fleet.Permanent(errors.New("broken"))
				})
				fleet.OnJobFailure(job, func(ctx context.Context, n int, _ fleet.Failure) error {
					if attempts.Add(1) == 1 && when == "between its attempts" {
						return errors.New("not yet")
					}
					select {
					case <-ctx.Done():
						return ctx.Err()
					case <-time.After(5 * time.Second):
						cleaned.Add(n)
						return nil
					}
				}, fleet.WithMaxAttempts(2), fleet.WithRetryPause(8*time.Second))
				f.Wait()
				harness.SendJob(t, job, "a", 1)
				harness.SendJob(t, job, "a", 2)
				time.Sleep(2 * time.Second)
				cancelJob(t, f.Fleet, "job", "a")
				f.Advance(30 * time.Second)
				if !slices.Equal(ran.All(), []int{1}) || !slices.Equal(cleaned.All(), []int{1}) || len(f.Waiting("a")) > 0 || !f.Execution("a").Status.Finished() {
					t.Errorf("ran %v, cleaned up after %v, and %v waits; it is %s", ran.All(), cleaned.All(), f.Waiting("a"), f.Execution("a").Status)
				}
			})
		})
	}
}

func TestDoAllDeletesOnlyFinishedExecutions(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		fleet.On(fleet.Define[none](f.Fleet, "thing"), "go", func(_ context.Context, s *fleet.Step[none], _ none) error {
			if s.ID == "finished" {
				s.Finish("done")
			}
			return nil
		})
		f.Send("thing", "finished", "go", nil)
		f.Send("thing", "running", "go", nil)
		found, _, err := f.Find(t.Context(), store.ListQuery{}, 10)
		must(t, err)
		if n, err := f.DoAll(t.Context(), fleet.ActionDelete, found); n != 1 || err != nil || len(found) != 2 {
			t.Errorf("deleted %d of %d: %v", n, len(found), err)
		}
		f.Execution("running")
	})
}

func TestParentHearsOfChildWhoseStartIsParked(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var ids, heard harness.Recorder[string]
		child := fleet.Define[none](f.Fleet, "child")
		fleet.On(child, fleet.Start, func(context.Context, *fleet.Step[none], none) error { return fleet.Permanent(errors.New("broken")) })
		fleet.On(child, "finish", func(_ context.Context, s *fleet.Step[none], _ none) error { s.Finish("by hand"); return nil })
		parent := fleet.Define[none](f.Fleet, "parent")
		fleet.On(parent, "go", func(_ context.Context, s *fleet.Step[none], _ none) error { ids.Add(s.Spawn("child", nil)); return nil })
		fleet.OnChild(parent, "child", func(_ context.Context, _ *fleet.Step[none], c fleet.Child) error { heard.Add(c.Outcome); return nil })
		f.Send("parent", "p", "go", nil)
		f.Send("child", ids.All()[0], "finish", nil)
		if !slices.Equal(heard.All(), []string{"by hand"}) {
			t.Errorf("the parent has heard %q", heard.All())
		}
		must(t, f.Replay(t.Context(), parkedSeqs(t, f.Fleet)...))
		if f.Wait(); len(heard.All()) != 1 {
			t.Errorf("after a replay it has heard %q", heard.All())
		}
	})
}

func TestPeriodicJobGoesOnAfterItsRunIsEnded(t *testing.T) {
	for _, how := range []string{"cancel", "terminate"} {
		t.Run(how, func(t *testing.T) {
			fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
				var ticks atomic.Int64
				fleet.Periodic(f.Fleet, "report", "@every 2s", func(ctx context.Context, _ time.Time) error {
					if ticks.Add(1) == 1 && how == "terminate" {
						<-ctx.Done()
					}
					return ctx.Err()
				})
				f.Wait()
				if time.Sleep(3 * time.Second); how == "cancel" {
					cancelJob(t, f.Fleet, "report", "periodic/report")
				} else {
					must(t, f.Terminate(t.Context(), "periodic/report"))
				}
				before := ticks.Load()
				if time.Sleep(9 * time.Second); before == 0 || ticks.Load()-before < 3 || ticks.Load()-before > 5 {
					t.Errorf("%d ticks before, %d in the next 9 s", before, ticks.Load()-before)
				}
			})
		})
	}
}

func TestTicksBehindAParkedOneBecomeOne(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var ran harness.Recorder[int]
		began := time.Now().Truncate(time.Hour)
		fleet.Periodic(f.Fleet, "report", "*/15 * * * *", func(_ context.Context, tick time.Time) error {
			if minute := int(tick.Sub(began).Minutes()); minute != 15 {
				ran.Add(minute)
				return nil
			} else if time.Since(tick) < 50*time.Minute {
				return fleet.Again(50 * time.Minute)
			}
			return fleet.Permanent(errors.New("broken"))
		})
		f.Advance(80 * time.Minute)
		if got := ran.All(); !slices.Equal(got, []int{30, 75}) || !f.Waiting("periodic/report")[1].Parked {
			t.Errorf("ran the ticks of the minutes %v; %v waits", got, f.Waiting("periodic/report"))
		}
	})
}

func TestDebouncedPayloadDoesNotWaitForAFailingOne(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var indexed harness.Recorder[string]
		var failures atomic.Int64
		edited := fleet.Debounce(f.Fleet, "draft", time.Second, func(_ context.Context, text string) error {
			if text == "broken" {
				failures.Add(1)
				return errors.New(text)
			}
			indexed.Add(text)
			return nil
		}, fleet.WithRetryPause(time.Minute))
		for i, restart := range []bool{false, true} {
			harness.SendJob(t, edited, "a", "broken")
			if f.Advance(5 * time.Second); restart {
				f.Advance(20 * time.Second)
			}
			harness.SendJob(t, edited, "a", "corrected")
			if f.Advance(3 * time.Second); len(indexed.All()) != i+1 || failures.Load() != int64(i+1) || len(f.Waiting("a")) > 0 {
				t.Fatalf("indexed %q after %d failures; %v waits", indexed.All(), failures.Load(), f.Waiting("a"))
			}
		}
	})
}
