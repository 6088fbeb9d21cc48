package feed

import (
	"slices"
	"time"

	"github.com/quorate/quorate/store"
)

// Source is the database from which a [Read] gets its rows. Its methods block.
type Source interface {
	Now() time.Time
	// Inbox is like [store.Store.Inbox], but may omit the data of large events: see [WithoutData].
	Inbox(store.InboxQuery) ([]store.InboxEntry, error)
	// Probe reads the state of the inbox, such as its highest sequence number, without reading any events.
	Probe(ProbeQuery) (*Probe, error)
	// Poll reads one page of rows. The page may be shorter than the query's limit if its events are large. If a
	// ProbeQuery is given, Poll probes first, and the page includes everything that was committed before the probe
	// ended.
	Poll(*ProbeQuery, store.InboxQuery) (Page, error)
	// Prioritized lists the first due rows for each of the definitions and each priority above 0, highest priority
	// first.
	Prioritized(definitions []string, now time.Time, limit int) ([]Ref, error)
	// PlainStarts returns, for the execution of each row, the sequence numbers of up to limit plain start events.
	PlainStarts(rows []Ref, limit int) ([][]int64, error)
	// Tried returns the sequence numbers of the executions' rows that have had a backoff. If the database lacks the
	// index of those rows, Tried returns no numbers, and hasIndex is false.
	Tried(executions []string) (seqs []int64, hasIndex bool, err error)
}

// Page is the result of [Source.Poll].
type Page struct {
	Probe *Probe // nil if no probe was requested
	Rows  []store.InboxEntry
	// Unstored holds, in ascending order, sequence numbers of rows whose executions did not exist when the rows were
	// read.
	Unstored []int64
	// Together is true if the probe and the rows came in one request, and therefore from the same server.
	Together bool
	// More is true if further rows may follow. Rows is not empty in that case.
	More bool
}

// ProbeQuery selects what a probe finds out.
type ProbeQuery struct {
	// After lets the probe ignore the rows up to this sequence number when it determines Probe.Last.
	After int64
	// Writers requests Probe.Writers. It is set only if Config.Concurrent is.
	Writers bool
	// Spans are the ranges whose rows an audit wants listed in Probe.SpanRows.
	Spans []Span
	// MayBeStale lets [Source.Poll] read the probe and its page from an earlier state of the database.
	MayBeStale bool
}

// Span selects the first Limit rows that have a sequence number above After and at most Upto, are not parked, and have
// no due time.
type Span struct {
	After, Upto int64
	Limit       int
}

// SpanRows holds all rows that a Span selects up to the sequence number Upto. Upto is the end of the span, unless the
// span had too many rows to return or to search.
type SpanRows struct {
	Rows []Ref
	Upto int64
}

// Probe describes the state of the inbox at one moment.
type Probe struct {
	// Last is 0 or a sequence number that has been assigned. No visible row has a number above both Last and
	// ProbeQuery.After. If LastIsExact is true, no higher number has been assigned at all.
	Last        int64
	LastIsExact bool
	// Server identifies the database server, and changes when the server is restarted or replaced. It is empty if the
	// engine cannot detect that.
	Server string
	// Writers includes every transaction that took a sequence number before the probe and can still commit its row
	// afterwards. The rows of all other transactions that took one are either visible by now, or never will be.
	Writers []string
	// Pause is how long to wait before requesting Writers again, because listing them can be expensive for the server.
	Pause time.Duration
	// HasManyDeadRows is true if many deleted rows still slow down reads, as happens while an old snapshot is open.
	HasManyDeadRows bool
	// SpanRows holds the rows of each span in ProbeQuery.Spans.
	SpanRows []SpanRows
}

// Read is the plan for one read of the inbox. It usually consists of one page of rows, and may add probes before and
// after the page, and queries for related rows.
type Read struct {
	query              store.InboxQuery // selects the page
	probesBefore       bool             // a probe precedes the page
	listsWritersBefore bool             // that probe lists the open writers, to advance the watermark
	listsWritersAfter  bool             // a probe after the page lists them, to see whether a slow writer has ended
	// serverTrustedUntil, if set, is the earliest time at which a failover could have replaced the server that was last
	// probed. A read that ends later must check which server answered.
	serverTrustedUntil time.Time
	auditSpans         []Span // the ranges that the first probe lists: see audit.go
	// timedRowsUntil, if set, makes the read also fetch the timed rows of the page's executions, up to this due time.
	timedRowsUntil  time.Time
	addsTriedRows   bool          // also fetch the rows whose backoff a wake event may end: see wakes.go
	overdueCursor   overdueCursor // a copy of the backlog's cursor: see overdue.go
	sharingBacklogs []*scan       // other new backlogs that the page serves

	// Exactly one of scan, sweep and express is set. It is the reader that this read serves.
	scan        *scan
	sweep       *sweep
	express     *expressRead
	isPeek      bool  // the read consists only of a probe: see pollTiming.busySendingUntil
	mayBeStale  bool  // the read is a poll of an idle process: see glance.go
	isFirstPage bool  // the page is the first of its scan's pass
	highestSeq  int64 // Feed.highestSeq when the read began
	began       time.Time
}

// Result holds what a Read has found, or why it failed.
type Result struct {
	Err                     error
	probeBefore, probeAfter *Probe             // nil if that probe was not made
	rows, timedRows         []store.InboxEntry // the page, and the timed rows of its executions
	unstored                []int64            // see Page.Unstored
	hasMore                 bool               // see Page.More
	overdue                 *overdueRows
	missingTried            missingTried
	// prioritized is set by express reads. After a list it holds the listed rows, and after a fetch the requested rows
	// whose executions were actually read.
	prioritized []Ref
}

// Perform sends the read's requests to the database. It does not access the Feed, so the caller need not hold a lock.
func (r *Read) Perform(src Source) *Result {
	if r.express != nil {
		return r.express.perform(src, r.timedRowsUntil, r.query.Limit)
	}
	res := &Result{}
	isServerKnown := r.readPage(src, res)
	if res.Err == nil {
		res.Err = r.readRelatedRows(src, res)
	}
	// Rows from a server that has just taken over must not be delivered before the rollback check has seen that server.
	// The first probe identifies it only for the rows that came in the same request.
	if len(res.timedRows) > 0 || res.overdue != nil { // some rows came in later requests
		isServerKnown = false
	}
	mayHaveFailedOver := !isServerKnown && r.hasOutlastedTrust(src)
	needsProbeAfter := r.listsWritersAfter || mayHaveFailedOver
	if res.Err == nil && needsProbeAfter {
		res.probeAfter, res.Err = src.Probe(ProbeQuery{After: r.query.After, Writers: r.listsWritersAfter})
	}
	return res
}

// hasOutlastedTrust reports whether so much time has passed since the latest probe that a failover could have replaced
// the server.
func (r *Read) hasOutlastedTrust(src Source) bool {
	trustExpires := !r.serverTrustedUntil.IsZero()
	return trustExpires && src.Now().After(r.serverTrustedUntil)
}

// readRelatedRows adds to res the rows that must be delivered together with its page, to keep each execution's events
// in order. Depending on the plan r, those are the timed rows of the page's executions, the tried rows that its wake
// events affect (wakes.go), and a backlog's overdue rows (overdue.go).
func (r *Read) readRelatedRows(src Source, res *Result) (err error) {
	wantsTimedRows := !r.timedRowsUntil.IsZero()
	if wantsTimedRows && len(res.rows) > 0 {
		res.timedRows, err = ReadTimed(src.Inbox, executionsOf(res.rows), r.timedRowsUntil, r.query.Limit)
		if err != nil {
			return err
		}
	}
	if r.addsTriedRows {
		res.timedRows, res.missingTried, err = addTriedRows(src, res.timedRows)
		if err != nil {
			return err
		}
	}
	res.overdue, err = r.readOverdue(src, res.rows)
	return err
}

// readPage reads the page, and the probe before it if one is planned, into res. For a peek it makes only the probe. It
// reports whether the server that answered is known, which is the case if the probe and any rows came in one request.
func (r *Read) readPage(src Source, res *Result) (isServerKnown bool) {
	var probeQuery *ProbeQuery
	if r.probesBefore {
		probeQuery = &ProbeQuery{After: r.query.After, Writers: r.listsWritersBefore, Spans: r.auditSpans, MayBeStale: r.mayBeStale}
	}
	if r.isPeek {
		res.probeBefore, res.Err = src.Probe(*probeQuery)
		return true
	}
	page, err := src.Poll(probeQuery, r.query)
	*res = Result{Err: err, probeBefore: page.Probe, rows: page.Rows, unstored: page.Unstored, hasMore: page.More}
	return page.Together
}

// PollInTwoRequests implements [Source.Poll] with a call of Probe and a call of Inbox. It does not set Page.Unstored.
func PollInTwoRequests(src Source, probeQuery *ProbeQuery, q store.InboxQuery) (page Page, err error) {
	if probeQuery != nil {
		page.Probe, err = src.Probe(*probeQuery)
	}
	if err == nil {
		page.Rows, err = src.Inbox(q)
		page.More = len(page.Rows) == q.Limit
	}
	return page, err
}

// executionsOf returns the distinct execution ids of rows, sorted.
func executionsOf(rows []store.InboxEntry) []string {
	ids := make([]string, len(rows))
	for i := range ids {
		ids[i] = rows[i].ExecutionID
	}
	slices.Sort(ids)
	return slices.Compact(ids)
}

// ReadTimed reads all rows of the executions ids that have a due time up to until, in pages of the given size. That
// includes their urgent and delegated rows.
func ReadTimed(inbox func(store.InboxQuery) ([]store.InboxEntry, error), ids []string, until time.Time, page int) (all []store.InboxEntry, err error) {
	q := store.InboxQuery{Delayed: true, Executions: ids, Until: until, Limit: page}
	for {
		rows, err := inbox(q)
		all = append(all, rows...)
		isLastPage := len(rows) < page
		if err != nil || isLastPage {
			return all, err
		}
		q.Behind = &rows[page-1]
	}
}
