package cleanup

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// A removal is conditional, as a commit is, so it takes nothing from the next execution of an id. The outbox stays,
// since what an execution has sent is a promise to others.

// Victim is an execution to be removed, if it is still at this version.
type Victim struct {
	ID, Definition string
	Version        int64
	// Token is that of its commit, or nil if that is not known.
	Token *string
	// Created is its time of creation in microseconds since 1970, or 0 if that is not known.
	Created int64
	// Receipt is the token to store if the execution is removed, or empty for none: see [plan.DeletionToken].
	Receipt string
	// SparesFailedJobs lets the earlier jobs of its id stay if they have failed.
	SparesFailedJobs bool
	// IsExpired lets its due and parked events stay. Its id counts as free already, so they may be meant for a successor.
	IsExpired bool
	// Wakes are sent in the same transaction if it is gone, so that no failure can keep its owner from hearing of that.
	// A second copy of the transaction sends them again.
	Wakes []plan.Send

	moved          int64          // when it finished, for retention
	events, spawns []engine.Value // numbers of what waits for it, and of children to create
	tokens         []string       // of events that it accepted once
	received       bool           // it has rows in quorate_received
	due            bool           // an event waits that could be handled now
	sent           bool           // an event waits that is neither a timer nor parked
	restarts       bool           // an event waits that may start it again, or a parked one would start or cancel another once it is gone
}

func (v *Victim) at() string {
	if v.Token == nil {
		return strconv.FormatInt(v.Version, 10)
	}
	return strconv.FormatInt(v.Version, 10) + ":" + *v.Token
}

// PlanDeletion reads what belongs to the victims, normally in one request, and returns the transaction that removes
// them with all of that. Their ids must differ.
func PlanDeletion(ctx context.Context, db DB, victims []*Victim) (Removal, error) {
	for _, v := range victims {
		v.events, v.spawns, v.tokens = nil, nil, nil // An earlier plan may have found them.
	}
	live := slices.DeleteFunc(slices.Clone(victims), func(v *Victim) bool { return v.IsExpired })
	if err := db.search(ctx, append(searchDue(db, live), searchOwn(db, victims)...)...); err != nil {
		return Removal{}, err
	}
	return planRemoval(db, victims, deleting), nil
}

// DeleteWith deletes an execution for a caller that knows the numbers of its due events. It reports whether the
// execution was still as expected.
func DeleteWith(ctx context.Context, db DB, v Victim, events []int64) (bool, error) {
	v.events = query.Args(engine.Int, events...)
	victims := []*Victim{&v}
	if err := db.search(ctx, searchOwn(db, victims)...); err != nil {
		return false, fmt.Errorf("delete execution %q: %w", v.ID, err)
	}
	n, err := remove(ctx, db, victims, deleting)
	return n > 0, err
}

// Uncreate deletes an execution that was stored by mistake: what waits for its id stays, and so do its earlier jobs.
func Uncreate(ctx context.Context, db DB, v Victim) (bool, error) {
	n, err := remove(ctx, db, []*Victim{&v}, sparing)
	return n > 0, err
}

// extent is how much goes with an execution.
type extent uint8

const (
	purging  extent = iota // its replies and parked events stay, except timers
	deleting               // they go too
	sparing                // as purging, and the earlier jobs of its id stay
)

// The executions go first. What belongs to one goes if it is not there any more, so nothing
// can be left of it, and nothing is taken from one that has moved on.
var (
	deleteExecutions = dialects{
		engine.SQLite: plan.NewText("delete", `WITH w(id,at) AS (VALUES {(?,?)}) DELETE FROM executions`+
			` WHERE id IN (SELECT w.id FROM w) AND EXISTS(SELECT 1 FROM w WHERE w.id=executions.id AND w.at IN (version||':'||commit_token,CAST(version AS TEXT)))`).Chunked(),
		// The array is for the planner, as in the statements of commits.
		engine.PostgreSQL: plan.NewText("delete", `WITH w(id,at) AS (VALUES {(?,?)}) DELETE FROM executions e USING w`+
			` WHERE e.id=ANY(ARRAY[w.id]) AND w.at IN (e.version||':'||e.commit_token,e.version::text)`),
	}
	// On PostgreSQL, the lock keeps a concurrent writer from taking the execution after its receipt is stored.
	storeReceipts = dialects{
		engine.SQLite: plan.NewText("delete", `WITH w(id,at,receipt) AS (VALUES {(?,?,?)}) INSERT INTO quorate_sent(token) SELECT w.receipt`+
			` FROM w CROSS JOIN executions e WHERE e.id=w.id AND w.at IN (e.version||':'||e.commit_token,CAST(e.version AS TEXT)) ON CONFLICT(token) DO NOTHING`).Chunked(),
		engine.PostgreSQL: plan.NewText("delete", `WITH w(id,at,receipt) AS (VALUES {(?,?,?)}) INSERT INTO quorate_sent(token) SELECT w.receipt`+
			` FROM w JOIN executions e ON e.id=ANY(ARRAY[w.id]) WHERE w.at IN (e.version||':'||e.commit_token,e.version::text)`+
			` ORDER BY w.id COLLATE "C" FOR UPDATE OF e ON CONFLICT(token) DO NOTHING`),
	}
	deleteOwn = [...]dialects{
		deleteGone("processed_events", "execution_id"), deleteGone("timers", "execution_id"),
		deleteGone("trace", "execution_id"), deleteGone("quorate_labels", "execution_id"),
		deleteGone("quorate_children", "parent_id"),
	}
	deleteReceived = deleteGone("quorate_received", "execution_id")
	deleteReplies  = deleteGone("quorate_replies", "execution_id")
	deleteTokens   = deleteGone("quorate_sent", "token")

	// A failover may have given their numbers to other rows since they were read. IS TRUE keeps
	// the planner from finding the rows by that condition.
	deleteEvents = [...]dialects{
		deleting: deleteGoneIf("quorate_inbox", "seq", `(execution_id IN (SELECT w.id FROM w)) IS TRUE`),
		purging:  deleteUnparked,
		sparing:  deleteUnparked,
	}
	deleteUnparked = deleteGoneIf("quorate_inbox", "seq", `(execution_id IN (SELECT w.id FROM w) AND (parked=0 OR name<>'')) IS TRUE`)
	deleteSpawns   = deleteGoneIf("spawns", "seq", `(parent_id IN (SELECT w.id FROM w)) IS TRUE`)
)

var sendWakesIfGone = plan.NewText("send", `WITH w(definition,id,slot,due,event) AS (VALUES {(?,?,?,?,?)})`+
	` INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,event) SELECT w.definition,w.id,w.slot,w.due,w.event`+
	` FROM w WHERE (SELECT 1 FROM executions e WHERE e.id=w.id LIMIT 1) IS NULL`)

// inboxChannel is store.InboxChannel.
const inboxChannel = "quorate_inbox"

// dialects is a statement in each of them.
type dialects [2]*plan.Text

// deleteGone returns the text that removes rows, found by a column, of executions that are gone. It
// looks for each execution once, not for each row, and compares its id with no other table's: tables
// of others may have another collation.
func deleteGone(table, by string) dialects { return deleteGoneIf(table, by, "true") }

func deleteGoneIf(table, by, condition string) dialects {
	begin := `WITH w(own,id) AS (VALUES {(?,?)}) DELETE FROM ` + table + ` WHERE ` + condition + ` AND ` + by
	const gone = `(SELECT w.own FROM w WHERE (SELECT 1 FROM executions e WHERE e.id=w.id LIMIT 1) IS NULL)`
	return dialects{
		engine.SQLite:     plan.NewText("delete", begin+` IN `+gone).Chunked(),
		engine.PostgreSQL: plan.NewText("delete", begin+`=ANY(ARRAY`+gone+`)`),
	}
}

// remove deletes executions in one transaction, and returns how many were still as expected.
func remove(ctx context.Context, db DB, victims []*Victim, extent extent) (int, error) {
	removal := planRemoval(db, victims, extent)
	results, err := db.Exec(ctx, removal.Statements)
	if err != nil {
		return 0, fmt.Errorf("delete execution %q: %w", victims[0].ID, err)
	}
	return removal.Read(results), nil
}

// Removal is the transaction that deletes some executions. A second copy of it has no effect, if their tokens are known.
type Removal struct {
	Statements []engine.Statement
	executions plan.Rows
	sweep      *tokenSweep
}

// Read takes the results of the transaction, and returns how many of the executions were still as expected.
func (r *Removal) Read(results []engine.Result) int {
	r.sweep.read(results)
	return affected(results, &r.executions)
}

func planRemoval(db DB, victims []*Victim, extent extent) Removal {
	traits := db.Engine.Traits()
	rows := func(of dialects) plan.Rows { return plan.Rows{Text: of[traits.Dialect]} }
	executions, events, spawns := rows(deleteExecutions), rows(deleteEvents[extent]), rows(deleteSpawns)
	received, replies, tokens := rows(deleteReceived), rows(deleteReplies), rows(deleteTokens)
	marks, unmarks, succeeded := plan.Rows{Text: markSpared}, rows(unmarkSpared), rows(deleteSucceeded)
	receipts, wakes := rows(storeReceipts), plan.Rows{Text: sendWakesIfGone}
	unparked := rows(deleteUnparked)
	var ids []engine.Value
	victims = slices.SortedFunc(slices.Values(victims), func(v, w *Victim) int { return strings.Compare(v.ID, w.ID) }) // as commits lock them
	for _, v := range victims {
		id := engine.Text(v.ID)
		ids = append(ids, id, id)
		executions.Args = append(executions.Args, id, engine.Text(v.at()))
		if v.Receipt != "" {
			receipts.Args = append(receipts.Args, id, engine.Text(v.at()), engine.Text(v.Receipt))
		}
		waiting := &events
		if v.IsExpired {
			waiting = &unparked
		}
		for _, seq := range v.events {
			waiting.Args = append(waiting.Args, seq, id)
		}
		if extent == deleting {
			replies.Args = append(replies.Args, id, id)
		}
		if v.SparesFailedJobs {
			succeeded.Args = append(succeeded.Args, id, id)
		}
		if extent == sparing || v.SparesFailedJobs {
			marks.Args, unmarks.Args = append(marks.Args, id), append(unmarks.Args, id)
		}
		if v.received {
			received.Args = append(received.Args, id, id)
		}
		for _, token := range v.tokens {
			tokens.Args = append(tokens.Args, engine.Text(token), id)
		}
		for _, seq := range v.spawns {
			spawns.Args = append(spawns.Args, seq, id)
		}
		for _, w := range v.Wakes {
			wakes.Args = append(wakes.Args, engine.Text(w.Definition), id, engine.Int(plan.Slot(w.Definition, v.ID)), engine.Int(w.Due), engine.Text(w.Event))
		}
	}
	var stmts []engine.Statement
	for _, rows := range []*plan.Rows{&receipts, &marks, &executions, &unmarks, &succeeded} {
		stmts = rows.Emit(stmts, &traits)
	}
	for _, text := range deleteOwn {
		own := plan.Rows{Text: text[traits.Dialect], Args: ids}
		stmts = own.Emit(stmts, &traits)
	}
	for _, rows := range []*plan.Rows{&events, &unparked, &spawns, &received, &replies, &tokens, &wakes} {
		stmts = rows.Emit(stmts, &traits)
	}
	stmts, sweep := appendTokenSweep(stmts, db, receipts.Len())
	if n, notifies := db.Engine.(engine.Notifier); notifies && wakes.Len() > 0 {
		stmts = append(stmts, n.Notification(inboxChannel))
	}
	return Removal{stmts, executions, sweep}
}
