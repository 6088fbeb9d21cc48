package coordination

import (
	"crypto/rand"
	"strconv"
	"strings"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// Rows of quorate_locks that have a fence are never deleted, because fences must only grow. A row is vacant if
// deadline_us is 0. Its token is then empty, unless a slot was abandoned. version changes with every write, except a
// write that only changes the column released.
//
// released is the token of the latest holder that released in time. It distinguishes a release whose response was lost
// from a lease that was lost. It also prevents an acquisition from taking the lock if it arrives after the release of
// its own token.
//
// A restored database does not know which fences it has issued. A fence is therefore at least the current time in
// microseconds, which grows faster than acquisitions can count. The same applies to generations and terms.

// lockAcquireSQL acquires a lock that is vacant, expired or reserved for the token ?2, or whose holder ?7 was seen to
// be dead at version ?6. If ?2 already holds the lock, an earlier response was lost, and the statement renews the
// lease. A late request never shortens a lease, including the lease of a slot that has been tied in the meantime. ?4 is
// the expiry cutoff, ?5 the new deadline, and ?8 the minimum fence.
const lockAcquireSQL = `INSERT INTO quorate_locks(name,token,released,fence,version,lease_us,deadline_us) VALUES(?1,?2,'',?8,1,?3,?5)
ON CONFLICT(name) DO UPDATE SET
fence=CASE WHEN quorate_locks.token=?2 AND quorate_locks.deadline_us>?4 THEN quorate_locks.fence ELSE ` + nextFence + ` END,
` + lockTakeOver

const nextFence = `CASE WHEN quorate_locks.fence<excluded.fence THEN excluded.fence ELSE quorate_locks.fence+1 END`

const lockTakeOver = `deadline_us=CASE WHEN quorate_locks.token=?2 AND quorate_locks.deadline_us>?5 THEN quorate_locks.deadline_us ELSE ?5 END,
lease_us=CASE WHEN quorate_locks.token=?2 AND quorate_locks.deadline_us>?4 THEN quorate_locks.lease_us ELSE ?3 END,
token=?2,version=quorate_locks.version+1
WHERE quorate_locks.released<>?2 AND (quorate_locks.deadline_us<=?4 OR quorate_locks.token=?2 OR (quorate_locks.version=?6 AND quorate_locks.token=?7)
OR quorate_locks.token` + isNext + `)
RETURNING fence`

func (p *Provider) lockAcquire(name, token string, lease time.Duration, seen revision) engine.Statement {
	return engine.Statement{SQL: lockAcquireSQL, Returning: true, Args: []engine.Value{
		engine.Text(name), engine.Text(token), engine.Int(micros(lease)), p.expiryCutoff(), p.now(lease),
		engine.Int(seen.version), engine.Text(seen.holder), p.now(0),
	}}
}

// lockRenewSQL extends the lease of the token ?2, but only if that lease is still live.
const lockRenewSQL = `UPDATE quorate_locks SET version=version+1,deadline_us=CASE WHEN deadline_us>?4 THEN deadline_us ELSE ?4 END
WHERE name=?1 AND token=?2 AND deadline_us>?3 RETURNING token,deadline_us-?4 AS beyond`

func (p *Provider) lockRenew(name, token string, lease time.Duration) engine.Statement {
	return engine.Statement{SQL: lockRenewSQL, Returning: true, Args: []engine.Value{
		engine.Text(name), engine.Text(token), p.expiryCutoff(), p.now(lease),
	}}
}

// lockRenewManySQL begins a statement like lockRenewSQL for several locks, which extends each by the lease in its row.
// The tokens alone identify the rows. The names are listed so that the statement can use the index.
const lockRenewManySQL = `UPDATE quorate_locks SET version=version+1,deadline_us=CASE WHEN deadline_us>lease_us+?2 THEN deadline_us ELSE lease_us+?2 END
WHERE deadline_us>?1 AND name IN (`

func (p *Provider) lockRenewMany(holds []*hold) engine.Statement {
	var sql strings.Builder
	args := make([]engine.Value, 0, 2+2*len(holds))
	args = append(args, p.expiryCutoff(), p.now(0))
	list := func(of func(h *hold) string) {
		for i, h := range holds {
			if i > 0 {
				sql.WriteByte(',')
			}
			args = append(args, engine.Text(of(h)))
			sql.WriteByte('?')
			sql.WriteString(strconv.Itoa(len(args)))
		}
	}
	sql.WriteString(lockRenewManySQL)
	list(func(h *hold) string { return h.name })
	sql.WriteString(") AND token IN (")
	list(func(h *hold) string { return h.token })
	sql.WriteString(") RETURNING token,deadline_us-lease_us-?2 AS beyond")
	return engine.Statement{SQL: sql.String(), Args: args, Returning: true}
}

// lockReleaseSQL vacates the row, or reserves it for the next waiter with the lease ?4 and the deadline ?5: see
// lock_next.go.
const lockReleaseSQL = `UPDATE quorate_locks SET token=CASE WHEN ` + hasNextOther + ` THEN released ELSE '' END,
deadline_us=CASE WHEN ` + hasNextOther + ` THEN ?5 ELSE 0 END,lease_us=?4,released=?2,version=version+1
WHERE name=?1 AND token=?2 AND deadline_us>?3`

// lockLingerSQL releases a lock that must stay unavailable because of [LockOptions.MinHold]. The new token ?4 belongs
// to no holder and names no process, so the lock is not freed early if this process dies.
const lockLingerSQL = `UPDATE quorate_locks SET token=?4,released=?2,version=version+1,lease_us=?5,deadline_us=?6
WHERE name=?1 AND token=?2 AND deadline_us>?3`

func (p *Provider) lockRelease(name, token string, linger, reservation time.Duration) engine.Statement {
	args := []engine.Value{engine.Text(name), engine.Text(token), p.expiryCutoff()}
	if linger <= 0 {
		return engine.Statement{SQL: lockReleaseSQL, Args: append(args, engine.Int(micros(reservation)), p.now(reservation))}
	}
	return engine.Statement{SQL: lockLingerSQL, Args: append(args, engine.Text(rand.Text()), engine.Int(micros(linger)), p.now(linger))}
}

const lockReadSQL = `SELECT token,released,fence,version,lease_us,CASE WHEN deadline_us>?2 THEN 1 ELSE 0 END AS live FROM quorate_locks WHERE name=?1`

func (p *Provider) lockRead(name string) engine.Statement {
	return engine.Statement{SQL: lockReadSQL, Args: []engine.Value{engine.Text(name), p.expiryCutoff()}}
}
