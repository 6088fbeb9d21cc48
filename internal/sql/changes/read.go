package changes

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"

	"github.com/quorate/quorate/internal/base/names"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// pageRows bounds the rows of a page. It is a variable for the tests.
var pageRows int64 = 4096

// responseBytes bounds the records of all pages in one response. The last record of each page may exceed it.
const responseBytes = 8 << 20

// A page may double its rows and its bytes so often.
const (
	maxRowDoublings  = 8
	maxByteDoublings = 3
)

// Row is a record's id with its row of executions. Several watchers may share it.
type Row struct {
	ID string
	// Stored has the definition, version, commit token, times of creation and movement, and data. It is nil if the
	// definition has no such record.
	Stored query.Row

	seq int64
}

// stage is how far a watcher has got.
type stage int

const (
	starting  stage = iota // It has no position yet.
	listing                // It has one, and lists the records.
	following              // It reads the changes since its position.
)

// cursor tells what a watcher reads next. Copies share its maps, which are never modified.
type cursor struct {
	position
	stage     stage
	unlisted  selection // Its first prefix is being listed.
	listed    string    // the last id of the listing
	doublings int       // of the page's limits
	// unproven has the ids of changes that were read, but are later than the mark. Only [direct] has any.
	unproven map[string]bool
}

func (c cursor) maxRows() int64 { return pageRows << c.doublings }

// page is the result of one read.
type page struct {
	rows       []Row
	next       cursor
	isComplete bool
	hasNews    bool  // the rows or the position are new
	witness    int64 // see [statements]
	err        error
}

// needsMark reports whether the page shows anything that the cursor's mark does not prove.
func (p *page) needsMark() bool { return p.err == nil && (len(p.rows) > 0 || p.next.Mark == mark{}) }

// probed returns what a probe needs of the cursor: the definition, the mark, Seq, and the open transactions if there are any.
func (c cursor) probed() []any {
	fields := []any{c.Definition, c.Mark.Token, c.Mark.Writes, c.Seq}
	if len(c.Open) > 0 {
		fields = append(fields, slices.Collect(maps.Keys(c.Open)))
	}
	return fields
}

// statements returns the two statements that read the cursor's next page.
func (c cursor) statements(d engine.Dialect, maxBytes int) []engine.Statement {
	sql, definition := &dialects[d], engine.Text(c.Definition)
	state := engine.Statement{Name: "watch state", SQL: sql.state, Args: []engine.Value{definition, engine.Text(c.Mark.Token)}}
	args := []engine.Value{definition, engine.Int(c.maxRows()), engine.Int(int64(maxBytes) << min(c.doublings, maxByteDoublings))}
	if c.stage != following {
		return []engine.Statement{state, c.listStatement(sql, args)}
	}
	args = append(args, engine.Int(c.Seq))
	if d == engine.PostgreSQL {
		open := []byte("{}")
		if len(c.Open) > 0 {
			open, _ = json.Marshal(c.Open) // cannot fail for this type
		}
		args = append(args, engine.Text(string(open)))
	}
	return []engine.Statement{state, {Name: "watch changes", SQL: sql.changes, Args: args}}
}

func (c cursor) listStatement(sql *statements, args []engine.Value) engine.Statement {
	prefix, afterListed := c.unlisted[0], c.listed+"\x01"
	args = append(args, query.Bound(max(prefix, afterListed)))
	if end := names.PrefixEnd(prefix); end != "" {
		return engine.Statement{Name: "watch list", SQL: sql.listBelow, Args: append(args, query.Bound(end))}
	}
	return engine.Statement{Name: "watch list", SQL: sql.list, Args: args}
}

// pageOf interprets the results of the cursor's statements. The next cursor still has the old mark.
func (c cursor) pageOf(d engine.Dialect, state query.Row, found []query.Row) page {
	trimmed, writes, head, witness, running := state.Int(0), state.Int(1), state.Int(2), state.Int(3), state.Text(4)
	isProven := writes > 0 && writes >= c.Mark.Writes && (c.stage == starting || c.low() >= trimmed)
	if state == nil || c.Mark != (mark{}) && !isProven {
		return page{err: ErrPositionLost}
	}
	p := page{next: c, witness: witness}
	var last Row
	var isCut bool
	if len(found) > 0 {
		selected := found[0].Int(2)
		isCut = selected >= c.maxRows() || selected > int64(len(found))
		p.rows = sortedRows(found)
		last = p.rows[len(p.rows)-1]
	}
	switch {
	case c.stage == starting:
		p.next.position = c.advanced(Row{seq: max(head, trimmed)}, false /* isCut */, running)
	case c.stage == following:
		// Only on PostgreSQL do rows share a number, so that a page can end among them.
		p.next.position = c.advanced(last, isCut && d == engine.PostgreSQL, running)
	}
	switch {
	case c.stage != following && isCut:
		p.next.stage, p.next.listed = listing, last.ID
	case len(c.unlisted) > 1:
		p.next.stage, p.next.unlisted = listing, c.unlisted[1:]
	default:
		p.next = cursor{position: p.next.position, stage: following}
		// A listing shows one moment only if it has a single page.
		p.isComplete = !isCut && c.stage != listing
	}
	p.hasNews = len(p.rows) > 0 || !maps.Equal(c.Open, p.next.Open)
	return p
}

func sortedRows(found []query.Row) []Row {
	rows := make([]Row, len(found))
	for i, row := range found {
		rows[i] = Row{seq: row.Int(0), ID: row.Text(1)}
		if row.Text(3) != "" {
			rows[i].Stored = row[3:]
		}
	}
	slices.SortFunc(rows, func(a, b Row) int { return cmp.Or(cmp.Compare(a.seq, b.seq), cmp.Compare(a.ID, b.ID)) })
	return rows
}
