package runlog

import (
	"context"
	"fmt"

	"github.com/quorate/quorate/internal/jsontext"
	"github.com/quorate/quorate/internal/plan"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// Write adds a header and the entries that have changed to a commit. Unless needs is nil, there must be
// an entry, and the database refuses the commit if that event has left the inbox.
func Write(c *store.Commit, h Header, changed []*Entry, needs *store.InboxEntry) error {
	rows := make([]plan.JournalRow, len(changed))
	for i, e := range changed {
		rows[i] = plan.JournalRow{Place: int64(e.Place), Data: e.encode()}
	}
	plan.SetJournal(c, rows, needs)
	return c.Execution.History.Set(HeaderKey, h)
}

// A page ends after pageRows rows, or with the row that reaches 4 Mi characters.
const (
	pageRows = 2000
	pageSQL  = `SELECT p.place AS place,(SELECT j.data FROM quorate_journal j WHERE j.execution_id=?1 AND j.place=p.place) AS data` +
		` FROM (SELECT place,sum(n) OVER (ORDER BY place)-n AS earlier` +
		` FROM (SELECT place,length(data) AS n FROM quorate_journal WHERE execution_id=?1 AND place>=?2 AND place<?3) q) p` +
		` WHERE p.earlier<4194304 ORDER BY p.place`
)

// Read returns the entries of a run from one place up to, but without, another: at most
// [Header.Entries]. They may be newer than that header. If one is missing or broken, it returns those
// before it and a [*store.InvalidDataError].
func Read(ctx context.Context, s *store.Store, id string, from, to int) (entries []*Entry, err error) {
	broken := func(why any) error {
		return &store.InvalidDataError{ID: id, Reason: fmt.Sprintf("entry %d of the journal: %v", from, why)}
	}
	for from < to {
		page, err := readPage(ctx, s, id, from, min(to, from+pageRows))
		if err != nil {
			return nil, fmt.Errorf("read the journal of %q: %w", id, err)
		}
		if page.Len() == 0 {
			return entries, broken("it is missing")
		}
		for i := range page.Len() {
			row := page.Fields(i, 2)
			if place, _ := row[0].Int(); place != int64(from) {
				return entries, broken("it is missing")
			}
			data, _ := row[1].Bytes()
			e, err := Decode(from, data)
			if err != nil {
				return entries, broken(err)
			}
			e.Value = jsontext.AppendCompact(e.Value[:0], string(e.Value)) // anybody may have edited the row
			entries, from = append(entries, e), from+1
		}
	}
	return entries, nil
}

func readPage(ctx context.Context, s *store.Store, id string, from, to int) (*engine.Result, error) {
	ctx, cancel := context.WithTimeout(ctx, s.TimeLimit())
	defer cancel()
	args := []engine.Value{engine.Text(id), engine.Int(int64(from)), engine.Int(int64(to))}
	results, err := s.Engine().Query(ctx, engine.Linearizable, []engine.Statement{{Name: "read journal", SQL: pageSQL, Args: args}})
	if err != nil {
		return nil, err
	}
	if len(results) != 1 {
		return nil, engine.ErrProtocol
	}
	return &results[0], nil
}
