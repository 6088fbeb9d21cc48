//go:build extra

package executortest

import (
	"context"
	"testing"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
)

func TestOnChildHasTheValuesOfTheSpawn(t *testing.T) {
	testkit.Slow(t)
	send := func(ctx context.Context, f *fleettest.Fleet, id, kind string) error {
		_, err := f.Fleet.Send(ctx, "payment", id, kind, nil).Await(ctx)
		return err
	}
	for name, c := range map[string]struct {
		end  func(ctx context.Context, f *fleettest.Fleet, child string) error
		want string
	}{
		"a webhook": {func(ctx context.Context, f *fleettest.Fleet, child string) error {
			return send(ctx, f, child, "paid")
		}, "acme ann"},
		"an event with a value": {func(ctx context.Context, f *fleettest.Fleet, child string) error {
			return send(fleet.Carry(ctx, "user", "bob"), f, child, "paid")
		}, "acme bob"},
		"Cancel": {func(ctx context.Context, f *fleettest.Fleet, child string) error {
			_, err := f.Fleet.Cancel(ctx, "payment", child).Await(ctx)
			return err
		}, "acme ann"},
		"Terminate": {func(ctx context.Context, f *fleettest.Fleet, child string) error {
			return f.Terminate(ctx, child)
		}, "acme ann"},
		"Erase": {func(ctx context.Context, f *fleettest.Fleet, child string) error {
			_, err := f.Erase(ctx, child)
			return err
		}, "acme ann"},
	} {
		t.Run(name, func(t *testing.T) {
			fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
				type step = fleet.Step[struct{}]
				var heard harness.Lines
				var child string
				orders := fleet.Define[struct{}](f.Fleet, "order")
				fleet.On(orders, "placed", func(_ context.Context, s *step, _ struct{}) error {
					child = s.Spawn("payment", nil)
					return nil
				})
				fleet.OnChild(orders, "payment", func(ctx context.Context, _ *step, _ fleet.Child) error {
					heard.Addf("%s %s", fleet.Carried(ctx, "tenant"), fleet.Carried(ctx, "user"))
					return nil
				})
				payments := fleet.Define[struct{}](f.Fleet, "payment")
				fleet.On(payments, fleet.Start, func(context.Context, *step, struct{}) error { return nil })
				fleet.On(payments, "paid", func(_ context.Context, s *step, _ struct{}) error {
					s.Finish("paid")
					return nil
				})

				ctx := fleet.Carry(fleet.Carry(t.Context(), "tenant", "acme"), "user", "ann")
				_, err := f.Fleet.Send(ctx, "order", "o", "placed", nil).Await(ctx)
				must(t, err)
				f.Wait()
				must(t, c.end(t.Context(), f, child))
				f.Wait()
				heard.Take(t, c.want)
			})
		})
	}
}
