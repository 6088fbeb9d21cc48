package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// storeTarget measures operations on executions of its own.
type storeTarget struct {
	*connection
	env      *environment
	execs    []*store.Execution // as last acknowledged
	prefixes []string           // of the executions that are listed
	// steps returns the loop body of each goroutine for an operation with that many callers.
	steps func(o *op, callers int) []step
}

// step does n operations with one call.
type step struct {
	n  int
	do func(ctx context.Context) error
}

// api is the part of a store that is measured. [*store.Store] has it as it is.
type api interface {
	Commit(ctx context.Context, c *store.Commit) (store.Committed, error)
	Load(ctx context.Context, id string) (*store.Execution, error)
	List(ctx context.Context, q store.ListQuery) (store.Page, error)
	Update(ctx context.Context, id string, fn func(*store.Commit) error) (store.Committed, error)
}

// awaiting is the asynchronous store as its simplest caller uses it.
type awaiting struct{ s *actor.Store }

func (a awaiting) Commit(ctx context.Context, c *store.Commit) (store.Committed, error) {
	return a.s.Commit(ctx, c).Await(ctx)
}

func (a awaiting) Load(ctx context.Context, id string) (*store.Execution, error) {
	return a.s.Load(ctx, id).Await(ctx)
}

func (a awaiting) List(ctx context.Context, q store.ListQuery) (store.Page, error) {
	return a.s.List(ctx, q).Await(ctx)
}

func (a awaiting) Update(ctx context.Context, id string, fn func(*store.Commit) error) (store.Committed, error) {
	return a.s.Update(ctx, id, fn).Await(ctx)
}

func openSync(ctx context.Context, env *environment) (target, error) {
	return openSyncStore(ctx, env, 0)
}

func openPool(ctx context.Context, env *environment) (target, error) {
	return openSyncStore(ctx, env, slices.Max(env.cfg.callers))
}

func openSyncStore(ctx context.Context, env *environment, pool int) (target, error) {
	t, err := openStore(ctx, env, pool)
	if err != nil {
		return nil, err
	}
	t.steps = t.callers(t.store.Sync())
	return t, nil
}

func openActor(ctx context.Context, env *environment) (target, error) {
	t, err := openStore(ctx, env, 0)
	if err != nil {
		return nil, err
	}
	t.steps = t.callers(awaiting{t.store})
	return t, nil
}

// openStore opens a connection and creates the executions.
func openStore(ctx context.Context, env *environment, pool int) (*storeTarget, error) {
	conn, err := env.connect(ctx, pool)
	if err != nil {
		return nil, err
	}
	t := &storeTarget{connection: conn, env: env}
	if t.execs, err = populate(ctx, conn.store.Sync(), env.data, env.cfg.ids); err != nil {
		return nil, errors.Join(fmt.Errorf("creating executions: %w", err), t.close(ctx))
	}
	if err := createAll(ctx, conn.store.Sync(), t.newListed(), env.data.perRequest()); err != nil {
		return nil, errors.Join(fmt.Errorf("creating executions for lists: %w", err), t.close(ctx))
	}
	return t, nil
}

// populate creates n executions and returns them as they are stored.
func populate(ctx context.Context, st *store.Store, data *dataset, n int) ([]*store.Execution, error) {
	execs := data.executions(n)
	return execs, createAll(ctx, st, execs, data.perRequest())
}

// createAll stores new executions, and replaces each with its stored version.
func createAll(ctx context.Context, st *store.Store, execs []*store.Execution, perRequest int) error {
	writes := make([]*store.Write, len(execs))
	for i := range writes {
		var err error
		if writes[i], err = st.PrepareCommit(&store.Commit{Execution: execs[i]}); err != nil {
			return err
		}
		execs[i] = writes[i].Next()
	}
	var errs []error
	for batch := range slices.Chunk(writes, perRequest) {
		st.Apply(ctx, batch, func(_ int, err error) { errs = append(errs, err) })
	}
	return errors.Join(errs...)
}

// callers returns steps in which each caller works on its own executions, one after the other;
// in a contended run on any of them, at random.
func (t *storeTarget) callers(s api) func(o *op, callers int) []step {
	return func(o *op, callers int) []step {
		if o == opList {
			return t.listSteps(storeService{s}.list, callers)
		}
		out := make([]step, callers)
		for i := range out {
			execs, at := share(t.execs, i, callers), 0
			out[i] = step{1, func(ctx context.Context) error {
				if t.env.cfg.contended {
					return t.contend(ctx, s, o)
				}
				at = (at + 1) % len(execs)
				if o == opLoad {
					_, err := s.Load(ctx, execs[at].ID)
					return err
				}
				c := &store.Commit{Execution: execs[at]}
				t.change(c, o)
				done, err := s.Commit(ctx, c)
				if err == nil {
					execs[at] = done.Execution()
				}
				return err
			}}
		}
		return out
	}
}

// contend works on an execution that others work on too: a commit is tried again if another
// came in between.
func (t *storeTarget) contend(ctx context.Context, s api, o *op) error {
	id := t.execs[rand.IntN(len(t.execs))].ID
	if o == opLoad {
		_, err := s.Load(ctx, id)
		return err
	}
	_, err := s.Update(ctx, id, func(c *store.Commit) error {
		t.change(c, o)
		return nil
	})
	return err
}

func (t *storeTarget) change(c *store.Commit, o *op) {
	c.Execution.ProcessedEvents++
	if o == opCommitFull {
		t.env.data.fill(c)
	}
}

// share returns the part of a list that belongs to one of n callers.
func share[T any](all []T, i, n int) []T { return all[len(all)*i/n : len(all)*(i+1)/n] }

func (t *storeTarget) round(ctx context.Context, o *op, callers int) (*round, error) {
	cfg, steps := t.env.cfg, t.steps(o.base(), callers)
	if measuresLatency := o != o.base(); measuresLatency {
		return runSteadily(ctx, steps, cfg.warmup, cfg.window(), cfg.seed)
	}
	return runFor(ctx, steps, cfg.warmup, cfg.window())
}

func (t *storeTarget) verify(ctx context.Context) error {
	if t.env.cfg.contended || t.env.cfg.engine == "null" {
		return nil // the versions are unknown; nothing is stored
	}
	for batch := range slices.Chunk(t.execs, 500) {
		want := make(map[string]int64, len(batch))
		args := make([]engine.Value, len(batch))
		for i, e := range batch {
			want[e.ID], args[i] = e.Version, engine.Text(e.ID)
		}
		res, err := t.eng.Query(ctx, engine.Linearizable, []engine.Statement{{SQL: selectSQL("id,version", len(args)), Args: args}})
		if err != nil {
			return err
		}
		for i := range res[0].Len() {
			id, _ := res[0].Row(i)[0].Text()
			if version, _ := res[0].Row(i)[1].Int(); version == want[id] {
				delete(want, id)
			}
		}
		for id, version := range want {
			return fmt.Errorf("execution %s is not at version %d, as the answers implied", id, version)
		}
	}
	return nil
}

// selectSQL reads columns of n executions.
func selectSQL(columns string, n int) string {
	return "SELECT " + columns + " FROM executions WHERE id IN (?" + strings.Repeat(",?", n-1) + ")"
}
