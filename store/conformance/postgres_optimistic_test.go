package conformance

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

// Whatever undoes an optimistic batch, only the commit that caused it fails, and all else happens once.
func TestPostgresOptimisticBatchFallsBack(t *testing.T) {
	eng := openPostgres(t, postgrestest.Schema(t), postgres.WithSharedTransactions())
	defer eng.Close()
	if err := eng.Define(t.Context(), []string{"CREATE TABLE app(id text)"}); err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]struct {
		meanwhile string
		loser     string
		twice     bool
	}{
		"all win":          {},
		"it arrives twice": {twice: true},
		"id is taken":      {meanwhile: "INSERT INTO executions(id,definition_id,version,data) VALUES('3','d',1,'{}')", loser: "3"},
		"version moved":    {meanwhile: "UPDATE executions SET version=2 WHERE id='0'", loser: "0"},
		"event is gone":    {meanwhile: "DELETE FROM quorate_inbox WHERE execution_id='1'", loser: "1"},
		"number is reused": {meanwhile: "UPDATE quorate_inbox SET event='{}' WHERE execution_id='2'", loser: "2"},
	} {
		t.Run(name, func(t *testing.T) {
			check := func(_ any, err error) {
				t.Helper()
				if err != nil {
					t.Fatal(err)
				}
			}
			link := &wire.Wire{Engine: eng}
			st, err := store.New(t.Context(), link)
			check(st, err)
			check(eng.Exec(t.Context(), []engine.Statement{{SQL: "DELETE FROM executions"}, {SQL: "DELETE FROM quorate_inbox"}, {SQL: "DELETE FROM app"}}))
			send := func(definition, id string) *store.Write {
				w, err := st.PrepareSend(store.Send{DefinitionID: definition, ExecutionID: id, Event: store.Event{ID: id}})
				check(w, err)
				return w
			}
			for i := range 4 {
				st.Apply(t.Context(), []*store.Write{send("d", fmt.Sprint(i))}, func(i int, err error) { check(i, err) })
			}
			events, err := st.Inbox(t.Context(), store.InboxQuery{})
			check(events, err)
			writes := []*store.Write{send("beside", "x")}
			for i := range events {
				x := store.NewExecution("d")
				if x.ID = events[i].ExecutionID; i < 2 {
					done, err := st.Save(t.Context(), x)
					check(done, err)
					x = done.Execution()
				}
				commit := &store.Commit{Execution: x, Sends: []store.Send{{DefinitionID: "next", ExecutionID: x.ID, Event: store.Event{ID: "e"}}}}
				commit.Take(&events[i])
				commit.Exec("INSERT INTO app VALUES(?)", x.ID)
				w, err := st.PrepareCommit(commit)
				check(w, err)
				writes = append(writes, w)
			}
			winners := int64(4)
			if c.loser != "" {
				check(eng.Exec(t.Context(), []engine.Statement{{SQL: c.meanwhile}}))
				winners--
			}
			optimistic := 0
			link.OnWrite(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
				if !slices.ContainsFunc(stmts, func(s engine.Statement) bool { return s.Expect > 0 }) {
					return send()
				}
				optimistic++
				if c.twice {
					_, err := send()
					if err != nil {
						return nil, err
					}
				}
				return send()
			})
			st.Apply(t.Context(), writes, func(i int, err error) {
				if loses := i > 0 && writes[i].Key() == c.loser; loses && !errors.Is(err, store.ErrConflict) || !loses && err != nil {
					t.Errorf("write %d: %v", i, err)
				}
			})
			if optimistic != 1 {
				t.Errorf("%d optimistic requests, want 1", optimistic)
			}
			for rows, want := range map[string]int64{
				"app": winners,
				"quorate_inbox WHERE definition_id='next'":                                  winners,
				"quorate_inbox WHERE definition_id='beside'":                                1,
				"quorate_inbox WHERE definition_id='d' AND execution_id<>'" + c.loser + "'": 0,
			} {
				if got := count(t, eng, "SELECT count(*) FROM "+rows); got != want {
					t.Errorf("%s: %d rows, want %d", rows, got, want)
				}
			}
		})
	}
}
