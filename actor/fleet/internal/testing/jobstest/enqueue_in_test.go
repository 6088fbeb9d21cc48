//go:build extra

package jobstest

import (
	"context"
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

type cart struct{ Items int }

func TestEnqueueInStoresTheJobWithItsRecord(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		f, ctx := open(t, eng), t.Context()
		var sum atomic.Int64
		add := fleet.Job(f, "add", func(_ context.Context, n int64) (int64, error) { return sum.Add(n), nil })
		carts := actor.RecordsOf[cart](f.Store(), "cart")
		enqueue := func(id string, n int64, result error, opts ...fleet.SendOption) *actor.Future[cart] {
			return carts.Upsert(ctx, id, func(_ *cart, c *store.Commit) error {
				_, err := add.EnqueueIn(c, n, opts...)
				return errors.Join(err, result)
			})
		}
		_, err := enqueue("cart/1", 1000, errors.ErrUnsupported).Await(ctx)
		testkit.WantErr(t, err, errors.ErrUnsupported)
		updates := []*actor.Future[cart]{enqueue("cart/1", 1000, store.ErrSkip), enqueue("cart/1", 1, nil), enqueue("cart/1", 1, nil)}
		for _, id := range []string{"cart/1", "cart/1", "cart/2", "cart/3"} { // They may share a commit or a request.
			updates = append(updates, enqueue(id, 10, nil, fleet.For("one")), enqueue(id, 100, nil, fleet.For("one"), fleet.Under("acme/")))
		}
		_, err = actor.AwaitAll(ctx, updates...)
		must(t, err)
		if n := harness.Count(t, f, "quorate_inbox"); n != 4 {
			t.Errorf("%d jobs are queued", n)
		}
		defer harness.Run(t, f)()
		until(t, "the jobs have run", func() bool { return sum.Load() == 112 })
	})
}

func TestEnqueueInTakesTheOptionsOfACommit(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx := t.Context()
		double := fleet.Job(f.Fleet, "double", func(_ context.Context, n int) (int, error) { return 2 * n, nil })
		c, err := actor.RecordsOf[cart](f.Store(), "cart").NewCommit(actor.Record[cart]{})
		must(t, err)
		for _, refused := range []fleet.SendOption{fleet.Once("key"), fleet.Try(), fleet.Unique(), fleet.For("")} {
			_, err := double.EnqueueIn(c, 1, refused)
			testkit.WantErr(t, err, store.ErrInvalid)
		}
		_, err = double.EnqueueIn(nil, 1)
		testkit.WantErr(t, err, store.ErrInvalid)
		_, err = fleet.NewMethod[int, int](f.Fleet, "counter", "add").EnqueueIn(c, 1)
		testkit.WantErr(t, err, store.ErrInvalid)

		receipt, err := double.EnqueueIn(c, 21, fleet.At(time.Now().Add(time.Hour)), fleet.Under("acme/"), fleet.Priority(1))
		if err != nil || len(c.Sends) != 1 || !strings.HasPrefix(receipt.ID, "acme/") {
			t.Fatalf("got %+v, %v, and the commit has %d events", receipt, err, len(c.Sends))
		}
		_, err = f.Store().Commit(ctx, c).Await(ctx)
		must(t, err)
		f.Advance(59 * time.Minute)
		if info, err := double.Info(ctx, receipt.ID); err != nil || info.State == fleet.JobDone {
			t.Errorf("before its time: %+v, %v", info, err)
		}
		f.Advance(2 * time.Minute)
		if n, _, err := double.Load(ctx, receipt.ID); n != 42 {
			t.Errorf("got %d, %v", n, err)
		}
	})
}

func TestEnqueueInNoticesARenamedField(t *testing.T) {
	type before struct{ Euros int }
	type after struct{ Cents int }
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		fleet.Job(f.Fleet, "charge", func(_ context.Context, in after) (struct{}, error) {
			t.Errorf("the job ran with %+v", in)
			return struct{}{}, nil
		})
		charge := fleet.NewMethod[before, struct{}](f.Fleet, "charge", fleet.Start)
		var receipt fleet.Receipt
		_, err := actor.RecordsOf[cart](f.Store(), "cart").Upsert(t.Context(), "cart/1", func(_ *cart, c *store.Commit) (err error) {
			receipt, err = charge.EnqueueIn(c, before{Euros: 9})
			return err
		}).Await(t.Context())
		must(t, err)
		f.Advance(time.Minute)
		if waiting := f.Waiting(receipt.ID); len(waiting) != 1 {
			t.Errorf("%d events wait", len(waiting))
		}
	})
}
