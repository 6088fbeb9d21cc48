package plan

import (
	"strings"

	"github.com/quorate/quorate/internal/sql/keys"
	"github.com/quorate/quorate/store/engine"
)

// The commits of a [Joint] win or lose together, and only if the executions that were merely read are unchanged. They
// are ordinary rows of a plan.
//
// The optimistic form for SQLite aborts if any of them loses. Its conditional form extends the list of losers, first
// from each commit to the head, and then from the head to the other commits.
//
// PostgreSQL must hold a lock on each execution before it can decide, or two joints could each miss the other's write:
//
//  1. The creations run, which locks their ids. An id that was read as absent gets a placeholder, for which every other
//     creator then waits.
//  2. The existing executions are locked.
//  3. Each condition that fails stores the joint's mark.
//  4. A joint without a mark updates its executions. One with a mark deletes those that it has created.
//  5. The placeholders are deleted.

// Joint is a set of commits that win or lose together. Pass only the first one, the head, to [Build].
type Joint struct {
	Commits []*Write
	// Reads are the executions that must still be at their Base, or absent if that is 0. They are not written.
	Reads []*Write
	// AbsentKeys and ReleasesKeys are explained in joint_keys.go.
	AbsentKeys   []AbsentKey
	ReleasesKeys [keys.Forms]bool
	// Receipt identifies the joint in its next request. It is zero if the engine cannot lose a response.
	Receipt Receipt
}

// IsCompound reports whether the joint has more conditions than one compare-and-swap can check.
func (j *Joint) IsCompound() bool {
	if j == nil {
		return false
	}
	head := j.Commits[0]
	return len(j.Commits)+len(j.Reads) > 1 || head.SideEffects != nil && len(head.Processed.Events) > 1
}

// isStale is true unless an execution is as w expects it, which may be absent.
const isStale = `CASE WHEN w.at=0 THEN EXISTS(SELECT 1 FROM executions WHERE id=w.id) ELSE NOT EXISTS(SELECT 1 FROM executions WHERE ` + isBase + `) END`

var (
	checkReadsSQLite = NewText("check", `WITH w(id,at) AS (VALUES {(?,?)}) INSERT INTO quorate_lost(id) SELECT NULL FROM w WHERE `+isStale)
	loseReadsSQLite  = NewText("lose", `WITH w(head,id,at) AS (VALUES {(?,?,?)}) INSERT INTO quorate_lost(id) SELECT w.head FROM w WHERE `+isStale+
		` ON CONFLICT(id) DO NOTHING`)
	loseWithSQLite = NewText("lose", `WITH w(id,other) AS (VALUES {(?,?)}) INSERT INTO quorate_lost(id) SELECT w.id FROM w WHERE`+
		` EXISTS(SELECT 1 FROM quorate_lost l WHERE l.id=w.other) ON CONFLICT(id) DO NOTHING`)
	markLosersSQLite = NewText("lose", `WITH w(id,mark) AS (VALUES {(?,?)}) INSERT INTO quorate_sent(token) SELECT w.mark FROM w WHERE NOT `+isNotLost).
				withID().withMark()
)

const findMark = `(SELECT 1 FROM quorate_sent s WHERE s.token=w.mark LIMIT 1)`

// markIf returns the statement for PostgreSQL that stores the mark of each row that meets a condition.
func markIf(columns, condition string) *Text {
	row := strings.Repeat(",?", strings.Count(columns, ",")+1)[1:]
	return NewText("lose", `WITH w(`+columns+`) AS (VALUES {(`+row+`)}) INSERT INTO quorate_sent(token) SELECT w.mark FROM w WHERE `+condition+
		` ON CONFLICT(token) DO NOTHING`).withMark()
}

var (
	loseExecutionsPostgres = markIf("mark,id,at",
		`(SELECT 1 FROM executions e WHERE e.id=w.id AND w.at IN (e.version||':'||e.commit_token,e.version::text) LIMIT 1) IS NULL`)
	loseTimersPostgres = markIf("id,mark,path,at",
		`(SELECT 1 FROM timers t WHERE t.execution_id=w.id AND t.path=w.path AND t.fire_at+0=w.at LIMIT 1) IS NULL`).withID()
	loseEventsPostgres = markIf("id,mark,seq,fingerprint",
		`(SELECT i.execution_id=w.id AND strpos(i.event,w.fingerprint)>0 FROM quorate_inbox i WHERE i.seq=w.seq) IS NOT TRUE`).withID()
	loseProcessedPostgres = markIf("id,mark,event",
		`(SELECT 1 FROM processed_events p WHERE p.execution_id=w.id AND p.event_id=w.event LIMIT 1)=1`).withID()
	markLosersPostgres = markIf("id,token,mark", `(`+isWinner+`) IS NOT TRUE`).withID().withToken()

	relistJointPostgres = NewText("relist", `WITH w(id,at,token,summary,data,definition,list,moved,stored,mark) AS (VALUES {(?,?,?,?,?,?,?,?,?,?)})`+
		` UPDATE executions SET `+relistColumns+` FROM w WHERE `+isBaseOfText+` AND `+findMark+` IS NULL RETURNING executions.id`)

	uncreatePostgres = NewText("uncreate", `WITH w(id,token,mark) AS (VALUES {(?,?,?)}) DELETE FROM executions USING w`+
		` WHERE executions.id`+equalsRowID+` AND `+findMark+`=1 AND `+isWinner+` RETURNING executions.id`).withID().withToken().withMark()

	// Deleting an execution also deletes the stream and the earlier jobs of its id, which may exist without it. So a
	// placeholder first gets another id.
	vacatePostgres = NewText("uncreate", `WITH w(id,token) AS (VALUES {(?,?)}) UPDATE executions SET id=w.token,commit_token='-' FROM w`+
		` WHERE executions.id`+equalsRowID+` AND executions.commit_token=w.token`).withID().withToken()
	dropVacatedPostgres = NewText("uncreate", `WITH w(id) AS (VALUES {(?)}) DELETE FROM executions USING w WHERE executions.id`+equalsRowID).withToken()
)

// expandJoints returns the writes with all commits of each joint in place of its head, and notes the joints.
func (p *Plan) expandJoints(writes []*Write) []*Write {
	for _, w := range writes {
		if w.Kind == KindCommit && w.Joint != nil {
			p.joints = append(p.joints, w.Joint)
		}
	}
	if len(p.joints) == 0 {
		return writes
	}
	all := make([]*Write, 0, len(writes))
	for _, w := range writes {
		if w.Kind != KindCommit || w.Joint == nil {
			all = append(all, w)
			continue
		}
		all = append(all, w.Joint.Commits...)
		for _, read := range w.Joint.Reads {
			if read.Base == 0 && p.traits.Dialect == engine.PostgreSQL {
				all = append(all, placeholderFor(read))
			}
		}
	}
	return all
}

// placeholderFor returns the creation that locks an absent id. It has no definition, so nothing takes it for a record.
func placeholderFor(read *Write) *Write {
	return &Write{ID: read.ID, Token: read.Token, Commit: &Commit{Version: 1, Data: "{}", Joint: read.Joint}}
}

func (c *Commit) isPlaceholder() bool { return c.Definition == "" }

// addJointsSQLite adds the rows that check the reads of the joints. In the conditional form, further rows spread a loss
// and record it.
func (p *Plan) addJointsSQLite(expected *strings.Builder) {
	for _, j := range p.joints {
		head := j.Commits[0]
		for _, read := range j.Reads {
			id, at := engine.Text(read.ID), read.expectedVersion(expected, len(j.Reads))
			if p.form == &sqliteOptimistic {
				p.addAs(checkReadsSQLite, loseReads, nil, id, at)
			} else {
				p.addAs(loseReadsSQLite, loseReads, nil, engine.Text(head.ID), id, at)
			}
		}
		if p.form == &sqliteOptimistic {
			continue
		}
		for _, w := range j.Commits[1:] {
			p.addAs(loseWithSQLite, loseHeads, nil, engine.Text(head.ID), engine.Text(w.ID))
			p.addAs(loseWithSQLite, loseWithHeads, nil, engine.Text(w.ID), engine.Text(head.ID))
		}
		if j.Receipt.Token != "" {
			p.addAs(markLosersSQLite, markLosers, head)
		}
	}
}

// addJointPostgres adds the rows that mark the joint of the commit w if w loses, and those that undo its creation.
// at is its expected version.
func (p *Plan) addJointPostgres(w *Write, at engine.Value) {
	switch {
	case !w.Joint.IsCompound():
		p.add(markLosers, w)
	case w.isPlaceholder():
		p.add(markLosers, w)
		p.add(vacate, w)
		p.add(dropVacated, w)
	case w.Base == 0:
		p.add(markLosers, w)
		p.add(uncreate, w)
	default:
		p.addConditions(w, at)
	}
}

// addReadsPostgres adds the rows that check the existing executions which the joints have only read.
func (p *Plan) addReadsPostgres(expected *strings.Builder) {
	for _, j := range p.joints {
		for _, read := range j.Reads {
			if read.Base > 0 {
				p.addConditions(read, read.expectedText(expected, len(j.Reads)))
			}
		}
	}
}

// readUncreated clears Won in the creations that were deleted again.
func (p *Plan) readUncreated(results []engine.Result) bool {
	r := p.rowsOf(uncreate)
	for _, result := range results[r.First : r.First+r.Count] {
		for _, id := range result.Values {
			if !p.markLost(id) {
				return false
			}
		}
	}
	return true
}

var (
	goneTimers = NewText("gone", `WITH w(id,path,at) AS (VALUES {(?,?,?)}) SELECT w.id AS id FROM w WHERE`+
		` (SELECT 1 FROM timers t WHERE t.execution_id=w.id AND t.path=w.path AND t.fire_at+0=w.at LIMIT 1) IS NULL`).withID()
	goneEvents = NewText("gone", `WITH w(id,seq) AS (VALUES {(?,?)}) SELECT w.id AS id FROM w WHERE`+
		` (SELECT 1 FROM quorate_inbox i WHERE i.seq=w.seq AND i.execution_id||''=w.id LIMIT 1) IS NULL`).withID()
)

// FindGone returns the queries that have a row for each timer or event which the joint can no longer handle.
func (j *Joint) FindGone(traits *engine.Traits) (stmts []engine.Statement) {
	timers, events, repeats := Rows{Text: goneTimers}, Rows{Text: goneEvents}, Rows{Text: IsProcessed}
	for _, w := range j.Commits {
		if !w.Consumes() {
			continue
		}
		for _, t := range w.Fires {
			timers.addRow(w, engine.Text(t.Path), engine.Float(t.At))
		}
		for _, row := range w.Takes {
			events.addRow(w, engine.Int(row.Seq))
		}
		for _, event := range w.Processed.Events {
			repeats.addRow(w, engine.Int(0), engine.Text(w.ID), engine.Text(event))
		}
	}
	return repeats.Emit(events.Emit(timers.Emit(nil, traits), traits), traits)
}
