package main

import (
	"context"
	"fmt"
	"math/rand/v2"
	"strconv"
	"strings"

	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// hand writes SQL by hand that has the same effect on the tables as the store's commits.
type hand struct {
	data  *dataset
	execs []handExecution
	at    int
	lists bool // many rows to a statement

	eventBefore, eventAfter string // the JSON of an event around its id
}

// handExecution is an execution, and the JSON of its document around its version.
type handExecution struct {
	*store.Execution
	before, after string
}

// hand returns a loop over a caller's executions. They come at random: those of a store's
// callers that meet in a batch do not share pages of the database either.
func (t *storeTarget) hand(caller, callers int) *hand {
	h := &hand{data: t.env.data, lists: t.eng.Traits().RowsPerStatement > 1}
	mine := share(t.execs, caller, callers)
	for _, i := range rand.Perm(len(mine)) {
		before, after := cutJSON(mine[i], fmt.Sprintf(`"version":%d`, mine[i].Version))
		h.execs = append(h.execs, handExecution{mine[i], before + `"version":`, after})
	}
	event := t.env.data.emit("").Event
	h.eventBefore, h.eventAfter = cutJSON(event, event.ID)
	return h
}

func cutJSON(v interface{ MarshalJSON() ([]byte, error) }, at string) (before, after string) {
	text, err := v.MarshalJSON()
	if err != nil {
		panic(err) // it was stored before
	}
	before, after, _ = strings.Cut(string(text), at)
	return before, after
}

func (h *hand) next() *handExecution {
	h.at = (h.at + 1) % len(h.execs)
	return &h.execs[h.at]
}

// loads reads the next n executions.
func (h *hand) loads(n int) []engine.Statement {
	args := make([]engine.Value, n)
	for i := range args {
		args[i] = engine.Text(h.next().ID)
	}
	return []engine.Statement{{SQL: selectSQL("id,version,commit_token,data", n), Args: args}}
}

// commits returns a transaction that commits to the next n executions. It takes for granted that
// they are at the versions that are known.
func (h *hand) commits(o *op, n int) []engine.Statement {
	var states, outbox, processed, timers, spawns, trace []engine.Value
	for range n {
		e := h.next()
		id, old := engine.Text(e.ID), engine.Int(e.Version)
		if o == opCommitFull {
			for range 2 {
				outbox = append(outbox, id, old, engine.Text(h.eventBefore+store.NewID()+h.eventAfter))
			}
			processed = append(processed, id, old, engine.Text(store.NewID()))
			timers = append(timers, id, old, engine.Float(float64(farAhead.Unix())))
			spawns = append(spawns, id, old, engine.Text(store.NewID()), engine.Text(h.data.child.Raw()))
			trace = append(trace, id, old, engine.Text(h.data.step.Raw()))
		}
		e.Version++
		states = append(states, id, old, engine.Text(e.before+strconv.FormatInt(e.Version, 10)+e.after), engine.Text(store.NewID()))
	}
	var stmts []engine.Statement
	add := func(columns string, args []engine.Value, body string) {
		if n := strings.Count(columns, ",") + 1; len(args) > 0 {
			row := "(?" + strings.Repeat(",?", n-1) + ")"
			rows := row + strings.Repeat(","+row, len(args)/n-1)
			stmts = append(stmts, engine.Statement{SQL: "WITH w(" + columns + ") AS (VALUES " + rows + ") " + body, Args: args, Rows: len(args) / n})
		}
	}
	const guard = " FROM w JOIN executions e ON e.id=w.id AND e.version=w.old WHERE true"
	add("id,old,event", outbox, "INSERT INTO outbox(target_id,event) SELECT w.id,w.event"+guard)
	add("id,old,event", processed, "INSERT INTO processed_events(execution_id,event_id) SELECT w.id,w.event"+guard+" ON CONFLICT DO NOTHING")
	add("id,old,fire_at", timers, "INSERT INTO timers(execution_id,path,fire_at) SELECT w.id,'/step/timeout',w.fire_at"+guard+
		" ON CONFLICT(execution_id,path) DO UPDATE SET fire_at=excluded.fire_at")
	add("id,old,child,context", spawns, "INSERT INTO spawns(parent_id,child_id,root_path,context) SELECT w.id,w.child,'/child',w.context"+guard)
	add("id,old,entry", trace, "INSERT INTO trace(execution_id,idx,entry) SELECT w.id,w.old,w.entry"+guard)
	if h.lists && n > 1 {
		add("id,old,data,token", states, "UPDATE executions SET data=w.data,version=w.old+1,commit_token=w.token,quorate_listed=w.old+1"+
			" FROM w WHERE executions.id=w.id AND executions.version=w.old")
		return stmts
	}
	for ; len(states) > 0; states = states[4:] {
		stmts = append(stmts, engine.Statement{Args: states[:4],
			SQL: "UPDATE executions SET data=?3,version=?2+1,commit_token=?4,quorate_listed=?2+1 WHERE id=?1 AND version=?2"})
	}
	return stmts
}

// openRaw opens a loop by hand over the engine.
func openRaw(ctx context.Context, env *environment) (target, error) {
	t, err := openStore(ctx, env, 0)
	if err != nil {
		return nil, err
	}
	t.steps = t.batches
	return t, nil
}

// batches returns a few loops that send full batches.
func (t *storeTarget) batches(o *op, callers int) []step {
	const worthARequest, mostRows = 128, 1024
	flights := t.eng.Traits().Writers
	if o == opLoad {
		flights = t.eng.Traits().Readers
	}
	flights = max(1, min(flights, callers/worthARequest))
	if t.env.cfg.inFlight > 0 {
		flights = min(t.env.cfg.inFlight, callers)
	}
	out := make([]step, flights)
	for i := range out {
		h, n := t.hand(i, flights), min(callers/flights, mostRows)
		out[i] = step{n, func(ctx context.Context) error {
			if o == opLoad {
				res, err := t.eng.Query(ctx, engine.Linearizable, h.loads(n))
				if err == nil && res[0].Len() != n {
					err = fmt.Errorf("%d loads returned %d rows", n, res[0].Len())
				}
				return err
			}
			_, err := t.eng.Exec(ctx, h.commits(o, n))
			return err
		}}
	}
	return out
}
