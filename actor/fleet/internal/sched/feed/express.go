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
	expressInterval = 50 * time.Millisecond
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

func (x *expressRead) isList() bool { return len(x.rows) == 0 }

// canOvertake reports whether express reads apply to a definition.
func (f *Feed) canOvertake(definition string) bool {
	return f.Jobs[definition] || f.Workflows[definition]
}

// expediteCancelledJob queues a fetch of e's execution if e is a request to cancel a job. The fetch delivers the job's
// start ahead of the backlog, so that the scheduler can drop the start and tell the job's caller at once. If a page of
// fetches is already queued, the start is left to the backlog.
func (f *Feed) expediteCancelledJob(e *store.InboxEntry) {
	cancelsJob := f.Jobs[e.DefinitionID] && record.RowOf(e).Class == inboxrow.Cancel
	isQueueFull := len(f.express.toFetch) >= f.Page
	if cancelsJob && !isQueueFull {
		f.express.toFetch = append(f.express.toFetch, refOf(e))
	}
}

// expressDefinitions returns the job and workflow definitions that may have many unread rows. A backlog counts if its
// first page was not enough, or if it is waiting for room. Live slots count during a flood.
func (f *Feed) expressDefinitions() (definitions []string) {
	for _, b := range f.backlogs {
		if !f.canOvertake(b.definition) {
			continue
		}
		if b.needsSeveralPages() || f.sink.Room(b.definition) != Plenty {
			definitions = append(definitions, b.definition)
		}
	}
	if f.isFlooded() {
		for _, s := range f.live.slots {
			if f.canOvertake(s.definition) {
				definitions = append(definitions, s.definition)
			}
		}
	}
	slices.Sort(definitions)
	return slices.Compact(definitions)
}

// expressDue reports whether an express read is needed, and when it is due. A queued fetch is due at once. A list is
// due at nextListAt, if a scan of jobs or workflows is behind. While a rollback is suspected, neither is needed until
// the live scan has made its audit.
func (f *Feed) expressDue(now time.Time) (at time.Time, isNeeded bool) {
	if f.suspectsRollback && f.hasLiveSlots() {
		return now, false
	}
	if len(f.express.toFetch) > 0 {
		return now, true
	}
	// This cheap check comes first, because it runs before every read and usually shows that nothing is behind.
	backlogCanOvertake := func(b *scan) bool { return f.canOvertake(b.definition) }
	isBehind := f.isFlooded() || slices.ContainsFunc(f.backlogs, backlogCanOvertake)
	hasJobsOrWorkflows := len(f.Jobs)+len(f.Workflows) > 0
	if !isBehind || !hasJobsOrWorkflows {
		return now, false
	}
	// Until the next list is due, only its time matters. The definitions are collected only once it is due.
	listAt := f.express.nextListAt
	if listAt.After(now) {
		return listAt, true
	}
	return listAt, len(f.expressDefinitions()) > 0
}

// planExpressRead returns the next express read. If rows are queued in toFetch, it takes a batch of them from the queue
// and returns their fetch. Otherwise it returns a list, which looks for more rows to fetch.
func (f *Feed) planExpressRead(now time.Time) *Read {
	f.express.lastRead = f.readCount
	r := &Read{express: &expressRead{}, query: store.InboxQuery{Limit: f.Page}, timedRowsUntil: now.Add(f.Horizon)}
	queue := f.express.toFetch
	if len(queue) == 0 {
		r.express.definitions = f.expressDefinitions()
		return r
	}
	ofWorkflows := f.Workflows[queue[0].Definition]
	// Jobs and workflows are fetched differently, so the batch ends where the kind changes.
	size, maxSize := 1, min(len(queue), maxFetchExecutions)
	for size < maxSize && f.Workflows[queue[size].Definition] == ofWorkflows {
		size++
	}
	r.express.ofWorkflows = ofWorkflows
	r.express.reusesIDs = f.ReusesIDs
	r.express.rows = slices.Clip(queue[:size])
	f.express.toFetch = queue[size:]
	return r
}

// perform sends the requests of a list or a fetch. page is the page size, and until is the latest due time of the timed
// rows that a fetch of jobs reads.
func (x *expressRead) perform(src Source, until time.Time, page int) *Result {
	switch {
	case x.isList():
		listed, err := src.Prioritized(x.definitions, src.Now(), page)
		return &Result{prioritized: listed, Err: err}
	case x.ofWorkflows:
		return x.fetchFirstEvents(src, page)
	default:
		return x.fetchJobs(src, until, page)
	}
}

// fetchJobs reads the events of the jobs in x.rows: first their plain starts, and then their timed rows that are due by
// until. In that order it cannot miss a timed row that precedes one of the starts. It skips a job that has too many
// starts, and all further jobs once it has a page of starts. Result.prioritized lists the jobs that it did read.
func (x *expressRead) fetchJobs(src Source, until time.Time, page int) *Result {
	starts, err := src.PlainStarts(x.rows, maxFetchStarts)
	if err != nil {
		return &Result{Err: err}
	}
	res := &Result{}
	var seqs []int64
	var ids []string
	for i, startsOfExecution := range starts {
		// An execution is fetched with all of its starts or not at all, and a list that reached the limit may be
		// incomplete.
		hasAllStarts := len(startsOfExecution) < maxFetchStarts
		isPageFull := len(seqs) >= page
		if hasAllStarts && !isPageFull {
			seqs = append(seqs, startsOfExecution...)
			ids = append(ids, x.rows[i].Execution)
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
		if x.isFirstEvent(&e) {
			res.rows = append(res.rows, e)
			res.prioritized = append(res.prioritized, refOf(&e))
		}
	}
	if err == nil && len(res.rows) > 0 {
		// Urgent and delegated rows have the two earliest due times, so this limit leaves out all delayed rows.
		res.timedRows, res.Err = ReadTimed(src.Inbox, executionsOf(res.rows), inboxrow.DelegatedAt, page)
	}
	return res
}

// isFirstEvent reports whether the workflow row e is known to be the first event of its execution.
func (x *expressRead) isFirstEvent(e *store.InboxEntry) bool {
	isPlain := e.At.IsZero()
	// A start that has claimed its subject was stored only because no other work held its id. That is not enough if the
	// workflow reuses ids, because the start could overtake a message that was meant for the previous run.
	isOnlyRun := record.ClaimedSubject(&e.Event) && isPlain && !x.reusesIDs[e.DefinitionID]
	// An id that was generated for this event cannot have earlier events.
	startsNewExecution := record.HasNewID(&e.Event) || isOnlyRun
	// Both facts date from the original send, so they say nothing about an event that was requeued later.
	return startsNewExecution && !e.Replayed
}

// finishExpressRead processes the result of an express read. After a list it queues the fetches, and after a fetch it
// delivers the rows.
func (f *Feed) finishExpressRead(now time.Time, r *Read, res *Result) {
	if r.express.isList() {
		f.queueFetches(res.prioritized)
		// A slow list lengthens the pause, so that lists take only a small share of the time for reads.
		f.express.nextListAt = now.Add(max(expressInterval, expressPauseFactor*now.Sub(r.began)))
		return
	}
	if r.express.ofWorkflows {
		f.express.leaveRejectedToScan(r.express.rows, res.prioritized)
	}
	f.deliverFetched(r, res)
}

// leaveRejectedToScan remembers the workflow rows that a fetch has requested but not kept, because they are gone or may
// not be the first event of their execution. Without this, they would be fetched again after every list.
func (x *expressState) leaveRejectedToScan(requested, kept []Ref) {
	for _, row := range requested {
		if !slices.Contains(kept, row) {
			x.leftToScan[row.Seq] = true
		}
	}
}

// deliverFetched delivers the timed and plain rows of the executions that a fetch has read, except for delayed rows
// that could overtake an unread event.
func (f *Feed) deliverFetched(r *Read, res *Result) {
	fetched := make(map[executionKey]bool)
	for _, row := range res.prioritized {
		fetched[executionKey{row.Definition, row.Execution}] = true
	}
	// A plain row may have arrived just after the fetch. A delayed row that falls due later than everything the fetch
	// has seen could overtake that row, so it is left to the scan.
	latestArrival := max(r.began.UnixMicro(), latestArrivalOf(res.rows))
	f.deliverGuestsAndWanted(slices.Concat(res.timedRows, res.rows), func(s *slot, e *store.InboxEntry) bool {
		couldOvertake := isDelayedBeyond(e, latestArrival)
		// Timed rows are selected by execution id alone, so fetched excludes those of other definitions. A slot that
		// was gained during the read gets nothing, because its previous owner may have handled the rows meanwhile.
		return f.wasOwnedBeforeRead(s) && fetched[executionOf(e)] && !couldOvertake
	})
}

// queueFetches adds the rows that a list has found to toFetch. A fetch reads a whole execution, so it queues only one
// undelivered row for each execution that this process owns. Rows in leftToScan are skipped, because an earlier fetch
// has rejected them. That set is rebuilt from the list, so that it does not grow forever.
func (f *Feed) queueFetches(rows []Ref) {
	isQueued := make(map[executionKey]bool)
	previouslyLeft := f.express.leftToScan
	f.express.leftToScan = make(map[int64]bool)
	for _, row := range rows {
		if previouslyLeft[row.Seq] {
			f.express.leftToScan[row.Seq] = true
			continue
		}
		key := executionKey{row.Definition, row.Execution}
		if isQueued[key] || f.ownedSlotOf(row.Definition, row.Execution) == nil {
			continue
		}
		if _, isDelivered := f.sink.Has(row); !isDelivered {
			isQueued[key] = true
			f.express.toFetch = append(f.express.toFetch, row)
		}
	}
}
