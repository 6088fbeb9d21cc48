package flow_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

var secondTries = []fleet.Action{fleet.ActionMend, fleet.ActionRetryStep, fleet.ActionRestart}

// tryAgain applies an action to the failed run "x".
func tryAgain(t *testing.T, f *fleet.Fleet, a fleet.Action) (refusal error) {
	t.Helper()
	var x *store.Execution
	harness.Surely(t, func() (err error) {
		x, err = f.Store().Sync().Load(t.Context(), "x")
		return err
	})
	harness.Surely(t, func() error {
		err := f.Do(t.Context(), a, store.Summary{ID: x.ID, DefinitionID: x.DefinitionID, Version: x.Version})
		if errors.Is(err, store.ErrConflict) {
			refusal, err = err, nil
		}
		return err
	})
	return refusal
}

// pay is a step that fails until the till is mended.
func (b *till) pay(r *flow.Run) error {
	_, err := flow.Do(r, "pay", func(ctx context.Context, _ string) (string, error) { return b.charge(ctx, "parked") })
	return err
}

func TestRestartFreesTheIDsOfTheFailedTry(t *testing.T) {
	testkit.Slow(t)
	for _, shape := range []string{"child", "grandchild", "called run"} {
		t.Run(shape, func(t *testing.T) {
			engines := inMemory
			if shape == "child" {
				engines = everywhere
			}
			engines(t, func(t *testing.T, eng engine.Engine) {
				var b till
				f := open(t, eng)
				ship := flow.Define(f, "ship", func(r *flow.Run, item string) (string, error) {
					return flow.Do(r, "ship", func(context.Context, string) (string, error) {
						if item == "2" && !b.isMended() {
							return "", fleet.Permanent(errSoldOut)
						}
						b.note("ship" + item)
						return item, nil
					})
				})
				depot := flow.Define(f, "depot", func(r *flow.Run, item string) (string, error) {
					return flow.SpawnAs(r, "ship", ship, "x/"+item, item).Await()
				})
				w := flow.Define(f, "w", func(r *flow.Run, _ string) (_ string, err error) {
					r.Undo("charge", b.refund)
					_, _ = flow.Do(r, "charge", b.charge)
					for _, item := range []string{"1", "2"} {
						switch shape {
						case "child":
							_, err = flow.SpawnAs(r, "ship", ship, "x/"+item, item).Await()
						case "grandchild":
							_, err = flow.Spawn(r, "ship", depot, item).Await()
						case "called run":
							_, err = flow.Call(r, "ship", ship, "x/"+item, item).Await()
						}
					}
					return "shipped", err
				})
				run(t, f)
				startRun(t, w, "x", "")
				wantRunError(t, w, "x", errSoldOut, "")
				b.mend()
				if err := tryAgain(t, f, fleet.ActionRestart); err != nil && statusOf(t, f, "x") == store.StatusFailed {
					t.Fatal(err)
				}
				wantResult(t, w, "x", "shipped")
				want(t, "effects", b.String(), "charge ship1 refund charge ship1 ship2")
			})
		})
	}
}

func TestRestartSparesWhatIsNotItsOwn(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		waits := flow.Define(f, "waits", func(r *flow.Run, _ string) (string, error) { return flow.Expect(r, note).Await() })
		leaves := flow.Define(f, "leaves", func(r *flow.Run, _ string) (string, error) {
			flow.SpawnAs(r, "orphan", waits, "orphan", "")
			return "", nil
		})
		w := flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) {
			_, _ = flow.SpawnAs(r, "taken", waits, "another's", "").Await()
			_, _ = flow.Call(r, "shared", waits, "shared", "").Await()
			_, _ = flow.Spawn(r, "child", leaves, "").Await()
			return "", errSoldOut
		})
		run(t, f)
		startRun(t, waits, "another's", "")
		sendNote(t, waits, "another's", "kept")
		startRun(t, w, "x", "")
		time.Sleep(5 * time.Second)
		startRun(t, waits, "shared", "")
		sendNote(t, waits, "shared", "kept")
		wantRunError(t, w, "x", errSoldOut, "")
		if err := tryAgain(t, f, fleet.ActionRestart); err == nil || !strings.Contains(err.Error(), "orphan") {
			t.Fatalf("a restart while a descendant holds its id: %v", err)
		}
		sendNote(t, waits, "orphan", "ended")
		wantResult(t, waits, "orphan", "ended")
		must(t, tryAgain(t, f, fleet.ActionRestart))
		time.Sleep(5 * time.Second)
		wantResult(t, waits, "another's", "kept")
		wantResult(t, waits, "shared", "kept")
	})
}

func TestSecondTryGetsWhatWasSentMeanwhile(t *testing.T) {
	testkit.Slow(t)
	for _, action := range secondTries {
		t.Run(fmt.Sprint(action), func(t *testing.T) {
			engines := everywhere
			if action == fleet.ActionRetryStep {
				engines = inMemory
			}
			engines(t, func(t *testing.T, eng engine.Engine) {
				var b till
				ctx, f := t.Context(), open(t, eng)
				w := flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) {
					_ = flow.Sleep(r, "for the first message", 3*time.Second)
					if err := b.pay(r); err != nil {
						r.Label("stage", "failed")
						r.Show("failed")
						return "", err
					}
					var got []string
					for range 4 {
						text, _ := flow.Receive(r, note, 5*time.Second)
						got = append(got, text)
					}
					return strings.Join(got, ","), nil
				})
				call := func(key string) (string, error) { return w.Call(ctx, "x", "", fleet.Once(key)).Await(ctx) }
				run(t, f)
				first := w.Call(ctx, "x", "", fleet.Once("first"))
				time.Sleep(time.Second)
				sendNote(t, w, "x", "unread")
				_, err := first.Await(ctx)
				_, joined := call("joined")
				want(t, "both calls fail", errors.Is(err, errSoldOut) && errors.Is(joined, errSoldOut), true)
				sendNote(t, w, "x", "meanwhile")
				time.Sleep(3 * time.Second)
				harness.Surely(t, func() error { return f.Pause(ctx, "w") })
				time.Sleep(7 * time.Second)
				sendNote(t, w, "x", "waiting")
				b.mend()
				_ = tryAgain(t, f, action) // a repetition after a lost response is refused
				harness.Surely(t, func() error { return f.Unpause(ctx, "w") })
				wantResult(t, w, "x", "unread,meanwhile,waiting,")
				for _, key := range []string{"first", "joined"} {
					if got, err := call(key); got != "unread,meanwhile,waiting," {
						t.Errorf("the repeated call %q gets %q, %v", key, got, err)
					}
				}
				want(t, "labels", count(t, f, "quorate_labels WHERE name='stage' AND value<>''"), 0)
				harness.Surely(t, func() error {
					shown, _, err := flow.Load[string](ctx, w, "x")
					want(t, "status", shown, "")
					return err
				})
			})
		})
	}
}

func TestRestartedRunTakesKeysAgain(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		var b till
		ctx, f := t.Context(), open(t, eng)
		amend := flow.Question[string, string](f, "w", "amend")
		w := flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) {
			items, _ := flow.Answer(r, amend, 20*time.Second, func(in string) (string, error) { return in, nil })
			approval, _ := flow.Receive(r, note, 20*time.Second)
			return items + "," + approval, b.pay(r)
		})
		converse := func(text string) {
			time.Sleep(5 * time.Second)
			reply, err := amend.Call(ctx, "x", text, fleet.Once("cart")).Await(ctx)
			must(t, err)
			want(t, "reply", reply, text)
			_, err = flow.Send(ctx, w, "x", note, text, fleet.Once("approval")).Await(ctx)
			must(t, err)
		}
		run(t, f)
		startRun(t, w, "x", "")
		converse("first")
		wantRunError(t, w, "x", errSoldOut, "")
		b.mend()
		_ = tryAgain(t, f, fleet.ActionRestart) // a repetition after a lost response is refused
		converse("second")
		wantResult(t, w, "x", "second,second")
	})
}

func TestMendedRunHearsOfAChildWhoseEndWasRefused(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		job := fleet.Job(f, "job", func(_ context.Context, in string) (string, error) { return in, nil })
		w := flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) {
			result, _ := flow.Spawn(r, "child", job, "result").Await()
			r.Exec("order", insert, result)
			return flow.Do(r, "next", func(context.Context, string) (string, error) { return result, nil })
		}, fleet.WithMaxAttempts(1))
		run(t, f)
		startRun(t, w, "x", "")
		wantRunError(t, w, "x", fleet.ErrParked, "no such table")
		createLedger(t, f, "")
		must(t, tryAgain(t, f, fleet.ActionMend))
		time.Sleep(10 * time.Second)
		want(t, "ledger", ledger(t, f), "result")
	})
}

func TestClosingRunNamesAChildWhoseCompensationIsParked(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		child := flow.Define(f, "child", func(r *flow.Run, _ string) (string, error) {
			r.Undo("refund", func(context.Context, string) error { return fleet.Permanent(errSoldOut) })
			return flow.Expect(r, note).Await()
		})
		w := flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) { return flow.Spawn(r, "child", child, "").Await() })
		run(t, f)
		startRun(t, w, "x", "")
		time.Sleep(3 * time.Second)
		cancelRun(t, f, "x")
		time.Sleep(3 * time.Second)
		wantRunError(t, w, "x", fleet.ErrParked, "sold out")
	})
}
