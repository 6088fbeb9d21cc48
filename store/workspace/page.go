package workspace

import (
	"fmt"
	"strconv"

	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// maxPageBytes bounds the events and headers of a page. A larger event has a page to itself.
const maxPageBytes = 4 << 20

// pageBounds selects the events that follow a position.
type pageBounds struct {
	after, events, bytes int64
	// mayBeEmpty leaves out even the first event if that is too large.
	mayBeEmpty bool
}

// statement lets the database bound the bytes, because the size of earlier events says nothing
// about the next ones. octet_length does not read a large value.
func (b pageBounds) statement(d engine.Dialect, ref Ref) engine.Statement {
	log := "quorate_ws_events" + query.NoSortOn(d) + " WHERE " + ofWorkspace + " AND seq>?3 AND seq<="
	totals := "SELECT seq,sum(octet_length(event)+octet_length(headers)) OVER (ORDER BY seq) AS total FROM " + log + "?4"
	last := "SELECT max(seq) FROM (" + totals + ") totals WHERE total<=?5 OR seq=?6"
	always := b.after + 1
	if b.mayBeEmpty {
		always = 0
	}
	return engine.Statement{
		SQL:  selectEvents + log + "(" + last + ") ORDER BY seq",
		Args: args(ref, engine.Int(b.after), engine.Int(b.after+b.events), engine.Int(b.bytes), engine.Int(always)),
	}
}

// untilGap returns the events of a page that follow a position without a gap.
func untilGap(page []stored, after int64) []stored {
	for i := range page {
		if page[i].Seq != after+int64(i+1) {
			return page[:i]
		}
	}
	return page
}

func errMissing(seq int64) error {
	return fmt.Errorf("event %d is no longer in the log: it was deleted, or the database has lost commits", seq)
}

// stamp tells an event from another that gets its position after the database has lost commits, or
// after a deletion. stampOfEvent is the same in SQL, and ends before the position.
func (e *stored) stamp() string { return e.token + strconv.FormatInt(e.TS.UnixMicro(), 10) }

const stampOfEvent = `SELECT e.token||CAST(e.ts AS TEXT) FROM quorate_ws_events e WHERE e.tenant_id=?1 AND e.workspace_id=?2 AND e.seq=`
