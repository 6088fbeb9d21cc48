package coordination

import (
	"context"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// Rows of quorate_rwlocks are never deleted, since generations must only grow. A writer
// whose lease ended stays in its row, with deadline_us 0 once that was noticed: so the
// next writer learns of it. quorate_rwlock_holders has a row for each reader ('r') and
// each waiting writer ('i'), and for one lease each token that has left ('x'). Those
// make the answer to a release true that is sent again, and keep a request that arrives
// after the release of its token from taking the lock. Expired rows go with a later acquisition.
//
// The row of a waiting writer keeps the generation at which it began to wait. No writer that came at a later generation
// enters before it. A reader that a writer has overtaken adds its row while that writer still holds the lock, which keeps
// the next writer out.

const (
	kindReader = "r"
	kindIntent = "i"
	kindGone   = "x"
)

// Every acquisition begins with these, which end what has expired or was seen to be
// dead. After them no statement of the list looks at a clock: a writer is live iff
// deadline_us > 0, a holder iff it has a row. The first one also locks the row on which
// everything else depends, where rows are locked one by one.
const (
	rwExpireSQL = `INSERT INTO quorate_rwlocks(name,writer,released,version,lease_us,deadline_us,generation,poisoned) VALUES(?1,'','',1,0,0,0,0)
ON CONFLICT(name) DO UPDATE SET
version=quorate_rwlocks.version+CASE WHEN quorate_rwlocks.deadline_us>0 AND (quorate_rwlocks.deadline_us<=?2 OR (quorate_rwlocks.version=?3 AND quorate_rwlocks.writer=?4)) THEN 1 ELSE 0 END,
deadline_us=CASE WHEN quorate_rwlocks.deadline_us<=?2 OR (quorate_rwlocks.version=?3 AND quorate_rwlocks.writer=?4) THEN 0 ELSE quorate_rwlocks.deadline_us END`

	rwReapAllSQL     = `DELETE FROM quorate_rwlock_holders WHERE name=?1 AND (deadline_us<=?2 OR (kind='x' AND deadline_us<=?3))`
	rwReapHoldersSQL = `DELETE FROM quorate_rwlock_holders WHERE name=?1 AND kind IN ('i','r') AND deadline_us<=?2`
	rwReapIntentsSQL = `DELETE FROM quorate_rwlock_holders WHERE name=?1 AND kind='i' AND deadline_us<=?2`
	rwReapOneSQL     = `DELETE FROM quorate_rwlock_holders WHERE name=?1 AND kind=?2 AND token=?3 AND version=?4`
)

// rwReadSQL passes waiting writers if ?5 is 1.
const rwReadSQL = `INSERT INTO quorate_rwlock_holders(name,kind,token,version,lease_us,deadline_us,generation)
SELECT ?1,'r',?2,1,?3,?4,l.generation FROM quorate_rwlocks l WHERE l.name=?1
AND NOT EXISTS(SELECT 1 FROM quorate_rwlock_holders h WHERE h.name=?1 AND h.kind='x' AND h.token=?2)
AND l.deadline_us=0 AND (?5=1 OR EXISTS(SELECT 1 FROM quorate_rwlock_holders h WHERE h.name=?1 AND h.kind='r' AND h.token=?2)
OR NOT EXISTS(SELECT 1 FROM quorate_rwlock_holders h WHERE h.name=?1 AND h.kind='i'))
ON CONFLICT(name,kind,token) DO UPDATE SET version=quorate_rwlock_holders.version+1,generation=excluded.generation,
deadline_us=CASE WHEN quorate_rwlock_holders.deadline_us>?4 THEN quorate_rwlock_holders.deadline_us ELSE ?4 END
RETURNING generation`

// rwReadNextSQL adds or renews the row of a reader that waits for the present writer.
const rwReadNextSQL = `INSERT INTO quorate_rwlock_holders(name,kind,token,version,lease_us,deadline_us,generation)
SELECT ?1,'r',?2,1,?3,?4,l.generation FROM quorate_rwlocks l WHERE l.name=?1 AND l.deadline_us>0
AND NOT EXISTS(SELECT 1 FROM quorate_rwlock_holders h WHERE h.name=?1 AND h.kind='x' AND h.token=?2)
ON CONFLICT(name,kind,token) DO UPDATE SET version=quorate_rwlock_holders.version+1,
deadline_us=CASE WHEN quorate_rwlock_holders.deadline_us>?4 THEN quorate_rwlock_holders.deadline_us ELSE ?4 END`

// rwWriteSQL keeps poisoned as it is for a writer that has the lock already: sent again
// after a lost answer, it must not clear the mark. ?5 is the least generation: see lock_sql.go.
const rwWriteSQL = `UPDATE quorate_rwlocks SET
generation=CASE WHEN writer=?2 AND deadline_us>0 THEN generation WHEN generation<?5 THEN ?5 ELSE generation+1 END,
poisoned=CASE WHEN writer=?2 AND deadline_us>0 THEN poisoned WHEN writer<>'' THEN 1 ELSE 0 END,
deadline_us=CASE WHEN writer=?2 AND deadline_us>?4 THEN deadline_us ELSE ?4 END,
writer=?2,version=version+1,lease_us=?3
WHERE name=?1 AND released<>?2
AND NOT EXISTS(SELECT 1 FROM quorate_rwlock_holders h WHERE h.name=?1 AND h.kind='x' AND h.token=?2)
AND ((writer=?2 AND deadline_us>0)
OR (deadline_us=0 AND NOT EXISTS(SELECT 1 FROM quorate_rwlock_holders h WHERE h.name=?1 AND h.kind='r')
AND NOT EXISTS(SELECT 1 FROM quorate_rwlock_holders h WHERE h.name=?1 AND h.kind='i' AND h.generation<quorate_rwlocks.generation
AND NOT EXISTS(SELECT 1 FROM quorate_rwlock_holders m WHERE m.name=?1 AND m.kind='i' AND m.token=?2 AND m.generation<=h.generation))))
RETURNING generation,poisoned`

const (
	rwIntentDoneSQL = `DELETE FROM quorate_rwlock_holders WHERE name=?1 AND kind='i' AND token=?2
AND EXISTS(SELECT 1 FROM quorate_rwlocks l WHERE l.name=?1 AND l.writer=?2 AND l.deadline_us>0)`

	rwIntentSQL = `INSERT INTO quorate_rwlock_holders(name,kind,token,version,lease_us,deadline_us,generation)
SELECT ?1,'i',?2,1,?3,?4,l.generation FROM quorate_rwlocks l WHERE l.name=?1 AND (l.writer<>?2 OR l.deadline_us=0)
AND NOT EXISTS(SELECT 1 FROM quorate_rwlock_holders h WHERE h.name=?1 AND h.kind='x' AND h.token=?2)
ON CONFLICT(name,kind,token) DO UPDATE SET version=quorate_rwlock_holders.version+1,
deadline_us=CASE WHEN quorate_rwlock_holders.deadline_us>?4 THEN quorate_rwlock_holders.deadline_us ELSE ?4 END`
)

const (
	rwRenewReadSQL = `UPDATE quorate_rwlock_holders SET version=version+1,deadline_us=CASE WHEN deadline_us>?4 THEN deadline_us ELSE ?4 END
WHERE name=?1 AND kind='r' AND token=?2 AND deadline_us>?3 RETURNING token,deadline_us-?4 AS beyond`

	rwRenewWriteSQL = `UPDATE quorate_rwlocks SET version=version+1,deadline_us=CASE WHEN deadline_us>?4 THEN deadline_us ELSE ?4 END
WHERE name=?1 AND writer=?2 AND deadline_us>?3 RETURNING writer,deadline_us-?4 AS beyond`

	rwReleaseReadSQL = `UPDATE quorate_rwlock_holders SET kind='x',version=version+1,deadline_us=?4
WHERE name=?1 AND kind='r' AND token=?2 AND deadline_us>?3`

	rwReleaseWriteSQL = `UPDATE quorate_rwlocks SET writer='',released=?2,version=version+1,deadline_us=0
WHERE name=?1 AND writer=?2 AND deadline_us>?3`

	// A lapsed write lock looks like one whose lease has ended, so the next writer is
	// told of it. One that was never used passes on what it would have been told.
	rwLapseWriteSQL = `UPDATE quorate_rwlocks SET version=version+1,deadline_us=0
WHERE name=?1 AND writer=?2 AND deadline_us>?3`
	rwUnusedWriteSQL = `UPDATE quorate_rwlocks SET writer=CASE WHEN poisoned=1 THEN writer ELSE '' END,released=?2,version=version+1,deadline_us=0
WHERE name=?1 AND writer=?2 AND deadline_us>?3`

	// Behind rwReleaseWriteSQL it makes the writer a reader. Sent again it finds the
	// reader there, unless others have written since.
	rwDowngradedSQL = `INSERT INTO quorate_rwlock_holders(name,kind,token,version,lease_us,deadline_us,generation)
SELECT ?1,'r',?2,1,?3,?4,l.generation FROM quorate_rwlocks l WHERE l.name=?1 AND l.released=?2 AND l.writer=''
AND NOT EXISTS(SELECT 1 FROM quorate_rwlock_holders h WHERE h.name=?1 AND h.kind='x' AND h.token=?2)
ON CONFLICT(name,kind,token) DO UPDATE SET version=quorate_rwlock_holders.version+1,
deadline_us=CASE WHEN quorate_rwlock_holders.deadline_us>?4 THEN quorate_rwlock_holders.deadline_us ELSE ?4 END`

	rwForgetSQL = `DELETE FROM quorate_rwlock_holders WHERE name=?1 AND kind IN ('i','r') AND token=?2`
	rwGoneSQL   = `INSERT INTO quorate_rwlock_holders(name,kind,token,version,lease_us,deadline_us,generation) VALUES(?1,'x',?2,1,?3,?4,0)
ON CONFLICT(name,kind,token) DO NOTHING`
)

const (
	rwWriterSQL  = `SELECT writer,released,version,lease_us,CASE WHEN deadline_us>?2 THEN 1 ELSE 0 END AS live,generation FROM quorate_rwlocks WHERE name=?1`
	rwHoldersSQL = `SELECT kind,token,version,lease_us,CASE WHEN deadline_us>?2 THEN 1 ELSE 0 END AS live FROM quorate_rwlock_holders WHERE name=?1 AND kind IN ('i','r')`
	rwReaderSQL  = `SELECT kind FROM quorate_rwlock_holders WHERE name=?1 AND kind IN ('r','x') AND token=?2 ORDER BY kind`
)

// rwStatement binds the name, the token, and further parameters.
func rwStatement(sql, name, token string, args ...engine.Value) engine.Statement {
	return engine.Statement{SQL: sql, Args: append([]engine.Value{engine.Text(name), engine.Text(token)}, args...)}
}

func (p *Provider) rwRenew(sql, name, token string, lease time.Duration) engine.Statement {
	s := rwStatement(sql, name, token, p.expiryCutoff(), p.now(lease))
	s.Returning = true
	return s
}

func (p *Provider) rwTaking(sql, name, token string, lease time.Duration) engine.Statement {
	return rwStatement(sql, name, token, engine.Int(micros(lease)), p.now(lease))
}

// rwLock locks the row on which everything else depends, and ends a writer that has
// expired.
func (p *Provider) rwLock(name string) engine.Statement { return p.rwExpire(name, noRevision) }

// rwExpire is like rwLock, but also ends a writer that was seen to be dead at the given revision.
func (p *Provider) rwExpire(name string, seen revision) engine.Statement {
	return statement(rwExpireSQL, engine.Text(name), p.expiryCutoff(), engine.Int(seen.version), engine.Text(seen.holder))
}

// rwAbandon gives back whatever a token has got, and whatever it may yet get by a
// request that is still on its way. A write lock is given back by the statement write.
func (p *Provider) rwAbandon(write, name, token string, lease time.Duration) []engine.Statement {
	return []engine.Statement{
		p.rwLock(name),
		rwStatement(write, name, token, p.expiryCutoff()),
		rwStatement(rwForgetSQL, name, token),
		p.rwTaking(rwGoneSQL, name, token, lease),
	}
}

// rwHolder is a row of quorate_rwlock_holders.
type rwHolder struct {
	kind, token string
	version     int64
	lease       time.Duration
	live        bool
}

// rwRows is all that is known of a read-write lock.
type rwRows struct {
	writer, released string
	version          int64
	lease            time.Duration
	writing          bool
	generation       int64
	holders          []rwHolder
}

// rwLook reads the rows of a name; an unknown one has none.
func (p *Provider) readRWRows(ctx context.Context, name string) (*rwRows, error) {
	res, err := p.reads.do(ctx, "", "", p.rwRowsStatements(name))
	if err != nil {
		return nil, err
	}
	return parseRWRows(res), nil
}

func (p *Provider) rwRowsStatements(name string) []engine.Statement {
	args := []engine.Value{engine.Text(name), p.expiryCutoff()}
	return []engine.Statement{{SQL: rwWriterSQL, Args: args}, {SQL: rwHoldersSQL, Args: args}}
}

// parseRWRows returns what the two statements of rwLookStatements have read.
func parseRWRows(res []engine.Result) *rwRows {
	r := &rwRows{}
	if res[0].Len() > 0 {
		row := res[0].Fields(0, 6)
		r.writer, _ = row[0].Text()
		r.released, _ = row[1].Text()
		r.version, _ = row[2].Int()
		r.lease = microseconds(row[3])
		r.writing = isOne(row[4])
		r.generation, _ = row[5].Int()
	}
	for i := range res[1].Len() {
		row := res[1].Fields(i, 5)
		h := rwHolder{lease: microseconds(row[3]), live: isOne(row[4])}
		h.kind, _ = row[0].Text()
		h.token, _ = row[1].Text()
		h.version, _ = row[2].Int()
		r.holders = append(r.holders, h)
	}
	return r
}

func microseconds(v engine.Value) time.Duration {
	us, _ := v.Int()
	return time.Duration(us) * time.Microsecond
}

func isOne(v engine.Value) bool { n, _ := v.Int(); return n == 1 }
