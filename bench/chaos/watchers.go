package main

import (
	"context"
	"errors"
	"maps"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/store"
)

const wrongMirror = "watcher wrong"

// mirror is a watcher's copy of the tellers' accounts.
type mirror struct {
	accounts *actor.Records[account]
	balances map[string]int64
	position actor.Position
}

// follow keeps a mirror up to date until ctx ends. No fault loses an acknowledged write, so none may lose a position.
func (r *run) follow(ctx context.Context, m *mirror, untilComplete bool) {
	for changes, err := range m.accounts.Watch(ctx, m.position) {
		if err != nil {
			if untilComplete || ctx.Err() == nil {
				r.report.Violated(wrongMirror+": %v", err)
			}
			return
		}
		for _, record := range changes.Records {
			m.balances[record.ID] = record.Value.Balance
			r.seen.note(record)
		}
		m.position = changes.Position
		if !changes.Complete {
			continue
		}
		r.report.Count("complete batches of watchers", 1)
		var total int64
		for _, balance := range m.balances {
			total += balance
		}
		if total != 0 {
			r.report.Violated(wrongMirror+": the balances add up to %d", total)
		}
		if untilComplete {
			return
		}
	}
}

// judgeMirrors resumes each watcher on the healed cluster, and compares its mirror with the stored accounts.
func (r *run) judgeMirrors(ctx context.Context) {
	for _, m := range r.mirrors {
		// A transfer of unknown outcome may still arrive, so the accounts must be the same before and after.
		before, errBefore := m.stored(ctx)
		r.follow(ctx, m, true /* untilComplete */)
		after, errAfter := m.stored(ctx)
		switch {
		case errors.Join(errBefore, errAfter) != nil || !maps.Equal(before, after):
			r.report.Count("watchers that could not be compared", 1)
		case !maps.Equal(m.balances, after):
			r.report.Violated(wrongMirror+": it has %v, and the database %v", m.balances, after)
		}
	}
}

func (m *mirror) stored(ctx context.Context) (map[string]int64, error) {
	balances := make(map[string]int64)
	for record, err := range m.accounts.All(ctx, store.ListQuery{}) {
		if err != nil {
			return nil, err
		}
		balances[record.ID] = record.Value.Balance
	}
	return balances, nil
}
