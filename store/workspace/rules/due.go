package rules

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// Policy tells [Store.Due] what rules ask for, by their names. A rule in no list asks for
// nothing.
type Policy struct {
	// Disabled rules have no due runs.
	Disabled []string
	// Ordered rules have the runs of one scope executed one after the other: a waiting run is
	// due only if no earlier run of its scope waits or runs.
	Ordered []string
	// Blocking rules are ordered rules whose dead runs hold up those behind them too.
	Blocking []string
}

// Due returns at most limit runs of all workspaces that are due at now, the longest due first:
// those that wait or run and whose NextAttemptAt has come. It takes no lock and promises
// nothing: to claim a run, look again in a transaction. It blocks for one linearizable read.
// Errors: [workspace.ErrInvalid], [workspace.ErrUnavailable], [workspace.ErrClosed], the
// context's.
func (s *Store) Due(ctx context.Context, now time.Time, limit int, p Policy) ([]Found, error) {
	if limit < 0 {
		return nil, &engine.InvalidError{Field: "limit", Reason: "is negative"}
	}
	args := []engine.Value{engine.Int(now.UnixMicro()), engine.Int(int64(limit))}
	in := func(column string, names []string) string {
		places := make([]string, len(names))
		for i, name := range names {
			args = append(args, engine.Text(name))
			places[i] = fmt.Sprintf("?%d", len(args))
		}
		return column + " IN (" + strings.Join(places, ",") + ")"
	}
	enabled := "r.next_attempt_at<=?1"
	if len(p.Disabled) > 0 {
		enabled += " AND NOT " + in("r.rule", p.Disabled)
	}
	free := enabled
	if len(p.Ordered) > 0 {
		// A look for each status, so that none goes through the runs that have succeeded.
		noneEarlier := func(status Status) string {
			return "NOT EXISTS(SELECT 1 FROM (SELECT 1 FROM quorate_ws_runs h" + query.NoSortOn(s.dialect()) +
				" WHERE h.tenant_id=r.tenant_id AND h.workspace_id=r.workspace_id AND h.rule=r.rule AND h.scope_key=r.scope_key" +
				" AND h.status='" + string(status) + "' AND (h.fired_seq,h.position)<(r.fired_seq,r.position) ORDER BY h.fired_seq LIMIT 1) earlier)"
		}
		inTurn := noneEarlier(Pending) + " AND " + noneEarlier(Retrying) + " AND " + noneEarlier(Running)
		if len(p.Blocking) > 0 {
			inTurn += " AND (NOT " + in("r.rule", p.Blocking) + " OR " + noneEarlier(Dead) + ")"
		}
		free += " AND (NOT " + in("r.rule", p.Ordered) + " OR " + inTurn + ")"
	}
	// The index has the runs of each status in order, so those of each are read only up to the limit.
	const first = " ORDER BY next_attempt_at,tenant_id,workspace_id,position LIMIT ?2"
	firstOfStatus := first
	if s.dialect() == engine.PostgreSQL { // for the whole order it may sort all that are due
		firstOfStatus = " ORDER BY next_attempt_at FETCH FIRST (?2) ROWS WITH TIES"
	}
	of := func(status Status, condition string) string {
		return "SELECT * FROM (SELECT tenant_id,workspace_id,body,next_attempt_at,position FROM quorate_ws_runs r WHERE r.status='" + string(status) + "' AND " + condition + firstOfStatus + ") q"
	}
	return s.query(ctx, of(Pending, free)+" UNION ALL "+of(Retrying, free)+" UNION ALL "+of(Running, enabled)+first, args)
}
