package main

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// listSize is how many executions each list finds.
const listSize = 8

var opList = &op{name: "list", about: "linearizable list of the summaries of eight executions that share an id prefix"}

// A lister lists the executions whose ids have a prefix, and returns how many it has found.
type lister func(ctx context.Context, prefix string) (int, error)

// newListed returns the executions that the target must store for its lists, and records their prefixes.
// It returns none if the run measures no lists.
func (t *storeTarget) newListed() []*store.Execution {
	cfg := t.env.cfg
	if !slices.ContainsFunc(cfg.ops, func(o *op) bool { return o.base() == opList }) {
		return nil
	}
	var all []*store.Execution
	for range max(cfg.ids/listSize, slices.Max(cfg.callers)) {
		prefix := store.NewID() + "/"
		t.prefixes = append(t.prefixes, prefix)
		for i, e := range t.env.data.executions(listSize) {
			e.ID = fmt.Sprint(prefix, i)
			all = append(all, e)
		}
	}
	return all
}

// listSteps gives each caller prefixes of its own, because the asynchronous store would answer identical concurrent
// lists with a single read.
func (t *storeTarget) listSteps(list lister, callers int) []step {
	steps := make([]step, callers)
	for i := range steps {
		prefixes, at := share(t.prefixes, i, callers), 0
		steps[i] = step{1, func(ctx context.Context) error {
			at = (at + 1) % len(prefixes)
			found, err := list(ctx, prefixes[at])
			if err == nil && found != listSize {
				return fmt.Errorf("a list found %d executions instead of %d", found, listSize)
			}
			return err
		}}
	}
	return steps
}

func (s storeService) list(ctx context.Context, prefix string) (int, error) {
	page, err := s.List(ctx, store.ListQuery{IDPrefix: prefix})
	return len(page.Items), err
}

// list reads and decodes the same fields as a store's list. It parses each document only once.
func (s bareService) list(ctx context.Context, prefix string) (int, error) {
	results, err := s.eng.Query(withoutProof(ctx), engine.Linearizable, []engine.Statement{{
		SQL: `SELECT id,definition_id,version,json_extract(data,'$.status','$.outcome','$.active_path','$.error','$.parent_id',` +
			`'$.created_at','$.updated_at','$.finished_at') AS summary FROM executions WHERE id>=? AND id<? ORDER BY id LIMIT 101`,
		Args: []engine.Value{engine.Text(prefix), engine.Text(prefix + "~")},
	}})
	if err != nil {
		return 0, err
	}
	for i := range results[0].Len() {
		summary, _ := results[0].Row(i)[3].Text()
		var fields []any
		if err := json.Unmarshal([]byte(summary), &fields); err != nil {
			return 0, err
		}
	}
	return results[0].Len(), nil
}
