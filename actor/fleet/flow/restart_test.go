package flow_test

import (
	"context"
	"maps"
	"slices"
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

// restartFailed restarts the run "x". A repetition after a lost response is refused, so the caller has to check the effect.
func restartFailed(t *testing.T, f *fleet.Fleet) {
	t.Helper()
	until(t, "the failure", func() bool { return statusOf(t, f, "x") == store.StatusFailed })
	_ = tryAgain(t, f, fleet.ActionRestart)
	time.Sleep(3 * time.Second)
}

func TestRestartedRunKeepsItsDeadline(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var b till
		ctx, f := t.Context(), open(t, eng)
		w := flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) {
			if err := b.pay(r); err != nil {
				return "", err
			}
			return flow.Expect(r, note).Await()
		})
		run(t, f)
		startRun(t, w, "x", "")
		_, err := f.Send(ctx, "w", "x", "fleet:cancel", nil, fleet.At(time.Now().Add(10*time.Second))).Await(ctx)
		must(t, err)
		wantRunError(t, w, "x", errSoldOut, "")
		b.mend()
		must(t, tryAgain(t, f, fleet.ActionRestart))
		time.Sleep(12 * time.Second)
		want(t, "effects", b.String(), "charge")
		want(t, "status", statusOf(t, f, "x"), store.StatusCancelled)
	})
}

func TestRestartLeavesEarlierRoundsAlone(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		var b till
		ctx, f := t.Context(), open(t, eng)
		invoice := flow.Define(f, "invoice", func(r *flow.Run, _ string) (string, error) { return "", flow.Sleep(r, "print", time.Second) })
		w := flow.Define(f, "w", func(r *flow.Run, paid string) (string, error) {
			_, _ = flow.Do(r, "say", func(ctx context.Context, _ string) (string, error) { return "", fleet.Emit(ctx, "["+paid+"]") })
			if paid == "" {
				month, _ := flow.Expect(r, note).Await()
				r.Label("customer", "ann")
				flow.SpawnAs(r, "invoice", invoice, "invoice/"+month, "")
				return "", r.ContinueAsNew(month)
			}
			_ = flow.Sleep(r, "for the invoice", 2*time.Second)
			if err := b.pay(r); err != nil {
				return "", err
			}
			month, _ := flow.Receive(r, note, 10*time.Second)
			return paid + month, nil
		})
		payForMay := func() {
			_, err := flow.Send(ctx, w, "x", note, "May", fleet.Once("payment")).Await(ctx)
			must(t, err)
		}
		run(t, f)
		startRun(t, w, "x", "")
		payForMay()
		restartFailed(t, f) // the journal of the second try does not show the first round
		until(t, "the second failure", func() bool { return statusOf(t, f, "x") == store.StatusFailed })
		b.mend()
		restartFailed(t, f)
		payForMay()
		wantResult(t, w, "x", "May")
		want(t, "the first invoice is stored", statusOf(t, f, "invoice/May").Finished(), true)
		want(t, "labels", count(t, f, "quorate_labels WHERE value='ann'"), 1)
		entries := make(map[string]string) // by key, since an attempt may have been repeated
		for e, err := range fleet.Follow[string](ctx, f, "x", "") {
			must(t, err)
			entries[e.Key] = e.Data
		}
		want(t, "the stream", strings.Join(slices.Sorted(maps.Values(entries)), ""), "[May][]")
	})
}

func TestRestartDeletesNoEventOfAChild(t *testing.T) {
	testkit.Slow(t)
	for _, state := range []string{"parked", "delayed"} {
		t.Run(state, func(t *testing.T) {
			inMemory(t, func(t *testing.T, eng engine.Engine) {
				var b till
				ctx, f := t.Context(), open(t, eng)
				ship := flow.Define(f, "ship", func(r *flow.Run, _ string) (string, error) { return "shipped", b.pay(r) })
				w := flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) {
					return flow.SpawnAs(r, "ship", ship, "parcel", "").Await()
				})
				run(t, f)
				startRun(t, w, "x", "")
				wantRunError(t, w, "x", errSoldOut, "")
				var opts []fleet.SendOption
				if state == "delayed" {
					opts = append(opts, fleet.At(time.Now().Add(time.Hour)))
				}
				_, err := flow.Send(ctx, ship, "parcel", note, "new address", opts...).Await(ctx)
				must(t, err)
				time.Sleep(time.Second)
				b.mend()
				if err := tryAgain(t, f, fleet.ActionRestart); err == nil || !strings.Contains(err.Error(), "parcel") {
					t.Fatalf("a restart while a child has an event: %v", err)
				}
				in, err := f.Inspect(ctx, "parcel")
				must(t, err)
				must(t, f.Discard(ctx, in.Waiting[0].Seq))
				must(t, tryAgain(t, f, fleet.ActionRestart))
				wantResult(t, w, "x", "shipped")
			})
		})
	}
}

func TestRestartKeepsTheMessagesThatAChildHasPublished(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var b till
		f := open(t, eng)
		child := flow.Define(f, "child", func(r *flow.Run, _ string) (string, error) {
			r.Publish("receipt", "mail", nil)
			return "", nil
		})
		w := flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) {
			_, _ = flow.SpawnAs(r, "child", child, "child", "").Await()
			return "paid", b.pay(r)
		})
		run(t, f)
		startRun(t, w, "x", "")
		wantRunError(t, w, "x", errSoldOut, "")
		b.mend()
		must(t, tryAgain(t, f, fleet.ActionRestart))
		wantResult(t, w, "x", "paid")
		want(t, "messages", count(t, f, "quorate_inbox WHERE definition_id='publisher:mail'"), 2)
	})
}

func TestErasureAfterARestartLeavesNothingOfTheFailedTry(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		var b till
		f := open(t, eng)
		label := fleet.Job(f, "label", func(_ context.Context, address string) (string, error) { return address, nil })
		ship := flow.Define(f, "ship", func(r *flow.Run, address string) (string, error) {
			return flow.Spawn(r, "label", label, address).Await()
		})
		w := flow.Define(f, "w", func(r *flow.Run, address string) (string, error) {
			mended, _ := flow.Do(r, "look", func(context.Context, string) (bool, error) { return b.isMended(), nil })
			if mended {
				return "picked up", nil
			}
			_, _ = flow.SpawnAs(r, "ship", ship, "parcel", address).Await()
			return "", errSoldOut
		})
		run(t, f)
		startRun(t, w, "x", "Elm Street")
		wantRunError(t, w, "x", errSoldOut, "")
		b.mend()
		restartFailed(t, f)
		wantResult(t, w, "x", "picked up")
		harness.Surely(t, func() error {
			_, err := f.Erase(t.Context(), "x")
			return err
		})
		want(t, "executions with the address", count(t, f, "executions WHERE data LIKE '%Elm Street%'"), 0)
	})
}
