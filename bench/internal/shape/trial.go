package shape

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/bench/internal/database"
	"github.com/quorate/quorate/bench/internal/meter"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store/engine"
)

// trial owns an empty database and all that runs on it.
type trial struct {
	*measurement
	db     *database.Database
	admin  engine.Engine // its requests are not counted
	fleet  *fleet.Fleet  // it only sends until it is run
	counts meter.Counts

	fail     context.CancelCauseFunc
	running  sync.WaitGroup
	cleanups []func() error
}

// try runs a trial and cleans up after it.
func (m *measurement) try(ctx context.Context, run func(context.Context, *trial) error) (err error) {
	t := &trial{measurement: m}
	ctx, t.fail = context.WithCancelCause(ctx)
	defer func() {
		err = cmp.Or(context.Cause(ctx), err)
		t.fail(nil)
		t.running.Wait()
		for _, cleanup := range slices.Backward(t.cleanups) {
			err = errors.Join(err, cleanup())
		}
	}()
	if t.db, err = database.Create(ctx, m.Database); err != nil {
		return err
	}
	t.cleanups = append(t.cleanups, t.db.Close)
	m.Engine, m.CPUScope = t.db.About, t.db.CPUScope()
	if t.admin, err = t.db.Open(ctx, 0); err != nil {
		return err
	}
	t.cleanups = append(t.cleanups, t.admin.Close)
	if t.fleet, err = fleet.Open(ctx, t.openCounted); err != nil {
		return err
	}
	t.cleanups = append(t.cleanups, func() error { return t.fleet.Close(context.WithoutCancel(ctx)) })
	return run(ctx, t)
}

// openCounted opens an engine whose requests are counted.
func (t *trial) openCounted(ctx context.Context) (engine.Engine, error) {
	eng, err := t.db.Open(ctx, 0)
	if err != nil {
		return nil, err
	}
	return t.counts.Wrap(eng), nil
}

// background starts work whose error ends the trial.
func (t *trial) background(ctx context.Context, work func(context.Context) error) {
	t.running.Go(func() {
		if err := work(ctx); err != nil {
			t.fail(err)
		}
	})
}

// drain waits until every event has taken effect.
func (t *trial) drain(ctx context.Context) error {
	for ; ; retry.Sleep(ctx, 10*time.Millisecond) {
		if n, err := database.Number(ctx, t.admin, "SELECT max(seq) FROM quorate_inbox"); err != nil || n == 0 {
			return err
		}
	}
}

// expect checks the result of a query for one number.
func (t *trial) expect(ctx context.Context, want int, what, sql string) error {
	got, err := database.Number(ctx, t.admin, sql)
	if err == nil && got != want {
		err = fmt.Errorf("verifying: %d %s, not %d", got, what, want)
	}
	return err
}

// verify checks how many events have taken effect: handlers count them in their state's field N.
func (t *trial) verify(ctx context.Context, events int) error {
	n := "json_extract(data,'$.context.N')"
	if t.db.Engine == "postgres" {
		n = "CAST(CAST(data AS json)->'context'->>'N' AS bigint)"
	}
	return t.expect(ctx, events, "events have taken effect", "SELECT sum("+n+") FROM executions")
}
