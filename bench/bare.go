package main

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/quorate/quorate/bench/internal/database"
	"github.com/quorate/quorate/store"
)

// A store's views and triggers burden all clients of its cluster. So the fair baseline has nodes of its own.
var bareMode = &mode{
	Name:  "bare",
	About: "a synchronous client on the six shared tables alone, in a cluster of its own, with a connection for each caller",
	does: func(cfg *config, o *op) bool {
		return !cfg.contended && slices.Contains([]*op{opCommit, opLoad, opList}, o.base())
	},
	open: openBare,
}

var bareTables = []string{
	`CREATE TABLE IF NOT EXISTS executions(id TEXT PRIMARY KEY,definition_id TEXT NOT NULL,data TEXT NOT NULL,version INTEGER NOT NULL)`,
	`CREATE TABLE IF NOT EXISTS outbox(seq INTEGER PRIMARY KEY AUTOINCREMENT,target_id TEXT,event TEXT NOT NULL)`,
	`CREATE TABLE IF NOT EXISTS processed_events(execution_id TEXT NOT NULL,event_id TEXT NOT NULL,PRIMARY KEY(execution_id,event_id))`,
	`CREATE TABLE IF NOT EXISTS timers(execution_id TEXT NOT NULL,path TEXT NOT NULL,fire_at REAL NOT NULL,PRIMARY KEY(execution_id,path))`,
	`CREATE TABLE IF NOT EXISTS spawns(seq INTEGER PRIMARY KEY AUTOINCREMENT,parent_id TEXT NOT NULL,child_id TEXT NOT NULL,root_path TEXT NOT NULL,context TEXT NOT NULL)`,
	`CREATE TABLE IF NOT EXISTS trace(execution_id TEXT NOT NULL,idx INTEGER NOT NULL,entry TEXT NOT NULL,PRIMARY KEY(execution_id,idx))`,
}

// bareTarget has a connection without a store.
type bareTarget struct {
	storeTarget
	cluster *database.Database
}

func openBare(ctx context.Context, env *environment) (target, error) {
	cluster, err := database.Create(ctx, env.backend.Options)
	if err != nil {
		return nil, err
	}
	eng, err := cluster.Open(ctx, slices.Max(env.cfg.callers))
	if err != nil {
		return nil, errors.Join(err, cluster.Close())
	}
	t := &bareTarget{storeTarget{connection: new(connection), env: env}, cluster}
	t.eng = t.counts.Wrap(eng)
	t.steps = t.loops
	if err := t.populate(ctx); err != nil {
		return nil, errors.Join(fmt.Errorf("creating executions: %w", err), t.close(ctx))
	}
	return t, nil
}

func (t *bareTarget) populate(ctx context.Context) error {
	if err := t.eng.Define(ctx, bareTables); err != nil {
		return err
	}
	t.execs = t.env.data.executions(t.env.cfg.ids)
	return bareService{t.eng}.createAll(ctx, slices.Concat(t.execs, t.newListed()), t.env.data.perRequest())
}

// loops lets each caller work on its own executions, one after the other.
func (t *bareTarget) loops(o *op, callers int) []step {
	if o == opList {
		return t.listSteps(bareService{t.eng}.list, callers)
	}
	do := bareService{t.eng}.commit
	if o == opLoad {
		do = t.load
	}
	out := make([]step, callers)
	for i := range out {
		execs, at := share(t.execs, i, callers), 0
		out[i] = step{1, func(ctx context.Context) error {
			at = (at + 1) % len(execs)
			return do(ctx, execs[at])
		}}
	}
	return out
}

func (t *bareTarget) load(ctx context.Context, e *store.Execution) error {
	_, err := bareService{t.eng}.read(ctx, e.ID)
	return err
}

func (t *bareTarget) nodes() []string { return t.cluster.Where }

func (t *bareTarget) close(context.Context) error {
	return errors.Join(t.eng.Close(), t.cluster.Close())
}
