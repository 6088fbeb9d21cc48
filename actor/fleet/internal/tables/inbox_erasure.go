package tables

import (
	"context"
	"fmt"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/internal/sql/facts"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// ErasedEvent is what an erasure needs of one.
type ErasedEvent struct {
	cleanup.Event
	Definition, Parent, OnBehalfOf string
	Parked, IsWake                 bool
	Chosen, Called                 bool // by that parent, and by a run
}

func selectEvents(d engine.Dialect) string {
	return `SELECT seq AS seq,execution_id AS id,definition_id AS definition,` + sqlParent(d) + ` AS parent,parked AS parked,` +
		`CASE WHEN due=1 AND substr(CAST(event AS TEXT),1,80) LIKE '%"kind":"` + record.WakeKind + `"%' THEN 1 END AS wake,` +
		`CASE WHEN substr(CAST(event AS TEXT),8,32)<>CAST(execution_id AS TEXT) THEN 1 END AS chosen,` + // Spawn takes the start's id, which the store writes first
		oneIf(facts.SQLHas(d, "event", "meta", record.CallingRunKey)) + ` AS called,` +
		sqlBehalf(d, "event", "meta") + ` AS behalf FROM quorate_inbox` + query.NoSortOn(d) + ` WHERE `
}

// sqlParent is [record.ParentIn] for a row of the inbox: the parent's id, or null.
func sqlParent(d engine.Dialect) string {
	const mark = `(event,'"` + record.ParentMeta + `":')>0`
	if d == engine.PostgreSQL {
		return `CASE WHEN strpos` + mark + ` THEN CASE WHEN quorate_json(event,'kind')='` + record.StartKind + `'` +
			` THEN quorate_json(quorate_json(quorate_json(event,'meta'),'` + record.ParentMeta + `'),'ID') END END`
	}
	const text = `CAST(event AS TEXT)`
	return `CASE WHEN instr` + mark + ` AND json_valid(` + text + `) THEN CASE WHEN json_extract(` + text + `,'$.kind')='` + record.StartKind + `'` +
		` THEN json_extract(` + text + `,'$.meta.` + record.ParentMeta + `.ID') END END`
}

func erasedEventIn(row query.Row) ErasedEvent {
	return ErasedEvent{
		Event:      cleanup.Event{Seq: row.Int(0), ID: row.Text(1)},
		Definition: row.Text(2),
		Parent:     row.Text(3),
		OnBehalfOf: row.Text(8),
		Parked:     row.Int(4) == 1,
		IsWake:     !row.At(5).IsNull(),
		Chosen:     !row.At(6).IsNull(),
		Called:     !row.At(7).IsNull(),
	}
}

// LastingEvents returns the events of some executions that are parked, delayed or urgent.
func (t Erasure) LastingEvents(ctx context.Context, ids []string) ([]ErasedEvent, error) {
	rows, err := t.rowsFor(ctx, plan.NewText("erased events", selectEvents(t.dialect())+lasting+` AND execution_id IN ({?})`), ids)
	return each(rows, erasedEventIn), err
}

// ScanInbox visits the events that are due or parked, in the order in which an event goes from one kind to the
// next. No index has the plain ones by execution, nor any by the parent that it names.
func (t Erasure) ScanInbox(ctx context.Context, visit func(ErasedEvent)) error {
	const next = `SELECT definition_id AS definition FROM quorate_inbox WHERE ` + plain + ` AND definition_id>substr(?,2) ORDER BY definition_id,seq LIMIT 1`
	for definition := ""; ; {
		rows, err := t.DB.Rows(ctx, "erased events", next, query.Bound(definition))
		if err != nil {
			return err
		} else if len(rows) == 0 || rows[0].Text(0) <= definition {
			break
		}
		definition = rows[0].Text(0)
		if err := t.scan(ctx, plain+` AND `+plan.BehindInDefinition(t.dialect(), "substr(?2,2)", "?1")+` ORDER BY definition_id,seq`, visit, query.Bound(definition)); err != nil {
			return err
		}
	}
	behind := `due=?2 AND seq>?1`
	if t.dialect() == engine.PostgreSQL {
		behind = `(due,seq)>(?2,?1) AND due<=?2`
	}
	for _, due := range []int64{1, 2} { // urgent, and then delegated
		if err := t.scan(ctx, `due>0 AND parked=0 AND `+behind+` ORDER BY due,seq`, visit, engine.Int(due)); err != nil {
			return err
		}
	}
	return t.scan(ctx, `parked=1 AND seq>?1 ORDER BY seq`, visit)
}

// scan visits the rows behind the number ?1, page by page.
func (t Erasure) scan(ctx context.Context, where string, visit func(ErasedEvent), args ...engine.Value) error {
	sql := fmt.Sprint(selectEvents(t.dialect()), where, ` LIMIT `, ErasurePage)
	for after := int64(0); ; {
		rows, err := t.DB.Rows(ctx, "erased events", sql, append([]engine.Value{engine.Int(after)}, args...)...)
		for _, values := range rows {
			visit(erasedEventIn(values))
			after = values.Int(0)
		}
		if len(rows) < ErasurePage {
			return err
		}
	}
}
