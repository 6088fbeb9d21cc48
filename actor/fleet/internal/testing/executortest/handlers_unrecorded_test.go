//go:build extra

package executortest

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func wantNoRows(t *testing.T, f *fleet.Fleet, tables ...string) {
	t.Helper()
	for _, table := range tables {
		if n := count(t, f, table); n > 0 {
			t.Errorf("%s has %d rows", table, n)
		}
	}
}

func TestUnrecordedJobsLeaveNothing(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		var ran harness.Lines
		ctx := t.Context()
		double := fleet.Job(f.Fleet, "double", func(ctx context.Context, n int) (int, error) {
			result, err := fleet.Memo(ctx, "m", func(context.Context, string) (int, error) { ran.Addf("%d", n); return 2 * n, nil })
			if n == 2 && fleet.Current(ctx).Attempt == 1 {
				return 0, errors.New("not yet")
			}
			return result, err
		}, fleet.WithoutRecord())
		for _, n := range []int{1, 2, 3} {
			harness.Send(t, ctx, double, "j", n, fleet.Once(fmt.Sprint(n)))
		}
		f.Advance(time.Minute)
		harness.Send(t, ctx, double, "j", 1, fleet.Once("1"))
		for range 2 {
			call := double.Call(ctx, "j", 4, fleet.Once("call"))
			f.Advance(time.Second)
			if got, err := call.Await(ctx); got != 8 || err != nil {
				t.Errorf("the reply is %d, %v", got, err)
			}
		}
		ran.Take(t, "1", "2", "3", "4")
		harness.WantRecord(t, double, "j", "")
		wantNoRows(t, f.Fleet, "executions", "quorate_inbox", "quorate_checkpoints")
	})
}

func TestUnrecordedUniqueJobsStandForTheirDuplicates(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		j := newUniqueJob(t, f, fleet.WithoutRecord())
		j.send(1)
		j.send(2, 3)
		run(t, f)
		j.awaitRuns(1)
		j.send(4)
		harness.AwaitEmptyInbox(t, f)
		time.Sleep(3 * time.Second)
		j.Take(t, "1", "4")
		wantNoRows(t, f, "executions")
	})
}

func TestUnrecordedJobsThatFail(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx := t.Context()
		var mended atomic.Bool
		work := func(ctx context.Context, emits bool) error {
			if emits {
				return fleet.Emit(ctx, 1)
			} else if !mended.Load() {
				return fleet.Permanent(errors.New("broken"))
			}
			return nil
		}
		parks, fails := harness.PlainJob(f.Fleet, "parks", work, fleet.WithoutRecord()), harness.PlainJob(f.Fleet, "fails", work, fleet.WithoutRecord())
		var why harness.Lines
		fleet.OnJobFailure(fails, func(_ context.Context, _ bool, failure fleet.Failure) error {
			why.Addf("%t", strings.Contains(failure.Error(), "WithoutRecord"))
			return nil
		})
		harness.Send(t, ctx, fails, "f", true)
		f.Wait()
		why.Take(t, "true")
		harness.WantRecord(t, fails, "f", store.StatusFailed)
		harness.Send(t, ctx, parks, "p", false)
		f.Wait()
		harness.ParkedWith(t, f, "p", "broken")
		harness.WantRecord(t, parks, "p", fleet.StatusQueued)

		mended.Store(true)
		parked, err := f.Parked(ctx, 0, 0)
		must(t, err)
		must(t, f.Replay(ctx, parked[0].Seq))
		harness.Send(t, ctx, fails, "f", false)
		f.Wait()
		harness.WantRecord(t, parks, "p", "")
		harness.WantRecord(t, fails, "f", store.StatusDone) // the failure must not stand for it
	})
}

func TestUnrecordedJobsAreRecordedWhereOthersDependOnIt(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx := t.Context()
		_, err := f.Store().Sync().Engine().Exec(ctx, []engine.Statement{{SQL: "CREATE TABLE written(n INTEGER)"}})
		must(t, err)
		var published atomic.Int32
		f.Publisher("out", func(context.Context, []fleet.Message) error { published.Add(1); return nil })
		job := fleet.Job(f.Fleet, "job", func(ctx context.Context, what string) (_ string, err error) {
			switch what {
			case "exec":
				err = fleet.Exec(ctx, "INSERT INTO written VALUES(1)")
			case "label":
				err = fleet.Label(ctx, "name", "value")
			case "publish":
				err = fleet.Publish(ctx, "out", nil)
			}
			return what, err
		}, fleet.WithoutRecord())
		parent := flow.Define(f.Fleet, "parent", func(r *flow.Run, _ int) ([]string, error) {
			return flow.All(flow.SpawnAs(r, "child", job, "child", "child"), flow.Call(r, "callee", job, "callee", "callee"))
		})
		harness.Send(t, ctx, parent, "parent", 0)
		for _, what := range []string{"exec", "label", "publish"} {
			harness.Send(t, ctx, job, what, what)
		}
		f.Wait()
		for _, id := range []string{"exec", "label", "publish", "child", "callee"} {
			harness.WantRecord(t, job, id, store.StatusDone)
		}
		results, _, err := parent.Load(ctx, "parent")
		if got := fmt.Sprint(results, err, published.Load(), count(t, f.Fleet, "written")); got != "[child callee] <nil> 1 1" {
			t.Errorf("results, error, messages and rows: %s", got)
		}
	})
}

func TestUnrecordedJobsUnderControl(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), open(t, eng)
		j := newUniqueJob(t, f, fleet.WithoutRecord())
		stubborn := fleet.Job(f, "stubborn", func(ctx context.Context, _ int) (int, error) {
			j.Addf("stubborn")
			<-ctx.Done()
			return 1, nil
		}, fleet.WithoutRecord())
		harness.Send(t, ctx, j.Method, "held", 1)
		must(t, f.Suspend(ctx, "held"))
		harness.Send(t, ctx, j.Method, "ended", 2)
		must(t, f.Terminate(ctx, "ended"))
		run(t, f)
		time.Sleep(5 * time.Second)
		j.Take(t)
		must(t, f.Resume(ctx, "held"))
		harness.AwaitEmptyInbox(t, f)
		j.Take(t, "1")

		harness.Send(t, ctx, j.Method, "cancelled", 3)
		harness.Send(t, ctx, j.Method, "cancelled", 4)
		j.awaitRuns(1)
		f.Cancel(ctx, "sync", "cancelled")
		harness.AwaitEmptyInbox(t, f)
		j.Take(t, "3")
		harness.WantRecord(t, j.Method, "cancelled", store.StatusCancelled)

		call := stubborn.Call(ctx, "terminated", 0)
		j.awaitRuns(1)
		must(t, f.Terminate(ctx, "terminated"))
		if _, err := call.Await(ctx); !errors.Is(err, fleet.ErrDiscarded) {
			t.Errorf("the caller of a job that was terminated gets %v", err)
		}
		j.Take(t, "stubborn")

		harness.Send(t, ctx, j.Method, "late", 5)
		j.awaitRuns(1)
		must(t, f.Suspend(ctx, "late"))
		harness.AwaitEmptyInbox(t, f)
		harness.WantRecord(t, j.Method, "late", store.StatusSuspended)
		must(t, f.Resume(ctx, "late"))
		harness.AwaitEmptyInbox(t, f)
		j.Take(t, "5")
		harness.WantRecord(t, j.Method, "late", "")
	})
}

// The first process dies, or stalls for longer than its lease, just before it removes the event.
func TestUnrecordedJobsOutliveTheirWorker(t *testing.T) {
	for _, dies := range []bool{true, false} {
		inMemory(t, func(t *testing.T, eng engine.Engine) {
			ctx, link, thaw := t.Context(), &wire.Wire{Engine: eng}, make(chan struct{})
			first, second := open(t, link, fleet.WithLease(3*time.Second)), open(t, eng, fleet.WithLease(3*time.Second))
			var ran harness.Lines
			fleet.Job(first, "job", func(_ context.Context, n int) (string, error) {
				ran.Addf("first %d", n)
				link.OnWrite(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
					if <-thaw; dies {
						return nil, wire.ErrNotTaken
					}
					return send()
				})
				return "first", nil
			}, fleet.WithoutRecord())
			job := fleet.Job(second, "job", func(_ context.Context, n int) (string, error) { ran.Addf("second %d", n); return "second", nil }, fleet.WithoutRecord())
			call := job.Call(ctx, "j", 1, fleet.Once("key"))
			harness.Send(t, ctx, job, "j", 2)
			run(t, first)
			time.Sleep(time.Second)
			run(t, second)
			harness.AwaitEmptyInbox(t, second)
			harness.Send(t, ctx, job, "j", 3, fleet.At(time.Now().Add(time.Hour)))
			close(thaw)
			time.Sleep(time.Second)
			ran.Take(t, "first 1", "second 1", "second 2")
			reply, err := call.Await(ctx)
			again, _ := job.Call(ctx, "j", 1, fleet.Once("key")).Await(ctx)
			if got := fmt.Sprint(reply, again, err, count(t, second, "quorate_inbox WHERE due>1000")); got != "secondsecond<nil> 1" {
				t.Errorf("replies, error and later jobs: %s", got)
			}
			wantNoRows(t, second, "executions")
			link.OnWrite(nil)
		})
	}
}

func TestALostResponseRepeatsNoUnrecordedJob(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var drops atomic.Int32
		link := &wire.Wire{Engine: eng}
		link.OnWrite(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
			results, err := send()
			if wire.Has(stmts, "drop") && drops.Add(1)%2 == 1 {
				return nil, wire.ErrLost
			}
			return results, err
		})
		f := open(t, link)
		j := newUniqueJob(t, f, fleet.WithoutRecord())
		run(t, f)
		harness.Send(t, t.Context(), j.Method, "j", 1)
		_, err := j.Call(t.Context(), "j", 2).Await(t.Context())
		must(t, err)
		until(t, "both are removed twice", func() bool { return drops.Load() == 4 })
		time.Sleep(3 * time.Second)
		j.Take(t, "1", "2")
	})
}

func TestWithoutRecordIsOnlyForJobsWithoutATrace(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f, option := open(t, eng), fleet.WithoutRecord()
		for name, define := range map[string]func(){
			"handlers": func() { fleet.Define[int](f, "handlers", option) },
			"workflow": func() { flow.Define(f, "workflow", func(*flow.Run, int) (int, error) { return 0, nil }, option) },
			"debounce": func() {
				fleet.Debounce(f, "debounce", time.Second, func(context.Context, int) error { return nil }, option)
			},
			"trace": func() { newUniqueJob(t, f, option, fleet.WithTrace()) },
		} {
			func() {
				defer func() {
					if why := fmt.Sprint(recover()); !strings.Contains(why, "WithoutRecord") {
						t.Errorf("%s: %s", name, why)
					}
				}()
				define()
			}()
		}
	})
}
