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
	expressPause = 8
	// A fetch is for so many executions. One that has maxStarts waiting is left to the scan.
	expressBatch, maxStarts = 100, 100
)

// express is the Feed's part in it.
type express struct {
	news   []Ref     // name the executions that are to be fetched
	nextAt time.Time // of the next list
	served int64     // its last read
	// declined are the listed rows of workflows that have to wait for the scan, so that they are fetched only once.
	declined map[int64]bool
}

// expressRead is a list of some definitions, or else a fetch of some rows.
type expressRead struct {
	definitions []string
	rows        []Ref
	ofWorkflows bool            // all of those rows are, or else none
	reused      map[string]bool // see Config.Reused
}

// mayPass reports whether any event of a definition can pass a backlog.
func (f *Feed) mayPass(definition string) bool { return f.Jobs[definition] || f.Workflows[definition] }

// followCancel takes an urgent event of a slot that is behind. A job that it cancels passes too, so that the job's start is
// dropped now, and its caller hears of that.
func (f *Feed) followCancel(e *store.InboxEntry) {
	if f.Jobs[e.DefinitionID] && RowOf(e).Class == inboxrow.Cancel && len(f.express.news) < f.Page {
		f.express.news = append(f.express.news, Ref{e.Seq, e.DefinitionID, e.ExecutionID})
	}
}

// jobsBehind returns the definitions of jobs and workflows that may have many rows which no scan has read.
func (f *Feed) jobsBehind() (definitions []string) {
	for _, b := range f.backlogs {
		if f.mayPass(b.definition) && (b.served > 0 || f.sink.Room(b.definition) != Plenty) {
			definitions = append(definitions, b.definition)
		}
	}
	if f.fullPages >= floodPages {
		for _, s := range f.live.slots {
			if f.mayPass(s.definition) {
				definitions = append(definitions, s.definition)
			}
		}
	}
	slices.Sort(definitions)
	return slices.Compact(definitions)
}

// expressDue returns when the next such read is due, if one is needed. None is while a rollback is suspected.
func (f *Feed) expressDue(now time.Time) (at time.Time, isNeeded bool) {
	if f.suspicious && len(f.live.slots) > 0 {
		return now, false
	}
	if len(f.express.news) > 0 {
		return now, true
	}
	isBehind := f.fullPages >= floodPages || slices.ContainsFunc(f.backlogs, func(b *scan) bool { return f.mayPass(b.definition) })
	if !isBehind || len(f.Jobs)+len(f.Workflows) == 0 {
		return now, false
	}
	return f.express.nextAt, f.express.nextAt.After(now) || len(f.jobsBehind()) > 0
}

func (f *Feed) expressRead(now time.Time) *Read {
	x := &f.express
	x.served = f.reads
	r := &Read{express: &expressRead{}, query: store.InboxQuery{Limit: f.Page}, siblingsUntil: now.Add(f.Horizon)}
	if len(x.news) == 0 {
		r.express.definitions = f.jobsBehind()
		return r
	}
	ofWorkflows := f.Workflows[x.news[0].Definition]
	n := 1
	for n < min(len(x.news), expressBatch) && f.Workflows[x.news[n].Definition] == ofWorkflows {
		n++
	}
	r.express.ofWorkflows = ofWorkflows
	r.express.reused = f.ReusesIDs
	r.express.rows, x.news = x.news[:n:n], x.news[n:]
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
		return x.fetchFirsts(src, page)
	}
	starts, err := src.PlainStarts(x.rows, maxStarts)
	if err != nil {
		return &Result{Err: err}
	}
	var seqs []int64
	var ids []string
	for i, ofOne := range starts {
		if len(ofOne) < maxStarts && len(seqs) < page {
			seqs, ids = append(seqs, ofOne...), append(ids, x.rows[i].Execution)
			res.prioritized = append(res.prioritized, x.rows[i])
		}
	}
	if len(seqs) > 0 {
		res.rows, res.Err = src.Inbox(store.InboxQuery{Seqs: seqs, Limit: len(seqs)})
	}
	if res.Err == nil && len(ids) > 0 {
		res.siblings, res.Err = ReadTimed(src.Inbox, ids, until, page)
	}
	return res
}

// fetchFirsts reads the rows that are the first of their executions. Only urgent events go before those.
func (x *expressRead) fetchFirsts(src Source, page int) *Result {
	seqs := make([]int64, len(x.rows))
	for i, row := range x.rows {
		seqs[i] = row.Seq
	}
	rows, err := src.Inbox(store.InboxQuery{Seqs: seqs, Limit: len(seqs)})
	res := &Result{Err: err}
	for _, e := range rows {
		// At a reused id, a start could overtake a message that was meant for the previous run.
		isOnlyRun := record.ClaimedSubject(&e.Event) && e.At.IsZero() && !x.reused[e.DefinitionID]
		if (record.HasNewID(&e.Event) || isOnlyRun) && !e.Replayed {
			res.rows = append(res.rows, e)
			res.prioritized = append(res.prioritized, Ref{e.Seq, e.DefinitionID, e.ExecutionID})
		}
	}
	if err == nil && len(res.rows) > 0 {
		res.siblings, res.Err = ReadTimed(src.Inbox, executionsOf(res.rows), inboxrow.DelegatedAt, page)
	}
	return res
}

// expressed takes a list or a fetch.
func (f *Feed) expressed(now time.Time, r *Read, res *Result) {
	if len(r.express.rows) == 0 {
		f.takeList(res.prioritized)
		f.express.nextAt = now.Add(max(expressInterval, expressPause*now.Sub(r.began)))
		return
	}
	fetched := make(map[execution]bool)
	for _, row := range res.prioritized {
		fetched[execution{row.Definition, row.Execution}] = true
	}
	for _, row := range r.express.rows {
		if r.express.ofWorkflows && !slices.Contains(res.prioritized, row) {
			f.express.declined[row.Seq] = true
		}
	}
	// What falls due after all that the read has seen may be younger than a plain row that it could not see.
	seenUpTo := r.began.UnixMicro()
	for i := range res.rows {
		seenUpTo = max(seenUpTo, res.rows[i].Event.CreatedTime.UnixMicro())
	}
	isInTurn := func(s *slot, e *store.InboxEntry) bool {
		row := RowOf(e)
		isTooYoung := row.Class == inboxrow.Delayed && row.Since > seenUpTo
		return s.added < f.reads && fetched[execution{e.DefinitionID, e.ExecutionID}] && !isTooYoung
	}
	f.deliver(slices.Concat(res.siblings, res.rows), nil, isInTurn)
}

// takeList keeps one row of each execution that this process owns, if that row has not been delivered.
func (f *Feed) takeList(rows []Ref) {
	listed := make(map[execution]bool)
	declined := f.express.declined
	f.express.declined = make(map[int64]bool)
	for _, row := range rows {
		if declined[row.Seq] {
			f.express.declined[row.Seq] = true
			continue
		}
		x := execution{row.Definition, row.Execution}
		if listed[x] || f.slotOf(row.Definition, row.Execution) == nil {
			continue
		}
		if _, isDelivered := f.sink.Has(row); !isDelivered {
			listed[x] = true
			f.express.news = append(f.express.news, row)
		}
	}
}
