package coordination

import (
	"context"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// Rows of quorate_rwlocks are never deleted, because generations must only grow. A writer whose lease has expired stays
// in its row, so that the next writer can report the lock as poisoned. Its deadline_us becomes 0 once the expiry is
// noticed.
//
// quorate_rwlock_holders has a row for each reader ('r') and each waiting writer ('i'). A token that has been released
// has a row ('x') for the length of one lease. That row lets a resent release report the correct result. It also
// prevents a request from taking the lock if it arrives after the release of its token. A later acquisition deletes
// expired rows.
//
// The row of a waiting writer stores the generation at which it began to wait. A writer that arrived at a later
// generation cannot acquire the lock before it. A reader that a writer has overtaken adds its row while that writer
// still holds the lock, which keeps the next writer out.

const (
	kindReader = "r"
	kindIntent = "i"
	kindGone   = "x"
)

// Every acquisition begins with rwExpireSQL and some of the reap statements. They end the leases that have expired or
// whose holders were seen to be dead. The later statements of the acquisition therefore compare no deadline with the
// clock: a writer is live if deadline_us > 0, and any other holder is live if it has a row. On an engine with row
// locks, rwExpireSQL also locks the row in quorate_rwlocks, which serializes the acquisitions of one name.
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

// rwReadSQL acquires a read lock if there is no writer. Waiting writers also block a new reader, unless ?5 is 1.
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

// rwWriteSQL acquires the write lock. If ?2 already has the lock, an earlier response was lost, so the statement leaves
// generation and poisoned unchanged. ?5 is the minimum generation: see lock_sql.go.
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

	// rwLapseWriteSQL makes a write lock look expired, so the next writer finds it poisoned. rwUnusedWriteSQL releases
	// a write lock that was never used, so the next writer finds it poisoned only if this writer did.
	rwLapseWriteSQL = `UPDATE quorate_rwlocks SET version=version+1,deadline_us=0
WHERE name=?1 AND writer=?2 AND deadline_us>?3`
	rwUnusedWriteSQL = `UPDATE quorate_rwlocks SET writer=CASE WHEN poisoned=1 THEN writer ELSE '' END,released=?2,version=version+1,deadline_us=0
WHERE name=?1 AND writer=?2 AND deadline_us>?3`

	// rwDowngradedSQL follows rwReleaseWriteSQL, and makes the former writer a reader. If it is resent, it renews the
	// reader's row, unless another writer has held the lock since.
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

// rwStatement returns a statement whose parameters are name, token and args.
func rwStatement(sql, name, token string, args ...engine.Value) engine.Statement {
	return engine.Statement{SQL: sql, Args: append([]engine.Value{engine.Text(name), engine.Text(token)}, args...)}
}

func (p *Provider) rwRenew(sql, name, token string, lease time.Duration) engine.Statement {
	s := rwStatement(sql, name, token, p.expiryCutoff(), p.now(lease))
	s.Returning = true
	return s
}

// rwTaking returns a statement whose parameters are name, token, the lease and its deadline.
func (p *Provider) rwTaking(sql, name, token string, lease time.Duration) engine.Statement {
	return rwStatement(sql, name, token, engine.Int(micros(lease)), p.now(lease))
}

// rwLock returns the statement that locks the name's row in quorate_rwlocks, and ends the writer's lease if it has
// expired.
func (p *Provider) rwLock(name string) engine.Statement { return p.rwExpire(name, noRevision) }

// rwExpire is like rwLock, but also ends a writer that was seen to be dead at the given revision.
func (p *Provider) rwExpire(name string, seen revision) engine.Statement {
	return statement(rwExpireSQL, engine.Text(name), p.expiryCutoff(), engine.Int(seen.version), engine.Text(seen.holder))
}

// rwAbandon returns the statements that release whatever a token has acquired, and prevent a request that is still in
// flight from acquiring anything for it. write is the SQL that releases a write lock.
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

// rwRows holds a read-write lock's row, and the rows of its readers and waiting writers.
type rwRows struct {
	writer, released string
	version          int64
	lease            time.Duration
	writing          bool
	generation       int64
	holders          []rwHolder
}

// readRWRows reads the rows of a read-write lock. The result is empty for an unknown name.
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

// parseRWRows decodes the results of rwRowsStatements.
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
