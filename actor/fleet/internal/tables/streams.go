package tables

import (
	"context"
	"fmt"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// Streams is quorate_streams. Commits write it: see [plan.StreamRow].
type Streams struct{ Store *store.Store }

// StreamRow is a row. Entry is empty if it was erased, or not asked for.
type StreamRow struct {
	Place        int64
	Token, Entry string
}

// StreamPlace is where a read of an execution's stream begins.
type StreamPlace struct {
	ID    string
	Place int64
}

// FirstPlace stands for that of the first row.
const FirstPlace = -1

// StreamPage is some rows in no order, and how their execution stands.
type StreamPage struct {
	Rows []StreamRow
	// End is the place that follows them.
	End    int64
	Stored bool
	// Finished is the version of the execution if it has finished, or else 0.
	Finished int64
	// Parked is the number of one of its parked events, or 0.
	Parked int64
}

const (
	// The row of the cursor comes without its text.
	selectStream = `WITH w(n,id,place,span) AS (VALUES {(?,?,?,?)})` +
		` SELECT w.n AS n,s.place AS place,s.token AS token,s.next_place AS next_place,CASE WHEN s.place>w.place THEN s.entry END AS entry FROM w CROSS JOIN `
	firstPlace = `CASE WHEN w.place<0 THEN (SELECT o.place FROM quorate_streams o WHERE o.execution_id=w.id ORDER BY o.place LIMIT 1) ELSE w.place END`
	isInSpan   = ` WHERE s.execution_id=w.id AND s.place>=` + firstPlace + ` AND s.place<w.span+` + firstPlace
)

var (
	rowsFrom = [...]*plan.Text{
		engine.SQLite:     plan.NewText("read stream", selectStream+`quorate_streams s`+isInSpan),
		engine.PostgreSQL: plan.NewText("read stream", selectStream+`LATERAL (SELECT s.place,s.token,s.next_place,s.entry FROM quorate_streams s`+isInSpan+` OFFSET 0) s`),
	}
	finishedOf = plan.NewText("finished streams", `WITH w(n,id) AS (VALUES {(?,?)}) SELECT w.n AS n,`+
		`(SELECT CASE WHEN rtrim(e.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') THEN e.version ELSE 0 END FROM executions e WHERE e.id=w.id LIMIT 1) AS version,`+
		`(SELECT seq FROM quorate_inbox WHERE execution_id=w.id AND `+inboxrow.SQLLasting+` AND parked+0=1 LIMIT 1) AS parked FROM w`)
)

// Pages returns the rows within span places of each beginning, from one snapshot.
func (t Streams) Pages(ctx context.Context, from []StreamPlace, span int64) ([]StreamPage, error) {
	traits := t.Store.Traits()
	rows, finished := plan.Rows{Text: rowsFrom[traits.Dialect]}, plan.Rows{Text: finishedOf}
	for i, p := range from {
		n, id := engine.Int(int64(i)), engine.Text(p.ID)
		rows.Args, finished.Args = append(rows.Args, n, id, engine.Int(p.Place), engine.Int(span)), append(finished.Args, n, id)
	}
	results, err := query.All(ctx, t.Store, finished.Emit(rows.Emit(nil, &traits), &traits)...)
	if err != nil {
		return nil, err
	}
	pages := make([]StreamPage, len(from))
	for at := range results {
		for _, values := range query.RowsOf(results[at]) {
			n, ok := values.At(0).Int()
			if !ok || n < 0 || n >= int64(len(from)) {
				return nil, fmt.Errorf("read streams: %w", engine.ErrProtocol)
			}
			p := &pages[n]
			if at >= finished.First {
				p.Finished, p.Stored, p.Parked = values.Int(1), !values.At(1).IsNull(), values.Int(2)
			} else {
				p.Rows = append(p.Rows, StreamRow{Place: values.Int(1), Token: values.Text(2), Entry: values.Text(4)})
				p.End = max(p.End, values.Int(3))
			}
		}
	}
	return pages, nil
}

// StreamEnd is where a stream goes on. The zero value is that of an empty one.
type StreamEnd struct {
	Place  int64
	Behind string // the token of its last row
}

// End returns that of an event's stream, and the token of the row at a place. The error is [store.ErrGone] if the event
// is not in the inbox.
func (t Streams) End(ctx context.Context, e *store.InboxEntry, place int64) (_ StreamEnd, token string, _ error) {
	const last = ` FROM quorate_streams WHERE execution_id=?2 ORDER BY place DESC LIMIT 1)`
	values, err := query.First(ctx, t.Store, "end of stream",
		`SELECT (SELECT CASE WHEN CAST(execution_id AS TEXT)=?2 THEN `+query.Instr(t.Store.Traits().Dialect)+`(event,?3) END FROM quorate_inbox WHERE seq=?1) AS found,(SELECT next_place`+last+` AS place,`+
			`(SELECT token`+last+` AS behind,(SELECT token FROM quorate_streams WHERE execution_id=?2 AND place=?4) AS token`,
		engine.Int(e.Seq), engine.Text(e.ExecutionID), engine.Text(hidden.Of(t.Store).Fingerprint(e)), engine.Int(place))
	if err == nil && values.Int(0) == 0 {
		err = store.ErrGone
	}
	return StreamEnd{Place: values.Int(1), Behind: values.Text(2)}, values.Text(3), err
}

// Latest returns the last 20 rows that have an entry, the last one first.
func (t Streams) Latest(ctx context.Context, id string) ([]StreamRow, error) {
	rows, err := query.Rows(ctx, t.Store, "latest of stream",
		`SELECT place AS place,token AS token,entry AS entry FROM quorate_streams WHERE execution_id=? AND entry<>'' ORDER BY place DESC LIMIT 20`, engine.Text(id))
	return each(rows, func(row query.Row) StreamRow {
		return StreamRow{Place: row.Int(0), Token: row.Text(1), Entry: row.Text(2)}
	}), err
}

// CutStream lets the commit of a step remove the rows of a stream from a place on.
func CutStream(step interface{ Exec(sql string, args ...any) }, id string, from int64) {
	step.Exec(`DELETE FROM quorate_streams WHERE execution_id=? AND place>=?`, id, from)
}
