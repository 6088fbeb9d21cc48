package bounds

import (
	"fmt"
	"math"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/internal/sql/migration"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

const day = 24 * time.Hour

// fill writes the rows that months would have left. Nobody runs the definition "other"; "slow" has a
// backlog behind a limit.
func (w *world) fill(db Database) {
	w.createTables()
	w.onEachTable(`ALTER TABLE %I SET (autovacuum_enabled=false)`) // else reads of an index alone count no rows
	if db.Analyzed != nil && *db.Analyzed != AllRows {
		w.analyzeFew(*db.Analyzed)
		if db.Emptied {
			w.analyzeEmptied()
		}
		w.fillAll()
		return
	}
	w.fillAll()
	if db.Analyzed != nil || w.eng.Traits().Dialect == engine.PostgreSQL {
		w.analyze()
	}
}

func (w *world) createTables() {
	w.ok(must(store.New(w.ctx, w.eng)).Close())
	for _, c := range []migration.Component{migration.Coordination, migration.Workspace, migration.Rules} {
		w.ok(c.Run(w.ctx, w.eng))
	}
}

func (w *world) fillAll() {
	w.fillFleet(time.Now())
	w.fillStore(time.Now())
	w.fillCoordination(time.Now())
	w.fillWorkspaces(time.Now())
}

func (w *world) analyze() {
	if w.eng.Traits().Dialect == engine.SQLite {
		w.own(`ANALYZE`)
	}
	w.onEachTable(fmt.Sprintf(`SET LOCAL default_statistics_target=%d; ANALYZE %%I`, w.n/25)) // of all rows: a sample would vary the plans
}

// analyzeFew gathers statistics while each table has some rows, and leaves the tables empty.
func (w *world) analyzeFew(rows int) {
	w.fillWith(rows)
	w.analyze()
	w.empty(w.filledTables())
}

// analyzeEmptied leaves out executions. If PostgreSQL takes that for empty, its three indexes with the id may cost the same
// for a look by id, and no way of writing one decides between them.
func (w *world) analyzeEmptied() {
	for _, table := range w.filledTables() {
		if table != "executions" {
			w.own(`ANALYZE %s`, table)
		}
	}
}

// fewRows is the least for which all tables can be filled.
const fewRows = 12

// fillWith gives each table some rows. Above fewRows, it has that many of each kind.
func (w *world) fillWith(rows int) {
	sized := *w
	sized.n = max(rows, fewRows)
	sized.fillAll()
	if rows >= fewRows {
		return
	}
	tables := w.filledTables()
	for _, table := range tables {
		w.own(`CREATE TABLE kept_%s AS SELECT * FROM %[1]s LIMIT %d`, table, rows)
	}
	w.empty(tables)
	for _, table := range tables {
		if w.eng.Traits().Dialect == engine.PostgreSQL {
			w.own(`TRUNCATE %s`, table) // it would count the pages of the deleted rows
		}
		w.own(`INSERT INTO %s SELECT * FROM kept_%[1]s`, table)
		w.own(`DROP TABLE kept_%s`, table)
	}
}

// filledTables returns all but those with the versions.
func (w *world) filledTables() (tables []string) {
	sql := `SELECT name FROM sqlite_master WHERE type='table' AND name NOT LIKE 'sqlite%'`
	if w.eng.Traits().Dialect == engine.PostgreSQL {
		sql = `SELECT tablename::text FROM pg_tables WHERE schemaname=current_schema()`
	}
	for _, row := range query.RowsOf(must(w.eng.Query(w.ctx, engine.Linearizable, []engine.Statement{{Name: ownStatement, SQL: sql}}))...) {
		if table := row.Text(0); table != "quorate_schema" && table != "quorate_migrations" {
			tables = append(tables, table)
		}
	}
	return tables
}

func (w *world) empty(tables []string) {
	for _, table := range tables {
		w.own(`DELETE FROM %s`, table)
	}
}

// onEachTable does nothing on SQLite.
func (w *world) onEachTable(format string) {
	if w.eng.Traits().Dialect == engine.PostgreSQL {
		w.ok(w.eng.Define(w.ctx, []string{ownDDL + `DO $$DECLARE t text; BEGIN FOR t IN SELECT tablename FROM pg_tables WHERE schemaname=current_schema()` +
			` LOOP EXECUTE format('` + format + `',t); END LOOP; END$$`}))
	}
}

// insert adds n rows, whose values may use their number i.
func (w *world) insert(n int, into, values string, args ...any) {
	w.Helper()
	w.own(`WITH RECURSIVE g(i) AS (SELECT CAST(1 AS BIGINT) UNION ALL SELECT i+1 FROM g WHERE i<%d) INSERT INTO %s SELECT %s FROM g`, n, into, fmt.Sprintf(values, args...))
}

func (w *world) executions(n int, prefix, definition string, status store.Status, moved time.Time) {
	w.insert(n, `executions(id,definition_id,version,quorate_listed,commit_token,quorate_list,quorate_created,quorate_moved,data)`,
		`'%[1]s'||i,'%[2]s',1,1,'0','%[3]s',%[4]d+i,%[4]d+i,'{"id":"%[1]s'||i||'","definition_id":"%[2]s","status":"%[3]s","version":1,"created_at":1}'`,
		prefix, definition, status, moved.UnixMicro())
}

// events adds one for each execution. columns and values are further ones.
func (w *world) events(prefix, definition, kind, columns, values string) {
	// The slots are not those of the ids, but all of them belong to the one process.
	w.insert(w.n, `quorate_inbox(definition_id,execution_id,slot,event,`+columns+`)`, `'%s','%s'||i,%d+i%%%d,'{"id":"e'||i||'","kind":"%s","data":{}}',%s`,
		definition, prefix, store.Slot(definition, "")&^0xff, store.Slots, kind, values)
}

func (w *world) fillFleet(now time.Time) {
	later := now.Add(300 * day).UnixMilli()
	for _, d := range []string{"order", "other"} {
		w.executions(w.n, d+"/done/", d, store.StatusDone, now.Add(-60*day))
		w.executions(w.n, d+"/running/", d, store.StatusRunning, now.Add(-60*day))
		w.events(d+"/running/", d, "timer", `due,name`, fmt.Sprintf(`%d+i,'expire'`, later))
		w.events(d+"/running/", d, "paid", `parked,attempts,error`, `1,3,'card '||i||' refused'`)
	}
	w.events("order/running/", "order", "paid", `due`, fmt.Sprintf(`%d+i`, later))
	w.events("other/new/", "other", "start", `due`, `0`)
	w.events("slow/new/", "slow", "run", `due`, `0`)
	w.executions(w.n, "other/failed/", "other", store.StatusFailed, now.Add(-60*day))
	w.own(`INSERT INTO executions(id,definition_id,version,data) VALUES('order/broken','order',1,'{')`)
	w.executions(w.n, "slow/done/", "slow", store.StatusDone, now.Add(-60*day)) // for retention
	w.executions(1, "slow/failed/", "slow", store.StatusFailed, now.Add(-60*day))

	// Jobs of a definition whose workers have left.
	for _, sql := range jobsInEachState("post", "i", now) {
		w.own(`WITH RECURSIVE g(i) AS (SELECT CAST(1 AS BIGINT) UNION ALL SELECT i+1 FROM g WHERE i<%d) %s`, min(w.n/4, 3000), sql)
	}
	w.ok(cleanup.NoteKind(w.ctx, cleanup.Over(w.eng, time.Minute, func(bool, time.Duration, error) {}), "post", cleanup.Kind{IsJob: true}))

	const labels = `quorate_labels(execution_id,name,value)`
	w.insert(w.n, labels, `'other/failed/'||i,'.error','parcel # was lost'`)
	w.insert(w.n, labels, `'order/done/'||i,'customer','acme'`)
	w.insert(w.n, labels, `'other/running/'||i,'.expires','00'||(%d+i)`, now.Add(365*day).UnixMicro())
	w.insert(w.n, labels, `'other/failed/'||i,'.edited:other','FAILED:00'||(%d+i)`, now.Add(-30*day).UnixMicro())
	w.insert(w.n, `executions(id,definition_id,version,quorate_listed,commit_token,quorate_list,quorate_moved,quorate_summary,data)`,
		`'saga/'||i,'saga',1,1,'0','RUNNING',%d+i,'["","/pay;is=retrying;since=1;left=9;v=1","","held up in saga at step \"pay\": no"]','{}'`, now.Add(-time.Minute).UnixMicro())
	w.insert(w.n, labels, `'saga/'||i,'.error','held up in saga at step "pay": no'`)
	w.executions(w.n, "saga/done/", "saga", store.StatusDone, now.Add(-time.Minute))
	w.insert(w.n, labels, `'other/done/'||i,'.parent','other/running/'||i`)
	w.insert(w.n, `quorate_children(parent_id,place,child_id,finished,bytes,data)`, `'other/running/'||i,1,'other/done/'||i,1,2,'{}'`)
	w.insert(w.n, `quorate_journal(execution_id,place,data)`, `'other/done/'||i,0,'{}'`)
	w.insert(w.n, `quorate_checkpoints(execution_id,scope,name,revision,stored_at,bytes,data)`, `'other/running/'||i,i,'a',0,0,2,'{}'`)
	const streams = `quorate_streams(execution_id,place,next_place,scope,token,entry)`
	w.insert(w.n, streams, `'other/done/'||i,0,1,i,'0123456789abcdef','{}'`)
	w.insert(w.n, streams, `'speech/long',%d+i,%[1]d+i+1,1,'0123456789abcdef','{"data":{}}'`, 16<<10-2-w.n%64)
	const ofChildren = `quorate_streams(execution_id,place,next_place,scope,token,entry,parent)`
	w.insert(w.n, ofChildren, `'other/failed/'||i,0,1,i,'0123456789abcdef','{}','other/running/'||i`)
	const history = `quorate_history(execution_id,ending,place,definition_id,finished,job_key,parent,behalf,data)`
	const failedJob = `'{"status":"FAILED","error":"no","history":{"quorate_job":{"attempts":1}}}'`
	w.insert(w.n, history, `'other/done/'||i,'failed',1,'other',%d+i,'other/'||i,'other/running/'||i,'other/failed/'||i,%s`, now.Add(-60*day).UnixMicro(), failedJob)
	w.insert(w.n, history, `'delivery/busy','failed',i,'delivery',%d+i,'busy/'||i,NULL,NULL,%s`, now.UnixMicro(), failedJob)
	w.insert(w.n, `quorate_erasing(target,execution_id)`, `'id other','other/done/'||i`)
	w.insert(w.n, `quorate_received(execution_id,event_key)`, `'other/done/'||i,'k'`)

	const trace = `trace(execution_id,idx,entry)`
	w.insert(w.n, trace, `'other/done/'||i,0,'{}'`)
	w.insert(1000, trace, `'quorate/fleet',i,'{"at":"%s","action":"cancel"}'`, now.Format(time.RFC3339)) // a full audit log

	const replies = `quorate_replies(execution_id,call_id,expires,data)`
	w.insert(w.n, replies, `'order/1','call'||i,%d+i,'{}'`, now.Add(20*time.Hour).UnixMilli())
	w.insert(w.n, replies, `'other/done/'||i,'call',%d+i,'{}'`, now.Add(21*time.Hour).UnixMilli())
	w.insert(w.n, replies, `'order/done/'||i,'call',%d+i,'{}'`, now.Add(-day).UnixMilli())

	// Tokens of dead processes, and keys of Once that have expired and that have not.
	const keyPeriod = 30 * 3600
	for _, prefix := range []string{"0", fmt.Sprintf("~%08d/", now.Unix()/keyPeriod-3), fmt.Sprintf("~%08d/", now.Unix()/keyPeriod)} {
		w.insert(w.n, `quorate_sent(token)`, `'%s0'||i`, prefix)
	}

	const permits = `quorate_permits(definition_id,name,group_id,version,ledger,until)`
	for _, d := range []string{"mail", "other"} {
		w.insert(w.n, permits, `'%s','limit','expired/'||i,'v','{}',%d`, d, now.Add(-day).UnixMicro())
	}
	w.insert(w.n, permits, `'other','limit','recent/'||i,'v','{}',%d`, now.UnixMicro())
	w.insert(w.n, permits, `'%s','mails running','customer/'||i,'','{"running":3}',%d`, "quorate/limit-settings", int64(math.MaxInt64))
}

func (w *world) fillStore(now time.Time) {
	w.insert(w.n, `outbox(target_id,event)`, `'other','{"id":"e'||i||'","kind":"sent","data":{}}'`)
	w.insert(w.n, `spawns(parent_id,child_id,root_path,context)`, `'other/running/'||i,'child/'||i,'','{}'`)
	w.insert(w.n, `timers(execution_id,path,fire_at)`, `'other/running/'||i,'t',%d+i`, now.Add(-60*day).Unix())
	w.insert(w.n, `processed_events(execution_id,event_id,quorate_at)`, `'order/1','e'||i,%d+i`, now.Add(-60*day).UnixMicro())
}

func (w *world) fillCoordination(now time.Time) {
	past, future := now.Add(-day).UnixMicro(), now.Add(day).UnixMicro()
	const locks = `quorate_locks(name,token,released,fence,version,lease_us,deadline_us)`
	w.insert(w.n, locks, `'fleet/turn/'||i,'','',1,1,1,0`)
	w.insert(w.n, locks, `'abandoned/'||i,'t','',0,1,1,%d`, past)
	w.insert(w.n, `quorate_rwlocks(name,writer,released,version,lease_us,deadline_us,generation,poisoned)`, `'old/'||i,'','',1,1,0,1,0`)
	w.insert(w.n, `quorate_rwlock_holders(name,kind,token,version,lease_us,deadline_us,generation)`, `'old/'||i,'x','t',1,1,%d,0`, past)
	w.insert(w.n, `quorate_elections(name,holder,lease,acquired,renewed,expires,transitions,term,version,metadata)`, `'old/'||i,'h',1,1,1,0,0,1,1,'{}'`)
	w.insert(w.n, `quorate_schedules(name,fired,claimed_by)`, `'old/'||i,%d,''`, past)

	const cache, tags = `quorate_cache(space,key,value,expires,until,took,version,written)`, `quorate_cache_tags(space,tag,key,mark,until)`
	w.insert(w.n, cache, `'pages','/live/'||i,'',%[1]d,%[1]d,0,1,0`, future)
	w.insert(w.n, tags, `'pages','/all','/live/'||i,0,%d`, future)
	w.insert(w.n, cache, `'pages','/buried/'||i,'',0,%d+i,0,1,0`, past)
	w.insert(w.n, cache, `'users','/expired/'||i,'',%[1]d,%[1]d+1000000+i,0,1,0`, past)
	w.insert(w.n, tags, `'users','/all','/expired/'||i,0,%d+i`, past)

	const limits = `quorate_limits(name,key,tat,stamp,granted)`
	w.insert(w.n, limits, `'api','/live/'||i,%d+i,0,1`, future)
	w.insert(2*w.n, limits, `'api','/expired/'||i,%d+i,0,1`, past)
}

func (w *world) fillWorkspaces(now time.Time) {
	const workspaces = `quorate_ws_workspaces(tenant_id,workspace_id,revision,token,head_seq,head_ts,hold,hold_us)`
	w.insert(w.n, workspaces, `'t','old/'||i,1,'t',1,1,'',0`)
	w.insert(1, workspaces, `'t','w',100000,'t',%d,1,'',0`, w.n)
	w.insert(w.n, `quorate_ws_commits(tenant_id,workspace_id,revision,token)`, `'t','w',100001-i,'t'`)
	w.insert(w.n, `quorate_ws_events(tenant_id,workspace_id,seq,event_id,event_type,ts,zone,token,headers,event)`,
		`'t','w',i,'e'||i,CASE WHEN i%%2=0 THEN 'even' ELSE 'odd' END,1,0,'t','','{}'`)
	w.insert(w.n, `quorate_ws_documents(tenant_id,workspace_id,kind,name,body)`, `'t','w','state','d'||i,'{}'`)
	w.insert(w.n, `quorate_ws_cursors(tenant_id,workspace_id,name,seq)`, `'t','old/'||i,'c',1`)

	// One scope has a long history, and many have a run that is due.
	for k, run := range []struct{ status, scope string }{{"succeeded", `'busy'`}, {"pending", `'s'||i`}} {
		w.insert(w.n, `quorate_ws_runs(tenant_id,workspace_id,id,position,rule,scope_key,status,fired_seq,next_attempt_at,body)`,
			strings.ReplaceAll(`'t','w','{status}'||i,%d+i,'remind',%s,'{status}',i,%d+i,'{"id":"{status}'||i||'"}'`, "{status}", run.status),
			k*w.n, run.scope, now.Add(-day).UnixMicro())
	}
}
