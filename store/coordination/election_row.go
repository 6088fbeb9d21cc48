package coordination

import (
	"context"
	"encoding/json"
	"strings"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// Rows of quorate_elections are never deleted, because terms must only grow. A release sets expires to 0, which makes
// the row vacant. holder then still names the last leader. version changes with every write.

// acquireOrRenewSQL acquires or renews the leadership. It never overwrites another holder's live lease.
//
// ?9 is the term that the caller holds, or 0. The statement is safe however late it arrives:
//
//   - With a term, it only renews, and never revives a lease that has ended. A renewal that arrives after the release
//     thus does nothing. A late renewal never shortens a lease.
//   - Without a term, it begins a new term even if the caller has a live lease, because the caller has stopped leading
//     in between.
//   - A holder that has released its lease cannot acquire again, so a claim that arrives after the release does
//     nothing.
//
// A lease is live if expires is greater than ?8, which is [Provider.expiryCutoff]. ?10 is the version at which the
// leader ?11 was seen to be dead, or -1. ?6 is the greatest term that the caller has seen, in case the row was deleted.
// A new term is at least the current time ?4: see lock_sql.go.
//
// The parser of rqlite 8.23 needs the quotes, because it reads ".e" as the beginning of a number.
const acquireOrRenewSQL = `INSERT INTO quorate_elections (name,holder,lease,acquired,renewed,expires,transitions,term,version,metadata)
VALUES (?1,?2,?3,?4,?4,?5,0,CASE WHEN ?6<?4 THEN ?4 ELSE ?6+1 END,1,?7)
ON CONFLICT(name) DO UPDATE SET
 acquired=CASE WHEN quorate_elections.holder=?2 AND quorate_elections.term=?9 THEN quorate_elections.acquired ELSE excluded.acquired END,
 transitions=CASE WHEN quorate_elections.holder=?2 THEN quorate_elections.transitions ELSE quorate_elections.transitions+1 END,
 term=CASE WHEN quorate_elections.holder=?2 AND quorate_elections.term=?9 THEN quorate_elections.term
  WHEN quorate_elections.term<excluded.term THEN excluded.term ELSE quorate_elections.term+1 END,
 renewed=CASE WHEN quorate_elections.holder=?2 AND quorate_elections.renewed>?4 THEN quorate_elections.renewed ELSE ?4 END,
 expires=CASE WHEN quorate_elections.holder=?2 AND quorate_elections."expires">?5 THEN quorate_elections."expires" ELSE ?5 END,
 holder=excluded.holder, lease=excluded.lease,
 version=quorate_elections.version+1, metadata=excluded.metadata
WHERE (quorate_elections.holder=?2 AND quorate_elections."expires">?8)
 OR (?9=0 AND (quorate_elections.holder<>?2 OR quorate_elections."expires">0) AND (quorate_elections."expires"<=?8 OR (quorate_elections.version=?10 AND quorate_elections.holder=?11)))
RETURNING holder,lease,acquired,renewed,expires,transitions,term,version,metadata,expires-?4 AS remaining`

// vacateSQL releases the lease of the holder ?2 in the term ?3. A term of 0 matches any term.
const vacateSQL = `UPDATE quorate_elections SET expires=0, version=quorate_elections.version+1
WHERE name=?1 AND holder=?2 AND (term=?3 OR ?3=0) AND expires>0`

const leaderSQL = `SELECT holder,lease,acquired,renewed,expires,transitions,term,version,metadata,expires-?2 AS remaining
FROM quorate_elections WHERE name=?1`

// Leader describes the current or most recent leader of an election.
type Leader struct {
	// ID is the leader's [ElectionOptions.ID], which need not be unique. Holder identifies the
	// leader uniquely: it consists of ID, "#" and a random suffix. Both are empty if there is no
	// leader.
	ID, Holder string
	// Term is the fencing token: it grows with every new term, even one of the same
	// leader. See [Held.Token].
	Term int64
	// Transitions counts the changes from one holder to another.
	Transitions int64
	// Lease is how long the leadership lasts after each renewal.
	Lease time.Duration
	// Acquired, Renewed and Expires are the beginning of the term, its last renewal,
	// and its end unless it is renewed again, all by the database's clock.
	Acquired, Renewed, Expires time.Time
	// Metadata is from the leader's [ElectionOptions]. Do not change it.
	Metadata map[string]string
}

// electionRow is a row of quorate_elections as one request read it.
type electionRow struct {
	Leader
	expires   int64
	version   int64
	remaining time.Duration // until the lease ends
}

// live reports whether there is a leader, according to a row that was just read.
func (e *Election) live(r *electionRow) bool {
	held := r.Holder != "" && r.expires != 0
	return held && (r.remaining > 0 || e.p.noSharedClock)
}

// acquireOrRenew sends acquireOrRenewSQL and returns the new row. held is the term to renew, or 0. The row is nil if
// another candidate leads, or if the term held has ended.
func (e *Election) acquireOrRenew(ctx context.Context, holder string, held, maxTerm int64, unchanged revision) (*electionRow, error) {
	o := &e.opts
	res, err := e.p.do(ctx, "campaign in election", e.name, engine.Statement{SQL: acquireOrRenewSQL, Returning: true, Args: []engine.Value{
		engine.Text(e.name), engine.Text(holder), engine.Int(micros(o.Lease)), e.p.now(0), e.p.now(o.Lease), engine.Int(maxTerm),
		engine.Text(e.metadata), e.p.expiryCutoff(), engine.Int(held), engine.Int(unchanged.version), engine.Text(unchanged.holder),
	}})
	if err != nil || res[0].Len() == 0 {
		return nil, err
	}
	return e.parse(res[0].Fields(0, 10))
}

// readRow reads the election's row. It returns a zero row if there is none.
func (e *Election) readRow(ctx context.Context) (*electionRow, error) {
	res, err := e.p.read(ctx, "look at election", e.name, engine.Statement{SQL: leaderSQL, Args: []engine.Value{engine.Text(e.name), e.p.now(0)}})
	if err != nil {
		return nil, err
	}
	if res[0].Len() == 0 {
		return &electionRow{}, nil
	}
	return e.parse(res[0].Fields(0, 10))
}

// vacate releases the lease of a holder in a term, or in any if term is 0, and
// reports whether there was one.
func (e *Election) vacate(ctx context.Context, holder string, term int64) (bool, error) {
	res, err := e.p.do(ctx, "resign from election", e.name, engine.Statement{SQL: vacateSQL, Args: []engine.Value{
		engine.Text(e.name), engine.Text(holder), engine.Int(term),
	}})
	return err == nil && res[0].RowsAffected > 0, err
}

func (e *Election) parse(row []engine.Value) (*electionRow, error) {
	holder, ok := row[0].Text()
	metadata, ok2 := row[8].Text()
	var n [10]int64
	for i, v := range row {
		if i != 0 && i != 8 {
			var isInt bool
			n[i], isInt = v.Int()
			ok = ok && isInt
		}
	}
	r := &electionRow{expires: n[4], version: n[7], remaining: time.Duration(n[9]) * time.Microsecond}
	r.Leader = Leader{
		ID: holder, Holder: holder, Term: n[6], Transitions: n[5], Lease: time.Duration(n[1]) * time.Microsecond,
		Acquired: time.UnixMicro(n[2]), Renewed: time.UnixMicro(n[3]), Expires: time.UnixMicro(n[4]),
	}
	if i := strings.LastIndexByte(holder, '#'); i >= 0 {
		r.ID = holder[:i]
	}
	wellTyped := ok && ok2
	if !wellTyped || metadata != "{}" && json.Unmarshal([]byte(metadata), &r.Metadata) != nil {
		return nil, &Error{"read election", e.name, errStored}
	}
	return r, nil
}
