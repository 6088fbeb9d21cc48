package feed

import (
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// A scan reads rows in the order of their arrival, so a job with a high priority could wait behind a long backlog
// before the scheduler even sees it. Express reads let such a job overtake the unread rows. They have two steps:
//
//   - While a scan is behind, a list of the first jobs with a priority is read at intervals. The list keeps no cursor,
//     so neither a late commit nor a rollback can make it miss a row.
//   - The listed jobs that have not been delivered yet are fetched, together with all earlier events of their
//     executions.
//
// The fetch relies on the index of start events by execution. That index covers all plain events of a job, but not
// those of a workflow. A workflow's start can therefore overtake only if it is known to be the first event of its id.

const (
	// expressInterval is the minimum pause between two lists.
	expressInterval = 200 * time.Millisecond
	// expressPauseFactor lengthens the pause after a slow list, to this multiple of the list's duration.
	expressPauseFactor = 8
	// One fetch reads at most maxFetchExecutions executions. An execution with maxFetchStarts or more waiting starts is
	// left to the scan.
	maxFetchExecutions, maxFetchStarts = 100, 100
)

// expressState is what the Feed remembers between express reads.
type expressState struct {
	toFetch    []Ref     // rows whose executions are waiting to be fetched
	nextListAt time.Time // the earliest time for the next list
	lastRead   int64     // the number of the latest express read
	// leftToScan holds the sequence numbers of listed workflow rows that turned out to be unable to overtake.
	// Remembering them avoids fetching them again after every list.
	leftToScan map[int64]bool
}

// expressRead is the plan for one express read. It is a fetch if rows is not empty, and a list otherwise.
type expressRead struct {
	definitions []string        // the definitions to list
	rows        []Ref           // the rows whose executions are fetched
	ofWorkflows bool            // the rows belong to workflows; one fetch never mixes workflows and jobs
	reusesIDs   map[string]bool // see Config.ReusesIDs
}

// canOvertake reports whether express reads apply to a definition.
func (f *Feed) canOvertake(definition string) bool {
	return f.Jobs[definition] || f.Workflows[definition]
}

// expediteCancelledJob is called with each new urgent event of a slot in a backlog. If the event cancels a job, the job
// is queued for a fetch. Its start is then dropped, and its caller is told, without waiting for the backlog.
func (f *Feed) expediteCancelledJob(e *store.InboxEntry) {
	if f.Jobs[e.DefinitionID] && RowOf(e).Class == inboxrow.Cancel && len(f.express.toFetch) < f.Page {
		f.express.toFetch = append(f.express.toFetch, Ref{e.Seq, e.DefinitionID, e.ExecutionID})
	}
}

// expressDefinitions returns the job and workflow definitions that may have many unread rows. A backlog counts if its
// first page was not enough, or if it is waiting for room. Live slots count during a flood.
func (f *Feed) expressDefinitions() (definitions []string) {
	for _, b := range f.backlogs {
		// A backlog that has been read and still exists has needed more than its first page.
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

// expressDue reports whether an express read is needed, and when it is due. While a rollback is suspected, express
// reads wait for the live scan's audit.
func (f *Feed) expressDue(now time.Time) (at time.Time, isNeeded bool) {
	if f.suspectsRollback && len(f.live.slots) > 0 {
		return now, false
	}
	if len(f.express.toFetch) > 0 {
		return now, true
	}
	// This cheap check comes first, because it runs before every read and usually shows that nothing is behind.
	isBehind := f.fullPagesInARow >= floodPages || slices.ContainsFunc(f.backlogs, func(b *scan) bool { return f.canOvertake(b.definition) })
	if !isBehind || len(f.Jobs)+len(f.Workflows) == 0 {
		return now, false
	}
	// Until the next list is due, only its time matters. The definitions are collected only once it is due.
	return f.express.nextListAt, f.express.nextListAt.After(now) || len(f.expressDefinitions()) > 0
}

// planExpressRead returns a fetch of the first rows in toFetch, or a list if there is nothing to fetch.
func (f *Feed) planExpressRead(now time.Time) *Read {
	x := &f.express
	x.lastRead = f.readCount
	r := &Read{express: &expressRead{}, query: store.InboxQuery{Limit: f.Page}, timedRowsUntil: now.Add(f.Horizon)}
	if len(x.toFetch) == 0 {
		r.express.definitions = f.expressDefinitions()
		return r
	}
	ofWorkflows := f.Workflows[x.toFetch[0].Definition]
	// Jobs and workflows are fetched differently, so the batch ends where the kind changes.
	n := 1
	for n < min(len(x.toFetch), maxFetchExecutions) && f.Workflows[x.toFetch[n].Definition] == ofWorkflows {
		n++
	}
	r.express.ofWorkflows = ofWorkflows
	r.express.reusesIDs = f.ReusesIDs
	r.express.rows, x.toFetch = x.toFetch[:n:n], x.toFetch[n:]
	return r
}

// perform sends the requests of a list or a fetch. A fetch of jobs reads their plain starts first, and then their timed
// rows up to until. In that order it cannot miss a timed row that precedes one of the starts.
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
		// An execution is fetched with all of its starts or not at all, and a list that reached the limit may be
		// incomplete.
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

// fetchFirstEvents is the fetch for workflows. It reads the requested rows, and keeps those that are known to be the
// first event of their execution. Only urgent events can precede such a row, so it also reads those.
func (x *expressRead) fetchFirstEvents(src Source, page int) *Result {
	seqs := make([]int64, len(x.rows))
	for i, row := range x.rows {
		seqs[i] = row.Seq
	}
	rows, err := src.Inbox(store.InboxQuery{Seqs: seqs, Limit: len(seqs)})
	res := &Result{Err: err}
	for _, e := range rows {
		// If the workflow reuses ids, a start could overtake a message that was meant for the previous run.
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

// finishExpressRead processes the result of an express read. After a list it queues the fetches, and after a fetch it
// delivers the rows.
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
	// A plain row may have arrived just after the fetch. A delayed row that falls due later than everything the fetch
	// has seen could overtake that row, so it is left to the scan.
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

// queueFetches adds the rows of a list to toFetch. It takes one undelivered row for each execution that this process
// owns. It also drops the rows from leftToScan that are no longer listed.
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
