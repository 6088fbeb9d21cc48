package flow_test

import (
	"context"
	"errors"
	"log/slog"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// Each name is a job for one id, in the order of sending. Those that begin with "child" and "sibling" have a parent each,
// and the parent of the first is cancelled.
func TestCancelOfAChildJobConcernsNoOtherJobOfItsID(t *testing.T) {
	testkit.Slow(t)
	for jobs, done := range map[string]string{
		"before waiting child after":   "before waiting after",
		"sibling child after":          "sibling after",
		"child after sibling":          "after sibling",
		"child-in-backoff after":       "after",
		"child-parked after sibling":   "after sibling",
		"child-parked":                 "",
		"earlier child after":          "earlier after",
		"earlier before child sibling": "earlier before sibling",
	} {
		t.Run(jobs, func(t *testing.T) {
			inMemory(t, func(t *testing.T, eng engine.Engine) {
				var mu sync.Mutex
				var ran []string
				f := open(t, eng)
				job := fleet.Job(f, "job", func(ctx context.Context, name string) (string, error) {
					takes := 4 * time.Second
					switch name {
					case "child-in-backoff":
						return "", fleet.Again(time.Hour)
					case "child-parked":
						return "", errSoldOut
					case "earlier":
						takes = 0
					}
					select {
					case <-ctx.Done():
						return "", ctx.Err()
					case <-time.After(takes):
					}
					mu.Lock()
					defer mu.Unlock()
					ran = append(ran, name)
					return name, nil
				}, fleet.WithMaxAttempts(1))
				w := flow.Define(f, "w", func(r *flow.Run, name string) (string, error) {
					return flow.SpawnAs(r, "job", job, "j", name).Await()
				})
				run(t, f)
				time.Sleep(2 * time.Second)
				for name := range strings.FieldsSeq(jobs) {
					switch {
					case strings.HasPrefix(name, "child"):
						startRun(t, w, "x", name)
					case name == "sibling":
						startRun(t, w, "y", name)
					default:
						startRun(t, job, "j", name)
					}
					time.Sleep(100 * time.Millisecond)
				}
				cancelRun(t, f, "x")
				time.Sleep(15 * time.Second)
				wantRunError(t, w, "x", flow.ErrCancelled, "")
				if strings.Contains(jobs, "sibling") {
					wantResult(t, w, "y", "sibling")
				}
				want(t, "events left", count(t, f, "quorate_inbox"), 0)
				mu.Lock()
				defer mu.Unlock()
				want(t, "jobs done", strings.Join(ran, " "), done)
			})
		})
	}
}

func TestParentHearsOfAChildThatIsDeletedWithAnothersJob(t *testing.T) {
	for _, stored := range []bool{true, false} {
		inMemory(t, func(t *testing.T, eng engine.Engine) {
			ctx, f := t.Context(), open(t, eng)
			job := fleet.Job(f, "job", func(context.Context, string) (string, error) { return "", fleet.Again(time.Hour) })
			w := flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) { return flow.SpawnAs(r, "job", job, "j", "child").Await() })
			run(t, f)
			startRun(t, job, "j", "stranger")
			if stored {
				must(t, errors.Join(f.Suspend(ctx, "j"), f.Resume(ctx, "j")))
			}
			startRun(t, w, "x", "")
			time.Sleep(3 * time.Second)
			page, err := f.List(ctx, store.ListQuery{DefinitionID: "job", Status: []store.Status{fleet.StatusQueued}})
			if stored {
				page, err = f.List(ctx, store.ListQuery{DefinitionID: "job"})
			}
			must(t, err)
			must(t, f.Do(ctx, fleet.ActionDelete, page.Items[0]))
			wantRunError(t, w, "x", flow.ErrCancelled, "deleted")
		})
	}
}

func TestParkedChildJobGetsNoOtherJobsResult(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var mended atomic.Bool
		f := open(t, eng)
		job := fleet.Job(f, "job", func(_ context.Context, name string) (string, error) {
			if name == "child" && !mended.Load() {
				return "", errSoldOut
			}
			return name, nil
		}, fleet.WithMaxAttempts(1))
		w := flow.Define(f, "w", func(r *flow.Run, name string) (string, error) {
			return flow.SpawnAs(r, "job", job, r.ID()[:1]+"/j", name).Await()
		})
		run(t, f)
		startRun(t, w, "x", "child")
		startRun(t, w, "y", "child")
		time.Sleep(3 * time.Second)
		want(t, "a stranger's job", outcomeOf(job.Call(t.Context(), "x/j", "stranger").Await(t.Context())), "stranger")
		startRun(t, w, "y2", "sibling")
		wantResult(t, w, "y2", "sibling")
		mended.Store(true)
		parked, err := f.Parked(t.Context(), 0, 10)
		must(t, err)
		for _, e := range parked {
			must(t, f.Replay(t.Context(), e.Seq))
		}
		wantResult(t, w, "x", "child")
		wantResult(t, w, "y", "child")
	})
}

func TestChildJobIsCancelledWithAllJobsOfItsID(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		job := fleet.Job(f.Fleet, "job", func(context.Context, string) (string, error) { return "", fleet.Again(time.Hour) })
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			return flow.SpawnAs(r, "job", job, "j", "").Await()
		})
		f.Wait()
		startRun(t, job, "j", "")
		startRun(t, w, "x", "")
		time.Sleep(time.Second)
		must(t, f.Terminate(t.Context(), "j"))
		wantRunError(t, w, "x", flow.ErrCancelled, "")
	})
}

func TestTakenIDIsLoggedThoughNobodyAwaitsTheChild(t *testing.T) {
	var log strings.Builder
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		_, child := defineClaims(f.Fleet)
		careless := flow.Define(f.Fleet, "careless", func(r *flow.Run, _ string) (string, error) {
			flow.SpawnAs(r, "at a stranger's id", child, "c", "")
			flow.SpawnAs(r, "at its own child's", child, "c", "")
			return "", nil
		})
		startRun(t, child, "c", "")
		f.Wait()
		startRun(t, careless, "x", "")
	}, fleet.WithLogger(slog.New(slog.NewTextHandler(&log, nil))))
	want(t, "warnings", strings.Count(log.String(), "its id is taken"), 2)
}
