//go:build extra

package fromtemporal_test

import (
	"context"
	"errors"
	"net/http"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/examples/fromtemporal"
)

func TestInterruptedStepStartsAgainUnlessItIsMarked(t *testing.T) {
	for isMarked, outcome := range map[bool]string{false: "sent", true: "unknown"} {
		fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
			ctx := t.Context()
			var starts atomic.Int32
			send := func(ctx context.Context) (string, error) {
				if starts.Add(1) == 1 {
					<-ctx.Done()
				}
				return "sent", ctx.Err()
			}
			transfer := func(r *flow.Run, _ int) (string, error) {
				if !isMarked {
					return flow.Do(r, "send", func(ctx context.Context, _ string) (string, error) { return send(ctx) }, fleet.WithMaxAttempts(1))
				}
				result, err := fromtemporal.AtMostOnce(r, "send", send)
				if errors.Is(err, fromtemporal.ErrAlreadyStarted) {
					return "unknown", nil
				}
				return result, err
			}
			interrupted := start(t, flow.Define(f.Fleet, "transfer", transfer), 1)
			f.AdvanceExactly(time.Second)
			if err := f.Pause(ctx, "transfer"); err != nil { // Deploy alone would wait for the step.
				t.Fatal(err)
			}
			f.AdvanceExactly(10 * time.Second)
			f.Deploy()
			transfers := flow.Define(f.Fleet, "transfer", transfer)
			if err := f.Unpause(ctx, "transfer"); err != nil {
				t.Fatal(err)
			}
			undisturbed := start(t, transfers, 2)
			f.Advance(10 * time.Second)
			want(t, outcome)(flow.Result(ctx, transfers, interrupted))
			want(t, "sent")(flow.Result(ctx, transfers, undisturbed))
		}, fleet.WithGrace(time.Second))
	}
}

func TestWaitingRunsOverlapButTheirLimitedJobsDoNot(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var runs, jobs atomic.Int32
		process := fleet.Job(f.Fleet, "process", func(context.Context, int32) (int32, error) {
			n := jobs.Add(1)
			time.Sleep(10 * time.Second)
			return n, nil
		}, fleet.WithLimit(fleet.Limit{Running: 1}), fleet.WithoutParking())
		packages := flow.Define(f.Fleet, "package", func(r *flow.Run, _ int) (int32, error) {
			n, err := flow.Do(r, "begin", func(context.Context, string) (int32, error) { return runs.Add(1), nil })
			if err != nil {
				return 0, err
			}
			return flow.Spawn(r, "process", process, n).Await()
		}, fleet.WithConcurrency(1))
		start(t, packages, 1)
		start(t, packages, 2)
		f.AdvanceExactly(9 * time.Second)
		if runs.Load() != 2 || jobs.Load() != 1 {
			t.Errorf("%d runs and %d jobs have started, want 2 and 1", runs.Load(), jobs.Load())
		}
		f.Wait()
	})
}

func TestMessageAfterRetentionReachesTheNextRun(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx := t.Context()
		orders := fromtemporal.DefineOrders(f.Fleet, func(context.Context, string, fromtemporal.Order) (string, error) {
			return "shipped", nil
		})
		order := fromtemporal.Order{Number: "17", PayBy: time.Now().Add(time.Hour)}
		want(t, true)(fromtemporal.Place(ctx, orders, order))
		want(t, http.StatusAccepted)(fromtemporal.Pay(ctx, orders, "17", 4200))
		f.AdvanceExactly(30 * time.Second)

		// The recipe rejects the late message, whereas a plain Send pays for the next order.
		want(t, http.StatusNotFound)(fromtemporal.Pay(ctx, orders, "17", 4200))
		id := orders.IDFor("", "17")
		if _, err := flow.Send(ctx, orders, id, fromtemporal.Paid, 4200).Await(ctx); err != nil {
			t.Fatal(err)
		}
		f.Wait()
		want(t, true)(fromtemporal.Place(ctx, orders, order))
		f.Wait()
		want(t, "shipped")(flow.Result(ctx, orders, id))
	}, fleet.WithRetention(10*time.Second, 0))
}
