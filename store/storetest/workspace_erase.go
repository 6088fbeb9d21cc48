package storetest

import (
	"context"
	"errors"
	"time"

	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/workspace"
)

// rowsOf returns how many rows of each table have the name of a workspace.
func (w *rulesEnv) rowsOf(ref workspace.Ref) (counts []int64) {
	w.Helper()
	for _, table := range []string{"workspaces", "events", "documents", "commits", "cursors", "runs"} {
		results, err := w.db.Engine.Query(w.ctx, engine.Linearizable, []engine.Statement{{
			SQL:  "SELECT count(*) AS n FROM quorate_ws_" + table + " WHERE tenant_id=? AND workspace_id=?",
			Args: []engine.Value{engine.Text(ref.Tenant), engine.Text(ref.Workspace)},
		}})
		w.must(err)
		n, _ := results[0].Values[0].Int()
		counts = append(counts, n)
	}
	return counts
}

// populate gives a workspace events, and a row in each other table.
func (w *rulesEnv) populate(ref workspace.Ref, events int) {
	w.Helper()
	list := make([]workspace.Entry, events)
	for i := range list {
		list[i] = entry(workspaceID(i))
	}
	w.transact(ref, func(ctx context.Context, tx *workspace.Tx) {
		w.must(errors.Join(tx.Append(ctx, list...), workspace.Save(tx, "kind", "name", 1)))
	})
	w.save(ref, run("a", "r", 1))
	w.must(w.ws.SaveCursor(w.ctx, ref, "c", 1))
}

func (w *wsEnv) takesLease(ref workspace.Ref, holder string) bool {
	w.Helper()
	acquired, err := w.ws.AcquireLease(w.ctx, ref, "key", holder, time.Hour)
	w.must(err)
	return acquired
}

var wsEraseCases = []workspaceCase{
	{promise: "an erasure removes all rows of a workspace, and no others", run: withRules(func(w *rulesEnv) {
		kept := []workspace.Ref{wsRef("w2"), {Tenant: "t2", Workspace: "w1"}}
		for _, ref := range kept {
			w.populate(ref, 1)
		}
		w.populate(ws1, 1100)
		for range 2 {
			w.must(w.ws.Erase(w.ctx, ws1))
			w.equal("erased", w.rowsOf(ws1), "[0 0 0 0 0 0]")
		}
		for _, ref := range kept {
			w.equal("kept", w.rowsOf(ref), "[1 1 1 2 1 1]")
		}
		w.equal("created again", seqs(w.append(ws1, entry(workspaceID(0)))), "[1]")
	})},
	{promise: "an erasure removes the leases of a workspace, and no others", run: func(w *wsEnv) {
		w.equal("acquired", w.takesLease(ws1, "anna") && w.takesLease(wsRef("w2"), "anna"), true)
		w.must(w.another().Erase(w.ctx, ws1))
		w.equal("erased", w.takesLease(ws1, "ben"), true)
		w.equal("kept", w.takesLease(wsRef("w2"), "ben"), false)
	}},
	{promise: "an erasure ends subscriptions and consumers in all processes, even if the log grows again", run: func(w *wsEnv) {
		for _, again := range [][]workspace.Entry{nil, entries("x", "y", "z")} {
			w.append(ws1, entries("a", "b")...)
			var ends []<-chan error
			for _, ws := range []*workspace.Store{w.ws, w.another()} {
				f := w.follow(ws, ws1, 1)
				w.expect(f, 2, "b")
				w.setPosition(0)
				handled := make(chan struct{}, 1)
				ended := w.consume(ws, func(context.Context, *workspace.Tx, []workspace.Envelope) error {
					select {
					case handled <- struct{}{}:
					default:
					}
					return nil
				})
				for len(handled) == 0 { // the other consumer may have been quicker
					w.awaitPosition(2, ended)
					w.setPosition(0)
				}
				ends = append(ends, f.err, ended)
			}
			w.must(w.ws.Erase(w.ctx, ws1))
			_, err := w.ws.Append(w.ctx, ws1, again...)
			w.must(err)
			for _, ended := range ends {
				w.is(<-ended, workspace.ErrErased)
			}
			w.equal("position", w.document("position"), "")
		}
		w.is(<-w.follow(w.ws, ws1, 4).err, workspace.ErrErased)
		w.expect(w.follow(w.ws, ws1, 0), 1, "x")
		w.awaitPosition(3, w.consume(w.ws, listIDs))
	}},
	{promise: "a subscriber cannot save its position in an erased log", run: withRules(func(w *rulesEnv) {
		w.append(ws1, entries("a", "b")...)
		w.must(w.ws.Erase(w.ctx, ws1))
		w.is(w.ws.SaveCursor(w.ctx, ws1, "c", 2), workspace.ErrErased, engine.ErrNotApplied)
		w.equal("rows", w.rowsOf(ws1), "[0 0 0 0 0 0]")
		w.append(ws1, entry("x"))
		w.is(w.ws.SaveCursor(w.ctx, ws1, "c", 2), workspace.ErrErased)
		for _, seq := range []int64{1, 1, 0} {
			w.must(w.ws.SaveCursor(w.ctx, ws1, "c", seq))
		}
		seq, err := w.ws.Cursor(w.ctx, ws1, "c")
		w.must(err)
		w.equal("cursor in the new log", seq, 1)
	})},
	{promise: "an erasure refuses bad input", run: func(w *wsEnv) {
		w.is(w.ws.Erase(w.ctx, workspace.Ref{Tenant: "t1"}), workspace.ErrInvalid)
		w.transact(ws1, func(ctx context.Context, _ *workspace.Tx) { w.is(w.ws.Erase(ctx, ws1), workspace.ErrNested) })
	}},
	{promise: "an interrupted erasure refuses writes until it is repeated", run: withRules(func(w *rulesEnv) {
		w.populate(ws1, 3)
		tap := &faultyEngine{Engine: w.db.Engine, tb: w.T}
		eraser := w.open(tap)
		tap.play(answerLost, twiceSecond, resultsLost, pass, pass, unavailable)
		err := eraser.Erase(w.ctx, ws1)
		w.is(err, workspace.ErrOutcomeUnknown, workspace.ErrUnavailable)
		w.equal("is not applied", errors.Is(err, engine.ErrNotApplied), false)
		for _, api := range wsAPIs {
			_, err := api.append(w.wsEnv, ws1, entry("late"))
			w.is(err, workspace.ErrErased, engine.ErrNotApplied)
		}
		w.is(w.ws.SaveCursor(w.ctx, ws1, "c", 2), workspace.ErrErased)
		w.is(<-w.follow(w.ws, ws1, 0).err, workspace.ErrErased)
		w.is(<-w.consume(w.ws, listIDs), workspace.ErrErased)
		refs, err := w.ws.Workspaces(w.ctx)
		w.must(err)
		w.equal("still listed", len(refs), 1)
		w.must(eraser.Erase(w.ctx, ws1))
		w.equal("erased", w.rowsOf(ws1), "[0 0 0 0 0 0]")
	})},
	{promise: "late copies of an erasure's requests spare a workspace that was created again", run: withRules(func(w *rulesEnv) {
		w.populate(ws1, 1)
		tap := &faultyEngine{Engine: w.db.Engine, tb: w.T}
		eraser := w.open(tap)
		var copies []*late
		tap.playAlways(func(ctx context.Context, eng engine.Engine, stmts []engine.Statement) ([]engine.Result, error) {
			copies = append(copies, &late{})
			return copies[len(copies)-1].copy(ctx, eng, stmts)
		})
		w.must(eraser.Erase(w.ctx, ws1))
		w.populate(ws1, 1)
		for _, l := range copies {
			w.must(l.arrive(w.ctx, w.db.Engine))
		}
		w.append(ws1, entry("more"))
		w.equal("rows", w.rowsOf(ws1), "[1 2 1 3 1 1]")
	})},
}
