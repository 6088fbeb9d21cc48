package plan

import (
	"cmp"
	"encoding/json"
	"hash/fnv"
	"slices"
	"strconv"
	"strings"

	"github.com/quorate/quorate/store/engine"
)

// PostgreSQL runs transactions concurrently, so its conditional form cannot list the losers in advance. At READ
// COMMITTED, each statement sees all earlier commits, and waits for transactions that have written the same row.
//
// The compare-and-swap statements run first. If two transactions commit to one execution, the second waits for the
// first and then loses. Each side effect has the condition isWinner: the execution's row has the commit's token, and
// this transaction wrote it. The second copy of a request has the same token but another transaction id, so it has no
// effect.
//
// A dump preserves the transaction ids in quorate_tx, and the cluster that restores it reuses those ids. So isWinner
// also requires that the row's xmin is no older than the transaction, which holds within a savepoint too.
//
// To prevent deadlocks, all batches take their locks in the same order: acknowledged rows by sequence number, traces
// and calls, new executions by id, and existing executions by id. A statement for several rows normally locks them in
// the order of its list. If the server chooses another order and detects a deadlock, the aborted transaction is
// retried.

const (
	// Most commits take one event, for which unnest would cost more than the lookup.
	eventsExist = `CASE WHEN cardinality(w.takes::bigint[])=1 THEN (SELECT i.execution_id=w.id AND strpos(i.event,(w.fingerprints::text[])[1])>0` +
		` FROM quorate_inbox i WHERE i.seq=(w.takes::bigint[])[1]) ELSE (SELECT count(*) FROM unnest(w.takes::bigint[],w.fingerprints::text[]) t(seq,fingerprint) WHERE` +
		` (SELECT i.execution_id=w.id AND strpos(i.event,t.fingerprint)>0 FROM quorate_inbox i WHERE i.seq=t.seq) IS NOT TRUE)=0 END`

	isSameEventPostgres = `w.id IN ('',execution_id) AND strpos(event,w.fingerprint)>0`

	// isWinner avoids EXISTS, which the planner may turn into a scan of all executions while the table is small. The
	// cached plan would stay in use after the table has grown. The lookup of send tokens avoids it too.
	isWinner = `(SELECT 1 FROM executions e WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0 LIMIT 1)=1`

	// equalsRowID avoids a plain =. If the table was empty when it was last analysed, the planner may choose a merge
	// join for that, and scan the whole index. Other statements use LATERAL with OFFSET 0 for the same reason.
	equalsRowID = `=ANY(ARRAY[w.id])`

	trimSteps = `DELETE FROM trace t USING w WHERE t.execution_id` + equalsRowID + ` AND t.idx<=(SELECT max(m.idx) FROM trace m WHERE m.execution_id=w.id)-w.keep`

	isBaseOfText = `executions.id` + equalsRowID + ` AND (w.at=executions.version||':'||executions.commit_token OR w.at=executions.version::text)`

	relistColumns = `version=w.stored,quorate_before=executions.commit_token,commit_token=w.token,quorate_listed=w.stored,` +
		`quorate_summary=w.summary,data=w.data,definition_id=w.definition,quorate_list=w.list,quorate_moved=w.moved,quorate_tx=pg_current_xact_id()`

	createExecutions = `WITH w(id,definition,token,created,moved,list,summary,data,stored) AS (VALUES {(?,?,?,?,?,?,?,?,?)})` +
		` INSERT INTO executions(id,definition_id,version,commit_token,quorate_created,quorate_moved,quorate_list,quorate_listed,quorate_summary,data,quorate_tx)` +
		` SELECT w.id,w.definition,w.stored,w.token,w.created,w.moved,w.list,w.stored,w.summary,w.data,pg_current_xact_id() FROM w`
	relistExecutions = `WITH w(id,at,token,summary,data,definition,list,moved,stored) AS (VALUES {(?,?,?,?,?,?,?,?,?)})` +
		` UPDATE executions SET ` + relistColumns + ` FROM w WHERE ` + isBaseOfText
	relistOneExecution = `UPDATE executions SET version=?9,quorate_before=commit_token,commit_token=?3,quorate_listed=?9,` +
		`quorate_summary=?4,data=?5,definition_id=?6,quorate_list=?7,quorate_moved=?8,quorate_tx=pg_current_xact_id()` +
		` WHERE id=?1 AND (?2=version||':'||commit_token OR ?2=version::text)`

	isNewEvent = `(SELECT 1 FROM processed_events p WHERE p.execution_id=w.id AND p.event_id=w.new_event LIMIT 1) IS NULL`
)

var postgresConditional = form{
	create: NewText("create", createExecutions+` ON CONFLICT(id) DO NOTHING RETURNING id`).
		withSingleRow(`INSERT INTO executions(id,definition_id,version,commit_token,quorate_created,quorate_moved,quorate_list,quorate_listed,quorate_summary,data,quorate_tx)` +
			` VALUES(?1,?2,?9,?3,?4,?5,?6,?9,?7,?8,pg_current_xact_id()) ON CONFLICT(id) DO NOTHING`),
	relist: NewText("relist", relistExecutions+` RETURNING executions.id`).withSingleRow(relistOneExecution),
	// relistTaking could do this too, but the server plans it anew for each single row, which triples the cost.
	relistOnce: NewText("relist", `WITH w(id,at,token,summary,data,definition,list,moved,stored,new_event) AS (VALUES {(?,?,?,?,?,?,?,?,?,?)})`+
		` UPDATE executions SET `+relistColumns+` FROM w WHERE `+isBaseOfText+` AND `+isNewEvent+` RETURNING executions.id`).
		withSingleRow(relistOneExecution + ` AND (SELECT 1 FROM processed_events p WHERE p.execution_id=?1 AND p.event_id=?10 LIMIT 1) IS NULL`),
	createTaking: NewText("create", `WITH w(id,definition,token,created,moved,list,summary,data,stored,takes,fingerprints) AS (VALUES {(?,?,?,?,?,?,?,?,?,?,?)})`+
		` INSERT INTO executions(id,definition_id,version,commit_token,quorate_created,quorate_moved,quorate_list,quorate_listed,quorate_summary,data,quorate_tx)`+
		` SELECT w.id,w.definition,w.stored,w.token,w.created,w.moved,w.list,w.stored,w.summary,w.data,pg_current_xact_id() FROM w WHERE `+eventsExist+` ON CONFLICT(id) DO NOTHING RETURNING id`),
	relistAhead: NewText(aheadName, relistAheadPostgres+` RETURNING executions.id`),
	relistTaking: NewText("relist", `WITH w(id,at,token,summary,data,definition,list,moved,stored,fires,takes,fingerprints,new_event) AS (VALUES {(?,?,?,?,?,?,?,?,?,?,?,?,?)})`+
		` UPDATE executions SET `+relistColumns+` FROM w WHERE `+isBaseOfText+` AND `+eventsExist+
		` AND (w.new_event='' OR `+isNewEvent+`)`+
		` AND (w.fires='[]' OR NOT EXISTS(SELECT 1 FROM json_array_elements(w.fires::json) f(timer) WHERE NOT EXISTS(SELECT 1 FROM timers t`+
		` WHERE t.execution_id=w.id AND t.path=f.timer->>0 AND t.fire_at=(f.timer->>1)::float8))) RETURNING executions.id`),

	take: NewText("take", `WITH w(id,token,seq) AS (VALUES {(?,?,?)}) DELETE FROM quorate_inbox WHERE seq=ANY(ARRAY(SELECT w.seq FROM w WHERE `+isWinner+`))`).withID().withToken(),
	stop: NewText("stop", `WITH w(id,token,name) AS (VALUES {(?,?,?)}) DELETE FROM quorate_inbox WHERE seq=ANY(ARRAY(SELECT i.seq FROM w`+
		` CROSS JOIN LATERAL (SELECT i.seq FROM quorate_inbox i WHERE i.execution_id=w.id AND i.name=w.name OFFSET 0) i WHERE `+isWinner+`))`).withID().withToken(),
	send: NewText("send", `WITH w(n,id,token,definition,target,slot,due,name,event) AS (VALUES {(?,?,?,?,?,?,?,?,?)})`+
		` INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,name,event)`+
		` SELECT w.definition,w.target,w.slot,w.due,w.name,w.event FROM w WHERE `+isWinner+` ORDER BY w.n RETURNING seq`).withRowNumber().withID().withToken(),
	fire: NewText("fire", `WITH w(id,token,path,at) AS (VALUES {(?,?,?,?)}) DELETE FROM timers t USING w`+
		` WHERE t.execution_id`+equalsRowID+` AND t.path=w.path AND t.fire_at=ANY(ARRAY[w.at]) AND `+isWinner).withID().withToken(),
	appendOutbox: NewText("emit", `WITH w(n,id,token,target,event) AS (VALUES {(?,?,?,?,?)}) INSERT INTO outbox(target_id,event)`+
		` SELECT w.target,w.event FROM w WHERE `+isWinner+` ORDER BY w.n RETURNING seq`).withRowNumber().withID().withToken(),
	processed: NewText("processed", `WITH w(id,token,event,at) AS (VALUES {(?,?,?,?)}) INSERT INTO processed_events(execution_id,event_id,quorate_at)`+
		` SELECT w.id,w.event,w.at FROM w WHERE `+isWinner+` ON CONFLICT(execution_id,event_id) DO NOTHING`).withID().withToken(),
	cancel: NewText("cancel", `WITH w(id,token,path) AS (VALUES {(?,?,?)}) DELETE FROM timers t USING w`+
		` WHERE t.execution_id`+equalsRowID+` AND t.path=w.path AND `+isWinner).withID().withToken(),
	schedule: NewText("schedule", `WITH w(id,token,path,at) AS (VALUES {(?,?,?,?)}) INSERT INTO timers(execution_id,path,fire_at)`+
		` SELECT w.id,w.path,w.at FROM w WHERE `+isWinner+` ON CONFLICT(execution_id,path) DO UPDATE SET fire_at=excluded.fire_at`).withID().withToken(),
	spawn: NewText("spawn", `WITH w(n,id,token,child,root_path,context) AS (VALUES {(?,?,?,?,?,?)}) INSERT INTO spawns(parent_id,child_id,root_path,context)`+
		` SELECT w.id,w.child,w.root_path,w.context FROM w WHERE `+isWinner+` ORDER BY w.n RETURNING seq`).withRowNumber().withID().withToken(),
	trace: NewText("trace", `WITH w(id,token,entry) AS (VALUES {(?,?,?)}) INSERT INTO trace(execution_id,idx,entry)`+
		` SELECT w.id,coalesce((SELECT max(t.idx)+1 FROM trace t WHERE t.execution_id=w.id),0),w.entry FROM w WHERE `+isWinner).withID().withToken(),
	trim: NewText("trim", `WITH w(id,token,keep) AS (VALUES {(?,?,?)}) `+trimSteps+` AND `+isWinner).withID().withToken(),

	child: NewText("child", `WITH w(id,token,place,child,finished,bytes,data) AS (VALUES {(?,?,?,?,?,?,?)}) `+insertChildren+
		` SELECT w.id,w.place,w.child,w.finished,w.bytes,w.data FROM w WHERE `+isWinner+replaceChildren).withID().withToken(),
	earlierJob: earlierPostgres, trimEarlier: trimEarlierPostgres,
	appendStream: appendPostgres, trimStream: trimStreamPostgres, requireStreamEnd: requireEndPostgres,
	reply: replyPostgres, replyDropped: replyDroppedPostgres, lockCalls: lockCallsPostgres,
	label: NewText("label", `WITH w(id,token,name,value) AS (VALUES {(?,?,?,?)}) INSERT INTO quorate_labels(execution_id,name,value)`+
		` SELECT w.id,w.name,w.value FROM w WHERE `+isWinner+` ON CONFLICT(execution_id,name) DO UPDATE SET value=excluded.value`).withID().withToken(),

	ackOutbox: NewText("ack outbox", `DELETE FROM outbox WHERE seq IN ({?})`).
		withSingleRow(`DELETE FROM outbox WHERE seq=?1`),
	ackSpawns: NewText("ack spawns", `DELETE FROM spawns WHERE seq IN ({?})`).
		withSingleRow(`DELETE FROM spawns WHERE seq=?1`),
	deleteTimer: NewText("delete timer", `WITH w(id,path,at) AS (VALUES {(?,?,?)}) DELETE FROM timers t USING w`+
		` WHERE t.execution_id`+equalsRowID+` AND t.path=w.path AND t.fire_at=ANY(ARRAY[w.at])`),
	appendTrace:  sqliteOptimistic[appendTrace],
	trimAppended: NewText("trim", `WITH w(id,keep) AS (VALUES {(?,?)}) `+trimSteps),
	// The second copy of a request waits here until the first has ended.
	sendToken: NewText("sent", `INSERT INTO quorate_sent(token) VALUES {(?)} ON CONFLICT(token) DO NOTHING`).withToken(),
	sendOnce: NewText("send", `WITH w(n,token,definition,target,slot,due,name,event) AS (VALUES {(?,?,?,?,?,?,?,?)})`+
		` INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,name,event) SELECT w.definition,w.target,w.slot,w.due,w.name,`+stampedEvent+` FROM w`+
		// Most events share one token, which is looked up once.
		` WHERE (w.token IN (SELECT t.token FROM (SELECT DISTINCT token FROM w OFFSET 0) t`+
		` WHERE (SELECT 1 FROM quorate_sent s WHERE s.token=t.token AND s.tx=pg_current_xact_id() AND age(s.xmin)<=0 LIMIT 1)=1)) IS TRUE ORDER BY w.n RETURNING seq`).withRowNumber().withToken(),
	markEvent:    markEventPostgres,
	checkpoint:   checkpointPostgres,
	journal:      journalPostgres,
	requireEvent: requireEventPostgres,
	deferEvent:   deferWhere(`quorate_inbox.seq=ANY(ARRAY[w.seq]) AND ` + isSameEventPostgres),
	dropEvents:   dropPostgres,

	loseExecutions: loseExecutionsPostgres, loseTimers: loseTimersPostgres, loseEvents: loseEventsPostgres, loseProcessed: loseProcessedPostgres,
	markLosers: markLosersPostgres, relistJoint: relistJointPostgres, uncreate: uncreatePostgres, vacate: vacatePostgres, dropVacated: dropVacatedPostgres,

	lockExecutions: NewText("lock", `WITH w(id) AS (VALUES {(?)}) SELECT e.id AS id FROM w JOIN executions e ON e.id`+equalsRowID+
		` ORDER BY w.id COLLATE "C" FOR NO KEY UPDATE OF e`),
	lockTraces: NewText("lock", `WITH w(bucket,alone) AS (VALUES {(?,?)}) SELECT count(CASE WHEN w.alone=1`+
		` THEN pg_advisory_xact_lock(w.bucket)::text ELSE pg_advisory_xact_lock_shared(w.bucket)::text END) AS n FROM w`),
}.withArrays()

// emitPostgres adds the compare-and-swap of each commit, and emits all statements in lock order. Both forms for
// PostgreSQL use it.
func (p *Plan) emitPostgres() {
	var expected strings.Builder
	sorted := p.sortedCommits()
	for _, w := range sorted {
		id, token, summary, data := engine.Text(w.ID), engine.Text(w.Token), engine.Text(w.Summary), engine.Text(w.Data)
		definition, list := engine.Text(w.Definition), engine.Text(w.List)
		created, moved, stored := engine.Int(w.Created), engine.Int(w.Moved), engine.Int(w.Version)
		version := w.expectedText(&expected, len(p.commits))
		if w.Joint != nil && !p.IsPostgresOptimistic() {
			p.addJointPostgres(w, version)
		}
		switch {
		case w.Base == 0 && w.Consumes() && p.IsPostgresOptimistic():
			p.addSwap(createTaking, w, id, definition, token, created, moved, list, summary, data, stored)
		case w.Base == 0 && w.Consumes():
			p.addSwap(createTaking, w, id, definition, token, created, moved, list, summary, data, stored, seqArray(w.Takes), fingerprintArray(w.Takes))
		case w.Base == 0:
			p.addSwap(create, w, id, definition, token, created, moved, list, summary, data, stored)
		case w.Joint.IsCompound():
			p.addSwap(relistJoint, w, id, version, token, summary, data, definition, list, moved, stored, engine.Text(w.Joint.Receipt.Mark()))
		case w.IsAhead():
			p.addSwap(relistAhead, w, id, version, token, summary, data, definition, list, moved, stored, engine.Int(w.Ahead.Known), engine.Int(w.Ahead.Due))
		case w.Consumes() && len(w.Fires)+len(w.Takes) == 0:
			p.addSwap(relistOnce, w, id, version, token, summary, data, definition, list, moved, stored, w.newEvent())
		case w.Consumes() && !p.IsPostgresOptimistic():
			p.addSwap(relistTaking, w, id, version, token, summary, data, definition, list, moved, stored, w.firesJSON(), seqArray(w.Takes), fingerprintArray(w.Takes), w.newEvent())
		default:
			p.addSwap(relist, w, id, version, token, summary, data, definition, list, moved, stored)
		}
	}
	p.addReadsPostgres(&expected)
	p.addLocks()
	p.addCallLocks(sorted)
	p.emit(ackOutbox, ackSpawns, lockTraces, lockCalls)
	p.emitSwaps(create, nil)
	p.emitSwaps(createTaking, nil)
	p.emit(lockExecutions)
	p.emitSwaps(relist, nil)
	p.emitSwaps(relistAhead, nil)
	p.emitSwaps(relistOnce, nil)
	p.emitSwaps(relistTaking, nil)
	p.emit(markLosers, loseExecutions, loseTimers, loseEvents, loseProcessed)
	p.emitSwaps(relistJoint, nil)
	p.emit(uncreate, vacate, dropVacated)
	p.emit(deleteTimer, appendTrace, trimAppended, sendToken, sendUnchecked, sendOnce, sendByKind, request, unstored, sendKeyed, markEvent, checkpoint, appendStream, trimStream, deferEvent, take, replyDropped, dropEvents,
		fire, appendOutbox, processed, cancel, schedule, spawn, trace, trim, stop, send, reply, label, child, requireEvent, requireStreamEnd, journal, earlierJob, trimEarlier)
}

// newEvent is the event that the commit requires to be unprocessed, or an empty text.
func (w *Write) newEvent() engine.Value {
	if !w.needsNewEvents() {
		return engine.Text("")
	}
	return engine.Text(w.Processed.Events[0])
}

// firesJSON is the list of a commit's fired timers in one parameter.
func (w *Write) firesJSON() engine.Value {
	list := make([][2]any, len(w.Fires))
	for i, t := range w.Fires {
		list[i] = [2]any{t.Path, t.At}
	}
	return jsonOf(list)
}

// seqArray returns the sequence numbers of rows as a PostgreSQL array literal.
func seqArray(rows []InboxRow) engine.Value {
	b := make([]byte, 0, 2+20*len(rows))
	b = append(b, '{')
	for i, row := range rows {
		if i > 0 {
			b = append(b, ',')
		}
		b = strconv.AppendInt(b, row.Seq, 10)
	}
	return engine.Text(string(append(b, '}')))
}

// fingerprintArray returns the fingerprints of rows as a PostgreSQL array literal.
func fingerprintArray(rows []InboxRow) engine.Value {
	var b strings.Builder
	b.Grow(2 + 48*len(rows))
	b.WriteByte('{')
	for i, row := range rows {
		if i > 0 {
			b.WriteByte(',')
		}
		b.WriteByte('"')
		for _, c := range []byte(row.Fingerprint) {
			if c == '"' || c == '\\' {
				b.WriteByte('\\')
			}
			b.WriteByte(c)
		}
		b.WriteByte('"')
	}
	b.WriteByte('}')
	return engine.Text(b.String())
}

// jsonOf encodes a slice as a JSON array, even if it is nil.
func jsonOf(list any) engine.Value {
	text, _ := json.Marshal(list) // texts and finite numbers: it cannot fail
	if string(text) == "null" {
		return engine.Text("[]")
	}
	return engine.Text(string(text))
}

// addLocks sorts the acknowledgements into lock order, and adds the explicit locks on executions and traces.
func (p *Plan) addLocks() {
	for _, s := range [...]statement{ackOutbox, ackSpawns} {
		r := p.rowsOf(s)
		if len(r.Args) == 0 {
			continue
		}
		slices.SortFunc(r.Args, func(x, y engine.Value) int {
			m, _ := x.Int()
			n, _ := y.Int()
			return cmp.Compare(m, n)
		})
		r.Args = slices.Compact(r.Args)
	}
	// Deleting a timer needs the lock on its execution, because a commit may be rescheduling it. A commit that checks
	// its timers needs that lock in an earlier statement, because a statement that waits for a lock keeps its old
	// snapshot. To preserve the lock order, all existing executions of the batch are then locked at once. The same
	// applies if two statements update them, and to the executions of a joint.
	removesTimers := len(p.rowsOf(deleteTimer).Args) > 0
	updateStatements := 0
	for _, s := range [...]statement{relist, relistAhead, relistOnce} {
		if len(p.rowsOf(s).Args) > 0 {
			updateStatements++
		}
	}
	checksBeforeUpdating := len(p.rowsOf(relistTaking).Args)+len(p.rowsOf(loseExecutions).Args) > 0
	if removesTimers || checksBeforeUpdating || updateStatements > 1 {
		var ids []string
		for _, j := range p.joints {
			for _, read := range j.Reads {
				ids = append(ids, read.ID)
			}
		}
		for _, w := range p.writes {
			updatesExecution := w.Kind == KindCommit && w.Base > 0
			if w.Kind == KindDeleteTimer || updatesExecution {
				ids = append(ids, w.ID)
			}
		}
		slices.Sort(ids)
		for _, id := range ids {
			p.add(lockExecutions, nil, engine.Text(id))
		}
	}
	p.lockTraces()
}

const (
	// traceBuckets is the number of locks that stand for all traces, so that a large
	// batch does not fill the server's table of locks.
	traceBuckets = 256
	// traceLockBase is the first advisory lock key for traces. Its value is arbitrary.
	traceLockBase int64 = 0x51756f726174_0000
)

// lockTraces locks the traces that the batch appends to, because an append reads the last index before it writes the
// next. Commits already exclude each other through their execution's row, so they take a shared lock. Appends without
// a commit take an exclusive lock.
func (p *Plan) lockTraces() {
	exclusive := make(map[int64]int64)
	for _, w := range p.writes {
		appends := w.Kind == KindAppendTrace
		commitsTrace := w.Kind == KindCommit && w.SideEffects != nil && w.Trace != ""
		if !appends && !commitsTrace {
			continue
		}
		h := fnv.New32a()
		h.Write([]byte(w.ID))
		bucket := traceLockBase + int64(h.Sum32()%traceBuckets)
		if appends {
			exclusive[bucket] = 1
		} else if _, there := exclusive[bucket]; !there {
			exclusive[bucket] = 0
		}
	}
	buckets := make([]int64, 0, len(exclusive))
	for k := range exclusive {
		buckets = append(buckets, k)
	}
	slices.Sort(buckets)
	for _, k := range buckets {
		p.add(lockTraces, nil, engine.Int(k), engine.Int(exclusive[k]))
	}
}

// readPostgresConditional sets Won in each commit, from the winners' ids that the statements return. A statement for
// a single commit may return only its row count. The result is false if the results do not match the plan.
func (p *Plan) readPostgresConditional(results []engine.Result) bool {
	for i := range p.swaps {
		cas := &p.swaps[i]
		res := &results[cas.index]
		if !p.Statements[cas.index].Returning {
			if res.RowsAffected != 0 && res.RowsAffected != 1 {
				return false
			}
			cas.commits[0].Won = res.RowsAffected == 1
			continue
		}
		for _, w := range cas.commits {
			w.Won = false
		}
		col := res.Column("id")
		if col < 0 {
			return false
		}
		for r := range res.Len() {
			w := p.commitTo(res.Row(r)[col])
			if w == nil || w.Won {
				return false
			}
			w.Won = true
		}
	}
	return true
}
