package feed

import (
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// A job that was sent with a priority passes the rows that a scan has yet to read. While a scan is behind, the first
// such jobs are listed at intervals, and those that are news are fetched with all that goes before them. The list has
// no position, so neither a late commit nor a rollback can get behind it.
//
// All plain events of jobs are starts, and only those have an index by execution. What goes before an event of a workflow
// cannot be found, so only a start passes that is known to be the first event of its id.

const (
	expressInterval = 200 * time.Millisecond
	// expressPause is how many times as long as a list has taken the next one waits at least.
	expressPauseFactor = 8
	// A fetch is for so many executions. One that has maxStarts waiting is left to the scan.
	maxFetchExecutions, maxFetchStarts = 100, 100
)

// express is the Feed's part in it.
type expressState struct {
	toFetch    []Ref     // name the executions that are to be fetched
	nextListAt time.Time // of the next list
	lastRead   int64     // its last read
	// declined are the listed rows of workflows that have to wait for the scan, so that they are fetched only once.
	leftToScan map[int64]bool
}

// expressRead is a list of some definitions, or else a fetch of some rows.
type expressRead struct {
	definitions []string
	rows        []Ref
	ofWorkflows bool            // all of those rows are, or else none
	reusesIDs   map[string]bool // see Config.Reused
}

// mayPass reports whether any event of a definition can pass a backlog.
func (f *Feed) canOvertake(definition string) bool {
	return f.Jobs[definition] || f.Workflows[definition]
}

// followCancel takes an urgent event of a slot that is behind. A job that it cancels passes too, so that the job's start is
// dropped now, and its caller hears of that.
func (f *Feed) expediteCancelledJob(e *store.InboxEntry) {
	if f.Jobs[e.DefinitionID] && RowOf(e).Class == inboxrow.Cancel && len(f.express.toFetch) < f.Page {
		f.express.toFetch = append(f.express.toFetch, Ref{e.Seq, e.DefinitionID, e.ExecutionID})
	}
}

// jobsBehind returns the definitions of jobs and workflows that may have many rows which no scan has read.
func (f *Feed) expressDefinitions() (definitions []string) {
	for _, b := range f.backlogs {
		if f.canOvertake(b.definition) && (b.lastRead > 0 || f.sink.Room(b.definition) != Plenty) {
			definitions = append(definitions, b.definition)
		}
	}
	if f.fullPagesInARow >= floodPages {
		for _, s := range f.live.slots {
			if f.canOvertake(s.definition) {
				definitions = append(definitions, s.definition)
			}
		}
	}
	slices.Sort(definitions)
	return slices.Compact(definitions)
}

// expressDue returns when the next such read is due, if one is needed. None is while a rollback is suspected.
func (f *Feed) expressDue(now time.Time) (at time.Time, isNeeded bool) {
	if f.suspectsRollback && len(f.live.slots) > 0 {
		return now, false
	}
	if len(f.express.toFetch) > 0 {
		return now, true
	}
	isBehind := f.fullPagesInARow >= floodPages || slices.ContainsFunc(f.backlogs, func(b *scan) bool { return f.canOvertake(b.definition) })
	if !isBehind || len(f.Jobs)+len(f.Workflows) == 0 {
		return now, false
	}
	return f.express.nextListAt, f.express.nextListAt.After(now) || len(f.expressDefinitions()) > 0
}

func (f *Feed) planExpressRead(now time.Time) *Read {
	x := &f.express
	x.lastRead = f.readCount
	r := &Read{express: &expressRead{}, query: store.InboxQuery{Limit: f.Page}, timedRowsUntil: now.Add(f.Horizon)}
	if len(x.toFetch) == 0 {
		r.express.definitions = f.expressDefinitions()
		return r
	}
	ofWorkflows := f.Workflows[x.toFetch[0].Definition]
	n := 1
	for n < min(len(x.toFetch), maxFetchExecutions) && f.Workflows[x.toFetch[n].Definition] == ofWorkflows {
		n++
	}
	r.express.ofWorkflows = ofWorkflows
	r.express.reusesIDs = f.ReusesIDs
	r.express.rows, x.toFetch = x.toFetch[:n:n], x.toFetch[n:]
	return r
}

// perform reads the plain rows before those with a due time, so that none of the latter is missing which goes before them.
func (x *expressRead) perform(src Source, until time.Time, page int) *Result {
	res := &Result{}
	if len(x.rows) == 0 {
		res.prioritized, res.Err = src.Prioritized(x.definitions, src.Now(), page)
		return res
	}
	if x.ofWorkflows {
		return x.fetchFirstEvents(src, page)
	}
	starts, err := src.PlainStarts(x.rows, maxFetchStarts)
	if err != nil {
		return &Result{Err: err}
	}
	var seqs []int64
	var ids []string
	for i, startsOfExecution := range starts {
		if len(startsOfExecution) < maxFetchStarts && len(seqs) < page {
			seqs, ids = append(seqs, startsOfExecution...), append(ids, x.rows[i].Execution)
			res.prioritized = append(res.prioritized, x.rows[i])
		}
	}
	if len(seqs) > 0 {
		res.rows, res.Err = src.Inbox(store.InboxQuery{Seqs: seqs, Limit: len(seqs)})
	}
	if res.Err == nil && len(ids) > 0 {
		res.timedRows, res.Err = ReadTimed(src.Inbox, ids, until, page)
	}
	return res
}

// fetchFirsts reads the rows that are the first of their executions. Only urgent events go before those.
func (x *expressRead) fetchFirstEvents(src Source, page int) *Result {
	seqs := make([]int64, len(x.rows))
	for i, row := range x.rows {
		seqs[i] = row.Seq
	}
	rows, err := src.Inbox(store.InboxQuery{Seqs: seqs, Limit: len(seqs)})
	res := &Result{Err: err}
	for _, e := range rows {
		// At a reused id, a start could overtake a message that was meant for the previous run.
		isOnlyRun := record.ClaimedSubject(&e.Event) && e.At.IsZero() && !x.reusesIDs[e.DefinitionID]
		if (record.HasNewID(&e.Event) || isOnlyRun) && !e.Replayed {
			res.rows = append(res.rows, e)
			res.prioritized = append(res.prioritized, Ref{e.Seq, e.DefinitionID, e.ExecutionID})
		}
	}
	if err == nil && len(res.rows) > 0 {
		res.timedRows, res.Err = ReadTimed(src.Inbox, executionsOf(res.rows), inboxrow.DelegatedAt, page)
	}
	return res
}

// expressed takes a list or a fetch.
func (f *Feed) finishExpressRead(now time.Time, r *Read, res *Result) {
	if len(r.express.rows) == 0 {
		f.queueFetches(res.prioritized)
		f.express.nextListAt = now.Add(max(expressInterval, expressPauseFactor*now.Sub(r.began)))
		return
	}
	fetched := make(map[executionKey]bool)
	for _, row := range res.prioritized {
		fetched[executionKey{row.Definition, row.Execution}] = true
	}
	for _, row := range r.express.rows {
		if r.express.ofWorkflows && !slices.Contains(res.prioritized, row) {
			f.express.leftToScan[row.Seq] = true
		}
	}
	// What falls due after all that the read has seen may be younger than a plain row that it could not see.
	latestArrival := r.began.UnixMicro()
	for i := range res.rows {
		latestArrival = max(latestArrival, res.rows[i].Event.CreatedTime.UnixMicro())
	}
	isDeliverable := func(s *slot, e *store.InboxEntry) bool {
		row := RowOf(e)
		isTooYoung := row.Class == inboxrow.Delayed && row.Since > latestArrival
		return s.addedAfterRead < f.readCount && fetched[executionKey{e.DefinitionID, e.ExecutionID}] && !isTooYoung
	}
	f.deliverRows(slices.Concat(res.timedRows, res.rows), nil, isDeliverable)
}

// takeList keeps one row of each execution that this process owns, if that row has not been delivered.
func (f *Feed) queueFetches(rows []Ref) {
	listed := make(map[executionKey]bool)
	previouslyLeft := f.express.leftToScan
	f.express.leftToScan = make(map[int64]bool)
	for _, row := range rows {
		if previouslyLeft[row.Seq] {
			f.express.leftToScan[row.Seq] = true
			continue
		}
		key := executionKey{row.Definition, row.Execution}
		if listed[key] || f.ownedSlotOf(row.Definition, row.Execution) == nil {
			continue
		}
		if _, isDelivered := f.sink.Has(row); !isDelivered {
			listed[key] = true
			f.express.toFetch = append(f.express.toFetch, row)
		}
	}
}
