package main

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/bench/internal/trouble"
	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/store/engine"
)

// The reply to a call without a key lasts ten minutes, so a process whose clock has jumped further ahead removes
// replies that are still unread. Their callers get fleet.ErrNoReply. Nothing else excuses that error.

const (
	swept     = "sweeps of replies by a clock that jumps"
	unreplied = "calls whose replies such a sweep has removed"
)

// jumping is the engine of a process whose clock jumps.
type jumping struct {
	clock.Engine
	w *worker
}

// Exec tells of a sweep beforehand, since the process may not outlive it.
func (e jumping) Exec(ctx context.Context, list []engine.Statement) ([]engine.Result, error) {
	if len(list) == 1 && list[0].Name == "sweep" && strings.Contains(list[0].SQL, "quorate_replies") {
		e.w.tell(line{Kind: swept, Span: span{From: time.Now()}})
	}
	return e.Engine.Exec(ctx, list)
}

// missedReply is a call of a teller that has ended with fleet.ErrNoReply.
type missedReply struct {
	ID     string
	N      int
	Waited span
}

// judgeMissedReplies checks that each such call took effect, and that a sweep began while it waited.
func judgeMissedReplies(missed []missedReply, sweeps []time.Time, rows []row, report *trouble.Report) {
	for _, m := range missed {
		handled := slices.ContainsFunc(rows, func(r row) bool { return r.id == m.ID && slices.Contains(r.state.Got, m.N) })
		removed := slices.ContainsFunc(sweeps, func(at time.Time) bool { return at.After(m.Waited.From) && at.Before(m.Waited.To) })
		if handled && removed {
			report.Count(unreplied, 1)
		} else {
			report.Violated("call %d of %s got no reply; in effect: %t, a sweep meanwhile: %t", m.N, m.ID, handled, removed)
		}
	}
}
