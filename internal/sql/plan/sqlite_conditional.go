package plan

import (
	"strings"

	"github.com/quorate/quorate/store/engine"
)

// The conditional form for SQLite finds the losers first. It writes their ids to quorate_lost, and all later
// statements skip those ids. SQLite has a single writer, so the list stays correct for the whole transaction.
//
// The second copy of a request has no effect, because all of its commits lose.

const isNotLost = `NOT EXISTS(SELECT 1 FROM quorate_lost l WHERE l.id=w.id)`

// clearLost removes the losers of the previous batch. Without the WHERE clause, SQLite would write the table's page
// even if it is empty.
const clearLost = `DELETE FROM quorate_lost WHERE true`

// listLost returns the losers, and changes nothing. The statements that find the losers must not return them, because
// rqlite before 9.4.2 continues after a statement with RETURNING has failed. It would then store a loser's side effects.
var listLost = engine.Statement{Name: "lost", SQL: `UPDATE quorate_lost SET id=id RETURNING id`, Returning: true}

// loseStatements find the losers. Each adds those that the earlier ones have not found.
var loseStatements = []statement{loseExecutions, loseTimers, loseEvents, loseProcessed, ahead, loseReads, loseHeads, loseWithHeads}

var sqliteConditional = form{
	loseExecutions: NewText("lose", `WITH w(id,at) AS (VALUES {(?,?)}) INSERT INTO quorate_lost(id) SELECT w.id FROM w WHERE `+isStale).
		withSingleRow(`INSERT INTO quorate_lost(id) SELECT ?1 WHERE ` +
			`CASE WHEN ?2=0 THEN EXISTS(SELECT 1 FROM executions WHERE id=?1) ELSE NOT EXISTS(SELECT 1 FROM executions WHERE id=?1 AND (?2=version||':'||commit_token OR ?2=version)) END`),
	loseTimers: NewText("lose", `WITH w(id,path,at) AS (VALUES {(?,?,?)}) INSERT INTO quorate_lost(id) SELECT w.id FROM w WHERE `+
		`NOT EXISTS(SELECT 1 FROM timers t WHERE t.execution_id=w.id AND t.path=w.path AND t.fire_at=w.at) ON CONFLICT(id) DO NOTHING`).withID().
		withSingleRow(`INSERT INTO quorate_lost(id) SELECT ?1 WHERE ` +
			`NOT EXISTS(SELECT 1 FROM timers WHERE execution_id=?1 AND path=?2 AND fire_at=?3) ON CONFLICT(id) DO NOTHING`),

	loseEvents: NewText("lose", `WITH w(id,seq,fingerprint) AS (VALUES {(?,?,?)}) INSERT INTO quorate_lost(id) SELECT w.id FROM w WHERE `+
		`NOT EXISTS(SELECT 1 FROM quorate_inbox i WHERE i.seq=w.seq AND i.execution_id=w.id AND instr(i.event,w.fingerprint)>0) ON CONFLICT(id) DO NOTHING`).withID().
		withSingleRow(`INSERT INTO quorate_lost(id) SELECT ?1 WHERE NOT EXISTS(SELECT 1 FROM quorate_inbox WHERE seq=?2 AND execution_id=?1 AND instr(event,?3)>0) ON CONFLICT(id) DO NOTHING`),
	loseProcessed: NewText("lose", `WITH w(id,event) AS (VALUES {(?,?)}) INSERT INTO quorate_lost(id) SELECT w.id FROM w WHERE `+
		`EXISTS(SELECT 1 FROM processed_events p WHERE p.execution_id=w.id AND p.event_id=w.event) ON CONFLICT(id) DO NOTHING`).withID(),

	create: NewText("create", createSQLite+` WHERE `+isNotLost+` ON CONFLICT(id) DO NOTHING`),
	update: NewText("update",
		`WITH w(id,at,token,summary,data) AS (VALUES {(?,?,?,?,?)})`+
			` UPDATE executions SET version=executions.version+1,quorate_before=executions.commit_token,commit_token=w.token,`+
			`quorate_listed=executions.version+1,quorate_summary=w.summary,data=w.data FROM w WHERE `+isBase+` AND `+isNotLost),
	relist: NewText("relist", relistSQLite+` AND `+isNotLost),

	take: NewText("take", `WITH w(id,seq) AS (VALUES {(?,?)}) DELETE FROM quorate_inbox WHERE seq IN (SELECT w.seq FROM w WHERE `+isNotLost+`)`).withID(),
	stop: NewText("stop", `WITH w(id,name) AS (VALUES {(?,?)}) DELETE FROM quorate_inbox WHERE seq IN (SELECT i.seq`+
		` FROM w CROSS JOIN quorate_inbox i ON i.execution_id=w.id AND i.name=w.name WHERE `+isNotLost+`)`).withID(),
	send: NewText("send", `WITH w(n,id,definition,target,slot,due,name,event) AS (VALUES {(?,?,?,?,?,?,?,?)})`+
		` INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,name,event)`+
		` SELECT w.definition,w.target,w.slot,w.due,w.name,w.event FROM w WHERE `+isNotLost+` ORDER BY w.n`).withRowNumber().withID(),
	fire: NewText("fire", `WITH w(id,path,at) AS (VALUES {(?,?,?)}) DELETE FROM timers WHERE (execution_id,path,fire_at) IN`+
		` (SELECT w.id,w.path,w.at FROM w WHERE `+isNotLost+`)`).withID(),
	appendOutbox: NewText("emit", `WITH w(n,id,target,event) AS (VALUES {(?,?,?,?)}) INSERT INTO outbox(target_id,event)`+
		` SELECT w.target,w.event FROM w WHERE `+isNotLost+` ORDER BY w.n`).withRowNumber().withID(),
	processed: NewText("processed", `WITH w(id,event,at) AS (VALUES {(?,?,?)}) INSERT INTO processed_events(execution_id,event_id,quorate_at)`+
		` SELECT w.id,w.event,w.at FROM w WHERE `+isNotLost+` ON CONFLICT(execution_id,event_id) DO NOTHING`).withID(),
	cancel: NewText("cancel", `WITH w(id,path) AS (VALUES {(?,?)}) DELETE FROM timers WHERE (execution_id,path) IN`+
		` (SELECT w.id,w.path FROM w WHERE `+isNotLost+`)`).withID(),
	schedule: NewText("schedule", `WITH w(id,path,at) AS (VALUES {(?,?,?)}) INSERT INTO timers(execution_id,path,fire_at)`+
		` SELECT w.id,w.path,w.at FROM w WHERE `+isNotLost+` ON CONFLICT(execution_id,path) DO UPDATE SET fire_at=excluded.fire_at`).withID(),
	spawn: NewText("spawn", `WITH w(n,id,child,root_path,context) AS (VALUES {(?,?,?,?,?)}) INSERT INTO spawns(parent_id,child_id,root_path,context)`+
		` SELECT w.id,w.child,w.root_path,w.context FROM w WHERE `+isNotLost+` ORDER BY w.n`).withRowNumber().withID(),
	trace: NewText("trace", `WITH w(id,entry) AS (VALUES {(?,?)}) INSERT INTO trace(execution_id,idx,entry)`+
		` SELECT w.id,coalesce((SELECT max(t.idx)+1 FROM trace t WHERE t.execution_id=w.id),0),w.entry FROM w WHERE `+isNotLost).withID(),
	trim: NewText("trim", `WITH w(id,keep) AS (VALUES {(?,?)}) DELETE FROM trace WHERE (execution_id,idx) IN (SELECT t.execution_id,t.idx`+
		` FROM w CROSS JOIN trace t WHERE t.execution_id=w.id AND t.idx<=(SELECT max(m.idx) FROM trace m WHERE m.execution_id=w.id)-w.keep AND `+isNotLost+`)`).withID(),

	child: NewText("child", `WITH w(id,place,child,finished,bytes,data) AS (VALUES {(?,?,?,?,?,?)}) `+insertChildren+
		` SELECT w.id,w.place,w.child,w.finished,w.bytes,w.data FROM w WHERE `+isNotLost+replaceChildren).withID(),
	reply: replyConditional, replyDropped: replyDroppedSQLite,
	label: NewText("label", `WITH w(id,name,value) AS (VALUES {(?,?,?)}) INSERT INTO quorate_labels(execution_id,name,value)`+
		` SELECT w.id,w.name,w.value FROM w WHERE `+isNotLost+` ON CONFLICT(execution_id,name) DO UPDATE SET value=excluded.value`).withID(),

	ackOutbox: sqliteOptimistic[ackOutbox], ackSpawns: sqliteOptimistic[ackSpawns], deleteTimer: sqliteOptimistic[deleteTimer],
	appendTrace: sqliteOptimistic[appendTrace], trimAppended: sqliteOptimistic[trimAppended],
	earlierJob: earlierConditional, trimEarlier: trimEarlierConditional,
	appendStream: appendSQLite, trimStream: trimStreamSQLite, requireStreamEnd: requireEndConditional, ahead: aheadConditional,
	sendUnchecked: sqliteOptimistic[sendUnchecked], sendOnce: sqliteOptimistic[sendOnce], sendToken: sqliteOptimistic[sendToken],
	deferEvent: sqliteOptimistic[deferEvent], dropEvents: sqliteOptimistic[dropEvents], markEvent: markEventSQLite, checkpoint: checkpointSQLite, journal: journalConditional, requireEvent: requireEventConditional,
}

// emitSQLiteConditional emits the statements that find the losers, followed by the writes.
func (p *Plan) emitSQLiteConditional() {
	var expected strings.Builder
	for _, w := range p.commits {
		p.addConditions(w, w.expectedVersion(&expected, len(p.commits)))
	}
	p.addJointsSQLite(&expected)
	p.Statements = append(p.Statements, engine.Statement{Name: "forget", SQL: clearLost})
	p.addAhead()
	p.emit(loseStatements...)
	p.emit(markLosers)
	if p.needsListOfLosers() {
		p.listOfLosers = len(p.Statements)
		p.Statements = append(p.Statements, listLost)
	}
	for _, s := range casStatements {
		p.emitSwaps(s, nil)
	}
	p.emit(take, fire)
	p.emit(sideStatements...)
}

// needsListOfLosers reports whether a statement may look for several losers, so that its row count cannot name them.
func (p *Plan) needsListOfLosers() bool {
	return p.traits.RowsPerStatement > 1 || len(p.aheadCommits) > 0
}

// readSQLiteConditional sets Won in each commit from the list of losers. It returns false unless each
// compare-and-swap changed as many rows as it had winners.
func (p *Plan) readSQLiteConditional(results []engine.Result) bool {
	for _, w := range p.commits {
		w.Won = true
	}
	for _, id := range p.losers(results) {
		if !p.markLost(id) {
			return false
		}
	}
	for i := range p.swaps {
		cas := &p.swaps[i]
		var won int64
		for _, w := range cas.commits {
			if w.Won {
				won++
			}
		}
		if results[cas.index].RowsAffected != won {
			return false
		}
	}
	return true
}

// losers returns the ids of the commits that lost.
func (p *Plan) losers(results []engine.Result) []engine.Value {
	if p.needsListOfLosers() {
		return results[p.listOfLosers].Values
	}
	var ids []engine.Value
	for _, s := range loseStatements {
		r := p.rowsOf(s)
		for at := r.First; at < r.First+r.Count; at++ {
			if results[at].RowsAffected > 0 {
				ids = append(ids, p.Statements[at].Args[0])
			}
		}
	}
	return ids
}

// markLost records that the commit to an execution lost. It returns false if the batch has no such commit, or if it
// is already marked.
func (p *Plan) markLost(id engine.Value) bool {
	w := p.commitTo(id)
	if w == nil || !w.Won {
		return false
	}
	w.Won = false
	return true
}
