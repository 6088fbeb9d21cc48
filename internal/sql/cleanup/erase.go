package cleanup

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/outboxrow"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// Erased is an id of which nothing is to stay, at whatever version its execution is.
type Erased struct {
	ID string
	// Created is quorate_created of its execution, or nil if it has none. So a request that arrives late
	// leaves the next execution of the id alone.
	Created *int64
}

// Event names a row of the inbox.
type Event struct {
	Seq int64
	ID  string
}

// Entries names those in the stream of an id that the children of one parent have emitted.
type Entries struct{ ID, Parent string }

// Removed counts rows.
type Removed struct{ Executions, Events, Replies int }

// Witness follows an erasure. Each function may be nil.
type Witness struct {
	// Progress is called after each transaction, with all that is removed so far.
	Progress func(Removed)
	// Found is called, perhaps more than once, for each id of which something is about to be removed.
	Found func(id string)
	// Left is called once for each id that others share, and at which something may stay.
	Left func(id string)
	// Unreached is called after an erasure by prefix if the database may have ids from Enqueue, which no prefix finds.
	Unreached func()
	// StillLogged is called if another connection has kept SQLite's write-ahead log from being emptied.
	StillLogged func()
}

var (
	eraseExecutions = dialects{
		engine.SQLite: plan.NewText("erase", `WITH w(id,created) AS (VALUES {(?,?)}) DELETE FROM executions`+
			` WHERE id IN (SELECT w.id FROM w) AND EXISTS(SELECT 1 FROM w WHERE w.id=executions.id AND w.created=quorate_created)`).Chunked(),
		engine.PostgreSQL: plan.NewText("erase", `WITH w(id,created) AS (VALUES {(?,?)}) DELETE FROM executions e USING w WHERE e.id=ANY(ARRAY[w.id]) AND e.quorate_created=w.created`),
	}
	// The rows stay, since writers and followers go by their chain. Without a scope they go with no event.
	emptyEntries = plan.NewText("erase", `WITH w(id,parent) AS (VALUES {(?,?)}) UPDATE quorate_streams SET entry='',parent=NULL,scope=0`+
		` WHERE parent IS NOT NULL AND (parent,execution_id) IN (SELECT w.parent,w.id FROM w)`)
	eraseEvents  = eraseQueued("quorate_inbox", "execution_id")
	eraseSpawns  = eraseQueued("spawns", "parent_id")
	eraseOutbox  = eraseQueued("outbox", "target_id")
	eraseEmitted = eraseOwned("outbox", senderOf)
	eraseTokens  = plan.NewText("erase", `DELETE FROM quorate_sent WHERE token IN ({?})`)
	deleteStream = deleteGone("quorate_streams", "execution_id")

	anyLinksOf = dialects{
		engine.SQLite:     plan.NewText("keys of events", selectLinks+`quorate_sent s WHERE s.token>=w.a AND s.token<w.b`),
		engine.PostgreSQL: plan.NewText("keys of events", selectLinks+`LATERAL (SELECT token FROM quorate_sent WHERE token>=w.a AND token<w.b OFFSET 0) s`),
	}
	waitingOutbox = queue{"waiting messages", `SELECT seq AS seq,target_id AS id FROM outbox WHERE seq>?1 ORDER BY seq LIMIT ?2`, nil}
)

// emittedMessages is the outbox, with the escaped senders as ids.
func emittedMessages(d engine.Dialect) queue {
	return queue{"waiting messages", `SELECT seq AS seq,` + senderOf(d) + ` AS id FROM outbox q WHERE seq>?1 ORDER BY seq LIMIT ?2`, nil}
}

func senderOf(d engine.Dialect) string { return outboxrow.SQLSender(d, "q.event") }

func eraseQueued(table, owner string) dialects {
	return eraseOwned(table, func(engine.Dialect) string { return `CAST(q.` + owner + ` AS TEXT)` })
}

// eraseOwned compares the ids too, since a failover may have given a number to another row. owner is the id of a row q.
func eraseOwned(table string, owner func(engine.Dialect) string) dialects {
	begin := `WITH w(seq,id) AS (VALUES {(?,?)}) DELETE FROM ` + table + ` WHERE seq`
	its := func(d engine.Dialect) string {
		return `(SELECT w.seq FROM w WHERE (SELECT ` + owner(d) + ` FROM ` + table + ` q WHERE q.seq=w.seq)=w.id)`
	}
	return dialects{
		engine.SQLite:     plan.NewText("erase", begin+` IN `+its(engine.SQLite)).Chunked(),
		engine.PostgreSQL: plan.NewText("erase", begin+`=ANY(ARRAY`+its(engine.PostgreSQL)+`)`),
	}
}

// Erasure is one transaction.
type Erasure struct {
	// IDs go with all that an index finds of them.
	IDs []Erased
	// Events go too, and so do Uncounted.
	Events, Uncounted []Event
	// Entries are emptied.
	Entries []Entries
	// Choosers are erased parents whose own ids others share. The earlier jobs go that were spawned on their behalf.
	Choosers []string
	// Wakes are sent. Afterwards nobody could tell whom they are for.
	Wakes []plan.Send
}

var storeTombstones = plan.NewText("erase", `INSERT INTO quorate_sent(token) VALUES {(?)} ON CONFLICT(token) DO NOTHING`)

var sendWakes = plan.NewText("send", `INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,event) VALUES {(?,?,?,?,?)}`)

// Erase carries it out. notify is the statement that wakes the readers of the inbox, if there is one.
func Erase(ctx context.Context, db DB, e Erasure, notify ...engine.Statement) (Removed, error) {
	traits := db.Engine.Traits()
	rows := func(of dialects, args []engine.Value) *plan.Rows {
		return &plan.Rows{Text: of[traits.Dialect], Args: args}
	}
	executions := rows(eraseExecutions, nil)
	tombstones := &plan.Rows{Text: storeTombstones}
	var erased []string
	var ids []engine.Value
	for _, v := range slices.SortedFunc(slices.Values(e.IDs), func(v, w Erased) int { return strings.Compare(v.ID, w.ID) }) { // as commits lock them
		erased = append(erased, v.ID)
		id := engine.Text(v.ID)
		ids = append(ids, id, id)
		if v.Created != nil {
			executions.Args = append(executions.Args, id, engine.Int(*v.Created))
		}
		if v.Created != nil && plan.IsYoung(*v.Created, db.now()) {
			tombstones.Args = append(tombstones.Args, engine.Text(plan.Tombstone(v.ID, *v.Created)))
		}
	}
	linked, err := findTokens(ctx, db, anyLinksOf, erased...)
	if err != nil {
		return Removed{}, err
	}
	tokens := &plan.Rows{Text: eraseTokens, Args: query.Args(engine.Text, linked...)}
	counted, replies := rows(eraseEvents, argsOf(e.Events)), rows(deleteReplies, ids)
	entries := &plan.Rows{Text: emptyEntries}
	for _, of := range e.Entries {
		entries.Args = append(entries.Args, engine.Text(of.ID), engine.Text(of.Parent))
	}
	all := []*plan.Rows{executions, tombstones, entries, counted, rows(eraseEvents, argsOf(e.Uncounted)), replies, rows(deleteReceived, ids), rows(deleteStream, ids), tokens}
	for _, own := range deleteOwn {
		all = append(all, rows(own, ids))
	}
	earlier := []*plan.Rows{
		rows(eraseHistory, ids),
		rows(eraseEarlierChildren, query.Args(engine.Text, erased...)),
		rows(eraseEarlierOnBehalfOf, query.Args(engine.Text, slices.Concat(erased, e.Choosers)...)),
	}
	all = append(all, earlier...)
	wakes := &plan.Rows{Text: sendWakes}
	for _, w := range e.Wakes {
		wakes.Args = append(wakes.Args, engine.Text(w.Definition), engine.Text(w.ID), engine.Int(plan.Slot(w.Definition, w.ID)), engine.Int(w.Due), engine.Text(w.Event))
	}
	var stmts []engine.Statement
	for _, r := range append(all, wakes) {
		stmts = r.Emit(stmts, &traits)
	}
	stmts, _ = appendTokenSweep(stmts, db, tombstones.Len())
	if len(e.Wakes) > 0 {
		stmts = append(stmts, notify...)
	}
	results, err := db.Exec(ctx, stmts)
	if err != nil {
		return Removed{}, err
	}
	removed := Removed{affected(results, executions), affected(results, counted), affected(results, replies)}
	for _, jobs := range earlier { // those that have not gone with an execution
		removed.Executions += affected(results, jobs)
	}
	return removed, nil
}

func argsOf(events []Event) (args []engine.Value) {
	for _, e := range events {
		args = append(args, engine.Int(e.Seq), engine.Text(e.ID))
	}
	return args
}

func affected(results []engine.Result, r *plan.Rows) (n int) {
	for _, res := range results[r.First : r.First+r.Count] {
		n += int(res.RowsAffected)
	}
	return n
}

// EraseQueued removes what programs without a fleet have queued for some ids: messages to and from them, and the
// children that they have asked for. It goes through both queues, and returns how many rows it has removed.
func EraseQueued(ctx context.Context, db DB, erased func(id string) bool) (n int, _ error) {
	traits := db.Engine.Traits()
	isErasedSender := func(escaped string) bool { return erased(outboxrow.SenderID(escaped)) }
	for _, of := range []struct {
		queue
		erase    dialects
		isErased func(id string) bool
	}{
		{waitingChildren, eraseSpawns, erased},
		{waitingOutbox, eraseOutbox, erased},
		{emittedMessages(traits.Dialect), eraseEmitted, isErasedSender},
	} {
		var found []Event
		err := of.scan(ctx, db, "", func(seq engine.Value, id string) {
			if of.isErased(id) {
				n, _ := seq.Int()
				found = append(found, Event{n, id})
			}
		})
		if err != nil {
			return n, err
		}
		for some := range slices.Chunk(found, pageSize) {
			rows := &plan.Rows{Text: of.erase[traits.Dialect], Args: argsOf(some)}
			results, err := db.Exec(ctx, rows.Emit(nil, &traits))
			if err != nil {
				return n, err
			}
			n += affected(results, rows)
		}
	}
	return n, nil
}

// Throttled returns a DB that rests after each request, so that those take a share of the time.
func (db DB) Throttled(share float64) DB {
	type request = func(context.Context, []engine.Statement) ([]engine.Result, error)
	rested := func(send request, free time.Duration) request {
		return func(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
			began := time.Now()
			results, err := send(ctx, stmts)
			if work := time.Since(began) - free; err == nil && work > 0 {
				retry.Sleep(ctx, restAfter(work, share))
			}
			return results, err
		}
	}
	return DB{Engine: db.Engine, Query: rested(db.Query, quickRead), Exec: rested(db.Exec, 0)}
}

// ForgetLosers empties the table in which the last batch with a conflict has left the ids of its losers.
func ForgetLosers(ctx context.Context, db DB) error {
	if db.isPostgres() {
		return nil
	}
	_, err := db.Exec(ctx, []engine.Statement{{Name: "forget", SQL: `DELETE FROM quorate_lost WHERE true`}})
	return err
}

// EmptyLog removes the earlier versions of all rows from the files of the embedded engine. The error matches
// [engine.ErrUnavailable] if another connection still uses the write-ahead log.
func EmptyLog(ctx context.Context, db DB) error {
	if db.Engine.Traits().Name != "sqlite" {
		return nil
	}
	_, err := db.Exec(enginectx.EmptyLog.Mark(ctx), nil)
	return err
}
