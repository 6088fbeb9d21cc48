package stream

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/replicated"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// One request reads up to maxPositions streams. They share pagePlaces, but each gets minSpan, which is
// more than the largest row takes.
const (
	maxPositions = 64
	pagePlaces   = 1024
	minSpan      = 128
)

const (
	// The row of the cursor comes without its text.
	selectRows = `WITH w(n,id,place,span) AS (VALUES {(?,?,?,?)})` +
		` SELECT w.n AS n,s.place AS place,s.token AS token,s.next_place AS next_place,CASE WHEN s.place>w.place THEN s.entry END AS entry FROM w CROSS JOIN `
	firstPlace = `CASE WHEN w.place<0 THEN (SELECT o.place FROM quorate_streams o WHERE o.execution_id=w.id ORDER BY o.place LIMIT 1) ELSE w.place END`
	isInSpan   = ` WHERE s.execution_id=w.id AND s.place>=` + firstPlace + ` AND s.place<w.span+` + firstPlace
)

var (
	rowsFrom = [...]*plan.Text{
		engine.SQLite:     plan.NewText("read stream", selectRows+`quorate_streams s`+isInSpan),
		engine.PostgreSQL: plan.NewText("read stream", selectRows+`LATERAL (SELECT s.place,s.token,s.next_place,s.entry FROM quorate_streams s`+isInSpan+` OFFSET 0) s`),
	}
	finishedOf = plan.NewText("finished streams", `WITH w(n,id) AS (VALUES {(?,?)}) SELECT w.n AS n,`+
		`(SELECT CASE WHEN rtrim(e.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') THEN e.version ELSE 0 END FROM executions e WHERE e.id=w.id LIMIT 1) AS version,`+
		`(SELECT seq FROM quorate_inbox WHERE execution_id=w.id AND `+inboxrow.SQLLasting+` AND parked+0=1 LIMIT 1) AS parked FROM w`)
)

// position is where a follower stands.
type position struct {
	id string
	cursor
}

// page is what follows a position.
type page struct {
	rows []row
	// more tells that the stream may have had further rows, and gap that it lacked the row of the position.
	more, gap bool
	// finished is the version of the execution if it had finished, or else 0.
	finished int64
	// stored tells that the execution was there. Only a read knows.
	stored bool
	// parked is the number of one of its parked events, or 0.
	parked int64
	// local tells that the rows come from a writer of this process.
	local bool
}

// read returns a page for each position, from one snapshot.
func read(ctx context.Context, s *store.Store, from []position) ([]page, error) {
	traits := s.Traits()
	span := int64(max(minSpan, pagePlaces/len(from)))
	rows, finished := plan.Rows{Text: rowsFrom[traits.Dialect]}, plan.Rows{Text: finishedOf}
	for i, p := range from {
		n, id, place := engine.Int(int64(i)), engine.Text(p.id), p.place
		if p.token == "" {
			place = -1
		}
		rows.Args, finished.Args = append(rows.Args, n, id, engine.Int(place), engine.Int(span)), append(finished.Args, n, id)
	}
	// Followers get only what a failover to a synchronous standby would keep.
	results, err := query.All(replicated.Require(ctx), s, finished.Emit(rows.Emit(nil, &traits), &traits)...)
	if err != nil {
		return nil, err
	}
	pages, ends := make([]page, len(from)), make([]int64, len(from))
	for at := range results {
		for _, values := range query.RowsOf(results[at]) {
			n, ok := values.At(0).Int()
			switch {
			case !ok || n < 0 || n >= int64(len(from)):
				return nil, fmt.Errorf("read streams: %w", engine.ErrProtocol)
			case at >= finished.First:
				pages[n].finished, pages[n].stored = values.Int(1), !values.At(1).IsNull()
				pages[n].parked = values.Int(2)
			default:
				pages[n].rows = append(pages[n].rows, row{cursor{values.Int(1), values.Text(2)}, values.Text(4)})
				ends[n] = max(ends[n], values.Int(3))
			}
		}
	}
	for i := range pages {
		p := &pages[i]
		slices.SortFunc(p.rows, func(a, b row) int { return int(a.place - b.place) })
		p.more = len(p.rows) > 0 && ends[i] >= p.rows[0].place+span
		switch {
		case from[i].token == "":
		case len(p.rows) > 0 && p.rows[0].cursor == from[i].cursor:
			p.rows = p.rows[1:]
		default:
			*p = page{gap: true}
		}
	}
	return pages, nil
}

// end is where a stream goes on. The zero value is that of an empty one.
type end struct {
	place  int64
	behind string // the token of its last row
}

// readEnd returns the end of an event's stream, and the token of the row at a place. The error is
// [store.ErrGone] if the event is not in the inbox.
func readEnd(ctx context.Context, s *store.Store, e *store.InboxEntry, place int64) (_ end, token string, _ error) {
	const last = ` FROM quorate_streams WHERE execution_id=?2 ORDER BY place DESC LIMIT 1)`
	values, err := query.First(replicated.Require(ctx), s, "end of stream",
		`SELECT (SELECT CASE WHEN CAST(execution_id AS TEXT)=?2 THEN `+query.Instr(s.Traits().Dialect)+`(event,?3) END FROM quorate_inbox WHERE seq=?1) AS found,(SELECT next_place`+last+` AS place,`+
			`(SELECT token`+last+` AS behind,(SELECT token FROM quorate_streams WHERE execution_id=?2 AND place=?4) AS token`,
		engine.Int(e.Seq), engine.Text(e.ExecutionID), engine.Text(hidden.Of(s).Fingerprint(e)), engine.Int(place))
	if err == nil && values.Int(0) == 0 {
		err = store.ErrGone
	}
	return end{values.Int(1), values.Text(2)}, values.Text(3), err
}

// Latest returns the last 20 entries of a stream, in order. One that cannot be read has only its cursor.
func Latest(ctx context.Context, s *store.Store, id string) (entries []Entry[json.RawMessage], _ error) {
	rows, err := query.Rows(replicated.Require(ctx), s, "latest of stream",
		`SELECT place AS place,token AS token,entry AS entry FROM quorate_streams WHERE execution_id=? AND entry<>'' ORDER BY place DESC LIMIT 20`, engine.Text(id))
	for _, values := range slices.Backward(rows) {
		e, _ := decode[json.RawMessage](id, row{cursor{values.Int(0), values.Text(1)}, values.Text(2)})
		entries = append(entries, e)
	}
	return entries, err
}
