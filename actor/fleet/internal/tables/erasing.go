package tables

import (
	"context"
	"fmt"
	"slices"

	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// quorate_erasing has a note for each descendant that an unfinished erasure has found, under the text of its target.

var (
	insertNotes = plan.NewText("erasing", `INSERT INTO quorate_erasing(target,chosen,execution_id) VALUES {(?,?,?)} ON CONFLICT DO NOTHING`)
	deleteNotes = [...]*plan.Text{
		engine.SQLite: plan.NewText("erasing", `DELETE FROM quorate_erasing WHERE (target,execution_id) IN (SELECT * FROM (VALUES {(?,?)}))`),
		engine.PostgreSQL: plan.NewText("erasing", `WITH w(target,id) AS (VALUES {(?,?)}) DELETE FROM quorate_erasing WHERE ctid=ANY(ARRAY(`+
			`SELECT (SELECT n.ctid FROM quorate_erasing n WHERE n.target=w.target AND n.execution_id=w.id) FROM w))`),
	}
)

// Notes visits those of a target.
func (t Erasure) Notes(ctx context.Context, target string, visit func(id string, chosen bool)) error {
	sql := fmt.Sprint(`SELECT execution_id AS id,chosen AS chosen FROM quorate_erasing WHERE target=? AND execution_id>substr(?,2) ORDER BY execution_id LIMIT `, ErasurePage)
	for after := ""; ; {
		rows, err := t.DB.Rows(ctx, "unfinished erasure", sql, engine.Text(target), query.Bound(after))
		for _, row := range rows {
			after = row.Text(0)
			visit(after, row.Int(1) == 1)
		}
		if len(rows) < ErasurePage {
			return err
		}
	}
}

// AddNotes adds those that are missing. chosen tells that parents have chosen the ids.
func (t Erasure) AddNotes(ctx context.Context, target string, ids []string, chosen bool) error {
	flag := engine.Int(0)
	if chosen {
		flag = engine.Int(1)
	}
	return t.execForIDs(ctx, insertNotes, ids, engine.Text(target), flag)
}

// DropNotes removes some.
func (t Erasure) DropNotes(ctx context.Context, target string, ids []string) error {
	return t.execForIDs(ctx, deleteNotes[t.dialect()], ids, engine.Text(target))
}

func (t Erasure) execForIDs(ctx context.Context, text *plan.Text, ids []string, front ...engine.Value) error {
	for some := range slices.Chunk(ids, ErasurePage) {
		if _, err := t.DB.Exec(ctx, t.forIDs(text, some, front...)); err != nil {
			return err
		}
	}
	return nil
}
