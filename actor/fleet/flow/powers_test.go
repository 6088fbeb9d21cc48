package flow_test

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
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

const insert = "INSERT INTO ledger(what) VALUES(?)"

func createLedger(t *testing.T, f *fleet.Fleet, constraint string) {
	t.Helper()
	harness.Surely(t, func() error {
		_, err := f.Store().Sync().Engine().Exec(t.Context(), []engine.Statement{{SQL: "CREATE TABLE IF NOT EXISTS ledger(what TEXT " + constraint + ")"}})
		if errors.Is(err, store.ErrOutcomeUnknown) {
			return engine.ErrUnavailable
		}
		return err
	})
}

// ledger returns its rows, sorted.
func ledger(t *testing.T, f *fleet.Fleet) string {
	t.Helper()
	results, err := f.Store().Sync().Engine().Query(t.Context(), engine.Linearizable, []engine.Statement{{SQL: "SELECT what FROM ledger ORDER BY what"}})
	must(t, err)
	var rows []string
	for i := range results[0].Len() {
		what, _ := results[0].Row(i)[0].Text()
		rows = append(rows, what)
	}
	return strings.Join(rows, " ")
}

func want[T comparable](t *testing.T, what string, got, want T) {
	t.Helper()
	if got != want {
		t.Fatalf("%s: %v, want %v", what, got, want)
	}
}

func labelled(t *testing.T, f *fleet.Fleet, name, value string) int {
	t.Helper()
	page, err := f.List(t.Context(), store.ListQuery{Labels: []store.Label{{Name: name, Value: value}}})
	must(t, err)
	return len(page.Items)
}

func shown(t *testing.T, w *textFlow, id string) string {
	t.Helper()
	text, _, err := flow.Load[string](t.Context(), w, id)
	must(t, err)
	return text
}

func countPublished(f *fleet.Fleet) *atomic.Int32 {
	n := new(atomic.Int32)
	f.Publisher("mail", func(_ context.Context, m []fleet.Message) error { n.Add(int32(len(m))); return nil })
	return n
}

func TestRunShowsLabelsWritesAndPublishesOnce(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		createLedger(t, f.Fleet, "")
		mails := countPublished(f.Fleet)
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			stage := "begun"
			r.Show(&stage)
			for range 2 {
				r.Label("stage", stage)
				r.Exec("book", insert, stage)
				r.Publish("tell", "mail", map[string]string{"stage": stage})
				text, err := flow.Expect(r, note).Await()
				if stage = text; err != nil {
					r.Exec("sorry", insert, "sorry")
					return "", err
				}
			}
			r.Label("stage", "")
			return "result", nil
		}, fleet.WithReuse())
		startRun(t, w, "x", "")
		want(t, "queued", shown(t, w, "x"), "")
		f.Wait()
		want(t, "shown", shown(t, w, "x"), "begun")
		want(t, "state", f.Execution("x").Context.Raw(), `{"$value":"begun"}`)
		sendNote(t, w, "x", "paid")
		f.Wait()
		want(t, "labels", fmt.Sprint(labelled(t, f.Fleet, "stage", "begun"), labelled(t, f.Fleet, "stage", "paid")), "0 1")
		sendNote(t, w, "x", "sent")
		f.Wait()
		wantResult(t, w, "x", "result")
		want(t, "at the end", fmt.Sprint(shown(t, w, "x"), labelled(t, f.Fleet, "stage", "paid"), mails.Load()), "sent0 2")
		want(t, "ledger", ledger(t, f.Fleet), "begun paid")

		startRun(t, w, "x", "")
		f.Wait()
		cancelRun(t, f.Fleet, "x")
		f.Wait()
		want(t, "ledger after a cancelled run", ledger(t, f.Fleet), "begun begun paid sorry")
	})
}

func TestRunIsParkedByWhatItCannotStore(t *testing.T) {
	testkit.Slow(t)
	type secret struct{ text string }
	for text, wrong := range map[string]func(r *flow.Run){
		"what the run shows": func(r *flow.Run) { r.Show(secret{"lost"}) },
		"above the limit":    func(r *flow.Run) { r.Show(strings.Repeat(".", 1<<20)) },
		"begins with a dot":  func(r *flow.Run) { r.Label(".error", "x") },
		"100 other names": func(r *flow.Run) {
			for i := range 101 {
				r.Label(fmt.Sprint(i), "x")
			}
		},
		`exec "book"`:       func(r *flow.Run) { r.Exec("book", "COMMIT") },
		"CHECK constraint":  func(r *flow.Run) { r.Exec("book", insert, "wrong") },
		`publish "tell"`:    func(r *flow.Run) { r.Publish("tell", "mail", 7) },
		"id is empty":       func(r *flow.Run) { flow.Call[int, int](r, "ask", nil, "", 0) },
		"execution's own":   func(r *flow.Run) { flow.SpawnAs[int, int](r, "self", nil, r.ID(), 0) },
		"is a question":     func(r *flow.Run) { flow.Expect[int](r, "bid") },
		"the next input of": func(r *flow.Run) { _ = r.ContinueAsNew(7) },
	} {
		inMemory(t, func(t *testing.T, eng engine.Engine) {
			var s service
			var mended atomic.Bool
			f := open(t, eng)
			createLedger(t, f, "CHECK(what<>'wrong')")
			flow.Question[int, int](f, "w", "bid")
			w := flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) {
				_, err := flow.Do(r, "before", s.do)
				if r.Exec("with it", insert, "once"); !mended.Load() { //quoratevet:ignore it stands for a deployment
					wrong(r)
				} else if text == `exec "book"` || text == "CHECK constraint" {
					r.Exec("book", "DELETE FROM ledger WHERE what='none'")
				} else if text == `publish "tell"` {
					r.Publish("tell", "mail", struct{}{})
				}
				return "done", err
			}, fleet.WithMaxAttempts(2))
			run(t, f)
			startRun(t, w, "x", "")
			wantRunError(t, w, "x", fleet.ErrParked, strings.TrimPrefix(text, "id "))
			mended.Store(true)
			retryRun(t, f, "x")
			wantResult(t, w, "x", "done")
			s.want(t, "before")
			want(t, text, ledger(t, f), "once")
		})
	}
}

func TestStepsAskThroughTheirContext(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		createLedger(t, f.Fleet, "CHECK(what<>'wrong')")
		mails := countPublished(f.Fleet)
		asks := func(what string) func(context.Context, string) (int, error) {
			return func(ctx context.Context, key string) (int, error) {
				work := fleet.Current(ctx)
				if work.Key != key || work.Step != what || work.ID != "x" {
					t.Errorf("step %s is %+v", key, work)
				}
				err := errors.Join(fleet.Exec(ctx, insert, what), fleet.Label(ctx, "by", "step"), fleet.Publish(ctx, "mail", nil))
				if what == "flaky" && work.Attempt == 1 {
					return 0, errSoldOut
				}
				return work.Attempt, err
			}
		}
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			r.Label("by", "run")
			wrong := flow.Go(r, "wrong", asks("wrong"), fleet.WithMaxAttempts(2))
			attempts, err := flow.All(flow.Go(r, "good", asks("good")), flow.Go(r, "flaky", asks("flaky")))
			_, refused := wrong.Await()
			step, _ := errors.AsType[*flow.StepError](refused)
			if _, err := flow.Do(r, "last", asks("last")); err != nil || step == nil {
				return "", err
			}
			r.Exec("behind the step", "UPDATE ledger SET what='later' WHERE what='last'")
			r.Label("by", "run")
			return fmt.Sprint(attempts, step.Attempts), err
		})
		startRun(t, w, "x", "")
		f.Advance(8 * time.Second)
		wantResult(t, w, "x", "[1 2] 2")
		want(t, "ledger", ledger(t, f.Fleet), "flaky good later")
		want(t, "mails and label", fmt.Sprint(mails.Load(), labelled(t, f.Fleet, "by", "run")), "3 1")
	})
}

func TestWhatAStepAsksForSurvivesSuspensionAndRefusal(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var s service
		f := open(t, eng)
		createLedger(t, f, "UNIQUE")
		w := flow.Define(f, "w", func(r *flow.Run, what string) (string, error) {
			return flow.Do(r, "write", func(ctx context.Context, key string) (string, error) {
				time.Sleep(2 * time.Second)
				return what, errors.Join(s.undo(ctx, key), fleet.Exec(ctx, insert, what))
			}, fleet.WithMaxAttempts(1), fleet.WithHalt())
		})
		run(t, f)
		startRun(t, w, "x", "a")
		until(t, "the step", func() bool { return journalOfRun(t, f, "x") != nil })
		must(t, f.Suspend(t.Context(), "x"))
		until(t, "its row", func() bool { return ledger(t, f) == "a" })
		must(t, f.Resume(t.Context(), "x"))
		wantResult(t, w, "x", "a")
		s.want(t, "write")

		startRun(t, w, "y", "a")
		wantRunError(t, w, "y", fleet.ErrParked, "UNIQUE")
		_, err := eng.Exec(t.Context(), []engine.Statement{{SQL: "DELETE FROM ledger"}})
		must(t, err)
		retryRun(t, f, "y")
		wantResult(t, w, "y", "a")
		s.want(t, "write write write")
		want(t, "ledger", ledger(t, f), "a")
	})
}

func TestMiddlewareAndValuesReachStepsChildrenAndCalls(t *testing.T) {
	var s service
	record := fleet.WithMiddleware(func(ctx context.Context, next func(context.Context) error) error {
		work := fleet.Current(ctx)
		_, _ = s.do(ctx, fmt.Sprintf("%33s%s/%s:%s", "", work.Definition, work.Step, fleet.Carried(ctx, "tenant")))
		return next(ctx)
	})
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		job := fleet.Job(f.Fleet, "job", func(context.Context, int) (int, error) { return 0, nil })
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, round string) (string, error) {
			if round == "second" {
				_, err := flow.Do(r, "again", nothing)
				return "done", err
			}
			r.Finally("end", func(context.Context, string) error { return nil })
			_, _ = flow.Expect(r, note).Await()
			_, _ = flow.Do(r, "step", nothing)
			_, _ = flow.SpawnAs(r, "child", job, "c", 0).Await()
			_, _ = flow.Call(r, "call", job, "d", 0).Await()
			return "", r.ContinueAsNew("second")
		})
		w.Send(fleet.Carry(t.Context(), "tenant", "acme"), "x", "")
		f.Wait()
		flow.Send(fleet.Carry(t.Context(), "tenant", "other"), w, "x", note, "")
		wantResult(t, w, "x", "done")
		s.want(t, "w/step:acme job/:acme job/:acme w/end#undo:acme w/again:acme")
	}, record)
}

// A process dies before or after each of its writes, and another one finishes the run.
func TestPowersTakeEffectOnceWhereverAProcessDies(t *testing.T) {
	testkit.SlowConcurrent(t)
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		outside := open(t, eng)
		createLedger(t, outside, "")
		define := func(f *fleet.Fleet) {
			write := fleet.Job(f, "write", func(ctx context.Context, what string) (string, error) { return what, fleet.Exec(ctx, insert, what) })
			ask := flow.Question[string, string](f, "w", "ask")
			flow.Define(f, "w", func(r *flow.Run, in string) (string, error) {
				if r.Exec("first", insert, in); in != "start" {
					return flow.Receive(r, note, time.Hour)
				}
				asked, err := flow.Answer(r, ask, time.Hour, func(in string) (string, error) { return in + "!", nil })
				_, _ = flow.SpawnAs(r, "elder", write, r.ID()+"/child", "elder").Await() // its end may come again
				child := flow.SpawnAs(r, "child", write, r.ID()+"/child", "child")
				_, _ = flow.Do(r, "step", func(ctx context.Context, _ string) (int, error) { return 0, fleet.Exec(ctx, insert, "step") })
				both, _ := flow.All(flow.Call(r, "call", write, r.ID()+"/call", "call"), child)
				r.Exec("both", insert, strings.Join(both, "+"))
				return "", errors.Join(err, r.ContinueAsNew(asked))
			})
		}
		w, ask := fleet.NewMethod[string, string](outside, "w", fleet.Start), fleet.NewMethod[string, string](outside, "w", "ask")
		for point, died := int32(1), true; died; point++ {
			id := fmt.Sprint("run/", point)
			startRun(t, w, id, "start")
			sendNote(t, w, id, "hello")
			reply, result := ask.Call(t.Context(), id, "why"), w.Call(t.Context(), id, "")
			died = false
			for _, mortal := range []*mortalEngine{{Engine: eng, point: point}, {Engine: eng}} {
				f := open(t, mortal, fleet.WithLease(3*time.Second), fleet.WithGrace(time.Millisecond))
				define(f)
				ctx, stop := context.WithCancel(t.Context())
				ended := make(chan error)
				go func() { ended <- f.Run(ctx) }()
				until(t, "the end of the run or the process", func() bool {
					x, err := outside.Store().Sync().Load(t.Context(), id)
					return mortal.dead() || err == nil && x.Status.Finished()
				})
				died = died || mortal.dead()
				stop()
				<-ended
			}
			answer, err := reply.Await(t.Context())
			must(t, err)
			got, err := result.Await(t.Context())
			must(t, err)
			want(t, id, answer+" "+got+" "+ledger(t, outside), "why! hello call call+child child elder start step why")
			_, err = eng.Exec(t.Context(), []engine.Statement{{SQL: "DELETE FROM ledger"}})
			must(t, err)
			if !died && point < 10 {
				t.Errorf("the run has only %d points", point)
			}
		}
	})
}

func TestStepGoesOnFromItsCursor(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		var pages [6]atomic.Int32
		var failed atomic.Bool
		code := func(r *flow.Run, _ string) (string, error) {
			return flow.Do(r, "export", func(ctx context.Context, _ string) (string, error) {
				done, _, err := fleet.Recall[int](ctx, "pages")
				for ; err == nil && done < len(pages); done++ {
					if done == 2 && !failed.Swap(true) {
						return "", errSoldOut
					}
					pages[done].Add(1)
					time.Sleep(time.Second)
					err = fleet.Progress(ctx, "pages", done+1)
				}
				if large := fleet.Progress(ctx, "large", strings.Repeat(".", 1<<20)); large == nil {
					t.Error("a cursor above the limit is stored")
				}
				return fmt.Sprint(done), err
			}, fleet.WithMaxAttempts(2))
		}
		f, w, _ := deploy(t, eng, code)
		startRun(t, w, "x", "")
		until(t, "the fourth page", func() bool { return pages[3].Load() > 0 })
		harness.Surely(t, func() error { return f.Suspend(t.Context(), "x") })
		time.Sleep(3 * time.Second)
		j, err := f.Journal(t.Context(), "x", 10)
		if must(t, err); !strings.HasPrefix(string(j.Entries[1].Value), `{"pages":`) {
			t.Errorf("operators see %+v", j.Entries[1])
		}
		harness.Surely(t, func() error { return f.Resume(t.Context(), "x") })
		wantResult(t, w, "x", "6")
		want(t, "the first pages", fmt.Sprint(pages[0].Load(), pages[1].Load(), pages[2].Load()), "1 1 1")
		want(t, "cursors after the end", len(journalOfRun(t, f, "x")["export"].Cursors), 0)
	})
}
