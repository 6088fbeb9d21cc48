package rules

import (
	"context"
	"fmt"
	"math"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// Policy restricts which runs [Store.Due] returns. Each field lists rule names. A rule that is not
// listed has no restrictions.
type Policy struct {
	// Disabled lists the rules whose runs Due never returns.
	Disabled []string
	// Ordered lists the rules whose runs must execute one at a time for each [Run.ScopeKey], such
	// as an order id. Due omits a pending or retrying run until all earlier runs with the same
	// workspace, rule and ScopeKey have finished.
	Ordered []string
	// Blocking lists the rules for which a run with the status [Dead] also blocks later runs with
	// the same ScopeKey. These rules must be listed in Ordered too.
	Blocking []string
}

// Due finds the runs that are ready for an attempt, in all workspaces. It returns up to limit runs,
// most overdue first, and omits those that the policy p excludes. A limit of 0 means all.
//
// A pending or retrying run is due if its [Run.NextAttemptAt] is at or before now. The same applies
// to a running run, so that another process can take over if its worker has died.
//
// Due takes one read, and does not lock the runs. To claim a run, read it again in a transaction,
// and check that its status and attempts are unchanged and that it is still due. Compute its new
// NextAttemptAt from the time of the claim, and act only after the commit.
//
// Due also reads the overdue runs that p excludes, until it has found limit others. So its cost grows
// with the backlog of an ordered scope or a disabled rule.
//
// Due can fail with [workspace.ErrInvalid], [workspace.ErrUnavailable], [workspace.ErrClosed] or the
// context's error.
func (s *Store) Due(ctx context.Context, now time.Time, limit int, p Policy) ([]Found, error) {
	if limit < 0 {
		return nil, &engine.InvalidError{Field: "limit", Reason: "is negative"}
	}
	if limit == 0 {
		limit = math.MaxInt32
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
