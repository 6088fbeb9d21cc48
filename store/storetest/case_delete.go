package storetest

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// tablesOf are the tables with rows of an execution, and the column that names it.
var tablesOf = map[string]string{
	"executions": "id", "processed_events": "execution_id", "timers": "execution_id", "trace": "execution_id", "spawns": "parent_id",
	"quorate_labels": "execution_id", "quorate_inbox": "execution_id", "quorate_children": "parent_id",
}

// wantRows fails unless an execution has rows in every table, or in none.
func (e *env) wantRows(id string, want bool) {
	e.Helper()
	for table, column := range tablesOf {
		if n := e.number("SELECT count(*) AS n FROM "+table+" WHERE "+column+"=?", id); (n > 0) != want {
			e.Errorf("%d rows of %s in %s", n, id, table)
		}
	}
}

// everything stores an execution with rows in every table.
func (e *env) everything(id string, status store.Status) *store.Execution {
	e.Helper()
	x := execution(id)
	x.Status = status
	c := full(x, id)
	c.Children = []store.ChildRow{{Position: 1, ID: "child"}}
	c.Sends = []store.Send{{DefinitionID: x.DefinitionID, ExecutionID: id, Event: event("waits")}, {DefinitionID: x.DefinitionID, ExecutionID: id, Event: event("delayed"), At: atSecond(4e9), Name: "n"}}
	return e.ok(e.Commit(e.ctx, c)).Execution()
}

// old is later than anything that happens in a test.
func old() time.Time { return time.Now().Add(time.Hour) }

var deleteCases = []storeCase{
	{promise: "a deleted execution leaves nothing but what it has sent, and its id begins from nothing", run: func(e *env) {
		x := e.everything("x", store.StatusRunning)
		y := e.everything("y", store.StatusRunning)
		x = e.ok(e.Commit(e.ctx, &store.Commit{Execution: x, Sends: []store.Send{{DefinitionID: "d", ExecutionID: "z", Event: event("sent")}}})).Execution()
		e.must(e.st.Delete(e.ctx, x))
		e.wantRows("x", false)
		e.wantRows("y", true)
		e.wantOutbox("x-1", "x-2", "y-1", "y-2")
		if n := e.number("SELECT count(*) AS n FROM quorate_inbox WHERE execution_id='z'"); n != 1 {
			e.Errorf("%d events for another execution, want 1", n)
		}
		if done := e.create("x"); done.Version != 1 {
			e.Errorf("created at version %d", done.Version)
		}
		loaded, err := e.LoadForEvent(e.ctx, "x", "seen-x")
		if err != nil || loaded.Processed || loaded.Execution.Version != 1 {
			e.Errorf("loaded %+v, %v; want a new execution", loaded, err)
		}
		e.must(e.st.Delete(e.ctx, y))
	}},
	{promise: "a commit on a deleted execution loses, also when its id is used again", run: func(e *env) {
		e.create("x")
		held := e.load("x")
		e.must(e.st.Delete(e.ctx, e.load("x")))
		_, err := e.Commit(e.ctx, full(held, "late"))
		e.wantConflict(err, "x", 1, store.NoVersion)
		e.create("x")
		before := e.dump()
		_, err = e.Commit(e.ctx, full(held, "late"))
		e.wantConflict(err, "x", 1, 1)
		e.unchanged(before)
	}},
	{promise: "an execution that has moved on, or is another of its id, is not deleted", run: func(e *env) {
		was := e.everything("x", store.StatusRunning)
		now := e.ok(e.Save(e.ctx, was)).Execution()
		before := e.dump()
		e.wantConflict(e.st.Delete(e.ctx, was), "x", 1, 2)
		e.unchanged(before)
		e.must(e.st.Delete(e.ctx, now))
		e.wantErr(e.st.Delete(e.ctx, now), store.ErrNotFound)
		e.everything("x", store.StatusRunning)
		before = e.dump()
		e.wantConflict(e.st.Delete(e.ctx, was), "x", 1, 1)
		e.unchanged(before)
		e.must(e.st.Delete(e.ctx, &store.Execution{ID: "x", Version: 1})) // which is all that a broken row tells
		e.wantRows("x", false)
		for _, bad := range []*store.Execution{nil, {}, {ID: "x"}, {Version: 1}} {
			if err := e.st.Delete(e.ctx, bad); !errors.Is(err, store.ErrInvalid) {
				e.Errorf("delete %+v: %v", bad, err)
			}
		}
	}},
	{promise: "of several callers that delete an execution, one succeeds", run: func(e *env) {
		x := e.everything("x", store.StatusRunning)
		errs := make([]error, 10)
		var callers sync.WaitGroup
		for i := range errs {
			st := e.rival()
			callers.Go(func() { errs[i] = st.Delete(e.ctx, x) })
		}
		callers.Wait()
		losers := slices.DeleteFunc(errs, func(err error) bool { return err == nil })
		if len(losers) != 9 {
			e.Errorf("%d of 10 deletes succeeded", 10-len(losers))
		}
		for _, err := range losers {
			e.wantErr(err, store.ErrNotFound)
		}
		e.wantRows("x", false)
	}},
	{promise: "a delete learns whether it has removed the execution, whatever happens to its request", run: func(e *env) {
		rival := e.rival()
		for i, f := range []fault{requestLost, answerLost, resultsLost, twiceFirst, twiceSecond} {
			x := e.everything(fmt.Sprint("x", i), store.StatusRunning)
			e.tap.play(f)
			e.must(e.st.Delete(e.ctx, x))
			e.wantRows(x.ID, false)
		}

		overtaken := e.create("overtaken").Execution()
		e.tap.play(then(requestLost, func() { e.must(rival.Delete(e.ctx, overtaken)) }))
		e.wantErr(e.st.Delete(e.ctx, overtaken), store.ErrNotFound)

		e.create("replaced")
		e.tap.play(then(answerLost, func() { e.ok(rival.Save(e.ctx, execution("replaced"))) }))
		e.must(e.st.Delete(e.ctx, &store.Execution{ID: "replaced", Version: 1}))
		e.load("replaced")
	}},
	{promise: "a delete that gets no answer has an unknown outcome", run: func(e *env) {
		x := e.create("x").Execution()
		e.tap.play(answerLost, func(context.Context, engine.Engine, []engine.Statement) ([]engine.Result, error) {
			return nil, refused(engine.ErrUnauthorized)
		})
		err := e.st.Delete(e.ctx, x)
		if !errors.Is(err, store.ErrOutcomeUnknown) || errors.Is(err, engine.ErrNotApplied) {
			e.Errorf("got %v, want an unknown outcome", err)
		}
	}},
	{promise: "a creation whose answer is lost does not bring back an execution that was deleted", run: func(e *env) {
		rival := e.rival()
		remove := func(id string) {
			x, err := rival.Load(e.ctx, id)
			e.must(err)
			e.must(rival.Delete(e.ctx, x))
		}
		for id, meanwhile := range map[string]func(id string){
			"deleted": remove,
			"purged": func(string) {
				_, err := rival.Purge(e.ctx, store.ListQuery{FinishedBefore: old()}, 1)
				e.must(err)
			},
			"replaced": func(id string) {
				remove(id)
				e.ok(rival.Save(e.ctx, execution(id)))
			},
		} {
			x := execution(id)
			x.Status = store.StatusDone
			messages := e.count("outbox")
			e.tap.play(then(answerLost, func() { meanwhile(id) }))
			_, err := e.Commit(e.ctx, &store.Commit{Execution: x, Emits: []store.Emit{emit(id)}})
			unknown := e.wantUnknown(err, id, 0)
			_, settleErr := e.st.Settle(e.ctx, unknown)
			e.wantUnknown(settleErr, id, 0)
			if _, isRefused := errors.AsType[*engine.StatementError](errors.Join(err, settleErr)); isRefused {
				e.Errorf("%s: the errors blame a statement: %v; %v", id, err, settleErr)
			}
			if resolution, err := e.st.Resolve(e.ctx, unknown.Ref); resolution != store.ResolutionUnclear || err != nil {
				e.Errorf("%s: resolved as %v, %v", id, resolution, err)
			}
			if n := e.count("outbox") - messages; n != 1 {
				e.Errorf("%s: %d messages were emitted", id, n)
			}
			if found, err := e.Load(e.ctx, id); err == nil && found.Status == store.StatusDone {
				e.Errorf("%s: the execution has returned", id)
			}
		}
	}},
	{promise: "a creation that may not be resent fails no other write of its batch", run: func(e *env) {
		rival := e.rival()
		e.tap.play(then(answerLost, func() { e.must(rival.Delete(e.ctx, &store.Execution{ID: "b", Version: 1})) }))
		results := e.together(e.ctx, []op{{commit: full(execution("a"), "a")}, {commit: full(execution("b"), "b")}, {commit: full(execution("c"), "c")}})
		e.must(results[0].err)
		e.wantUnknown(results[1].err, "b", 0)
		e.must(results[2].err)
		e.wantOutbox("a-1", "a-2", "b-1", "b-2", "c-1", "c-2")
		e.wantRows("b", false)
	}},
	{promise: "a purge removes what finished before a time, in small steps, and nothing else", run: func(e *env) {
		var ops []op
		add := func(id, definition string, status store.Status) {
			x := execution(id)
			x.DefinitionID, x.Status = definition, status
			ops = append(ops, op{commit: full(x, id)})
		}
		for i := range 25 {
			add(fmt.Sprint("done", i), "d", store.StatusDone)
		}
		add("failed", "d", store.StatusFailed)
		add("runs", "d", store.StatusRunning)
		add("other", "e", store.StatusDone)
		for _, r := range e.together(e.ctx, ops) {
			e.must(r.err)
		}
		q := store.ListQuery{DefinitionID: "d", Status: []store.Status{store.StatusDone, store.StatusRunning}, Limit: 10, FinishedBefore: time.Now().Add(-time.Hour)}
		if n, err := e.st.Purge(e.ctx, q, 0); n != 0 || err != nil {
			e.Errorf("purged %d that finished lately, %v", n, err)
		}
		q.FinishedBefore = old()
		for _, want := range []int{10, 10, 5, 0, 0} {
			if n, err := e.st.Purge(e.ctx, q, 0); n != want || err != nil {
				e.Errorf("purged %d, %v; want %d", n, err, want)
			}
		}
		e.wantPages(store.ListQuery{}, []string{"failed", "other", "runs"})
		if n := e.count("processed_events") + e.count("timers") + e.count("trace") + e.count("spawns"); n != 4*3 {
			e.Errorf("%d rows beside three executions, want 12", n)
		}
		if _, err := e.st.Purge(e.ctx, store.ListQuery{DefinitionID: "d"}, 0); !errors.Is(err, store.ErrInvalid) {
			e.Errorf("without a time: %v", err)
		}
	}},
	{promise: "an execution that cannot be removed stops no other from going, and is named", run: func(e *env) {
		if e.db.Typed {
			e.Skip("the trigger is in SQLite's words")
		}
		for i := range 9 {
			x := execution(fmt.Sprint("x", i))
			x.Status = store.StatusDone
			e.ok(e.Save(e.ctx, x))
		}
		e.define(`CREATE TRIGGER storetest_kept BEFORE DELETE ON executions WHEN old.id<'x3' BEGIN SELECT raise(ABORT,'kept by another application'); END`)
		q := store.ListQuery{FinishedBefore: old(), Limit: 3}
		total := 0
		for {
			n, err := e.st.Purge(e.ctx, q, 0)
			total += n
			if n > 0 {
				continue
			}
			if err == nil || total != 6 {
				e.Errorf("purged %d, %v; want 6, and the refusal", total, err)
			}
			break
		}
		e.wantPages(store.ListQuery{}, []string{"x0", "x1", "x2"})
	}},
	{promise: "the ledger forgets events after a time, also those that other services handled", run: func(e *env) {
		x := e.create("x").Execution()
		e.ok(e.Commit(e.ctx, &store.Commit{Execution: x, ProcessedEvent: "ours"}))
		e.foreign("INSERT INTO processed_events(execution_id,event_id) VALUES('x','theirs')")
		forget := func(before time.Time, want int) {
			e.Helper()
			if n, err := e.st.ForgetEvents(e.ctx, before); n != want || err != nil {
				e.Errorf("forgot %d, %v; want %d", n, err, want)
			}
		}
		hourAgo := time.Now().Add(-time.Hour)
		forget(hourAgo, 1) // met for the first time
		forget(hourAgo, 0)
		for _, event := range []string{"ours", "theirs"} {
			if known, err := e.IsProcessed(e.ctx, "x", event); err != nil || !known {
				e.Errorf("%s: %t, %v; want it known", event, known, err)
			}
		}
		forget(old(), 2)
		forget(old(), 0)
		if n := e.count("processed_events"); n != 0 {
			e.Errorf("%d events are left", n)
		}
	}},
}
