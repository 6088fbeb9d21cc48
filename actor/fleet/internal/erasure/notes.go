package erasure

import (
	"context"
	"fmt"
	"slices"

	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

var (
	insertNotes = plan.NewText("erasing", `INSERT INTO quorate_erasing(target,chosen,execution_id) VALUES {(?,?,?)} ON CONFLICT DO NOTHING`)
	deleteNotes = [...]*plan.Text{
		engine.SQLite: plan.NewText("erasing", `DELETE FROM quorate_erasing WHERE (target,execution_id) IN (SELECT * FROM (VALUES {(?,?)}))`),
		engine.PostgreSQL: plan.NewText("erasing", `WITH w(target,id) AS (VALUES {(?,?)}) DELETE FROM quorate_erasing n USING w`+
			` WHERE n.target=w.target AND n.execution_id=ANY(ARRAY[w.id])`),
	}
)

// note is a descendant that was found.
type note struct {
	chosen  bool // see victim
	removed bool // by this call
}

// readNotes returns the descendants that an earlier call has left.
func (e *Erasure) readNotes(ctx context.Context) (map[string]*note, error) {
	noted := make(map[string]*note)
	sql := fmt.Sprint(`SELECT execution_id AS id,chosen AS chosen FROM quorate_erasing WHERE target=? AND execution_id>substr(?,2) ORDER BY execution_id LIMIT `, page)
	for after := ""; ; {
		rows, err := e.db.Rows(ctx, "unfinished erasure", sql, e.Target.key(), query.Bound(after))
		for _, row := range rows {
			after = row.Text(0)
			noted[after] = &note{chosen: row.Int(1) == 1}
		}
		if len(rows) < page {
			return noted, err
		}
	}
}

func (e *Erasure) writeNotes(ctx context.Context, found []*victim) error {
	var spawned, chosen []string
	for _, v := range found {
		e.noted[v.id] = &note{chosen: v.chosen}
		if v.chosen {
			chosen = append(chosen, v.id)
		} else {
			spawned = append(spawned, v.id)
		}
	}
	if err := e.execForIDs(ctx, insertNotes, spawned, e.Target.key(), engine.Int(0)); err != nil {
		return err
	}
	return e.execForIDs(ctx, insertNotes, chosen, e.Target.key(), engine.Int(1))
}

func (e *Erasure) dropNotes(ctx context.Context, ids []string) error {
	for _, id := range ids {
		delete(e.noted, id)
	}
	return e.execForIDs(ctx, deleteNotes[e.dialect()], slices.DeleteFunc(ids, e.Target.covers), e.Target.key())
}

func (e *Erasure) execForIDs(ctx context.Context, t *plan.Text, ids []string, front ...engine.Value) error {
	for some := range slices.Chunk(ids, page) {
		if _, err := e.db.Exec(ctx, e.forIDs(t, some, front...)); err != nil {
			return err
		}
	}
	return nil
}
