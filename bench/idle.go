package main

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

var opIdle = &op{"idle", "100 ms of a fleet whose schedules are not due; compare cpu µs/op", 1, 1}

func idleMode(name, about string, schedules func(*config) int) *mode {
	does := func(cfg *config, o *op) bool { return cfg.engine != "null" && o == opIdle }
	return &mode{name, about, does, func(ctx context.Context, env *environment) (target, error) {
		conn, err := env.connect(ctx, 0)
		return &idleTarget{conn, env.cfg, schedules(env.cfg)}, err
	}}
}

// idleTarget measures a fleet that has nothing to do.
type idleTarget struct {
	*connection
	cfg       *config
	schedules int
}

func (t *idleTarget) verify(context.Context) error { return nil } // each round was

// round removes its schedules afterwards, since the modes share a database.
func (t *idleTarget) round(ctx context.Context, _ *op, _ int) (r *round, err error) {
	f, err := fleet.New(t.store)
	if err != nil {
		return nil, err
	}
	definition := store.NewID()
	expr := fmt.Sprintf("0 0 1 %d *", time.Now().AddDate(0, 3, 0).Month())
	fleet.On(fleet.Define[struct{}](f, definition), "plan", func(_ context.Context, s *fleet.Step[struct{}], _ struct{}) error {
		s.Cron("tick", expr, "")
		return nil
	})
	ctx, stop := context.WithCancelCause(ctx)
	var running sync.WaitGroup
	running.Go(func() { stop(f.Run(ctx)) })
	defer func() {
		stop(nil)
		running.Wait()
		err = errors.Join(err, t.remove(context.WithoutCancel(ctx), definition))
	}()
	if err := t.schedule(ctx, f, definition); err != nil {
		return nil, err
	}
	wait := func(ctx context.Context) error {
		retry.Sleep(ctx, 100*time.Millisecond)
		return context.Cause(ctx)
	}
	return runFor(ctx, []step{{do: wait, n: 1}}, t.cfg.warmup, t.cfg.window())
}

// schedule returns when all schedules are stored.
func (t *idleTarget) schedule(ctx context.Context, f *fleet.Fleet, definition string) error {
	sent := make([]*actor.DoneFuture, t.schedules)
	for i := range sent {
		sent[i] = f.Send(ctx, definition, fmt.Sprint(definition, "/", i), "plan", nil)
	}
	if _, err := actor.AwaitAll(ctx, sent...); err != nil {
		return err
	}
	const unhandled = `SELECT seq FROM quorate_inbox WHERE definition_id=? AND due=0 AND parked=0 LIMIT 1`
	for ; ; retry.Sleep(ctx, 20*time.Millisecond) {
		res, err := t.eng.Query(ctx, engine.Linearizable, []engine.Statement{{SQL: unhandled, Args: []engine.Value{engine.Text(definition)}}})
		if err != nil || res[0].Len() == 0 {
			return err
		}
	}
}

func (t *idleTarget) remove(ctx context.Context, definition string) error {
	args := []engine.Value{engine.Text(definition)}
	res, err := t.eng.Exec(ctx, []engine.Statement{
		{SQL: `DELETE FROM quorate_inbox WHERE definition_id=? AND name IS NOT NULL`, Args: args},
		{SQL: `DELETE FROM executions WHERE definition_id=?`, Args: args},
	})
	if err == nil && int(res[0].RowsAffected) != t.schedules {
		err = fmt.Errorf("%d ticks waited for %d schedules", res[0].RowsAffected, t.schedules)
	}
	return err
}
