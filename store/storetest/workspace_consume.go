package storetest

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/workspace"
)

type wsHandler = func(ctx context.Context, tx *workspace.Tx, events []workspace.Envelope) error

// consume runs the consumer "c" of ws1 until the case ends, and returns a channel for what ends it earlier.
func (w *wsEnv) consume(ws *workspace.Store, handle wsHandler) <-chan error {
	ctx, cancel := context.WithCancel(w.ctx)
	ended := make(chan error, 1)
	var wg sync.WaitGroup
	wg.Go(func() { ended <- ws.Consume(ctx, ws1, "c", handle) })
	w.Cleanup(func() { cancel(); wg.Wait() })
	return ended
}

// listIDs adds the ids of events to a document.
func listIDs(ctx context.Context, tx *workspace.Tx, events []workspace.Envelope) error {
	list, _, err := workspace.Load[string](ctx, tx, "list", "c")
	if err != nil {
		return err
	}
	return workspace.Save(tx, "list", "c", list+strings.Join(eventIDs(events), ""))
}

// document returns the JSON of the document of ws1 that has the name "c", or nothing.
func (w *wsEnv) document(kind string) string {
	w.Helper()
	docs, err := w.ws.Get(w.ctx, ws1, kind, "c")
	w.must(err)
	if len(docs) == 0 {
		return ""
	}
	return string(docs[0].Value)
}

// awaitPosition waits until the consumer is at a position.
func (w *wsEnv) awaitPosition(seq int, ended <-chan error) {
	w.Helper()
	for w.document("position") != fmt.Sprint(seq) {
		select {
		case err := <-ended:
			w.Fatalf("the consumer has ended before %d: %v", seq, err)
		case <-time.After(5 * time.Millisecond):
		}
	}
}

func (w *wsEnv) setPosition(value any) {
	w.Helper()
	w.transact(ws1, func(_ context.Context, tx *workspace.Tx) { w.must(workspace.Save(tx, "position", "c", value)) })
}

var wsConsumeCases = []workspaceCase{
	{promise: "consumers in two processes handle each event once and in order", run: func(w *wsEnv) {
		ended := w.consume(w.ws, listIDs)
		other := w.consume(w.another(), listIDs)
		const n = 30
		for i := range n {
			_, err := w.ws.Append(w.ctx, ws1, entry(workspaceID(i)))
			w.must(err)
		}
		w.awaitPosition(n, ended)
		w.equal("listed", w.document("list"), `"`+strings.Join(w.dense(ws1), "")+`"`)
		w.equal("ended", len(other), 0)
	}},
	{promise: "a consumer continues at its stored position, and starts again when that is deleted", run: func(w *wsEnv) {
		w.append(ws1, entries("a", "b", "c")...)
		w.setPosition(1)
		ended := w.consume(w.another(), listIDs)
		w.awaitPosition(3, ended)
		w.equal("listed", w.document("list"), `"bc"`)
		w.transact(ws1, func(_ context.Context, tx *workspace.Tx) {
			w.must(errors.Join(tx.Delete("position", "c"), tx.Clear("list")))
		})
		w.awaitPosition(3, ended)
		w.equal("listed again", w.document("list"), `"abc"`)
	}},
	{promise: "a handler's writes are committed with the position, or not at all", run: func(w *wsEnv) {
		w.must(w.db.Engine.Define(w.ctx, []string{"CREATE TABLE IF NOT EXISTS storetest(id TEXT)"}))
		w.append(ws1, entries("a", "b")...)
		// Its own error ends a consumer, even if that looks like an outage.
		failure := fmt.Errorf("the mail server: %w", workspace.ErrUnavailable)
		err := w.ws.Consume(w.ctx, ws1, "c", func(ctx context.Context, tx *workspace.Tx, events []workspace.Envelope) error {
			id := events[0].ID
			w.must(tx.Exec(engine.Statement{SQL: "INSERT INTO storetest(id) VALUES(?)", Args: []engine.Value{engine.Text(id)}}))
			w.must(tx.Append(ctx, entry(id+"+")))
			if id == "b" {
				return failure
			}
			return nil
		})
		w.equal("is the handler's error", err == failure, true)
		w.equal("position", w.document("position"), 1)
		w.equal("log", w.dense(ws1), "[a b a+]")
		results, err := w.db.Engine.Query(w.ctx, engine.Linearizable, []engine.Statement{{SQL: "SELECT id AS id FROM storetest"}})
		w.must(err)
		w.equal("rows", results[0].Len(), 1)
	}},
	{promise: "a statement that the database refuses ends a consumer", run: func(w *wsEnv) {
		w.append(ws1, entry("a"))
		err := w.ws.Consume(w.ctx, ws1, "c", func(_ context.Context, tx *workspace.Tx, _ []workspace.Envelope) error {
			return tx.Exec(engine.Statement{SQL: "INSERT INTO missing_table VALUES(1)"})
		})
		if _, ok := errors.AsType[*engine.StatementError](err); !ok {
			w.Errorf("got %v, want a refusal", err)
		}
		w.equal("position", w.document("position"), "")
	}},
	{promise: "appends do not wait for a handler, and do not make it run again", run: func(w *wsEnv) {
		w.append(ws1, entry("a"))
		var calls atomic.Int64
		producer := w.another()
		ended := w.consume(w.ws, func(_ context.Context, _ *workspace.Tx, events []workspace.Envelope) (err error) {
			calls.Add(1)
			if events[0].ID == "a" {
				_, err = producer.Append(w.ctx, ws1, entry("b"))
			}
			return err
		})
		w.awaitPosition(2, ended)
		w.equal("calls", calls.Load(), 2)
	}},
	{promise: "a consumer that loses twice holds back transactions, but not appends", run: func(w *wsEnv) {
		w.append(ws1, entry("a"))
		other, calls := w.another(), 0
		compete := func(ctx context.Context) error {
			return other.Transact(ctx, ws1, func(_ context.Context, tx *workspace.Tx) error { return workspace.Save(tx, "other", "c", calls) })
		}
		ended := w.consume(w.ws, func(context.Context, *workspace.Tx, []workspace.Envelope) error {
			calls++
			if calls <= 2 {
				return compete(w.ctx)
			}
			if calls > 3 {
				return nil
			}
			short, cancel := context.WithTimeout(w.ctx, 50*time.Millisecond)
			defer cancel()
			if compete(short) == nil {
				return errors.New("a transaction has ignored the hold")
			}
			_, err := other.Append(w.ctx, ws1, entry("b"))
			return err
		})
		w.awaitPosition(2, ended)
		w.equal("the last competitor", w.document("other"), 2)
	}},
	{promise: "a consumer's pages have up to 4 MiB, or one event", run: func(w *wsEnv) {
		for i, kib := range []int{0, 0, 2500, 2500, 4200, 0} {
			w.append(ws1, workspace.Entry{ID: workspaceID(i), Event: []byte(`{"type":"blob","data":"` + strings.Repeat("x", kib<<10) + `"}`)})
		}
		ended := w.consume(w.ws, func(_ context.Context, _ *workspace.Tx, events []workspace.Envelope) error {
			bytes := 0
			for _, e := range events {
				bytes += len(e.Event)
			}
			if len(events) > 1 && bytes > 4<<20 {
				return fmt.Errorf("a page has the events %v", seqs(events))
			}
			return nil
		})
		w.awaitPosition(6, ended)
	}},
	{promise: "a consumer refuses bad input and a position outside the log, and ends with the store", run: func(w *wsEnv) {
		w.is(w.ws.Consume(w.ctx, workspace.Ref{}, "c", listIDs), workspace.ErrInvalid)
		w.is(w.ws.Consume(w.ctx, ws1, "", listIDs), workspace.ErrInvalid)
		w.is(w.ws.Consume(w.ctx, ws1, "c", nil), workspace.ErrInvalid)
		w.transact(ws1, func(ctx context.Context, _ *workspace.Tx) {
			w.is(w.ws.Consume(ctx, ws1, "c", listIDs), workspace.ErrNested)
		})
		w.append(ws1, entry("a"))
		for _, position := range []any{-1, 2, "one", 0.5} {
			w.setPosition(position)
			w.is(w.ws.Consume(w.ctx, ws1, "c", listIDs), workspace.ErrInvalid)
		}
		w.setPosition(0)
		ended := w.consume(w.ws, listIDs)
		w.awaitPosition(1, ended)
		w.must(w.ws.Close())
		w.is(<-ended, workspace.ErrClosed)
	}},
}
