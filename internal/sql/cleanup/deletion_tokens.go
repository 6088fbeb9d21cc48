package cleanup

import (
	"cmp"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store/engine"
)

// A transaction that stores the tokens of deletions also removes expired ones, and may remove more than it stores. The
// table thus holds only the last hours of deletions, even if no fleet runs and each process is short-lived.

const sweptPerToken = 4

// tokenSweep is the part of such a transaction that removes expired tokens.
type tokenSweep struct {
	index     int // in the transaction
	most      int64
	upTo      time.Time
	sweptUpTo *atomic.Int64
}

// useInboxSequence takes a number from the inbox's sequence if none has been taken yet. Release 0.12 would otherwise take
// a token for a sign that the tables were copied without their sequences, and refuse to start.
const useInboxSequence = `SELECT nextval(q) AS n FROM CAST(pg_get_serial_sequence('quorate_inbox','seq') AS regclass) q` +
	` WHERE CASE WHEN has_sequence_privilege(q,'USAGE') THEN pg_sequence_last_value(q) IS NULL END`

// appendTokenSweep appends the sweep to a transaction that stores so many tokens. It returns nil if there are none.
func appendTokenSweep(stmts []engine.Statement, db DB, stored int) ([]engine.Statement, *tokenSweep) {
	if stored == 0 {
		return stmts, nil
	}
	if db.isPostgres() {
		stmts = append(stmts, engine.Statement{Name: "sweep", SQL: useInboxSequence})
	}
	s := &tokenSweep{index: len(stmts), most: int64(sweptPerToken * stored), upTo: db.now(), sweptUpTo: cmp.Or(db.SweptUpTo, new(atomic.Int64))}
	from := time.UnixMilli(s.sweptUpTo.Load())
	args := []engine.Value{engine.Text(plan.ExpiringAt(from)), engine.Text(plan.ExpiringAt(s.upTo)), engine.Int(s.most)}
	return append(stmts, engine.Statement{Name: "sweep", SQL: requests.removeFirst(db), Args: args}), s
}

// read notes how far the sweep has got, so that the next one need not pass PostgreSQL's dead rows.
func (s *tokenSweep) read(results []engine.Result) {
	if s != nil && results[s.index].RowsAffected < s.most {
		s.sweptUpTo.Store(s.upTo.UnixMilli())
	}
}
