package queued

import (
	"cmp"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/data/lookup"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/actor/fleet/internal/report/standing"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

// InState returns a page of the jobs that q selects in an open state, each as the summary of its id. It reads about as
// many events as a page holds, so the page may be short or empty even if it is not the last. The jobs of each
// definition come in the order in which they were sent, or in reverse with NewestFirst. Each summary has the job's
// whole last error, and is included only if keepsError accepts that error. withHandlers adds the queued
// executions of handlers that have an event in the state.
func (r Reader) InState(ctx context.Context, q store.ListQuery, state jobrows.State, withHandlers bool, keepsError func(string) bool) (page store.Page, err error) {
	at, err := parsePlace(q.Cursor)
	if err != nil {
		return page, err
	}
	if len(q.Labels) > 0 || !q.FinishedBefore.IsZero() { // a job that has not ended has neither
		return page, nil
	}
	search := jobrows.Search{Store: r.Store.Sync(), State: state, Definition: q.DefinitionID, LatestFirst: q.NewestFirst, AnyEvent: withHandlers}
	starts, next, err := search.Page(ctx, at, min(cmp.Or(q.Limit, 100), storedPage))
	if err != nil {
		return page, err
	}
	var refs []lookup.Ref
	for _, start := range starts {
		if strings.HasPrefix(start.ID, q.IDPrefix) {
			refs = append(refs, lookup.Ref{Definition: start.Definition, ID: start.ID, Seq: start.Seq, Parked: state == jobrows.Parked})
		}
	}
	served := standing.Served{Store: r.Store.Sync()}
	isListed := make(map[string]bool)
	for some := range slices.Chunk(refs, batch) {
		jobs, err := r.openJobs(ctx, some, withHandlers)
		if err != nil {
			return store.Page{}, err
		}
		for _, job := range jobs {
			if err := served.Correct(ctx, job.First); err != nil {
				return store.Page{}, err
			}
			isInState := lifecycle.StateOfJob(job.Stored, job.First, time.Now()) == state
			_, lastError := lifecycle.FailuresOf(job.First)
			it := job.summaryOfJob()
			it.Error = lastError
			isRepeated := isListed[it.ID] && job.First.Event.Kind != record.StartKind // each start is a job of its own
			if isInState && !isRepeated && matches(&q, &it) && keepsError(lastError) {
				isListed[it.ID] = true
				page.Items = append(page.Items, it)
			}
		}
	}
	if next != nil {
		text, _ := json.Marshal(next) // a text and numbers always encode
		page.Next = base64.RawURLEncoding.EncodeToString(text)
	}
	return page, nil
}

// openJobs reads the events in refs and their executions, and returns the open jobs among them, in order.
// withHandlers adds any other event that begins an execution.
func (r Reader) openJobs(ctx context.Context, refs []lookup.Ref, withHandlers bool) (jobs []*Execution, _ error) {
	loads := process.LoadAll(ctx, r.Store, refs, func(ref lookup.Ref) string { return ref.ID })
	stored := make([]*store.Execution, len(refs))
	isReadable := make([]bool, len(refs))
	for i, load := range loads {
		x, err := load.Await(ctx)
		switch {
		case errors.Is(err, store.ErrInvalid), errors.Is(err, store.ErrInvalidData): // no handler could get it either
		case err != nil && !errors.Is(err, store.ErrNotFound):
			return nil, err
		default:
			stored[i], isReadable[i] = x, true
		}
	}
	entries := make(map[int64]*store.InboxEntry, len(refs))
	if err := r.VisitEntries(ctx, refs, func(e *store.InboxEntry) { entries[e.Seq] = e }); err != nil {
		return nil, err
	}
	for i, ref := range refs {
		e := entries[ref.Seq]
		if e == nil || !isReadable[i] {
			continue
		}
		isStart := e.Event.Kind == record.StartKind
		if (isStart || withHandlers) && r.Begins(stored[i], e) || isStart && isHeldJob(stored[i], e) {
			jobs = append(jobs, &Execution{Stored: stored[i], First: e})
		}
	}
	return jobs, nil
}

// isHeldJob reports whether a start waits at an id that is suspended or halted. It leaves out the job that has caused
// the halt, which is listed as its stored execution.
func isHeldJob(x *store.Execution, start *store.InboxEntry) bool {
	if x == nil || x.Status != store.StatusSuspended || x.DefinitionID != start.DefinitionID {
		return false
	}
	return !record.HasStarted(x) && !record.IsHaltedBy(x, start) && lifecycle.IsOpenJob(x, start)
}

// summaryOfJob is like summary, but also handles a job at a suspended or halted id. Such a job gets the status and the
// creation time of the stored execution, since actions depend on those.
func (q *Execution) summaryOfJob() store.Summary {
	it := q.summary()
	if q.Stored != nil && q.Stored.Status == store.StatusSuspended {
		it.Status, it.CreatedAt = store.StatusSuspended, q.Stored.CreatedAt
	}
	return it
}

func parsePlace(cursor string) (at jobrows.Place, err error) {
	if cursor == "" {
		return at, nil
	}
	text, err := base64.RawURLEncoding.DecodeString(cursor)
	if err == nil {
		err = json.Unmarshal(text, &at)
	}
	if err != nil {
		return jobrows.Place{}, &store.InvalidError{Field: "Cursor", Reason: "was not returned by a list with these filters; use the same filters, or start again without a cursor"}
	}
	return at, nil
}
