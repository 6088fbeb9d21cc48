package storetest

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"sync"

	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/workspace"
)

func document(name, value string) workspace.Document {
	return workspace.Document{Name: name, Value: json.RawMessage(value)}
}

// shown returns documents as a text.
func (w *wsEnv) shown(docs []workspace.Document, err error) string {
	w.Helper()
	w.must(err)
	s := ""
	for _, d := range docs {
		s += d.Name + "=" + string(d.Value) + " "
	}
	return s
}

var wsDocumentCases = []workspaceCase{
	{promise: "committed documents are read by name, also during a transaction", run: func(w *wsEnv) {
		get := func(names ...string) string {
			docs, err := w.ws.Get(w.ctx, ws1, "kind", names...)
			w.must(err)
			return fmt.Sprintf("%s", docs)
		}
		w.equal("of a missing workspace", get("a"), "[]")
		w.transact(ws1, func(_ context.Context, tx *workspace.Tx) {
			w.must(errors.Join(workspace.Save(tx, "kind", "a", 1), workspace.Save(tx, "kind", "b", 2), workspace.Save(tx, "other", "c", 3)))
		})
		w.equal("in the order of the names", get("b", "c", "a"), "[{b 2} {a 1}]")
		w.equal("without names", get(), "[]")
		_, err := w.ws.Get(w.ctx, ws1, "kind", "")
		w.is(err, workspace.ErrInvalid)
		if w.db.Again == nil { // a database in memory has one connection
			return
		}
		w.transact(ws1, func(_ context.Context, tx *workspace.Tx) {
			w.must(workspace.Save(tx, "kind", "a", 4))
			w.equal("during a transaction", get("a"), "[{a 1}]")
		})
	}},
	{promise: "a document that was read is the reader's own", run: func(w *wsEnv) {
		w.transact(ws1, func(ctx context.Context, tx *workspace.Tx) {
			w.must(tx.Put("r", document("a", "1")))
			got, err := tx.Get(ctx, "r", "a")
			w.must(err)
			listed, err := tx.List(ctx, "r")
			w.must(err)
			got[0].Value[0], listed[0].Value[0] = '2', '3'
		})
		w.equal("stored", w.shown(w.ws.Documents(w.ctx, ws1, "r")), "a=1 ")
	}},
	{promise: "documents come in the order asked for, without those missing", run: func(w *wsEnv) {
		w.transact(ws1, func(ctx context.Context, tx *workspace.Tx) {
			w.must(tx.Put("r", document("a", `{"z":1, "a":2}`), document("b", "2")))
			w.must(tx.Put("other", document("a", "9")))
		})
		w.transact(ws1, func(ctx context.Context, tx *workspace.Tx) {
			w.must(tx.Put("r", document("c", "3"), document("b", "4"), document("b", "5")))
			w.equal("inside", w.shown(tx.Get(ctx, "r", "c", "nobody", "a", "b")), `c=3 a={"z":1, "a":2} b=5 `)
			w.equal("all inside", w.shown(tx.List(ctx, "r")), `a={"z":1, "a":2} b=5 c=3 `)
		})
		w.transact(ws1, func(ctx context.Context, tx *workspace.Tx) {
			w.equal("after", w.shown(tx.Get(ctx, "r", "b", "a", "c")), `b=5 a={"z":1, "a":2} c=3 `)
			w.equal("of another kind", w.shown(tx.Get(ctx, "nobody", "a")), "")
			w.equal("none", w.shown(tx.Get(ctx, "r")), "")
		})
		w.equal("outside", w.shown(w.ws.Documents(w.ctx, ws1, "r")), `a={"z":1, "a":2} b=5 c=3 `)
		w.equal("elsewhere", w.shown(w.ws.Documents(w.ctx, wsRef("w2"), "r")), "")
	}},
	{promise: "what is deleted is gone, and what is saved later stays", run: func(w *wsEnv) {
		w.transact(ws1, func(ctx context.Context, tx *workspace.Tx) {
			w.must(tx.Put("r", document("a", "1"), document("b", "1"), document("d", "1")))
			w.must(tx.Put("s", document("a", "1"), document("b", "1")))
			w.must(tx.Put("other", document("a", "1")))
		})
		w.transact(ws1, func(ctx context.Context, tx *workspace.Tx) {
			w.must(tx.Put("r", document("c", "2")))
			w.must(tx.Clear("r"))
			w.equal("cleared", w.shown(tx.Get(ctx, "r", "a", "b", "c"))+w.shown(tx.List(ctx, "r")), "")
			w.must(tx.Put("r", document("b", "3"), document("c", "3")))
			w.must(tx.Delete("r", "c", "nobody"))
			w.must(tx.Delete("s", "a"))
			w.equal("saved again", w.shown(tx.Get(ctx, "r", "a", "b", "c")), "b=3 ")
			w.equal("without one", w.shown(tx.List(ctx, "s")), "b=1 ")
		})
		for kind, want := range map[string]string{"r": "b=3 ", "s": "b=1 ", "other": "a=1 "} {
			w.equal("after", w.shown(w.ws.Documents(w.ctx, ws1, kind)), want)
		}
	}},
	{promise: "a value comes back as it was saved, or not at all", run: func(w *wsEnv) {
		w.transact(ws1, func(ctx context.Context, tx *workspace.Tx) {
			w.must(workspace.Save(tx, "position", "billing", int64(1)<<60))
			w.is(workspace.Save(tx, "position", "billing", "\xff"), workspace.ErrInvalid)
			w.is(tx.Put("position", document("billing", "{")), workspace.ErrInvalid)
			w.is(tx.Put("", document("billing", "1")), workspace.ErrInvalid)
		})
		w.transact(ws1, func(ctx context.Context, tx *workspace.Tx) {
			n, found, err := workspace.Load[int64](ctx, tx, "position", "billing")
			w.must(err)
			w.equal("loaded", [2]any{n, found}, [2]any{int64(1) << 60, true})
			_, found, err = workspace.Load[int64](ctx, tx, "position", "shipping")
			w.must(err)
			w.equal("found", found, false)
			_, _, err = workspace.Load[string](ctx, tx, "position", "billing")
			w.equal("loaded as something else", err != nil, true)
		})
	}},
	{promise: "more than a thousand documents are saved and read at once", run: func(w *wsEnv) {
		const n = 1234
		var docs []workspace.Document
		var names []string
		for i := range n {
			docs = append(docs, document(workspaceID(i), fmt.Sprint(i)))
			names = append(names, workspaceID((i*7)%n))
		}
		w.transact(ws1, func(ctx context.Context, tx *workspace.Tx) { w.must(tx.Put("r", docs...)) })
		w.transact(ws1, func(ctx context.Context, tx *workspace.Tx) {
			got, err := tx.Get(ctx, "r", names...)
			w.must(err)
			w.equal("number", len(got), n)
			for i, d := range got {
				if d.Name != names[i] || string(d.Value) != fmt.Sprint((i*7)%n) {
					w.Fatalf("document %d is %s=%s", i, d.Name, d.Value)
				}
			}
		})
	}},
	{promise: "tables of the application's own change together with the log", run: func(w *wsEnv) {
		w.totals()
		add := func(ctx context.Context, tx *workspace.Tx, id string) error {
			w.must(tx.Append(ctx, entry(id)))
			return tx.Exec(sqlAddTotal)
		}
		w.transact(ws1, func(ctx context.Context, tx *workspace.Tx) { w.must(add(ctx, tx, "a")) })
		w.is(w.ws.Transact(w.ctx, ws1, func(ctx context.Context, tx *workspace.Tx) error {
			w.must(add(ctx, tx, "b"))
			return errOwn
		}), errOwn)
		w.transact(ws1, func(ctx context.Context, tx *workspace.Tx) {
			results, err := tx.Query(ctx, sqlTotal)
			w.must(err)
			w.equal("inside", results[0].Values, []engine.Value{engine.Int(1)})
		})
		err := w.ws.Transact(w.ctx, ws1, func(ctx context.Context, tx *workspace.Tx) error {
			w.must(add(ctx, tx, "c"))
			return tx.Exec(engine.Statement{SQL: "UPDATE storetest_totals SET n=NULL"})
		})
		w.is(err, engine.ErrNotApplied)
		w.equal("after a refused statement", w.total(), 1)
		w.equal("log", w.dense(ws1), "[a]")
	}},
	{promise: "a cursor only moves forward, by its name and workspace", run: func(w *wsEnv) {
		cursor := func(ref workspace.Ref, name string) int64 {
			seq, err := w.ws.Cursor(w.ctx, ref, name)
			w.must(err)
			return seq
		}
		w.equal("at first", cursor(ws1, "c"), 0)
		for _, seq := range []int64{5, 3, 5, 0} {
			w.must(w.ws.SaveCursor(w.ctx, ws1, "c", seq))
			w.equal("saved", cursor(ws1, "c"), 5)
		}
		w.equal("another name", cursor(ws1, "d"), 0)
		w.equal("another workspace", cursor(wsRef("w2"), "c"), 0)
		w.is(w.ws.SaveCursor(w.ctx, ws1, "c", -1), workspace.ErrInvalid)
		other := w.another()
		var wg sync.WaitGroup
		for i := range 8 {
			ws := w.ws
			if i%2 == 1 {
				ws = other
			}
			wg.Go(func() {
				if err := ws.SaveCursor(w.ctx, ws1, "c", int64(10+(i*5)%8)); err != nil {
					w.Error(err)
				}
			})
		}
		wg.Wait()
		w.equal("the furthest", cursor(ws1, "c"), 17)
	}},
}

// A table of the application's own, with one row.
var (
	sqlAddTotal = engine.Statement{SQL: "UPDATE storetest_totals SET n=n+1"}
	sqlTotal    = engine.Statement{SQL: "SELECT n AS n FROM storetest_totals"}
)

// totals creates the table.
func (w *wsEnv) totals() {
	w.Helper()
	w.must(w.db.Engine.Define(w.ctx, []string{"DROP TABLE IF EXISTS storetest_totals", "CREATE TABLE storetest_totals(n BIGINT NOT NULL)"}))
	_, err := w.db.Engine.Exec(w.ctx, []engine.Statement{{SQL: "INSERT INTO storetest_totals(n) VALUES(0)"}})
	w.must(err)
}

// total returns the number in the table.
func (w *wsEnv) total() int64 {
	w.Helper()
	results, err := w.db.Engine.Query(w.ctx, engine.Linearizable, []engine.Statement{sqlTotal})
	w.must(err)
	n, _ := results[0].Row(0)[0].Int()
	return n
}
