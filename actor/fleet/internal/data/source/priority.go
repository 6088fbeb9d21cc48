package source

import (
	"context"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/sched/feed"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
)

// Prioritized is that of [feed.Source].
func (s *Prober) Prioritized(definitions []string, now time.Time, limit int) ([]feed.Ref, error) {
	ctx, cancel := context.WithTimeout(s.ctx, s.store.Sync().TimeLimit())
	defer cancel()
	rows, err := s.table().Prioritized(ctx, definitions, now, limit)
	refs := make([]feed.Ref, len(rows))
	for i, row := range rows {
		refs[i] = feed.Ref{Seq: row.Seq, Definition: row.Definition, Execution: row.ID}
	}
	return refs, err
}

// PlainStarts is that of [feed.Source].
func (s *Prober) PlainStarts(executions []feed.Ref, limit int) ([][]int64, error) {
	ctx, cancel := context.WithTimeout(s.ctx, s.store.Sync().TimeLimit())
	defer cancel()
	refs := make([]tables.Ref, len(executions))
	for i, x := range executions {
		refs[i] = tables.Ref{Definition: x.Definition, ID: x.Execution}
	}
	return s.table().PlainStarts(ctx, refs, limit)
}

// Tried is that of [feed.Source].
func (s *Prober) Tried(executions []string) (seqs []int64, hasIndex bool, err error) {
	ctx, cancel := context.WithTimeout(s.ctx, s.store.Sync().TimeLimit())
	defer cancel()
	return s.table().Tried(ctx, executions)
}
