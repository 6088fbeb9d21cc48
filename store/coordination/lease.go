package coordination

import (
	"cmp"
	"context"
	"maps"
	"math/rand/v2"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/names"
	"github.com/quorate/quorate/internal/sql/lease"
	"github.com/quorate/quorate/store/engine"
)

// A named holder reuses its token, so the token cannot distinguish a delayed request from a current one. Each write is
// therefore conditional on the revision that was read.
//
// A row that never issued a fencing token is deleted on release. A new row starts at a random version, so that a
// version that was read before the deletion does not match it.
const (
	leaseReadSQL    = `SELECT token,version,lease_us,deadline_us-?2 AS remaining FROM quorate_locks WHERE name=?1`
	leaseAcquireSQL = `INSERT INTO quorate_locks(name,token,released,fence,version,lease_us,deadline_us) VALUES(?1,?3,?8,0,?4,?5,?6)
ON CONFLICT(name) DO UPDATE SET token=?3,version=quorate_locks.version+1,lease_us=?5,deadline_us=?6,
released=CASE WHEN quorate_locks.released='' THEN ?8 ELSE quorate_locks.released END WHERE quorate_locks.version=?2 AND quorate_locks.token=?7`
	leaseDeleteSQL = `DELETE FROM quorate_locks WHERE name=?1 AND version=?2 AND token=?3 AND fence=0`
	leaseVacateSQL = `UPDATE quorate_locks SET token='',version=version+1,deadline_us=0 WHERE name=?1 AND version=?2 AND token=?3`
)

// maxHolder is the longest name of a holder, in bytes.
const maxHolder = 1024

// AcquireLease tries to take the named lock for the duration ttl, and reports whether it succeeded.
// holder is an id that you choose for the owner, such as a worker's name. AcquireLease does not
// wait for another holder. If holder already has the lock, the lease is reset to ttl, which may
// shorten it. The lease starts before the call returns, so assume that it expires ttl after the
// call began. Callers that pass the same holder do not exclude each other, so give each its own.
//
// The lease and a [Lock] with the same name exclude each other. Unlike a Lock, the lease has no
// handle or fencing token, so any process that knows holder can renew or release it.
//
// While the database's clock is ahead, a holder stores an expiry time far in the future. If it then stops
// renewing the lease, others need not wait until that time. A contender that keeps calling
// AcquireLease, always through one Provider, gets the lease after trying for at most twice its ttl.
//
// AcquireLease takes one read and, if the lock is available, one write. It can fail with
// [ErrInvalid], or with an [*Error] that wraps the engine's error. It is safe to retry after
// [engine.ErrOutcomeUnknown]. After that error, holder may have the lease, and nothing releases it
// in the background. The end of ctx can cause it, so pass [context.WithoutCancel] if the caller may
// leave. The provider's time limit still applies.
func (p *Provider) AcquireLease(ctx context.Context, name, holder string, ttl time.Duration) (bool, error) {
	if err := checkLease(name, holder); err != nil {
		return false, err
	}
	if ttl <= 0 {
		return false, invalid("ttl", "is not positive")
	}
	p.sweepLeases()
	token := lease.Token(holder)
	return p.changeLease(ctx, "acquire lock", name, func(row leaseRow) []engine.Statement {
		if row.token != token && p.leaseHeld(name, row) {
			return nil
		}
		return []engine.Statement{statement(leaseAcquireSQL, engine.Text(name), engine.Int(row.version),
			engine.Text(token), engine.Int(1+rand.Int64N(1<<52)), engine.Int(ttl.Microseconds()), p.now(ttl), engine.Text(row.token), engine.Text(lease.Label(ctx)))}
	})
}

// ReleaseLease releases a lease from [Provider.AcquireLease]. It does nothing if holder does not
// have the lease. The lease's database row is deleted, but is only marked as free if a [Lock] has
// used the same name. It blocks and fails like AcquireLease. Unlike [Held.Release], it is not
// completed in the background: after an error, call it again or let the lease expire.
func (p *Provider) ReleaseLease(ctx context.Context, name, holder string) error {
	if err := checkLease(name, holder); err != nil {
		return err
	}
	_, err := p.changeLease(ctx, "release lock", name, func(row leaseRow) []engine.Statement {
		if row.token != lease.Token(holder) {
			return nil
		}
		args := []engine.Value{engine.Text(name), engine.Int(row.version), engine.Text(row.token)}
		return []engine.Statement{statement(leaseDeleteSQL, args...), statement(leaseVacateSQL, args...)}
	})
	return err
}

func checkLease(name, holder string) error {
	return cmp.Or(checkName("lock", name), names.Check("holder", holder, maxHolder))
}

// changeLease reads a lease's row, and sends the statements that decide returns for it. It repeats that until a write
// changes the row or decide returns nil.
func (p *Provider) changeLease(ctx context.Context, op, name string, decide func(leaseRow) []engine.Statement) (changed bool, err error) {
	wrote := false
	err = resendUntilDefinite(ctx, p.limit, func(ctx context.Context) error {
		for !changed {
			row, err := p.readLease(ctx, op, name)
			if err != nil {
				return err
			}
			stmts := decide(row)
			if stmts == nil {
				break
			}
			results, err := p.do(ctx, op, name, stmts...)
			if err != nil {
				return err
			}
			wrote = true
			for i := range results {
				changed = changed || results[i].RowsAffected > 0
			}
		}
		return nil
	})
	if err != nil && wrote {
		err = asUnknownOutcome(err) // a node may have run the write twice and answered for the second
	}
	return changed, err
}

// leaseRow is a row of quorate_locks. Its token is empty if the row is vacant or missing.
type leaseRow struct {
	token     string
	version   int64
	ttl       time.Duration
	remaining int64 // microseconds until its deadline
}

func (p *Provider) readLease(ctx context.Context, op, name string) (leaseRow, error) {
	row := leaseRow{version: noRevision.version}
	res, err := p.read(ctx, op, name, statement(leaseReadSQL, engine.Text(name), p.expiryCutoff()))
	if err != nil || res[0].Len() == 0 {
		return row, err
	}
	fields := res[0].Fields(0, 4)
	token, isText := fields[0].Text()
	version, hasVersion := fields[1].Int()
	remaining, hasDeadline := fields[3].Int()
	if !isText || !hasVersion || !hasDeadline {
		return row, &Error{op, name, errStored}
	}
	return leaseRow{token, version, microseconds(fields[2]), remaining}, nil
}

// leaseHeld reports whether the row has a live holder.
func (p *Provider) leaseHeld(name string, row leaseRow) bool {
	switch {
	case row.token == "" || row.remaining <= 0 || dead(row.token):
		return false
	case row.remaining <= row.ttl.Microseconds():
		return true
	}
	return !p.skewedLeases.expired(name, row)
}

// leaseWatch times leases on the monotonic clock. It is used for rows whose deadline is more than their ttl ahead,
// which means that a clock is or was wrong.
type leaseWatch struct {
	mu     sync.Mutex
	ends   map[leaseVersion]time.Time
	pruned time.Time
}

type leaseVersion struct {
	name string
	revision
}

// expired reports whether the row has been seen unchanged for its whole ttl.
func (w *leaseWatch) expired(name string, row leaseRow) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	now, key := time.Now(), leaseVersion{name, revision{row.token, row.version}}
	if end, seen := w.ends[key]; seen {
		return !now.Before(end)
	}
	if now.Sub(w.pruned) > time.Minute {
		maps.DeleteFunc(w.ends, func(_ leaseVersion, end time.Time) bool { return now.Sub(end) > time.Hour })
		w.pruned = now
	}
	if w.ends == nil {
		w.ends = make(map[leaseVersion]time.Time)
	}
	w.ends[key] = now.Add(row.ttl)
	return false
}
