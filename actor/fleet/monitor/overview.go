package monitor

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/ops/oncall"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/internal/sql/jobtally"
	"github.com/quorate/quorate/store"
)

const (
	// lateAfter is how long an event may be due before its definition counts as stuck.
	lateAfter = time.Minute
	// lookedAt bounds what the first view reads of each kind.
	lookedAt = 1000
	// mostGrouped is how many parked events it groups by their errors, and how many failed jobs of a definition.
	mostGrouped = 10_000
	// fewErrors is how many errors the overview lists at first, so that the charts stay on the first screen.
	fewErrors = 3
	// mostErrors is how many it lists on request.
	mostErrors = 15
)

// overview is the first view.
type overview struct {
	Status        []fleet.Status
	Jobs, Others  []standingRow // the definitions of jobs and workflows, and the rest
	Totals        []tab
	LastHour      attempts
	Steps         []oncall.StepRow
	Failing       []failing
	MoreFailing   int
	Folded        foldedErrors
	Stuck         []stuck
	MoreSuspended bool
	Resting       store.Count // executions that have not moved for a day
	Cleanup       []oncall.Finding
	StoreQueues   []oncall.StoreQueue
	Records       oncall.Records
	Traffic       trafficView
	Headline      string
	Calm          bool
	Failed        store.Count // executions, however long ago

	census     joblist.CountsByDefinition
	unattended oncall.Unattended
}

// failing is what fails with one error.
type failing struct {
	Kind         string // parked, retrying or failed
	DefinitionID string // empty for failed executions that are only known by their error
	Error        string // its pattern
	Thing        string // job, run, event or execution
	store.Count
	HasAnyError bool // it stands for all of its definition and kind
	Caption     errortext.Caption

	texts  map[string]int // counts the errors that Error stands for
	others []string       // further definitions with this error
	size   int            // N, scaled up if that is from a sample
}

// stuck is something that does not move, and why.
type stuck struct {
	DefinitionID string // empty for an execution that is suspended
	ExecutionID  string // the first one in line, or empty
	Why, Detail  string
	CanMend      bool
}

// standingRow is a definition, with its jobs or runs by state if it has any.
type standingRow struct {
	fleet.Status
	Counts []tab
}

// tabledStates are the columns for those.
var tabledStates = []fleet.JobState{fleet.JobScheduled, fleet.JobQueued, fleet.JobRunning, fleet.JobRetrying, fleet.JobParked, fleet.JobFailed, fleet.JobDone}

// waitingState has a column only while there are runs that wait for a worker: see [oncall.Unattended].
const waitingState = jobrows.State(record.StepWaiting)

func (r *request) overview(w http.ResponseWriter) error {
	o, err := r.recounted()
	if err != nil {
		return err
	}
	o.completeErrors()
	o.sortOutJobs(o.census)
	o.mergeErrors()
	o.captionErrors()
	if r.Get("errors") == "all" {
		o.arrangeErrors()
	} else {
		o.keepFirstErrors()
	}
	o.sumUp(o.census)
	o.Traffic = r.h.traffic.view()
	r.Title, r.Page, r.Body = "Overview", "overview", o
	return r.show(w, http.StatusOK, "overview.html")
}

// recounted returns a copy of a recent look, with exact counts.
func (r *request) recounted() (overview, error) {
	shared, err := r.h.recent.getFor(r, r.h.look)
	if err != nil {
		return overview{}, err
	}
	o := *shared
	o.census = r.refine(o.census)
	o.Status = oncall.Recount(o.Status, o.census)
	return o, nil
}

// look reads what the first view shows, all of it by indexes, and all of it bounded. It sends one request
// at a time, so the database has worked no longer than the look has taken.
func (h *Handler) look(ctx context.Context) (_ *overview, err error) {
	o := new(overview)
	st := h.fleet.Store().Sync()
	if o.Status, err = h.fleet.Status(ctx); err != nil {
		return nil, err
	}
	queues, err := hidden.Of(h.fleet).StoreQueues(ctx, o.Status)
	if err != nil {
		return nil, err
	}
	o.StoreQueues = oncall.StoreQueues(queues, lateAfter)
	if o.census, err = joblist.Count(ctx, st, ""); err != nil {
		return nil, err
	}
	if o.Records, err = oncall.CountRecords(ctx, st, o.Status); err != nil {
		return nil, err
	}
	if o.unattended, err = oncall.CountUnattended(ctx, st, o.Status); err != nil {
		return nil, err
	}
	if o.Resting, err = oncall.CountResting(ctx, h.fleet); err != nil {
		return nil, err
	}
	suspended, err := h.fleet.List(ctx, store.ListQuery{Status: []store.Status{store.StatusSuspended}, Limit: 5})
	if err != nil {
		return nil, err
	}
	parked, err := h.failing(ctx, "parked", tables.FailedQuery{Limit: mostGrouped})
	if err != nil {
		return nil, err
	}
	indexed, err := st.Errors(ctx, store.ListQuery{Limit: lookedAt}) // without filters it is cheap
	if err != nil {
		return nil, err
	}
	failed, err := h.failed(ctx, o.census, indexed)
	if err != nil {
		return nil, err
	}
	var retrying []failing
	for _, s := range o.Status {
		steps, err := oncall.StepRows(ctx, st, &s)
		if err != nil {
			return nil, err
		}
		o.Steps = append(o.Steps, steps...)
		if s.Retrying.N > 0 {
			more, err := h.failing(ctx, "retrying", tables.FailedQuery{Retrying: true, DefinitionID: s.DefinitionID, Limit: lookedAt})
			if err != nil {
				return nil, err
			}
			retrying = append(retrying, more...)
		}
	}
	o.Failing = slices.Concat(byPattern(parked), failed, byPattern(retrying))
	o.findStuck(suspended)
	o.Cleanup = oncall.Cleanup(o.Status)
	// By the minute, so that rows seldom change places.
	slices.SortStableFunc(o.Status, func(a, b fleet.Status) int { return cmp.Compare(b.Late()/time.Minute, a.Late()/time.Minute) })
	return o, o.readLastHour(ctx, st)
}

// IsOfStore reports whether the database has records or their messages, but no jobs, workflows or handlers.
func (o overview) IsOfStore() bool {
	return len(o.Records)+len(o.StoreQueues) > 0 && len(o.Jobs)+len(o.Others) == 0
}

// sortOutJobs lets jobs and runs be spoken of in their own words.
func (o *overview) sortOutJobs(census joblist.CountsByDefinition) {
	for _, s := range o.Status {
		row, counts := standingRow{Status: s}, census[s.DefinitionID]
		if o.Records.IsAllOf(&s) {
			continue
		}
		if s.Jobs == nil && counts.All().N == 0 {
			o.Others = append(o.Others, row)
			continue
		}
		row.Counts = o.tabs(counts, o.unattended[s.DefinitionID], "definition", s.DefinitionID)
		o.Jobs = append(o.Jobs, row)
	}
	var waiting store.Count
	for _, n := range o.unattended {
		plus(&waiting, n)
	}
	o.Totals = o.tabs(census.Sum(), waiting)
	jobs := jobsAmong(o.Status)
	for i, f := range o.Failing {
		if slices.Contains(jobs, f.DefinitionID) {
			o.Failing[i].Thing = "job"
		}
	}
}

// tabs returns counts with the links to their lists. waiting is a part of the running ones, and filters are as for [link].
func (o *overview) tabs(counts joblist.Counts, waiting store.Count, filters ...any) (tabs []tab) {
	for _, state := range tabledStates {
		t := tab{State: jobrows.State(state), Count: counts[jobrows.State(state)]}
		t.Link = link(slices.Concat([]any{"view", "list"}, filters, []any{"state", state})...)
		if state != fleet.JobRunning || len(o.unattended) == 0 {
			tabs = append(tabs, t)
			continue
		}
		t.Count = oncall.Without(t.Count, waiting)
		tabs = append(tabs, t, tab{State: waitingState, Count: waiting, Link: t.Link})
	}
	return tabs
}

func (o *overview) readLastHour(ctx context.Context, s *store.Store) error {
	days, err := jobtally.Read(ctx, s, jobsAmong(o.Status))
	if len(days) == 0 {
		return err
	}
	minutes := days[0].Minutes[:]
	for _, day := range days[1:] {
		for i := range minutes {
			minutes[i].Add(day.Minutes[i])
		}
	}
	o.LastHour = plotAttempts("Attempts of all jobs in each of the last 60 minutes", minutes, lastHour)
	return nil
}

// failing returns the latest events that have failed, by their texts.
func (h *Handler) failing(ctx context.Context, kind string, q tables.FailedQuery) (out []failing, err error) {
	q.ByText = true
	groups, more, err := tables.Inbox{Store: h.fleet.Store().Sync()}.FailedEvents(ctx, q)
	for _, g := range groups {
		out = append(out, failing{Kind: kind, DefinitionID: g.DefinitionID, Error: g.Pattern, Thing: "event", Count: store.Count{N: len(g.Seqs), More: more}})
	}
	return out, err
}

// findStuck notes what does not move: definitions that are late or run by nobody, those that are
// paused, and executions that are suspended.
func (o *overview) findStuck(suspended store.Page) {
	var paused []stuck
	for _, s := range o.Status {
		why, detail := s.Stuck(lateAfter)
		it := stuck{DefinitionID: s.DefinitionID, ExecutionID: s.DueExecution, Why: why, Detail: cmp.Or(detail, o.unattended.Describe(s.DefinitionID))}
		if hung := oncall.HasHungHandler(&s) && s.Processes > 0 && !s.Paused; hung && s.Limited != "" {
			it.Detail += "; restart that process: hung handlers keep their permits"
		} else {
			it.CanMend = hung
		}
		if stranded := oncall.Stranded(&s); stranded != "" {
			o.Stuck = append(o.Stuck, stuck{DefinitionID: s.DefinitionID, ExecutionID: s.Stranded.Example, Why: "has " + stranded, Detail: s.Stranded.Reason})
		}
		if s.Paused {
			paused = append(paused, it)
		} else if why != "" {
			o.Stuck = append(o.Stuck, it)
		}
	}
	o.Stuck = append(o.Stuck, paused...)
	for _, it := range suspended.Items {
		o.Stuck = append(o.Stuck, stuck{ExecutionID: it.ID, Why: "is suspended", Detail: it.Error})
	}
	o.MoreSuspended = suspended.Next != ""
}

// sumUp writes the headline.
func (o *overview) sumUp(census joblist.CountsByDefinition) {
	var parked, retrying, hung store.Count
	often := false
	for _, s := range o.Status {
		plus(&parked, s.Parked)
		plus(&retrying, joblist.Closer(s.Retrying, census[s.DefinitionID][jobrows.Retrying]))
		plus(&o.Failed, s.Failed)
		often = often || s.OftenFails()
		for _, step := range s.FailingSteps.All() {
			if step.Hung {
				plus(&hung, step.Runs)
			}
		}
	}
	var say []string
	for _, part := range []struct {
		n    store.Count
		what string
	}{{parked, " parked"}, {o.Failed, " failed"}, {retrying, " being retried"}, {hung, " hung"}, {store.Count{N: len(o.Stuck), More: o.MoreSuspended}, " stuck"}} {
		if part.n.N > 0 {
			say = append(say, words.Count(part.n)+part.what)
		}
	}
	if n := oncall.CountStuck(o.StoreQueues); n > 0 {
		say = append(say, words.Number(store.Count{N: n}, "stuck queue"))
	}
	if slices.ContainsFunc(o.Cleanup, func(f oncall.Finding) bool { return f.Alarm }) {
		say = append(say, "Clean-up is behind")
	}
	onlyRareFailures := len(say) == 1 && o.Failed.N > 0 && !often
	o.Calm = len(say) == 0 || onlyRareFailures
	o.Headline = strings.Join(say, ", ")
}

func plus(sum *store.Count, n store.Count) {
	sum.N += n.N
	sum.More = sum.More || n.More && n.N > 0
}
