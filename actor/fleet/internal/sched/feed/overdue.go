package feed

import (
	"slices"
	"time"

	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// overdueCursor is a backlog's position among the delayed rows that have fallen due. The timer sweep serves only live
// slots, so if new events kept a backlog from ever catching up, its timers would never fire. Each page of a backlog
// therefore also fetches overdue rows.
//
// An overdue row must not overtake an earlier event of its execution that the scan has not read yet, and only the
// senders' clocks indicate whether such an event can exist. The row therefore waits for two conditions. First, the scan
// must have read all rows that existed when the backlog began, which include the rows that earlier owners have tried.
// Second, the last tenth of a page must consist of rows that were sent after the row fell due.
type overdueCursor struct {
	isInitialized     bool             // the backlog has been read once, which sets the other fields
	initialHighestSeq int64            // the highest sequence number at that first read
	after             store.InboxEntry // the next query for overdue rows starts after this entry
}

// newOverdueCursor returns a cursor before the first delayed row, just past the reserved due times.
func newOverdueCursor(highestSeq int64) overdueCursor {
	start := store.InboxEntry{Send: store.Send{At: inboxrow.DelegatedAt.Add(time.Millisecond)}}
	return overdueCursor{isInitialized: true, initialHighestSeq: highestSeq, after: start}
}

// overdueRows is the result of one query for overdue rows.
type overdueRows struct {
	until      time.Time          // rows that were due by this time may be delivered
	nextCursor store.InboxEntry   // the new value of overdueCursor.after
	rows       []store.InboxEntry // all timed rows of the executions that have an overdue row
}

// readOverdue reads up to a page of a backlog's overdue rows, and then all timed rows of their executions. rows is the
// page that the backlog has just read. A delayed row counts as overdue if it fell due before the end of that page was
// sent, because the backlog has then read the events that precede it: see [overdueCursor]. If no row can qualify, or
// the read is not for a backlog, readOverdue returns nil without querying the database.
func (r *Read) readOverdue(src Source, rows []store.InboxEntry) (*overdueRows, error) {
	cursor, pageSize := &r.overdueCursor, r.query.Limit
	if !cursor.hasPassedInitialRows(rows) {
		return nil, nil
	}
	// Senders' clocks differ, so the limit is the earliest send time in the last tenth of the page.
	lastTenth := rows[max(0, len(rows)-1-pageSize/10):]
	until := src.Now()
	for _, e := range lastTenth {
		if e.Event.CreatedTime.Before(until) {
			until = e.Event.CreatedTime
		}
	}
	isCoveredByEarlierQueries := !until.After(cursor.after.At)
	if isCoveredByEarlierQueries {
		return nil, nil
	}
	query := store.InboxQuery{Delayed: true, Slots: r.query.Slots, Behind: &cursor.after, Until: until, Limit: pageSize}
	page, err := src.Inbox(query)
	overdue := &overdueRows{until: until}
	// Unless the page is full, the query has found all rows up to until, so the next query starts there.
	overdue.nextCursor.At = until.Truncate(time.Millisecond)
	if err != nil || len(page) == 0 {
		return overdue, err
	}
	// After a full page, more overdue rows may follow, so the next query continues after the last one.
	if len(page) == pageSize {
		last := page[len(page)-1]
		overdue.nextCursor.At, overdue.nextCursor.Seq = last.At, last.Seq
	}
	// The page only selects the executions. All their timed rows are read, so that none overtakes an earlier one.
	overdue.rows, err = ReadTimed(src.Inbox, executionsOf(page), r.timedRowsUntil, pageSize)
	return overdue, err
}

// hasPassedInitialRows reports whether a backlog's page reaches beyond the rows that existed when the backlog began. It
// is false for the pages of other readers, because only a backlog initializes its cursor.
func (c *overdueCursor) hasPassedInitialRows(page []store.InboxEntry) bool {
	if !c.isInitialized || len(page) == 0 {
		return false
	}
	return page[len(page)-1].Seq > c.initialHighestSeq
}

// mergeInto returns the rows of page with the overdue rows inserted, each before the first row that was sent after it
// fell due. Delayed rows that are due after o.until are left out, because they could overtake events that the backlog
// has not read yet. It overwrites o.rows.
func (o *overdueRows) mergeInto(page []store.InboxEntry) (all []store.InboxEntry) {
	due := slices.DeleteFunc(o.rows, func(e store.InboxEntry) bool { return isDelayedBeyond(&e, o.until.UnixMicro()) })
	for _, e := range page {
		for len(due) > 0 && due[0].At.Before(e.Event.CreatedTime) {
			all = append(all, due[0])
			due = due[1:]
		}
		all = append(all, e)
	}
	return append(all, due...)
}
