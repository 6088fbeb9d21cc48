package store

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/clock"
	"github.com/quorate/quorate/internal/failure"
	"github.com/quorate/quorate/internal/inboxrow"
	"github.com/quorate/quorate/internal/plan"
	"github.com/quorate/quorate/internal/retry"
	"github.com/quorate/quorate/store/engine"
)

// Delete removes an execution and all that is its own, in one transaction: its state,
// ledger, timers, trace and labels, the events that wait for it, and the children that it
// asked for and that nobody has created yet. An execution that is created under the same id
// later begins from nothing, and accepts events again that were accepted once.
// What it has sent stays, in the outbox and in the inboxes of
// others, and so do the messages that package fleet publishes for it, and children that exist.
//
// It goes only if it still is as e was loaded: otherwise nothing is removed, and the error is a
// [*ConflictError]. Of e, its ID and Version are enough for a row that cannot be loaded. A
// commit that was built on what is deleted loses in turn; one that creates the execution, and
// whose outcome is unknown, may create it again when it is settled.
//
// It is no error if there is no such execution, so after any other error Delete may be called
// again. Errors: [ErrInvalid], [ErrConflict], [ErrRolledBack], [ErrOutcomeUnknown],
// [ErrUnavailable], [ErrClosed], an engine's [engine.StatementError], the context's.
func (s *Store) Delete(ctx context.Context, e *Execution) error {
	if e == nil {
		return &InvalidError{Field: "Execution", Reason: "is nil"}
	}
	if err := s.limits.name("Execution.ID", e.ID); err != nil {
		return err
	}
	if e.Version < 1 {
		return &InvalidError{Field: "Execution.Version", Reason: "is less than 1"}
	}
	v := []victim{victimOf(e)}
	v[0].replies = true
	if err := s.findWaiting(ctx, v); err != nil {
		return err
	}
	if err := s.findTokens(ctx, &v[0]); err != nil {
		return err
	}
	if n, err := s.remove(ctx, v, deleteEvents); n > 0 || err != nil {
		return err
	}
	rows, err := s.look(ctx, []string{e.ID})
	if err != nil {
		return fmt.Errorf("delete execution %q: %w", e.ID, err)
	}
	row, there := rows[e.ID]
	switch {
	case !there:
		return nil
	case row.back != nil:
		return row.back
	}
	return &ConflictError{ID: e.ID, Expected: e.Version, Found: row.version, token: row.token}
}

// Purge removes finished executions, as [Store.Delete] does, and returns how many. It takes
// those that q selects, the oldest first, and no more than q.Limit, 100 by default. Call it
// again until it returns 0:
//
//	old := store.ListQuery{DefinitionID: "order", Status: []store.Status{store.StatusDone}, FinishedBefore: time.Now().AddDate(0, 0, -30)}
//	for {
//		if n, err := st.Purge(ctx, old, 0); n == 0 {
//			return err
//		}
//	}
//
// Such a loop hardly holds up commits: it works in small transactions, and rests after each.
// share is the part of the time that it may keep the database busy, 0.1 if it is 0, and 1 at
// most. FinishedBefore is required. An execution stays if nothing says when it finished.
// Parked events stay in the inbox, since nobody has decided about them yet, and the keys of
// [Store.PrepareSendOnce] last, since their senders may still repeat; so do replies, until they
// expire. An execution that a fleet may start again stays while an event waits for it.
//
// If the database refuses to remove an execution, the others go all the same. The error names
// it, and the number is still right. Other errors are as for [Store.Delete].
func (s *Store) Purge(ctx context.Context, q ListQuery, share float64) (int, error) {
	if q.FinishedBefore.IsZero() {
		return 0, &InvalidError{Field: "FinishedBefore", Reason: "is the zero time"}
	}
	if !(share >= 0 && share <= 1) {
		return 0, &InvalidError{Field: "share", Reason: "is not within 0 to 1"}
	}
	share = cmp.Or(share, 0.1)
	var refused []error
	for {
		page, tokens, err := s.list(ctx, q)
		if err != nil {
			return 0, errors.Join(append(refused, err)...)
		}
		victims := make([]victim, len(page.Items))
		for i, it := range page.Items {
			victims[i] = victim{id: it.ID, at: fmt.Sprintf("%d:%s", it.Version, tokens[i])}
		}
		n, err := s.purge(ctx, victims, share, &refused)
		if n > 0 || err != nil || page.Next == "" {
			return n, errors.Join(append(refused, err)...)
		}
		q.Cursor = page.Next // all were refused: what comes behind them?
	}
}

// purge removes executions in small transactions, and rests after each. What concerns one
// execution only is added to refused.
func (s *Store) purge(ctx context.Context, victims []victim, share float64, refused *[]error) (int, error) {
	if len(victims) == 0 {
		return 0, nil
	}
	began := time.Now()
	if err := s.findWaiting(ctx, victims); err != nil {
		return 0, err
	}
	victims = slices.DeleteFunc(victims, func(v victim) bool { return v.restarts })
	reading := time.Since(began) - quickRead
	total := 0
	for len(victims) > 0 {
		size := min(s.removals.size(), len(victims))
		began := time.Now()
		n, err := s.remove(ctx, victims[:size], purgeEvents)
		if err != nil && size > 1 && onlyOne(err) {
			size = 1 // find out which
			n, err = s.remove(ctx, victims[:size], purgeEvents)
		}
		if err != nil && !onlyOne(err) {
			return total, err
		}
		if err != nil {
			*refused = append(*refused, err)
		}
		total += n
		victims = victims[size:]
		work := s.removals.observe(size, time.Since(began))
		if !retry.Sleep(ctx, restAfter(work, share)) {
			return total, retry.Ended(ctx)
		}
	}
	if reading > 0 && !retry.Sleep(ctx, restAfter(reading, share)) {
		return total, retry.Ended(ctx)
	}
	return total, nil
}

// restAfter returns the pause that makes work take its share of the time.
func restAfter(work time.Duration, share float64) time.Duration {
	return time.Duration(min(float64(work)/share-float64(work), float64(forever)))
}

// quickRead is how long findWaiting may take without a rest: it has mostly waited then. Where a
// million events are due, it takes longer.
const quickRead = 50 * time.Millisecond

// onlyOne reports whether an error may be about one of several executions.
func onlyOne(err error) bool { return failure.Splittable(err) || engine.HeldUp(err) }

// victim is an execution to be removed, if it is still at this version: with the token of
// its commit behind a colon, where that is known.
type victim struct {
	id, at         string
	events, spawns []engine.Value // numbers of what waits for it, and of children to create
	tokens         []string       // of events that it accepted once
	received       bool           // it has rows in quorate_received
	replies        bool           // its replies go too
	restarts       bool           // an event waits that may start it again
}

func victimOf(e *Execution) victim {
	v := victim{id: e.ID, at: strconv.FormatInt(e.Version, 10)}
	if e.base.known() {
		v.at += ":" + e.base.token
	}
	return v
}

var (
	eventsOf = plan.NewText("waiting events", selectOwn+isLasting+` AND execution_id IN ({?})`)
	dueOf    = plan.NewText("due events", selectOwn+`due=0 AND parked=0 AND name IS NULL AND execution_id IN ({?})`)
	spawnsOf = plan.NewText("waiting children", `SELECT seq AS seq,parent_id AS id FROM spawns WHERE parent_id IN ({?})`)

	// If there is no execution yet, its events stay, and so does what keeps them from being repeated.
	receivedOf = plan.NewText("received events", `WITH w(id) AS (VALUES {(?)}) SELECT 1 AS seq,w.id AS id FROM w`+
		` WHERE (SELECT 1 FROM quorate_received r WHERE r.execution_id=w.id LIMIT 1)=1 AND `+isThere)
	linksOf = dialects{
		engine.SQLite:     plan.NewText("keys of events", selectLinks+`quorate_sent s WHERE s.token>=w.a AND s.token<w.b AND `+isThere),
		engine.PostgreSQL: plan.NewText("keys of events", selectLinks+`LATERAL (SELECT token FROM quorate_sent WHERE token>=w.a AND token<w.b OFFSET 0) s WHERE `+isThere),
	}
)

const (
	selectLinks = `WITH w(id,a,b) AS (VALUES {(?,?,?)}) SELECT s.token AS token FROM w CROSS JOIN `
	isThere     = `(SELECT 1 FROM executions e WHERE e.id=w.id LIMIT 1)=1`
)

// selectOwn begins a query for events of executions. Under the same id, but another definition,
// the inbox has the messages that an execution has published; these are not its own.
const selectOwn = `SELECT seq AS seq,execution_id AS id,` + mayRestart + ` AS restarts FROM quorate_inbox WHERE definition_id=(SELECT e.definition_id FROM executions e WHERE e.id=quorate_inbox.execution_id) AND `

const mayRestart = `CASE WHEN name IS NULL AND parked=0 THEN (SELECT 1 FROM executions e WHERE e.id=quorate_inbox.execution_id` +
	` AND CAST(e.data AS TEXT) LIKE '%"` + inboxrow.Reusable + `"%') END`

// findWaiting looks for what waits in the inbox and in the list of children. Events that are due
// have no index by execution, nor have children, which would cost each of them a page. So this
// goes through them, before the transaction.
func (s *Store) findWaiting(ctx context.Context, victims []victim) error {
	traits := s.traits
	traits.RowsPerStatement = traits.MaxParams // each statement goes through the table
	at := make(map[string]*victim, len(victims))
	ids := make([]engine.Value, len(victims))
	received := plan.Rows{Text: receivedOf, Args: ids}
	for i := range victims {
		at[victims[i].id], ids[i] = &victims[i], engine.Text(victims[i].id)
	}
	events, due, spawns := plan.Rows{Text: eventsOf, Args: ids}, plan.Rows{Text: dueOf, Args: ids}, plan.Rows{Text: spawnsOf, Args: ids}
	stmts := spawns.Emit(due.Emit(events.Emit(nil, &traits), &traits), &traits)
	results, err := s.query(ctx, engine.Linearizable, received.Emit(stmts, &s.traits))
	if err != nil {
		return fmt.Errorf("delete executions: %w", err)
	}
	for i := range results {
		cols, err := columns(&results[i], "seq", "id")
		if err != nil {
			return err
		}
		for k := range results[i].Len() {
			row := results[i].Row(k)
			id, _ := row[cols[1]].Bytes()
			v := at[id]
			switch {
			case v == nil: // the table compares ids in its own way
			case i < spawns.First:
				v.events = append(v.events, row[cols[0]])
				v.restarts = v.restarts || !results[i].Fields(k, 3)[2].IsNull()
			case i < received.First:
				v.spawns = append(v.spawns, row[cols[0]])
			default:
				v.received = true
			}
		}
	}
	return nil
}

// findTokens looks for the tokens of the events that an execution has accepted once.
func (s *Store) findTokens(ctx context.Context, v *victim) error {
	links := plan.Rows{Text: linksOf[s.traits.Dialect]}
	for _, r := range plan.OnceLinks(clock.Now(s.eng), v.id) {
		links.Args = append(links.Args, engine.Text(v.id), engine.Text(r.From), engine.Text(r.To))
	}
	results, err := s.query(ctx, engine.Linearizable, links.Emit(nil, &s.traits))
	if err != nil {
		return fmt.Errorf("delete execution %q: %w", v.id, err)
	}
	for i := range results {
		for k := range results[i].Len() {
			link, _ := results[i].Fields(k, 1)[0].Bytes()
			v.tokens = append(v.tokens, plan.LinkedTokens(link)...)
		}
	}
	return nil
}

// The executions go first. What belongs to one goes if it is not there any more, so nothing
// can be left of it, and nothing is taken from one that has moved on.
var (
	deleteExecutions = dialects{
		engine.SQLite: plan.NewText("delete", `WITH w(id,at) AS (VALUES {(?,?)}) DELETE FROM executions`+
			` WHERE id IN (SELECT w.id FROM w) AND EXISTS(SELECT 1 FROM w WHERE w.id=executions.id AND w.at IN (version||':'||commit_token,CAST(version AS TEXT)))`),
		// The array is for the planner, as in the statements of commits.
		engine.PostgreSQL: plan.NewText("delete", `WITH w(id,at) AS (VALUES {(?,?)}) DELETE FROM executions e USING w`+
			` WHERE e.id=ANY(ARRAY[w.id]) AND w.at IN (e.version||':'||e.commit_token,e.version::text)`),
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
	deleteEvents = deleteGoneIf("quorate_inbox", "seq", `(execution_id IN (SELECT w.id FROM w)) IS TRUE`)
	purgeEvents  = deleteGoneIf("quorate_inbox", "seq", `(execution_id IN (SELECT w.id FROM w) AND parked=0) IS TRUE`)
	deleteSpawns = deleteGoneIf("spawns", "seq", `(parent_id IN (SELECT w.id FROM w)) IS TRUE`)
)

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
		engine.SQLite:     plan.NewText("delete", begin+` IN `+gone),
		engine.PostgreSQL: plan.NewText("delete", begin+`=ANY(ARRAY`+gone+`)`),
	}
}

// remove deletes executions in one transaction, and returns how many were still as expected.
func (s *Store) remove(ctx context.Context, victims []victim, ofEvents dialects) (int, error) {
	executions, events, spawns := plan.Rows{Text: deleteExecutions[s.traits.Dialect]}, plan.Rows{Text: ofEvents[s.traits.Dialect]}, plan.Rows{Text: deleteSpawns[s.traits.Dialect]}
	received, tokens := plan.Rows{Text: deleteReceived[s.traits.Dialect]}, plan.Rows{Text: deleteTokens[s.traits.Dialect]}
	replies := plan.Rows{Text: deleteReplies[s.traits.Dialect]}
	var ids []engine.Value
	victims = slices.SortedFunc(slices.Values(victims), func(v, w victim) int { return strings.Compare(v.id, w.id) }) // as commits lock them
	for _, v := range victims {
		id := engine.Text(v.id)
		ids = append(ids, id, id)
		executions.Args = append(executions.Args, id, engine.Text(v.at))
		for _, seq := range v.events {
			events.Args = append(events.Args, seq, id)
		}
		if v.replies {
			replies.Args = append(replies.Args, id, id)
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
	}
	stmts := executions.Emit(nil, &s.traits)
	for _, text := range deleteOwn {
		own := plan.Rows{Text: text[s.traits.Dialect], Args: ids}
		stmts = own.Emit(stmts, &s.traits)
	}
	for _, rows := range []*plan.Rows{&events, &spawns, &received, &replies, &tokens} {
		stmts = rows.Emit(stmts, &s.traits)
	}
	results, err := s.exec(ctx, stmts)
	if err != nil {
		return 0, fmt.Errorf("delete execution %q: %w", victims[0].id, err)
	}
	removed := 0
	for _, res := range results[:executions.Count] {
		removed += int(res.RowsAffected)
	}
	return removed, nil
}

// exec runs statements in one transaction, for as long as a call may take.
func (s *Store) exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	ctx, cancel := context.WithTimeoutCause(ctx, s.timeLimit, failure.ErrTimeout)
	defer cancel()
	results, err := s.observe(true, func() ([]engine.Result, error) { return s.eng.Exec(ctx, stmts) })
	if err == nil && len(results) != len(stmts) {
		err = &engine.Error{Op: "exec", Outcome: engine.Applied, Reason: engine.ErrProtocol, Err: errors.New("number of results differs from number of statements")}
	}
	return results, err
}

const (
	oldEvents   = `SELECT execution_id,event_id FROM processed_events WHERE quorate_at`
	forgetBatch = ` ORDER BY quorate_at LIMIT 200)`
)

// ForgetEvents removes events from the ledgers of all executions that were handled before a
// time, and returns how many. An event that is delivered once more after that takes effect
// again, so keep them for longer than any event may be under way. It removes up to 200 in one
// transaction, and rests nine times as long: call it again until it returns 0. After any
// error it may be called again.
//
// The ledger does not say when other services handled an event. Such an
// event counts as handled when ForgetEvents first finds it.
func (s *Store) ForgetEvents(ctx context.Context, before time.Time) (int, error) {
	began := time.Now()
	results, err := s.exec(ctx, []engine.Statement{
		{Name: "forget events", SQL: `DELETE FROM processed_events WHERE (execution_id,event_id) IN (` + oldEvents + `>0 AND quorate_at<?` + forgetBatch, Args: []engine.Value{engine.Int(bounded(before).UnixMicro())}},
		{Name: "forget events", SQL: `UPDATE processed_events SET quorate_at=? WHERE (execution_id,event_id) IN (` + oldEvents + `=0` + forgetBatch, Args: []engine.Value{engine.Int(time.Now().UnixMicro())}},
	})
	if err != nil {
		return 0, fmt.Errorf("forget events: %w", err)
	}
	n := int(results[0].RowsAffected + results[1].RowsAffected)
	if n > 0 {
		retry.Sleep(ctx, 9*time.Since(began))
	}
	return n, nil
}
