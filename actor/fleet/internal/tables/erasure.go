package tables

import (
	"context"
	"fmt"
	"strings"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/internal/sql/facts"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// Erasure is what an erasure reads of all tables, at the pace of its DB. None of it depends on valid JSON.
type Erasure struct{ DB cleanup.DB }

const (
	// ErasurePage is how many rows a request returns.
	ErasurePage = 1000
	// IDsAtOnce is how many ids a statement has.
	IDsAtOnce = 256
)

func (t Erasure) dialect() engine.Dialect { return t.DB.Engine.Traits().Dialect }

// forIDs returns the statements of a text whose rows are an id, behind the values in front.
func (t Erasure) forIDs(text *plan.Text, ids []string, front ...engine.Value) []engine.Statement {
	traits, rows := t.DB.Engine.Traits(), plan.Rows{Text: text}
	traits.RowsPerStatement = max(traits.RowsPerStatement, IDsAtOnce)
	for _, id := range ids {
		rows.Args = append(append(rows.Args, front...), engine.Text(id))
	}
	return rows.Emit(nil, &traits)
}

func (t Erasure) rowsFor(ctx context.Context, text *plan.Text, ids []string) ([]query.Row, error) {
	return t.DB.AllRows(ctx, t.forIDs(text, ids)...)
}

// owners are the tables with an index by id whose rows may be there without an execution.
var owners = []struct{ table, id, where string }{
	{"executions", "id", "true"}, {"quorate_inbox", "execution_id", lasting}, {"quorate_replies", "execution_id", "true"},
	{"quorate_received", "execution_id", "true"}, {"quorate_streams", "execution_id", "true"}, {"trace", "execution_id", "true"},
	{"quorate_history", "execution_id", "true"}, {"quorate_history", "parent", "parent IS NOT NULL"}, {"quorate_history", "behalf", "behalf IS NOT NULL"},
}

// FindID visits an id for each of those tables that has it.
func (t Erasure) FindID(ctx context.Context, id string, visit func(id string)) error {
	for _, o := range owners {
		rows, err := t.DB.Rows(ctx, "erased ids", fmt.Sprintf(`SELECT %s AS id FROM %s WHERE %s AND %[1]s=? LIMIT 1`, o.id, o.table, o.where), engine.Text(id))
		if err != nil {
			return err
		}
		for _, row := range rows {
			visit(row.Text(0))
		}
	}
	return nil
}

// IDsBetween visits the ids of those tables from one text up to another. Once there are enough, it reads no second page of a table.
func (t Erasure) IDsBetween(ctx context.Context, first, end string, visit func(id string), enough func() bool) error {
	for _, o := range owners {
		sql := fmt.Sprintf(`SELECT %s AS id FROM %s WHERE %s AND %[1]s>=substr(?,2) AND %[1]s<substr(?,2) ORDER BY %[1]s LIMIT %[4]d`,
			query.InByteOrder(t.dialect(), o.id), o.table, o.where, ErasurePage)
		for from := first; ; {
			rows, err := t.DB.Rows(ctx, "erased ids", sql, query.Bound(from), query.Bound(end))
			if err != nil {
				return err
			}
			for _, row := range rows {
				visit(row.Text(0))
			}
			if len(rows) < ErasurePage || enough() {
				break
			}
			from = rows[ErasurePage-1].Text(0) + "\x01"
		}
	}
	return nil
}

// ErasedExecution is what an erasure needs of one.
type ErasedExecution struct {
	ID, Definition, Parent, OnBehalfOf string
	Created                            int64
	Finished, HasChildren              bool
	Chosen, Called                     bool // by a parent, and by a run
	IsRun, IsReusable                  bool // of a workflow, and of a definition with WithReuse
}

const isParent = `name='.parent'`

// has is null unless JSON has a key, or a text that looks like it. It suits what only leads to a further look.
func has(column, key string) string {
	return `CASE WHEN CAST(` + column + ` AS TEXT) LIKE '%"` + key + `"%' THEN 1 END`
}

// oneIf is null unless a condition holds.
func oneIf(condition string) string { return `CASE WHEN ` + condition + ` THEN 1 END` }

func selectErased(d engine.Dialect) *plan.Text {
	return plan.NewText("erased executions", `SELECT id AS id,definition_id AS definition,quorate_created AS created,quorate_list AS list,`+
		`(SELECT l.value FROM quorate_labels l WHERE l.execution_id=CAST(executions.id AS TEXT) AND l.`+isParent+`) AS parent,`+has("data", string(record.RunningChildren))+` AS children,`+
		oneIf(facts.SQLHas(d, "data", "history", record.ChildTokenKey))+` AS chosen,`+
		oneIf(facts.SQLHas(d, "data", "history", record.CallingRunsKey))+` AS called,`+
		sqlBehalf(d, "data", "history")+` AS behalf,`+
		oneIf(facts.SQLIsRun(d, "executions"))+` AS run,`+oneIf(facts.SQLIsReusable(d, "executions"))+` AS reusable FROM executions WHERE id IN ({?})`)
}

// sqlBehalf is the mark of a row, or null. It parses only the rows that have the key's text.
func sqlBehalf(d engine.Dialect, column, field string) string {
	text := `CAST(` + column + ` AS TEXT)`
	hasKey := `(` + text + `,'"` + record.SendersParentKey + `"')>0`
	if d == engine.PostgreSQL {
		return `CASE WHEN strpos` + hasKey + ` THEN quorate_json(quorate_json(` + text + `,'` + field + `'),'` + record.SendersParentKey + `') END`
	}
	return `CASE WHEN instr` + hasKey + ` AND json_valid(` + text + `) THEN json_extract(` + text + `,'$.` + field + `.` + record.SendersParentKey + `') END`
}

// Executions returns those that are stored at some ids.
func (t Erasure) Executions(ctx context.Context, ids []string) ([]ErasedExecution, error) {
	rows, err := t.rowsFor(ctx, selectErased(t.dialect()), ids)
	return each(rows, func(row query.Row) ErasedExecution {
		return ErasedExecution{
			ID: row.Text(0), Definition: row.Text(1), Created: row.Int(2), Finished: store.Status(strings.TrimSuffix(row.Text(3), "+")).Finished(),
			Parent: row.Text(4), OnBehalfOf: row.Text(8),
			HasChildren: !row.At(5).IsNull(), Chosen: !row.At(6).IsNull(), Called: !row.At(7).IsNull(),
			IsRun: !row.At(9).IsNull(), IsReusable: !row.At(10).IsNull(),
		}
	}), err
}

// Link is a child that has begun, as the index of labels has it.
type Link struct{ Child, Parent string }

func (t Erasure) selectLinks(by string, limit int) string {
	return fmt.Sprintf(`SELECT execution_id AS id,value AS parent FROM quorate_labels`+query.NoSortOn(t.dialect())+
		` WHERE `+isParent+` AND %s ORDER BY value,execution_id LIMIT %d`, by, limit)
}

func linkIn(row query.Row) Link { return Link{Child: row.Text(0), Parent: row.Text(1)} }

// LinksBehind returns the first links behind one, whose parents come before a text.
func (t Erasure) LinksBehind(ctx context.Context, after Link, end string, limit int) ([]Link, error) {
	sql := t.selectLinks(`(value,execution_id)>(substr(?,2),substr(?,2)) AND value<substr(?,2)`, limit)
	rows, err := t.DB.Rows(ctx, "erased children", sql, query.Args(query.Bound, after.Parent, after.Child, end)...)
	return each(rows, linkIn), err
}

// LinksOf returns the links of some parents. They are all if they are fewer than limit.
func (t Erasure) LinksOf(ctx context.Context, parents []string, limit int) ([]Link, error) {
	sql := t.selectLinks(`value IN ({?})`, limit)
	if t.dialect() == engine.PostgreSQL {
		sql = fmt.Sprintf(`SELECT l.id,l.parent FROM (VALUES {(?)}) w(id) CROSS JOIN LATERAL (SELECT execution_id AS id,value AS parent FROM quorate_labels`+query.NoSort+
			` WHERE `+isParent+` AND value BETWEEN w.id AND w.id ORDER BY value,execution_id) l LIMIT %d`, limit)
	}
	rows, err := t.rowsFor(ctx, plan.NewText("erased children", sql), parents)
	return each(rows, linkIn), err
}

// ChildRows visits the children that a parent has in rows of their own.
func (t Erasure) ChildRows(ctx context.Context, parent string, visit func(child string)) error {
	sql := fmt.Sprint(`SELECT child_id AS id,place AS place FROM quorate_children WHERE parent_id=? AND place>? ORDER BY place LIMIT `, ErasurePage)
	for after := int64(0); ; {
		rows, err := t.DB.Rows(ctx, "erased children", sql, engine.Text(parent), engine.Int(after))
		for _, row := range rows {
			visit(row.Text(0))
			after = row.Int(1)
		}
		if len(rows) < ErasurePage {
			return err
		}
	}
}

// Written is the ids at which the children of some parents have emitted.
type Written struct {
	IDs []string
	// More tells that some may be missing.
	More bool
}

const maxEntries = 50_000

func selectWritten(by string) string {
	return fmt.Sprintf(`SELECT id AS id,count(*) AS entries FROM (SELECT execution_id AS id FROM quorate_streams WHERE %s ORDER BY parent,execution_id LIMIT %d) s GROUP BY id`, by, maxEntries)
}

func writtenIn(rows []query.Row) Written {
	var entries int64
	for _, row := range rows {
		entries += row.Int(1)
	}
	return Written{IDs: each(rows, firstText), More: entries >= maxEntries}
}

// WrittenByParentsBetween finds those for the parents from one text up to another.
func (t Erasure) WrittenByParentsBetween(ctx context.Context, first, end string) (Written, error) {
	rows, err := t.DB.Rows(ctx, "erased streams", selectWritten(`parent>=substr(?,2) AND parent<substr(?,2)`), query.Bound(first), query.Bound(end))
	return writtenIn(rows), err
}

var (
	written   = plan.NewText("erased streams", selectWritten(`parent IN ({?})`))
	writersOf = plan.NewText("erased streams", `SELECT DISTINCT execution_id AS id,parent AS parent FROM quorate_streams WHERE execution_id IN ({?}) AND entry<>''`)
	repliedTo = plan.NewText("erased ids", `WITH w(id) AS (VALUES {(?)}) SELECT w.id AS id FROM w`+
		` WHERE (SELECT r.call_id FROM quorate_replies r WHERE r.execution_id=w.id LIMIT 1) IS NOT NULL`)
)

// WrittenByParents finds those for some parents.
func (t Erasure) WrittenByParents(ctx context.Context, parents []string) (Written, error) {
	rows, err := t.rowsFor(ctx, written, parents)
	return writtenIn(rows), err
}

// Writers returns who has emitted at some ids. Parent is "" for an execution that is no child.
func (t Erasure) Writers(ctx context.Context, ids []string) ([]Link, error) {
	rows, err := t.rowsFor(ctx, writersOf, ids)
	return each(rows, linkIn), err
}

// WithReplies returns those of some ids that have replies.
func (t Erasure) WithReplies(ctx context.Context, ids []string) ([]string, error) {
	rows, err := t.rowsFor(ctx, repliedTo, ids)
	return each(rows, firstText), err
}
