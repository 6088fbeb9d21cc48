package main

import (
	"context"
	"errors"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/bench/internal/database"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

const definition = "kv"

// source opens an engine with at most pool connections, or with its default for 0.
func source(db *database.Database, pool int) engine.Source {
	return func(ctx context.Context) (engine.Engine, error) { return db.Open(ctx, pool) }
}

// openAsync opens an asynchronous store, and returns a session with its typed calls.
func openAsync(ctx context.Context, db *database.Database, c *config) (*actor.Store, *session, error) {
	st, err := actor.Open(ctx, source(db, 0))
	if err != nil {
		return nil, nil, err
	}
	t := typed{st, actor.RecordsOf[value](st, definition)}
	if c.isIndexed {
		if err := errors.Join(t.records.EnsureUnique(ctx, "name"), t.records.EnsureIndex(ctx, "group")); err != nil {
			return nil, nil, errors.Join(err, t.close())
		}
	}
	if c.isSorted {
		if err := t.records.EnsureIndex(ctx, byRank); err != nil {
			return nil, nil, errors.Join(err, t.close())
		}
	}
	return st, &session{
		load: t.load, swap: t.swap, put: t.put, add: t.add, transfer: t.transfer, list: t.list, loadBy: t.loadBy, where: t.where, sorted: t.sorted,
		queuesUpdates: true, close: t.close,
	}, nil
}

func openTyped(ctx context.Context, srv *server, c *config) (*session, error) {
	_, s, err := openAsync(ctx, srv.database, c)
	return s, err
}

func openUntyped(ctx context.Context, srv *server, c *config) (*session, error) {
	st, s, err := openAsync(ctx, srv.database, c)
	if err != nil {
		return nil, err
	}
	u := untyped{st}
	s.beginLoad, s.beginSwap, s.beginAdd, s.put, s.add = u.beginLoad, u.beginSwap, u.beginAdd, u.put, u.add
	s.needsExecution = true
	s.awaitFutures()
	return s, nil
}

func openTuned(ctx context.Context, srv *server, c *config) (*session, error) {
	srv.database.Tuned = true
	return openUntyped(ctx, srv, c)
}

// openChannel offers only the calls that can go through the mailbox.
func openChannel(ctx context.Context, srv *server, c *config) (*session, error) {
	st, all, err := openAsync(ctx, srv.database, c)
	if err != nil {
		return nil, err
	}
	m := mailing{st}
	s := &session{beginLoad: m.beginLoad, beginSwap: m.beginSwap, needsExecution: true, close: all.close}
	s.awaitFutures()
	return s, nil
}

func openSync(ctx context.Context, srv *server, c *config) (*session, error) {
	pool := 0
	if srv.kind == postgresServer {
		pool = c.pool
	}
	st, err := store.Open(ctx, source(srv.database, pool))
	if err != nil {
		return nil, err
	}
	s := synchronous{st}
	return &session{load: s.load, swap: s.swap, add: s.add, list: s.list, needsExecution: true, close: st.Close}, nil
}
