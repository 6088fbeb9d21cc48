package coordination

import (
	"context"
	"slices"
	"strconv"

	"github.com/quorate/quorate/internal/sql/lease"
	"github.com/quorate/quorate/store/engine"
)

// Tied slots are taken over in two writes. The first deletes their anchor's row under the same conditions as any other
// lease, so it is ordered with the anchor's renewals. The second marks the slots as expired. It leaves their tokens in
// the rows, so that the next holder sees that the slots were abandoned.
const (
	endAnchorSQL = `DELETE FROM quorate_rwlock_holders WHERE ` + lease.IsAnchor + ` AND token=?1 AND (deadline_us<=?2 OR version=?3)`
	slotsOfEnded = slotsOfAnchor + ` AND ` + lease.IsTied +
		` AND NOT EXISTS(SELECT 1 FROM quorate_rwlock_holders WHERE ` + lease.IsAnchor + ` AND token=?3)`
)

var reclaimSQL = [...]string{
	engine.SQLite: expireSlotsWhere + slotsOfEnded,
	// A row that another transaction has locked is left for a later round, so that it does not hold up the others.
	engine.PostgreSQL: expireSlotsWhere + `name=ANY(ARRAY(SELECT name FROM quorate_locks WHERE ` + slotsOfEnded + ` FOR NO KEY UPDATE SKIP LOCKED))`,
}

var tiedLease, _ = strconv.ParseInt(lease.TiedLease, 10, 64)

// anchor returns the token of the anchor to which a slot's row is tied. It returns false if the row is not tied.
func (r lockRow) anchor() (token string, tied bool) {
	if !r.live || r.lease.Microseconds() != tiedLease || len(r.token) <= lease.IDLength {
		return "", false
	}
	return r.token[lease.IDLength+1:], true
}

// query returns the statement that reads all anchors.
func (as *anchors) query() engine.Statement {
	return statement(memberRowsSQL, engine.Text(lease.AnchorName), as.p.expiryCutoff())
}

// reclaim frees slots whose anchors have ended. It considers the slots with names from first to last, and the anchors
// with the given tokens. rows is the result of [anchors.query], and shows which anchors have ended. reclaim returns
// true if at least one had ended and both writes succeeded.
func (as *anchors) reclaim(ctx context.Context, first, last string, tokens []string, rows *engine.Result, processes *liveness) (bool, error) {
	slices.Sort(tokens)
	var end, free []engine.Statement
	as.mu.Lock()
	as.seen.update("", 0, rows, processes)
	for _, token := range slices.Compact(tokens) {
		version := noRevision.version
		if m := as.seen.others[token]; m.state == memberDead {
			version = m.seen.version
		} else if m.state != memberGone {
			continue
		}
		end = append(end, statement(endAnchorSQL, engine.Text(token), as.p.expiryCutoff(), engine.Int(version)))
		free = append(free, statement(reclaimSQL[as.p.traits.Dialect], engine.Text(first), engine.Text(last), engine.Text(token)))
	}
	as.mu.Unlock()
	if len(end) == 0 {
		return false, nil
	}
	_, err := as.p.submit(ctx, "", "rwlock "+lease.AnchorName, end)
	if err == nil {
		_, err = as.p.submit(ctx, "", "lock "+first, free)
	}
	return err == nil, err
}

// reclaimOne reads the anchors, and then calls reclaim for a single slot and its anchor.
func (as *anchors) reclaimOne(ctx context.Context, name, anchor string) (bool, error) {
	res, processes, err := as.p.readInGroup(ctx, []engine.Statement{as.query()})
	if err != nil {
		return false, err
	}
	return as.reclaim(ctx, name, name, []string{anchor}, &res[0], processes)
}
