package erasure

import (
	"context"
	"fmt"
	"strings"

	"github.com/quorate/quorate/actor/fleet/internal/data/lookup"
	"github.com/quorate/quorate/internal/format/record"
	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

const plain, lasting = inboxrow.SQLPlain, inboxrow.SQLLasting

// page is how many rows a request returns.
const page = 1000

func (e *Erasure) dialect() engine.Dialect { return e.db.Engine.Traits().Dialect }

// forIDs returns the statements of a text whose rows are an id, behind the values in front.
func (e *Erasure) forIDs(t *plan.Text, ids []string, front ...engine.Value) []engine.Statement {
	traits, rows := e.db.Engine.Traits(), plan.Rows{Text: t}
	traits.RowsPerStatement = max(traits.RowsPerStatement, idsAtOnce)
	for _, id := range ids {
		rows.Args = append(append(rows.Args, front...), engine.Text(id))
	}
	return rows.Emit(nil, &traits)
}

// owners are the tables with an index by id whose rows may be there without an execution.
var owners = []struct{ table, id, where string }{
	{"executions", "id", "true"}, {"quorate_inbox", "execution_id", lasting}, {"quorate_replies", "execution_id", "true"},
	{"quorate_received", "execution_id", "true"}, {"quorate_streams", "execution_id", "true"}, {"trace", "execution_id", "true"},
}

// listCovered adds the ids that the target covers, and then the children of such ids.
func (s *survey) listCovered(ctx context.Context) error {
	for _, o := range owners {
		id := o.id
		if s.Target.Prefix {
			id = query.InByteOrder(s.dialect(), id)
		}
		for from, more := s.Target.Text, true; more; {
			stmt := engine.Statement{Name: "erased ids", SQL: fmt.Sprintf(`SELECT %s AS id FROM %s WHERE %s AND %s=? LIMIT 1`, id, o.table, o.where, id), Args: []engine.Value{engine.Text(from)}}
			if s.Target.Prefix {
				stmt.SQL = fmt.Sprintf(`SELECT %s AS id FROM %s WHERE %s AND %[1]s>=substr(?,2) AND %[1]s<substr(?,2) ORDER BY %[1]s LIMIT %[4]d`, id, o.table, o.where, page)
				stmt.Args = []engine.Value{query.Bound(from), query.Bound(s.Target.end())}
			}
			rows, err := s.db.AllRows(ctx, stmt)
			if err != nil {
				return err
			}
			for _, row := range rows {
				if id := row.Text(0); s.Target.covers(id) && s.addRoot(id, s.roomForListed()) != nil {
					s.byID[id].listed = true
				}
			}
			more = len(rows) == page && !s.full
			if more {
				from = rows[page-1].Text(0) + "\x01"
			}
		}
	}
	covered := query.Args(query.Bound, s.Target.Text, s.Target.end())
	if err := s.findChildrenBetween(ctx, s.Target.Text, s.Target.end()); err != nil {
		return err
	}
	return s.findWriters(ctx, engine.Statement{Name: "erased streams", SQL: selectWritten(`parent>=substr(?,2) AND parent<substr(?,2)`), Args: covered})
}

const (
	isParent   = `name='.parent'`
	maxEntries = 50_000
)

func selectWritten(by string) string {
	return fmt.Sprintf(`SELECT id AS id,count(*) AS entries FROM (SELECT execution_id AS id FROM quorate_streams WHERE %s ORDER BY parent,execution_id LIMIT %d) s GROUP BY id`, by, maxEntries)
}

var written = plan.NewText("erased streams", selectWritten(`parent IN ({?})`))

// findWriters adds the chosen ids at which children have emitted. Others may have followed them there.
func (s *survey) findWriters(ctx context.Context, stmts ...engine.Statement) error {
	rows, err := s.db.AllRows(ctx, stmts...)
	var entries int64
	for _, row := range rows {
		s.add(row.Text(0)).chosen = true
		entries += row.Int(1)
	}
	s.full = s.full || entries >= maxEntries
	return err
}

// row is what an erasure needs of an execution. It does not depend on its JSON being valid.
type row struct {
	origin
	definition            string
	created               int64
	finished, hasChildren bool
	chosen, called        bool // by a parent, and by a run
	isRun, isReusable     bool // of a workflow, and of a definition with WithReuse
}

// has is null unless JSON has a key, or a text that looks like it.
func has(column, key string) string {
	return `CASE WHEN CAST(` + column + ` AS TEXT) LIKE '%"` + key + `"%' THEN 1 END`
}

func selectRows(d engine.Dialect) *plan.Text {
	return plan.NewText("erased executions", `SELECT id AS id,definition_id AS definition,quorate_created AS created,quorate_list AS list,`+
		`(SELECT l.value FROM quorate_labels l WHERE l.execution_id=CAST(executions.id AS TEXT) AND l.`+isParent+`) AS parent,`+has("data", string(record.RunningChildren))+` AS children,`+
		has("data", record.ParentMarkKey)+` AS chosen,`+has("data", record.CallingRunsKey)+` AS called,`+
		record.SQLBehalfOfExecution(d)+` AS behalf,`+has("data", record.RunHeaderKey)+` AS run,`+has("data", inboxrow.Reusable)+` AS reusable FROM executions WHERE id IN ({?})`)
}

func (e *Erasure) readRows(ctx context.Context, ids []string) (map[string]*row, error) {
	found, err := e.db.AllRows(ctx, e.forIDs(selectRows(e.dialect()), ids)...)
	rows := make(map[string]*row)
	for _, values := range found {
		rows[values.Text(0)] = &row{
			definition: values.Text(1), created: values.Int(2), finished: store.Status(strings.TrimSuffix(values.Text(3), "+")).Finished(),
			origin:      origin{parent: values.Text(4), onBehalfOf: values.Text(8)},
			hasChildren: !values.At(5).IsNull(), chosen: !values.At(6).IsNull(), called: !values.At(7).IsNull(),
			isRun: !values.At(9).IsNull(), isReusable: !values.At(10).IsNull(),
		}
	}
	return rows, err
}

// event is a row of the inbox.
type event struct {
	cleanup.Event
	origin
	definition     string
	parked, wake   bool
	chosen, called bool // by that parent, and by a run
}

func selectEvents(d engine.Dialect) string {
	return `SELECT seq AS seq,execution_id AS id,definition_id AS definition,` + record.SQLParent(d) + ` AS parent,parked AS parked,` +
		`CASE WHEN due=1 AND substr(CAST(event AS TEXT),1,80) LIKE '%"kind":"` + record.WakeKind + `"%' THEN 1 END AS wake,` +
		`CASE WHEN substr(CAST(event AS TEXT),8,32)<>CAST(execution_id AS TEXT) THEN 1 END AS chosen,` + // Spawn takes the start's id, which the store writes first
		has("event", record.CallingRunKey) + ` AS called,` + record.SQLBehalfOfEvent(d) + ` AS behalf FROM quorate_inbox WHERE `
}

func eventOf(values query.Row) event {
	return event{
		Event:      cleanup.Event{Seq: values.Int(0), ID: values.Text(1)},
		origin:     origin{parent: values.Text(3), onBehalfOf: values.Text(8)},
		definition: values.Text(2),
		parked:     values.Int(4) == 1,
		wake:       !values.At(5).IsNull(),
		chosen:     !values.At(6).IsNull(),
		called:     !values.At(7).IsNull(),
	}
}

// isMessage reports whether the execution has published it, rather than received it.
func (e event) isMessage() bool {
	return !e.wake && strings.HasPrefix(e.definition, record.PublisherPrefix)
}

// visitEntries reads those of some events that are still as they were found.
func (e *Erasure) visitEntries(ctx context.Context, events []event, visit func(*store.InboxEntry)) error {
	refs := make([]lookup.Ref, len(events))
	for i, ev := range events {
		refs[i] = lookup.Ref{ID: ev.ID, Seq: ev.Seq, Parked: ev.parked}
	}
	return e.VisitEntries(ctx, refs, visit)
}

func (e *Erasure) lastingOf(ctx context.Context, ids []string) (events []event, _ error) {
	rows, err := e.db.AllRows(ctx, e.forIDs(plan.NewText("erased events", selectEvents(e.dialect())+lasting+` AND execution_id IN ({?})`), ids)...)
	for _, values := range rows {
		events = append(events, eventOf(values))
	}
	return events, err
}

// scanInbox visits the events that are due or parked, in the order in which an event goes from one kind to the
// next. No index has the plain ones by execution, nor any by the parent that it names.
func (e *Erasure) scanInbox(ctx context.Context, visit func(event)) error {
	const next = `SELECT definition_id AS definition FROM quorate_inbox WHERE ` + plain + ` AND definition_id>substr(?,2) ORDER BY definition_id,seq LIMIT 1`
	for definition := ""; ; {
		rows, err := e.db.Rows(ctx, "erased events", next, query.Bound(definition))
		if err != nil {
			return err
		} else if len(rows) == 0 || rows[0].Text(0) <= definition {
			break
		}
		definition = rows[0].Text(0)
		if err := e.scan(ctx, plain+` AND `+plan.BehindInDefinition(e.dialect(), "substr(?2,2)", "?1")+` ORDER BY definition_id,seq`, visit, query.Bound(definition)); err != nil {
			return err
		}
	}
	behind := `due=?2 AND seq>?1`
	if e.dialect() == engine.PostgreSQL {
		behind = `(due,seq)>(?2,?1) AND due<=?2`
	}
	for _, due := range []int64{1, 2} { // urgent, and then delegated
		if err := e.scan(ctx, `due>0 AND parked=0 AND `+behind+` ORDER BY due,seq`, visit, engine.Int(due)); err != nil {
			return err
		}
	}
	return e.scan(ctx, `parked=1 AND seq>?1 ORDER BY seq`, visit)
}

// scan visits the rows behind the number ?1, page by page.
func (e *Erasure) scan(ctx context.Context, where string, visit func(event), args ...engine.Value) error {
	sql := fmt.Sprint(selectEvents(e.dialect()), where, ` LIMIT `, page)
	for after := int64(0); ; {
		rows, err := e.db.Rows(ctx, "erased events", sql, append([]engine.Value{engine.Int(after)}, args...)...)
		for _, values := range rows {
			visit(eventOf(values))
			after = values.Int(0)
		}
		if len(rows) < page {
			return err
		}
	}
}
