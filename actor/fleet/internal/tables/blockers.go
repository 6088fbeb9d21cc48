package tables

import (
	"context"
	"time"

	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// Blocker is a session of PostgreSQL that keeps commits waiting.
type Blocker struct {
	PID int64
	// Who has its role, application, address and state, as far as this role may see them. It never has its statement,
	// which may hold anything.
	Who string
	// Age is that of its transaction, or 0 if this role may not see it.
	Age time.Duration
	// HoldsItsRows tells that it has locked the event or its execution. Otherwise some commit waits for it.
	HoldsItsRows bool
}

const (
	// selectSessions leaves out young transactions, which is what the fleet's own commits are.
	selectSessions = `SELECT pid::bigint,concat_ws(', ',usename,nullif(application_name,''),host(client_addr),state),` +
		`coalesce(extract(epoch FROM age),0)::bigint FROM (SELECT *,statement_timestamp()-xact_start AS age FROM pg_stat_activity) a` +
		` WHERE coalesce(age>interval '1 second',true) AND `
	oldestFirst = ` ORDER BY age DESC NULLS LAST LIMIT 1`

	// A row's lock is in no view. The row itself names the transaction.
	holdsRows = `backend_xid=ANY(ARRAY(SELECT xmax FROM quorate_inbox WHERE seq=?1 UNION ALL SELECT xmax FROM executions WHERE id=?2))`
	// This finds the holders of other locks, such as that of a table or of an application's row, while a commit waits.
	holdsUpCommit = `pid=ANY(ARRAY(SELECT unnest(pg_blocking_pids(l.pid)) FROM pg_locks l WHERE l.mode='RowExclusiveLock'` +
		` AND l.database=(SELECT oid FROM pg_database WHERE datname=current_database()) AND l.relation IN ('executions'::regclass,'quorate_inbox'::regclass)))`
)

// FindBlocker returns a session that may keep an event from being committed, or nil. Only PostgreSQL has such sessions.
func FindBlocker(ctx context.Context, s query.Store, e *store.InboxEntry) (*Blocker, error) {
	if s.Engine().Traits().Dialect != engine.PostgreSQL {
		return nil, nil
	}
	row, err := query.First(ctx, s, "blocker", selectSessions+holdsRows+oldestFirst, engine.Int(e.Seq), engine.Text(e.ExecutionID))
	holdsItsRows := row != nil
	if row == nil && err == nil {
		row, err = query.First(ctx, s, "blocker", selectSessions+holdsUpCommit+oldestFirst)
	}
	if failure.Refused(err) { // An operator may have closed these views to the role.
		return nil, nil
	}
	if row == nil {
		return nil, err
	}
	return &Blocker{PID: row.Int(0), Who: row.Text(1), Age: time.Duration(row.Int(2)) * time.Second, HoldsItsRows: holdsItsRows}, nil
}
