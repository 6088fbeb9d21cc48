package store

import (
	"context"
	"slices"

	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store/engine"
)

// A worker reads the inbox in pages of a thousand rows, and an event may have megabytes. So on every engine, a page
// returns only the size of each large event. The page is then cut where those add up to maxPageBytes, and a second
// request reads them. A page of small events takes one request.
const (
	maxSmallEvent = 16 << 10
	maxPageBytes  = 4 << 20
)

// pageColumns are the columns of a page on the engines that do not bound all reads.
var pageColumns = inboxEvents.replaceIn(inboxrow.SQLEntryColumns, inboxEvents.selectUpTo(maxSmallEvent))

// polled is a page of the inbox.
type polled struct {
	Before  []engine.Result
	Entries []InboxEntry
	// Unstored has the numbers of the entries whose executions are not stored. Only a scan of slots in the order of
	// arrival finds them.
	Unstored []int64
	// More tells that further rows may follow, however few the entries are.
	More bool
	// Apart tells that some events came in a later request than Before.
	Apart bool
}

// readPage reads a page behind other statements. It leaves out large events that are removed meanwhile.
func (s *Store) readPage(ctx context.Context, before []engine.Statement, q InboxQuery) (polled, error) {
	results, err := s.queryPage(ctx, before, q)
	if err != nil {
		return polled{}, err
	}
	rows := &results[len(before)]
	found := rows.Len()
	large := cutPage(rows)
	p := polled{Before: results[:len(before)], More: found >= q.Limit || rows.Len() < found, Apart: len(large) > 0}
	if p.Entries, err = entriesIn(rows, false); err != nil {
		return polled{}, err
	}
	isStored := rows.Column("is_stored")
	for i := range p.Entries {
		if isStored >= 0 && rows.Row(i)[isStored].IsNull() {
			p.Unstored = append(p.Unstored, p.Entries[i].Seq)
		}
	}
	if p.Apart {
		p.Entries, err = s.withLargeEvents(ctx, p.Entries, large)
	}
	return p, err
}

// queryPage makes the first request for a page.
func (s *Store) queryPage(ctx context.Context, before []engine.Statement, q InboxQuery) ([]engine.Result, error) {
	isStored := ""
	if q.Slots != nil && !q.Delayed {
		isStored = `,(SELECT 1 FROM executions x WHERE x.id={id} LIMIT 1) AS is_stored`
	}
	selected := inboxrow.SQLEntryColumns
	if s.large == nil {
		selected = pageColumns
	}
	sql, args := s.inboxSQL(q, selected, isStored)
	read := engine.Statement{Name: "inbox", SQL: sql, Args: append(args, engine.Int(int64(q.Limit)))}
	return s.querySmall(ctx, inboxEvents, q.Limit, append(slices.Clip(before), read))
}

// cutPage drops the rows behind the withheld event that fills the page, and returns the positions of those that are left.
func cutPage(rows *engine.Result) (large []int) {
	withheld, total := rows.Column("withheld"), int64(0)
	for i := range rows.Len() {
		size := withheldSize(rows.Row(i), withheld)
		if size > 0 {
			large = append(large, i)
		}
		total += size
		if total >= maxPageBytes {
			rows.Values = rows.Values[:(i+1)*len(rows.Columns)]
			break
		}
	}
	return large
}

// withLargeEvents reads the events of the entries at some positions, and removes the entries whose rows are gone.
func (s *Store) withLargeEvents(ctx context.Context, entries []InboxEntry, large []int) ([]InboxEntry, error) {
	missing := make(map[int64]*InboxEntry, len(large))
	seqs := make([]int64, len(large))
	for i, at := range large {
		seqs[i] = entries[at].Seq
		missing[seqs[i]] = &entries[at]
	}
	whole, err := s.Inbox(ctx, InboxQuery{Seqs: seqs, Limit: len(seqs)})
	if err != nil {
		return nil, err
	}
	for _, row := range whole {
		// After a failover, the number may belong to another execution's event. The other columns stay as the page
		// found them, because its order depends on them.
		if e := missing[row.Seq]; e != nil && e.DefinitionID == row.DefinitionID && e.ExecutionID == row.ExecutionID {
			e.Event, e.Err, e.fingerprint = row.Event, row.Err, row.fingerprint
			delete(missing, row.Seq)
		}
	}
	return slices.DeleteFunc(entries, func(e InboxEntry) bool { return missing[e.Seq] != nil }), nil
}
