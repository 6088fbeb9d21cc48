package cleanup

import (
	"cmp"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store/engine"
)

// A transaction that stores the tokens of deletions or receipts also removes expired ones, and may remove more than it stores. The
// table thus holds only recent ones, even if no fleet runs and each process is short-lived.

const sweptPerToken = 4

// tokenSweep is the part of such a transaction that removes expired tokens.
type tokenSweep struct {
	index     int // in the transaction
	most      int64
	upTo      time.Time
	sweptUpTo *atomic.Int64
}

// appendTokenSweep appends the sweep to a transaction that stores so many tokens. It returns nil if there are none.
func appendTokenSweep(stmts []engine.Statement, db DB, stored int) ([]engine.Statement, *tokenSweep) {
	if stored == 0 {
		return stmts, nil
	}
	s := &tokenSweep{index: len(stmts), most: int64(sweptPerToken * stored), upTo: db.now(), sweptUpTo: cmp.Or(db.SweptUpTo, new(atomic.Int64))}
	expired := plan.Tokens{From: plan.ExpiringAt(time.UnixMilli(s.sweptUpTo.Load())), To: plan.ExpiringAt(s.upTo)}
	return append(stmts, removeTokens(db, expired, s.most)), s
}

func removeTokens(db DB, some plan.Tokens, most int64) engine.Statement {
	from, to := tokens(some)
	return engine.Statement{Name: "sweep", SQL: requests.removeFirst(db), Args: []engine.Value{from, to, engine.Int(most)}}
}

// SweepTokens adds a sweep for so many stored tokens to the transaction.
func (r *Removal) SweepTokens(db DB, stored int) {
	r.Statements, r.sweep = appendTokenSweep(r.Statements, db, stored)
}

// RemoveTokens adds the removal of the first tokens of a range to the transaction.
func (r *Removal) RemoveTokens(db DB, some plan.Tokens, most int64) {
	r.Statements = append(r.Statements, removeTokens(db, some, most))
}

// read notes how far the sweep has got, so that the next one need not pass PostgreSQL's dead rows.
func (s *tokenSweep) read(results []engine.Result) {
	if s != nil && results[s.index].RowsAffected < s.most {
		s.sweptUpTo.Store(s.upTo.UnixMilli())
	}
}
