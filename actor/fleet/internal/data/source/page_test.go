package source

import (
	"context"
	"fmt"
	"log/slog"
	"strings"
	"testing"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
	"github.com/quorate/quorate/store/sqlite"
)

// rowCounter counts the reads of the inbox and their rows.
type rowCounter struct {
	engine.Engine
	reads, rows int
}

func (c *rowCounter) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	results, err := c.Engine.Query(ctx, level, stmts)
	for i := range results {
		if stmts[i].Name == "inbox" {
			c.reads++
			c.rows += results[i].Len()
		}
	}
	return results, err
}

func TestPagesAdaptToTheSizeOfEvents(t *testing.T) {
	testkit.Slow(t)
	const large, small = 40, 500
	for name, source := range map[string]func(*testing.T) engine.Source{
		"sqlite":   func(*testing.T) engine.Source { return sqlite.File(":memory:") },
		"postgres": func(t *testing.T) engine.Source { return postgres.Server(postgrestest.Schema(t)) },
	} {
		t.Run(name, func(t *testing.T) {
			var counter rowCounter
			open := source(t)
			s, err := actor.Open(t.Context(), func(ctx context.Context) (_ engine.Engine, err error) {
				counter.Engine, err = open(ctx)
				return &counter, err
			})
			must(t, err)
			t.Cleanup(func() { must(t, s.Close(context.Background())) })
			insert := func(events, size int) {
				var stmts []engine.Statement
				for i := range events {
					event := fmt.Sprintf(`{"id":"%d","data":{"text":"%s"}}`, i, strings.Repeat("x", size))
					stmts = append(stmts, engine.Statement{
						SQL:  `INSERT INTO quorate_inbox(definition_id,execution_id,slot,event) VALUES('order','o',?,?)`,
						Args: []engine.Value{engine.Int(store.Slot("order", "o")), engine.Text(event)},
					})
				}
				_, err := counter.Exec(t.Context(), stmts)
				must(t, err)
			}
			insert(large, 500_000)
			insert(small, 1)
			rows, err := NewProber(New(t.Context(), s), slog.Default()).Inbox(store.InboxQuery{Limit: 1000})
			must(t, err)
			if len(rows) != large+small || counter.rows < len(rows) || counter.rows > 3*len(rows) || counter.reads > 20 {
				t.Errorf("%d events took %d reads of %d rows", len(rows), counter.reads, counter.rows)
			}
		})
	}
}
