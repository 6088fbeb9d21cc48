package erasure

import (
	"context"
	"fmt"
	"slices"

	"github.com/quorate/quorate/internal/plan"
	"github.com/quorate/quorate/internal/query"
	"github.com/quorate/quorate/store/engine"
)

var (
	insertNotes = plan.NewText("erasing", `INSERT INTO quorate_erasing(target,execution_id) VALUES {(?,?)} ON CONFLICT DO NOTHING`)
	deleteNotes = [...]*plan.Text{
		engine.SQLite: plan.NewText("erasing", `DELETE FROM quorate_erasing WHERE (target,execution_id) IN (SELECT * FROM (VALUES {(?,?)}))`),
		engine.PostgreSQL: plan.NewText("erasing", `WITH w(target,id) AS (VALUES {(?,?)}) DELETE FROM quorate_erasing n USING w`+
			` WHERE n.target=w.target AND n.execution_id=ANY(ARRAY[w.id])`),
	}
)

// readNotes returns the descendants that an earlier call has left.
func (e *Erasure) readNotes(ctx context.Context) (map[string]bool, error) {
	noted := make(map[string]bool)
	for after := ""; ; {
		rows, err := e.query(ctx, engine.Statement{
			Name: "unfinished erasure", Args: []engine.Value{e.Target.key(), query.Bound(after)},
			SQL: fmt.Sprintf(`SELECT execution_id AS id FROM quorate_erasing WHERE target=? AND execution_id>substr(?,2) ORDER BY execution_id LIMIT %d`, page),
		})
		for _, row := range rows {
			after = row.Text(0)
			noted[after] = false
		}
		if len(rows) < page {
			return noted, err
		}
	}
}

func (e *Erasure) writeNotes(ctx context.Context, ids []string) error {
	for _, id := range ids {
		e.noted[id] = false
	}
	return e.execForIDs(ctx, insertNotes, ids)
}

func (e *Erasure) dropNotes(ctx context.Context, ids []string) error {
	for _, id := range ids {
		delete(e.noted, id)
	}
	return e.execForIDs(ctx, deleteNotes[e.dialect()], slices.DeleteFunc(ids, e.Target.covers))
}

func (e *Erasure) execForIDs(ctx context.Context, t *plan.Text, ids []string) error {
	for some := range slices.Chunk(ids, page) {
		if _, err := e.db.Exec(ctx, e.forIDs(t, some, e.Target.key())); err != nil {
			return err
		}
	}
	return nil
}
