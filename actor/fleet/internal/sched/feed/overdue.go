package feed

import (
	"slices"
	"time"

	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// fallen lets a backlog's scan bring along the delayed events that have fallen due, so that new events
// cannot keep them waiting for ever.
//
// Such an event must not overtake one of its execution that the scan has yet to read, and only the
// senders' clocks tell whether there can be one. So it waits for all rows that the backlog began with,
// among which are those that were tried, and until a tenth of a page in a row has arrived after it fell due.
type overdueCursor struct {
	isInitialized     bool  // began is known
	initialHighestSeq int64 // the highest number when the backlog was first read
	after             store.InboxEntry
}

// overdue is what a read has found of them.
type overdueRows struct {
	until      time.Time
	nextCursor store.InboxEntry   // for the next read
	rows       []store.InboxEntry // all that have a due time, of the executions concerned
}

// readOverdue reads up to a page of the delayed events that go before the end of a backlog's page. It
// returns nil if there can be none.
func (r *Read) readOverdue(src Source, rows []store.InboxEntry) (*overdueRows, error) {
	if !r.overdueCursor.isInitialized || len(rows) == 0 || rows[len(rows)-1].Seq <= r.overdueCursor.initialHighestSeq {
		return nil, nil
	}
	until := src.Now()
	for _, e := range rows[max(0, len(rows)-1-r.query.Limit/10):] {
		if e.Event.CreatedTime.Before(until) {
			until = e.Event.CreatedTime
		}
	}
	if !until.After(r.overdueCursor.after.At) {
		return nil, nil
	}
	page, err := src.Inbox(store.InboxQuery{Delayed: true, Slots: r.query.Slots, Behind: &r.overdueCursor.after, Until: until, Limit: r.query.Limit})
	o := &overdueRows{until: until, nextCursor: store.InboxEntry{Send: store.Send{At: until.Truncate(time.Millisecond)}}}
	if err != nil || len(page) == 0 {
		return o, err
	}
	if len(page) == r.query.Limit {
		last := page[len(page)-1]
		o.nextCursor.At, o.nextCursor.Seq = last.At, last.Seq
	}
	o.rows, err = ReadTimed(src.Inbox, executionsOf(page), r.timedRowsUntil, r.query.Limit)
	return o, err
}

// among returns the rows of a page with the overdue ones in their places.
func (o *overdueRows) mergeInto(page []store.InboxEntry) (all []store.InboxEntry) {
	due := slices.DeleteFunc(o.rows, func(e store.InboxEntry) bool {
		row := RowOf(&e)
		return row.Class == inboxrow.Delayed && row.Since > o.until.UnixMicro()
	})
	for _, e := range page {
		for len(due) > 0 && due[0].At.Before(e.Event.CreatedTime) {
			all, due = append(all, due[0]), due[1:]
		}
		all = append(all, e)
	}
	return append(all, due...)
}
