package main

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// bareService is the SQL of the mode bare.
type bareService struct{ eng engine.Engine }

var errLostSwap = errors.New("a commit lost its compare-and-swap")

func (s bareService) create(ctx context.Context, e *store.Execution) error {
	return s.createAll(ctx, []*store.Execution{e}, 1)
}

func (s bareService) createAll(ctx context.Context, execs []*store.Execution, perRequest int) error {
	var inserts []engine.Statement
	for _, e := range execs {
		e.Version = 1
		data, err := e.MarshalJSON()
		if err != nil {
			return err
		}
		inserts = append(inserts, engine.Statement{
			SQL:  `INSERT INTO executions(id,definition_id,data,version) VALUES(?,?,?,1)`,
			Args: []engine.Value{engine.Text(e.ID), engine.Text(e.DefinitionID), engine.Text(string(data))},
		})
	}
	for batch := range slices.Chunk(inserts, perRequest) {
		if _, err := s.eng.Exec(ctx, batch); err != nil {
			return err
		}
	}
	return nil
}

// withoutProof makes a query use rqlite's own level linearizable, as a client without Quorate would.
func withoutProof(ctx context.Context) context.Context { return enginectx.Poll.Mark(ctx) }

func (s bareService) read(ctx context.Context, id string) (*store.Execution, error) {
	results, err := s.eng.Query(withoutProof(ctx), engine.Linearizable, []engine.Statement{{
		SQL:  `SELECT data FROM executions WHERE id=?`,
		Args: []engine.Value{engine.Text(id)},
	}})
	if err != nil {
		return nil, err
	}
	if results[0].Len() != 1 {
		return nil, fmt.Errorf("execution %s is missing", id)
	}
	data, _ := results[0].Row(0)[0].Text()
	e := new(store.Execution)
	return e, e.UnmarshalJSON([]byte(data))
}

func (s bareService) commit(ctx context.Context, e *store.Execution) error {
	e.ProcessedEvents++
	e.Version++
	data, err := e.MarshalJSON()
	if err != nil {
		return err
	}
	results, err := s.eng.Exec(ctx, []engine.Statement{{
		SQL:  `UPDATE executions SET data=?,version=version+1 WHERE id=? AND version=?`,
		Args: []engine.Value{engine.Text(string(data)), engine.Text(e.ID), engine.Int(e.Version - 1)},
	}})
	if err == nil && results[0].RowsAffected != 1 {
		return errLostSwap
	}
	return err
}

// set takes one request and cannot conflict. The old version equals the new number of changes.
func (s bareService) set(ctx context.Context, id, field, value string) error {
	_, err := s.eng.Exec(ctx, []engine.Statement{{
		SQL:  `UPDATE executions SET data=json_set(data,?,?,'$.version',version+1,'$.processed_events',version),version=version+1 WHERE id=?`,
		Args: []engine.Value{engine.Text("$.context." + field), engine.Text(value), engine.Text(id)},
	}})
	return err
}

// modify retries after a conflict, with the same pauses as the synchronous store.
func (s bareService) modify(ctx context.Context, id, field, value string) error {
	pauses := retry.Pauses()
	for {
		e, err := s.read(ctx, id)
		if err != nil {
			return err
		}
		if err := e.Context.Set(field, value); err != nil {
			return err
		}
		if err := s.commit(ctx, e); !errors.Is(err, errLostSwap) {
			return err
		}
		if !retry.Sleep(ctx, pauses.NextBackOff()) {
			return ctx.Err()
		}
	}
}
