package feed

import (
	"slices"
	"time"

	"github.com/quorate/quorate/store"
)

// Source is the database, as reads need it. Its methods block.
type Source interface {
	Now() time.Time
	// Inbox is [store.Store.Inbox], but may return an [Outline] in place of a large event.
	Inbox(store.InboxQuery) ([]store.InboxEntry, error)
	// Probe tells how the inbox stands.
	Probe(ProbeQuery) (*Probe, error)
	// Poll reads a page, which large events cut short. With a question it is a Probe and then a read, which sees all
	// that was committed before the probe ended.
	Poll(*ProbeQuery, store.InboxQuery) (Page, error)
	// Prioritized lists the first due rows of each definition and priority above 0, the higher priorities first.
	Prioritized(definitions []string, now time.Time, limit int) ([]Ref, error)
	// PlainStarts returns, for the execution of each row, the numbers of up to limit plain starts.
	PlainStarts(rows []Ref, limit int) ([][]int64, error)
	// Tried returns the numbers of those rows of some executions that have had a backoff. It finds none without
	// their index.
	Tried(executions []string) (seqs []int64, hasIndex bool, err error)
}

// Page is what a poll has found.
type Page struct {
	Probe *Probe // nil without a question
	Rows  []store.InboxEntry
	// Unstored has, in order, numbers of rows whose executions were not stored when the rows were read.
	Unstored []int64
	// Together tells that the probe and the rows came in one request, and so from one server.
	Together bool
	// More tells that further rows may follow. Rows is not empty then.
	More bool
}

// ProbeQuery is what a probe has to find out.
type ProbeQuery struct {
	// After is the number up to which rows do not matter for Probe.Last.
	After int64
	// Writers asks for Probe.Writers. It is only set with Config.Concurrent.
	Writers bool
	Spans   []Span
}

// Span selects the first Limit rows whose numbers are above After and at most Upto, and that are
// neither parked nor have a due time.
type Span struct {
	After, Upto int64
	Limit       int
}

// SpanRows holds all such rows of a Span up to a number. That is the span's end, unless there were too
// many rows to return or to go through.
type SpanRows struct {
	Rows []Ref
	Upto int64
}

// Probe is how the inbox stands.
type Probe struct {
	// Last is 0 or a sequence number that was given out, and no visible row is above both it and
	// Question.After. If LastIsExact, no higher number was given out.
	Last        int64
	LastIsExact bool
	// Server changes when the server is restarted or replaced. It is empty where that cannot be told.
	Server string
	// Writers names at least the transactions that took a number before the probe and can still commit
	// its row after it. The rows of those that are not named can be seen from now on, or never.
	Writers []string
	// Pause is how long to wait before asking for Writers again, since that can be much work.
	Pause time.Duration
	// HasManyDeadRows tells that many removed rows are still in the way of reads, as under an old snapshot.
	HasManyDeadRows bool
	// Plain answers Question.Spans.
	Plain []SpanRows
}

// Read is a page of rows, with the requests around it.
type Read struct {
	query              store.InboxQuery
	probesBefore       bool
	listsWritersBefore bool // that probe lists the writers
	listsWritersAfter  bool // a probe lists them afterwards
	// trustedUntil, if set, is when another server could answer than the one that was last probed.
	serverTrustedUntil time.Time
	auditSpans         []Span
	// siblingsUntil, if set, adds the rows of the page's executions that have a due time up to it.
	timedRowsUntil  time.Time
	addsTriedRows   bool          // adds the tried rows of the executions whose siblings have a wake event
	overdueCursor   overdueCursor // of a backlog
	sharingBacklogs []*scan       // other new backlogs that the page serves

	scan        *scan  // or
	sweep       *sweep // or
	express     *expressRead
	isPeek      bool  // only the probe is made
	isFirstPage bool  // page of the scan's pass
	highestSeq  int64 // the Feed's, when the read began
	began       time.Time
}

// Result is what a Read has found, or why it failed.
type Result struct {
	Err                     error
	probeBefore, probeAfter *Probe
	rows, timedRows         []store.InboxEntry
	unstored                []int64
	hasMore                 bool // see Page.More
	overdue                 *overdueRows
	missingTried            missingTried
	// prioritized are the rows of a list, or those of a fetch whose executions it has read.
	prioritized []Ref
}

// Perform makes the requests of a read. It does not touch the Feed, so it needs no lock.
func (r *Read) Perform(src Source) *Result {
	if r.express != nil {
		return r.express.perform(src, r.timedRowsUntil, r.query.Limit)
	}
	res := &Result{}
	isServerKnown := r.readRows(src, res)
	if res.Err == nil && len(res.rows) > 0 && !r.timedRowsUntil.IsZero() {
		res.timedRows, res.Err = ReadTimed(src.Inbox, executionsOf(res.rows), r.timedRowsUntil, r.query.Limit)
	}
	if res.Err == nil && r.addsTriedRows {
		res.timedRows, res.missingTried, res.Err = addTriedRows(src, res.timedRows)
	}
	if res.Err == nil {
		res.overdue, res.Err = r.readOverdue(src, res.rows)
	}
	isServerKnown = isServerKnown && len(res.timedRows) == 0 && res.overdue == nil
	mayHaveFailedOver := !isServerKnown && !r.serverTrustedUntil.IsZero() && src.Now().After(r.serverTrustedUntil)
	if res.Err == nil && (r.listsWritersAfter || mayHaveFailedOver) {
		res.probeAfter, res.Err = src.Probe(ProbeQuery{After: r.query.After, Writers: r.listsWritersAfter})
	}
	return res
}

// readRows makes the first request. It reports whether that has also told which server has answered.
func (r *Read) readRows(src Source, res *Result) (isServerKnown bool) {
	var probeQuery *ProbeQuery
	if r.probesBefore {
		probeQuery = &ProbeQuery{After: r.query.After, Writers: r.listsWritersBefore, Spans: r.auditSpans}
	}
	if r.isPeek {
		res.probeBefore, res.Err = src.Probe(*probeQuery)
		return true
	}
	page, err := src.Poll(probeQuery, r.query)
	res.probeBefore, res.rows, res.unstored, res.Err = page.Probe, page.Rows, page.Unstored, err
	res.hasMore = page.More
	return page.Together
}

// PollInTwoRequests is [Source.Poll] in two requests, without Page.Unstored.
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

func executionsOf(rows []store.InboxEntry) []string {
	ids := make([]string, len(rows))
	for i := range ids {
		ids[i] = rows[i].ExecutionID
	}
	slices.Sort(ids)
	return slices.Compact(ids)
}

// ReadTimed reads all rows of some executions that have a due time up to until, page by page.
func ReadTimed(inbox func(store.InboxQuery) ([]store.InboxEntry, error), ids []string, until time.Time, page int) (all []store.InboxEntry, err error) {
	for q := (store.InboxQuery{Delayed: true, Executions: ids, Until: until, Limit: page}); ; {
		rows, err := inbox(q)
		all = append(all, rows...)
		if err != nil || len(rows) < page {
			return all, err
		}
		q.Behind = &rows[page-1]
	}
}
