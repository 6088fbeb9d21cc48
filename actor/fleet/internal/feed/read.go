package feed

import (
	"slices"
	"time"

	"github.com/quorate/quorate/store"
)

// Source is the database, as reads need it. Its methods block.
type Source interface {
	Now() time.Time
	// Inbox is [store.Store.Inbox].
	Inbox(store.InboxQuery) ([]store.InboxEntry, error)
	// Probe tells how the inbox stands, and which plain rows are in the spans.
	Probe([]Span) (*Probe, error)
}

// Span selects the first Limit rows whose numbers are above After and at most Upto.
type Span struct {
	After, Upto int64
	Limit       int
}

// Probe is how the inbox stands.
type Probe struct {
	// Last is a sequence number that was given out, and no visible row has a higher one. If
	// LastIsExact, no removed row had a higher one either.
	Last        int64
	LastIsExact bool
	// Server changes when the server is restarted or replaced. It is empty where that cannot be told.
	Server string
	// Open are the transactions that are open, and Next is above them and not above any later one.
	// Both are only needed with Config.Concurrent.
	Open []int64
	Next int64
	// Plain holds for each span the rows that are neither parked nor have a due time.
	Plain [][]Ref
}

// Read is a page of rows, with the requests around it.
type Read struct {
	query                   store.InboxQuery
	probeBefore, probeAfter bool
	// trustedUntil, if set, is when another server could answer than the one that was last probed.
	trustedUntil time.Time
	audit        []Span
	// siblingsUntil, if set, adds the rows of the page's executions that have a due time up to it.
	siblingsUntil time.Time

	scan  *scan // or
	sweep *sweep
	peek  bool  // only the probe is made
	first bool  // page of the scan's pass
	top   int64 // the Feed's, when the read began
}

// Result is what a Read has found, or why it failed.
type Result struct {
	Err            error
	before, after  *Probe
	rows, siblings []store.InboxEntry
}

// Perform makes the requests of a read. It does not touch the Feed, so it needs no lock.
func (r *Read) Perform(src Source) *Result {
	res := &Result{}
	if r.probeBefore {
		res.before, res.Err = src.Probe(r.audit)
	}
	// An idle process makes one request.
	if p := res.before; res.Err == nil && !r.peek && (p == nil || p.Last > r.query.After) {
		res.rows, res.Err = src.Inbox(r.query)
	}
	if res.Err == nil && len(res.rows) > 0 && !r.siblingsUntil.IsZero() {
		ids := make([]string, len(res.rows))
		for i := range ids {
			ids[i] = res.rows[i].ExecutionID
		}
		slices.Sort(ids)
		res.siblings, res.Err = Timed(src.Inbox, slices.Compact(ids), r.siblingsUntil, r.query.Limit)
	}
	late := !r.trustedUntil.IsZero() && src.Now().After(r.trustedUntil)
	if res.Err == nil && (r.probeAfter || late) {
		res.after, res.Err = src.Probe(nil)
	}
	return res
}

// Timed reads all rows of some executions that have a due time up to until, page by page.
func Timed(inbox func(store.InboxQuery) ([]store.InboxEntry, error), ids []string, until time.Time, page int) (all []store.InboxEntry, err error) {
	for q := (store.InboxQuery{Delayed: true, Executions: ids, Until: until, Limit: page}); ; {
		rows, err := inbox(q)
		if all = append(all, rows...); err != nil || len(rows) < page {
			return all, err
		}
		q.Behind = &rows[page-1]
	}
}
