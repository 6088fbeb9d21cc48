package tables

import (
	"context"
	"fmt"

	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/internal/json/jsontext"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// journalPageRows is how many rows one request reads at most.
const journalPageRows = 2000

// ReadJournal returns the first n entries of the run x, where n is at most [runlog.Header.Entries]. It prefers the entries
// buffered in x, and reads the others from the table, where they may have changed since x was loaded. If an entry is
// missing or broken, it returns the entries before it and a [*store.InvalidDataError].
func ReadJournal(ctx context.Context, s *store.Store, x *store.Execution, n int) (entries []*runlog.Entry, err error) {
	buffer, err := runlog.Buffered(x)
	if err != nil {
		return nil, err
	}
	texts := make(map[int64]string)
	for _, row := range buffer {
		texts[row.Place] = row.Data
	}
	for index := range n {
		broken := func(why any) error {
			return &store.InvalidDataError{ID: x.ID, Reason: fmt.Sprintf("entry %d of the journal: %v", index, why)}
		}
		if _, found := texts[int64(index)]; !found {
			page, err := readJournalPage(ctx, s, x.ID, int64(index), int64(min(n, index+journalPageRows)))
			if err != nil {
				return nil, fmt.Errorf("read the journal of %q: %w", x.ID, err)
			}
			for _, row := range page {
				if _, buffered := texts[row.Place]; !buffered {
					texts[row.Place] = row.Data
				}
			}
		}
		text, found := texts[int64(index)]
		if !found {
			return entries, broken("it is missing")
		}
		delete(texts, int64(index))
		e, err := runlog.Decode(index, text)
		if err != nil {
			return entries, broken(err)
		}
		e.Value = jsontext.AppendCompact(e.Value[:0], string(e.Value)) // A row edited by hand may have white space.
		entries = append(entries, e)
	}
	return entries, nil
}

// A page of a journal ends with the row that reaches 4 Mi characters.
const journalPage = `SELECT p.place AS place,(SELECT j.data FROM quorate_journal j WHERE j.execution_id=?1 AND j.place=p.place) AS data` +
	` FROM (SELECT place,sum(n) OVER (ORDER BY place)-n AS earlier` +
	` FROM (SELECT place,length(data) AS n FROM quorate_journal WHERE execution_id=?1 AND place>=?2 AND place<?3) q) p` +
	` WHERE p.earlier<4194304 ORDER BY p.place`

// readJournalPage returns the first page of an execution's rows from one place up to another.
func readJournalPage(ctx context.Context, s *store.Store, id string, from, end int64) ([]plan.JournalRow, error) {
	rows, err := query.Rows(ctx, byKey(s), "read journal", journalPage, engine.Text(id), engine.Int(from), engine.Int(end))
	page := make([]plan.JournalRow, len(rows))
	for i, row := range rows {
		page[i] = plan.JournalRow{Place: row.Int(0), Data: row.Text(1)}
	}
	return page, err
}
