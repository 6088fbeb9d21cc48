//go:build extra

package cli

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// The first two events of the scene are the starts of these jobs.
const parkedSeq, retryingSeq = 1, 2

var operations = map[string]operation{
	"retry a parked job":     onJobs("retry", "parked/", "parked"),
	"retry a job in backoff": onJobs("retry", "retrying", "retrying"),
	"retry a failed job":     onJobs("retry", "failed", "failed"),
	"retry a failed run":     onJobs("retry", "run", "failed"),
	"run a scheduled job":    onJobs("retry", "scheduled/", "scheduled"),
	"cancel a parked job":    onJobs("cancel", "parked/", "parked"),
	"cancel a scheduled job": onJobs("cancel", "scheduled/", "scheduled"),
	"cancel a run":           onJobs("cancel", "sleeper/", "running"),
	"delete a parked job":    onJobs("delete", "parked/", "parked"),
	"delete a done job":      onJobs("delete", "done/", "done"),
	"rerun a job":            onJobs("rerun", "done/", "done"),

	"cancel":        onExecution(fleet.ActionCancel, "open/1"),
	"cancel queued": onExecution(fleet.ActionCancel, "retrying"),
	"terminate":     onExecution(fleet.ActionTerminate, "open/1"),
	"suspend":       onExecution(fleet.ActionSuspend, "open/1"),
	"resume":        onExecution(fleet.ActionResume, "held"),
	"mend":          onExecution(fleet.ActionMend, "parked/1"),
	"retry-step":    {call: doTo("run", fleet.ActionRetryStep, false), command: "retry-step -yes run"},
	"restart":       onExecution(fleet.ActionRestart, "run"),
	"delete":        onExecution(fleet.ActionDelete, "done/1"),
	"delete queued": {doTo("parked/1", fleet.ActionDelete, false), "delete -yes parked/1", "do=delete&sure=queued&id=parked/1"},
	"terminate all": {doTo("open/1", fleet.ActionTerminate, true), "terminate -yes -prefix open/", "do=terminate&sure=yes&prefix=open/"},
	"mend all":      {doTo("run", fleet.ActionMend, true), "mend -yes -prefix run", "do=mend&sure=yes&prefix=run"},
	"replay":        onEvent("replay", parkedSeq),
	"discard":       onEvent("discard", retryingSeq),

	"Terminate": {call: once(func(ctx context.Context, f *fleet.Fleet) error { return f.Terminate(ctx, "retrying") })},
	"Suspend":   {call: once(func(ctx context.Context, f *fleet.Fleet) error { return f.Suspend(ctx, "open/1") })},
	"Resume":    {call: once(func(ctx context.Context, f *fleet.Fleet) error { return f.Resume(ctx, "held") })},
	"pause": {
		once(func(ctx context.Context, f *fleet.Fleet) error { return f.Pause(ctx, "mail") }),
		"pause mail", "do=pause&sure=yes&definition=mail",
	},
	"unpause": {
		once(func(ctx context.Context, f *fleet.Fleet) error { return f.Unpause(ctx, "hook") }),
		"unpause hook", "do=unpause&definition=hook",
	},
	"set-limit": {
		once(func(ctx context.Context, f *fleet.Fleet) error {
			return f.SetLimit(ctx, "smtp", "", fleet.Limit{Running: 7})
		}),
		"set-limit smtp running=7", "do=set-limit&limit=smtp&numbers=running%3D7",
	},
	"reset-limit": {
		once(func(ctx context.Context, f *fleet.Fleet) error { return f.ResetLimit(ctx, "smtp", "") }),
		"reset-limit smtp", "do=reset-limit&limit=smtp",
	},
	"erase": {
		call: func(ctx context.Context, f *fleet.Fleet) (int, error) {
			erased, err := f.EraseRawPrefix(ctx, "open")
			return erased.Executions, err
		},
		command: "erase -yes -raw -prefix open",
	},
	"run-now":     {command: "run-now report", form: "do=run-now&sure=yes&definition=report"},
	"send":        {command: "send -yes door open/1 knock", form: "do=send&sure=yes&id=open/1&kind=knock"},
	"send to all": {command: "send -yes -definition door -prefix open knock"},
	"enqueue":     {command: "enqueue mail {}"},
	"purge":       {command: "purge -yes -finished 1s -raw -prefix done"},
}

// setScene leaves a subject for each of the operations, and no worker. Ids that the web UI ends or deletes by prefix
// have a separator, since it takes no other prefix.
func setScene(t *testing.T, eng engine.Engine) *fleet.Fleet {
	f, ctx := harness.Open(t, eng), t.Context()
	work := func(_ context.Context, fate string) error {
		return map[string]error{"fail": fleet.Permanent(harness.ErrOutage), "retry": harness.ErrOutage}[fate]
	}
	mail := harness.PlainJob(f, "mail", work, fleet.WithRetryPause(time.Hour), fleet.WithLimit(fleet.Limit{Name: "smtp", Running: 5}))
	hook := harness.PlainJob(f, "hook", work, fleet.WithoutParking())
	order := flow.Define(f, "order", func(r *flow.Run, fate string) (int, error) {
		if fate == "sleep" {
			return 0, flow.Sleep(r, "rest", time.Hour)
		}
		return flow.Do(r, "charge", func(ctx context.Context, _ string) (int, error) { return 0, work(ctx, fate) })
	})
	fleet.On(fleet.Define[int](f, "door"), "knock", func(context.Context, *fleet.Step[int], struct{}) error { return nil })
	fleet.Periodic(f, "report", "0 12 * * *", func(context.Context, time.Time) error { return nil })
	harness.SendJob(t, mail, "parked/1", "fail")
	harness.SendJob(t, mail, "retrying", "retry")
	harness.SendJob(t, mail, "done/1", "")
	harness.Send(t, ctx, mail, "scheduled/1", "", fleet.At(time.Now().Add(time.Hour)))
	harness.SendJob(t, hook, "failed", "fail")
	harness.SendJob(t, order, "run", "fail")
	harness.SendJob(t, order, "sleeper/1", "sleep")
	for _, id := range []string{"open/1", "held"} {
		_, err := f.Send(ctx, "door", id, "knock", nil).Await(ctx)
		harness.Must(t, err)
	}
	stop := harness.Run(t, f)
	time.Sleep(3 * time.Second)
	stop()
	harness.Must(t, errors.Join(f.Suspend(ctx, "held"), f.Pause(ctx, "hook"), f.SetLimit(ctx, "smtp", "", fleet.Limit{Running: 6})))
	time.Sleep(time.Second)
	return f
}

// contentOf returns a text that changes with each operation.
func contentOf(t *testing.T, eng engine.Engine) string {
	results, err := eng.Query(t.Context(), engine.Linearizable, []engine.Statement{
		{SQL: "SELECT id,version FROM executions ORDER BY id"},
		{SQL: "SELECT seq,due,parked FROM quorate_inbox ORDER BY seq"},
		{SQL: "SELECT * FROM quorate_permits"},
	})
	harness.Must(t, err)
	return fmt.Sprint(query.RowsOf(results...))
}

// obstacle is an engine whose requests wait at times, as behind a lock.
type obstacle struct {
	engine.Engine

	mu sync.Mutex
	// delay returns for how long a request waits. isChange is set for any write but those of the audit log.
	delay func(isWrite, isChange bool) time.Duration
}

func (o *obstacle) set(delay func(isWrite, isChange bool) time.Duration) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.delay = delay
}

func (o *obstacle) pass(ctx context.Context, isWrite, isChange bool) error {
	if ctx.Err() != nil {
		return &engine.Error{Op: "request", Outcome: engine.NotApplied, Err: ctx.Err()}
	}
	var delay time.Duration
	o.mu.Lock()
	if o.delay != nil {
		delay = o.delay(isWrite, isChange)
	}
	o.mu.Unlock()
	if delay <= 0 {
		return nil
	}
	select {
	case <-time.After(delay):
		return nil
	case <-ctx.Done():
	}
	if isWrite {
		return &engine.Error{Op: "exec", Outcome: engine.Unknown, Err: ctx.Err()}
	}
	return &engine.Error{Op: "query", Outcome: engine.NotApplied, Err: ctx.Err()}
}

func (o *obstacle) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	if err := o.pass(ctx, false, false); err != nil {
		return nil, err
	}
	return o.Engine.Query(ctx, level, stmts)
}

func (o *obstacle) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	isChange := !slices.ContainsFunc(stmts, func(s engine.Statement) bool { return s.Name == "append trace" || s.Name == "end of change" })
	if err := o.pass(ctx, true, isChange); err != nil {
		return nil, err
	}
	return o.Engine.Exec(ctx, stmts)
}

// eachOperation runs a test for each operation with each tool, in a scene of its own.
func eachOperation(t *testing.T, test func(t *testing.T, db *obstacle, prepare func() attempt)) {
	testkit.Slow(t)
	for name, o := range operations {
		for tool, prepare := range o.ways() {
			t.Run(name+"/"+tool, func(t *testing.T) {
				if tool != "Go" {
					testkit.LongOnly(t)
				}
				harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
					setScene(t, eng)
					db := &obstacle{Engine: eng}
					test(t, db, func() attempt { return prepare(t, db) })
				})
			})
		}
	}
}

// The database is locked at each of the requests before the first write in turn, and the caller gives up meanwhile.
func TestNoChangeBeginsAfterItsContextHasEnded(t *testing.T) {
	eachOperation(t, func(t *testing.T, db *obstacle, prepare func() attempt) {
		before := contentOf(t, db.Engine)
		for first, hasBegun := 0, false; !hasBegun; first++ {
			try := prepare()
			ctx, cancel := context.WithTimeout(t.Context(), 100*time.Millisecond)
			requests, unlocked := 0, time.Now().Add(500*time.Millisecond)
			db.set(func(_, isChange bool) time.Duration {
				hasBegun = hasBegun || isChange && ctx.Err() == nil
				if requests++; requests <= first {
					return 0
				}
				return time.Until(unlocked)
			})
			report := try(ctx)
			cancel()
			time.Sleep(3 * time.Second)
			db.set(nil)

			n, err := report()
			hasChanged := contentOf(t, db.Engine) != before
			switch {
			case hasChanged && !hasBegun:
				t.Fatalf("locked at request %d: a change began after the context had ended: %v", first, err)
			case hasChanged != (n > 0) && !errors.Is(err, store.ErrOutcomeUnknown):
				t.Fatalf("locked at request %d: it reports %d changes, but the database has changed: %t: %v", first, n, hasChanged, err)
			case requests <= first:
				t.Fatalf("it has ended without a write: %v", err)
			}
		}
	})
}

func TestActionsMeetTheirDeadlineWhileWritesHang(t *testing.T) {
	const hang = 20 * time.Second
	// Each function tells whether a write hangs, by the number of changes up to and including it.
	for name, hangs := range map[string]func(changes int) bool{
		"all":       func(int) bool { return true },
		"change":    func(changes int) bool { return changes > 0 },
		"follow-up": func(changes int) bool { return changes > 1 },
	} {
		t.Run(name, func(t *testing.T) {
			eachOperation(t, func(t *testing.T, db *obstacle, prepare func() attempt) {
				before, try := contentOf(t, db.Engine), prepare()
				changes, began := 0, time.Now()
				db.set(func(isWrite, isChange bool) time.Duration {
					if isChange {
						changes++
					}
					if isWrite && hangs(changes) {
						return time.Until(began.Add(hang))
					}
					return 0
				})
				ctx, cancel := context.WithTimeout(t.Context(), time.Second)
				defer cancel()
				report := try(ctx)
				if took := time.Since(began); took > 3*time.Second {
					t.Errorf("it has returned after %v", took)
				}
				time.Sleep(hang)
				db.set(nil)

				n, err := report()
				hasChanged := contentOf(t, db.Engine) != before
				if hasChanged != (n > 0) && !errors.Is(err, store.ErrOutcomeUnknown) {
					t.Errorf("it reports %d changes, but the database has changed: %t: %v", n, hasChanged, err)
				}
				if hasChanged && errors.Is(err, engine.ErrNotApplied) {
					t.Errorf("the error says that nothing was applied: %v", err)
				}
				if !hangs(1) && !hasChanged {
					t.Errorf("it has changed nothing: %v", err)
				}
			})
		})
	}
}

// The caller gives up during the first write of a list that is too long to be changed at once.
func TestListThatWasChangedInPartDoesNotReadAsNotApplied(t *testing.T) {
	const jobs = 600
	for name, change := range map[string]func(context.Context, *fleet.Fleet) error{
		"DoAll": func(ctx context.Context, f *fleet.Fleet) error {
			found, _, err := f.Find(ctx, store.ListQuery{Status: []store.Status{fleet.StatusQueued}}, jobs)
			if err == nil {
				_, err = f.DoAll(ctx, fleet.ActionDelete, found)
			}
			return err
		},
		"Discard": func(ctx context.Context, f *fleet.Fleet) error {
			var seqs []int64
			for i := range int64(jobs) {
				seqs = append(seqs, i+1)
			}
			return f.Discard(ctx, seqs...)
		},
	} {
		t.Run(name, func(t *testing.T) {
			harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
				db := &obstacle{Engine: eng}
				f := harness.Open(t, db)
				var sent []*actor.DoneFuture
				for i := range jobs {
					sent = append(sent, f.Send(t.Context(), "mail", fmt.Sprint("m/", i), fleet.Start, nil))
				}
				_, err := actor.AwaitAll(t.Context(), sent...)
				harness.Must(t, err)

				ctx, cancel := context.WithCancel(t.Context())
				defer cancel()
				db.set(func(_, isChange bool) time.Duration {
					if isChange {
						cancel()
					}
					return 0
				})
				err = change(ctx, f)
				if left := harness.Count(t, f, fmt.Sprint("quorate_inbox WHERE seq<=", jobs)); left == 0 || left == jobs {
					t.Fatalf("%d of %d jobs are left: %v", left, jobs, err)
				}
				if !errors.Is(err, context.Canceled) || errors.Is(err, engine.ErrNotApplied) {
					t.Errorf("the error is not that of a partial change: %v", err)
				}
			})
		})
	}
}
