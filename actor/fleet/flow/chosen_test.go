package flow_test

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/store/engine"
)

// defineClaims defines a workflow that waits for a note, and one that spawns it at the id in its input.
func defineClaims(f *fleet.Fleet, opts ...fleet.Option) (parents, children *textFlow) {
	children = flow.Define(f, "child", func(r *flow.Run, _ string) (string, error) { return flow.Expect(r, note).Await() }, opts...)
	return flow.Define(f, "w", func(r *flow.Run, id string) (string, error) {
		child := flow.SpawnAs(r, "child", children, id, "")
		if first, _ := flow.First(r, "either", child, flow.Expect(r, note)); first == 1 {
			return "left", nil
		}
		return child.Await()
	}, fleet.WithReuse()), children
}

func TestTakenID(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		w, child := defineClaims(f.Fleet)
		add := defineCounter(f.Fleet)
		add.Send(t.Context(), "foreign", 1)
		for _, id := range []string{"running", "suspended", "finished"} {
			startRun(t, child, id, "")
		}
		sendNote(t, child, "finished", "own")
		startRun(t, w, "first", "adopted")
		f.Wait()
		must(t, f.Suspend(t.Context(), "suspended"))
		for _, id := range []string{"running", "suspended", "finished", "foreign", "adopted"} {
			before := f.Execution(id)
			startRun(t, w, "x", id)
			f.Wait()
			wantRunError(t, w, "x", flow.ErrTaken, "")
			if after := f.Execution(id); after.Status != before.Status || after.ParentID != before.ParentID || after.Context != before.Context {
				t.Errorf("%s has become %+v", id, after)
			}
		}
		sendNote(t, child, "adopted", "mine")
		wantResult(t, w, "first", "mine")
	})
}

func TestCancelledChildDoesNotStartWhenItsIDFallsFree(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		child := fleet.OnCall(fleet.Define[struct{}](f, "child"), fleet.Start, func(_ context.Context, s *fleet.Step[struct{}], from string) (string, error) {
			if from == "parent" {
				t.Error("the child has started")
			} else if s.Attempt == 1 {
				return "", errSoldOut
			}
			return "", fleet.Permanent(errSoldOut)
		}, fleet.WithRetryPause(10*time.Second))
		w := flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) {
			return flow.SpawnAs(r, "child", child, "c", "parent").Await()
		})
		run(t, f)
		startRun(t, child, "c", "stranger")
		startRun(t, w, "x", "")
		time.Sleep(3 * time.Second)
		cancelRun(t, f, "x")
		time.Sleep(time.Minute)
		wantRunError(t, w, "x", flow.ErrCancelled, "")
	})
}

func TestCancelledParentSparesWhoHasTheID(t *testing.T) {
	for _, end := range []string{"cancel", "terminate"} {
		inMemory(t, func(t *testing.T, eng engine.Engine) {
			var s service
			parents := open(t, eng)
			w := flow.Define(parents, "w", func(r *flow.Run, _ string) (string, error) {
				var all []*flow.Future[string]
				for _, id := range []string{"busy", "queued", "own"} {
					all = append(all, flow.SpawnAs(r, id, fleet.NewMethod[string, string](parents, "child", fleet.Start), id, ""))
				}
				_, err := flow.All(all...)
				return "", err
			})
			children := open(t, eng, fleet.WithConcurrency(1))
			child := flow.Define(children, "child", func(r *flow.Run, _ string) (string, error) {
				return flow.Do(r, r.ID(), func(ctx context.Context, key string) (string, error) {
					_, _ = s.do(ctx, key)
					select {
					case <-ctx.Done():
					case <-time.After(5 * time.Second):
					}
					return "undisturbed", ctx.Err()
				})
			})
			run(t, children)
			startRun(t, child, "busy", "")
			until(t, "a busy worker", func() bool { return len(s.calls()) == 1 })
			startRun(t, child, "queued", "")
			run(t, parents)
			startRun(t, w, "x", "")
			until(t, "the spawns", func() bool { return journalOfRun(t, parents, "x") != nil })
			if end == "cancel" {
				cancelRun(t, parents, "x")
			} else {
				must(t, parents.Terminate(t.Context(), "x"))
			}
			wantRunError(t, w, "x", fleet.ErrFailed, "cancelled")
			wantResult(t, child, "busy", "undisturbed")
			wantResult(t, child, "queued", "undisturbed")
			wantRunError(t, child, "own", flow.ErrCancelled, "")
			s.want(t, "busy queued")
		})
	}
}

func TestParentIgnoresTheChildOfAnEarlierRun(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		w, child := defineClaims(f, fleet.WithReuse())
		stop := run(t, f)
		startRun(t, w, "x", "c")
		sendNote(t, w, "x", "")
		wantResult(t, w, "x", "left")
		until(t, "the child", func() bool { return journalOfRun(t, f, "c") != nil })
		stop()
		startRun(t, w, "x", "c") // its turn comes before the end of the old child, and that before the new one's start
		sendNote(t, child, "c", "old")
		run(t, f)
		time.Sleep(3 * time.Second)
		sendNote(t, child, "c", "new")
		wantResult(t, w, "x", "new")
	})
}

func TestChildrenShareAnIDOneAfterTheOther(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		job := fleet.Job(f.Fleet, "job", func(_ context.Context, n int) (int, error) { return n, nil })
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (story string, _ error) {
			for n := range 3 {
				first, second := flow.SpawnAs(r, "first", job, "j", n), flow.SpawnAs(r, "second", job, "j", -1)
				_, err := second.Await()
				story += fmt.Sprint(outcomeOf(first.Await()), errors.Is(err, flow.ErrTaken))
			}
			return story, nil
		})
		startRun(t, w, "x", "")
		f.Wait()
		wantResult(t, w, "x", "0true1true2true")
	})
}

func TestOperatorsEndAChildBeforeItReusesAnID(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		job := fleet.Job(f, "job", func(_ context.Context, in string) (string, error) {
			if in == "" {
				return "", errSoldOut
			}
			return in, nil
		}, fleet.WithMaxAttempts(1))
		w := flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) {
			return flow.SpawnAs(r, "job", job, r.ID()+"/j", "").Await()
		})
		run(t, f)
		for id, act := range map[string]func(id string, seq int64) error{
			"discarded":  func(_ string, seq int64) error { return f.Discard(t.Context(), seq) },
			"terminated": func(id string, _ int64) error { return f.Terminate(t.Context(), id) },
			"cancelled": func(id string, _ int64) error {
				_, err := f.Cancel(t.Context(), "job", id).Await(t.Context())
				return err
			},
		} {
			want(t, "the earlier job", outcomeOf(job.Call(t.Context(), id+"/j", "earlier").Await(t.Context())), "earlier")
			startRun(t, w, id, "")
			time.Sleep(2 * time.Second)
			must(t, f.Resume(t.Context(), id)) // which must not report the earlier job's end
			time.Sleep(time.Second)
			in, err := f.Inspect(t.Context(), id+"/j")
			must(t, err)
			must(t, act(id+"/j", in.Waiting[0].Seq))
			wantRunError(t, w, id, flow.ErrCancelled, id)
		}
	})
}
