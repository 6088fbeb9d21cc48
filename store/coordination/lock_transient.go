package coordination

import (
	"math/rand/v2"
	"time"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store/engine"
)

// transient is set, through [hidden.Of], for a lock that issues no fencing token, and so needs no row once it is
// released. The fleet takes such a lock for each event that runs outside its owner. A transient lock and an ordinary
// lock of the same name exclude each other, and the ordinary lock's row is never deleted.
//
// A new row starts at a random version, as in lease.go, so that it does not repeat the version of a deleted row.
type transient = hidden.Field[bool]

// transientAcquireSQL is lockAcquireSQL without a fence. ?8 is the version of a new row.
const transientAcquireSQL = `INSERT INTO quorate_locks(name,token,released,fence,version,lease_us,deadline_us) VALUES(?1,?2,'',0,?8,?3,?5)
ON CONFLICT(name) DO UPDATE SET
` + lockTakeOver

const transientDeleteSQL = `DELETE FROM quorate_locks WHERE name=?1 AND released=?2 AND deadline_us=0 AND fence=0`

// acquiring returns the statement that takes the lock.
func (l *Lock) acquiring(token string, seen revision) engine.Statement {
	stmt := l.p.lockAcquire(l.name, token, l.opts.Lease, seen)
	if *hidden.Of(&l.transient) {
		stmt.SQL, stmt.Args[7] = transientAcquireSQL, engine.Int(1+rand.Int64N(1<<52))
	}
	return stmt
}

// releasing returns the statements that release the lock. If linger is positive, the lock stays unavailable for that
// long.
func (l *Lock) releasing(token string, linger time.Duration) []engine.Statement {
	stmts := []engine.Statement{l.p.lockRelease(l.name, token, linger, l.reservationLength())}
	if *hidden.Of(&l.transient) {
		stmts = append(stmts, statement(transientDeleteSQL, engine.Text(l.name), engine.Text(token)))
	}
	return stmts
}
