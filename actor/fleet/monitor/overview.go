package monitor

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/ops/oncall"
	"github.com/quorate/quorate/actor/fleet/internal/ops/selection"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/internal/sql/jobtally"
	"github.com/quorate/quorate/store"
)

const (
	// lateAfter is how long an event may be due before its definition counts as stuck.
	lateAfter = time.Minute
	// lookedAt bounds what the first view reads of each kind.
	lookedAt = 1000
	// mostErrors is how many different errors the first view lists.
	mostErrors = 15
	// mostFailingSteps is how many it lists of the steps and errors of one workflow.
	mostFailingSteps = 5
)

// overview is the first view.
type overview struct {
	Status        []fleet.Status
	Jobs, Others  []standingRow // the definitions of jobs and workflows, and the rest
	Totals        []tab
	LastHour      attempts
	Steps         []fleet.FailingStep
	Failing       []failing
	MoreFailing   int
	Stuck         []stuck
	MoreSuspended bool
	Resting       store.Count // executions that have not moved for a day
	Cleanup       []oncall.Finding
	Traffic       trafficView
	Headline      string
	Calm          bool
	Failed        store.Count // executions, however long ago
}

// failing is what fails with one error.
type failing struct {
	Kind         string // parked, retrying or failed
	DefinitionID string // empty for failed executions that are only known by their error
	Error        string
	Thing        string // job, run, event or execution
	store.Count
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
	Counts []oncall.JobCount
}

// tabledStates are the columns for those.
var tabledStates = []fleet.JobState{fleet.JobScheduled, fleet.JobQueued, fleet.JobRunning, fleet.JobRetrying, fleet.JobParked, fleet.JobFailed, fleet.JobDone}

func (r *request) overview(w http.ResponseWriter) error {
	o, err := r.h.recent.get(r.Context(), keptFor, r.h.look)
	if err != nil {
		return err
	}
	shown := *o
	shown.Traffic = r.h.traffic.view()
	r.Title, r.Page, r.Body = "Overview", "overview", shown
	return r.show(w, http.StatusOK, "overview.html")
}

// look reads what the first view shows, all of it by indexes, and none of it further than
// lookedAt.
func (h *Handler) look(ctx context.Context) (*overview, error) {
	o := new(overview)
	st := h.fleet.Store().Sync()
	var parked, retrying []failing
	var indexed []store.ErrorCount
	var suspended store.Page
	var census joblist.Census
	g, beside := errgroup.WithContext(ctx)
	g.Go(func() (err error) { o.Status, err = h.fleet.Status(beside); return err })
	g.Go(func() (err error) { census, err = h.countJobs(beside); return err })
	g.Go(func() (err error) { parked, err = h.failing(beside, "parked", store.FailedQuery{}); return err })
	g.Go(func() (err error) { indexed, err = st.Errors(beside, store.ListQuery{}); return err }) // without filters it is cheap
	g.Go(func() (err error) {
		suspended, err = h.fleet.List(beside, store.ListQuery{Status: []store.Status{store.StatusSuspended}, Limit: 5})
		return err
	})
	g.Go(func() (err error) {
		o.Resting, err = oncall.CountResting(beside, h.fleet)
		return err
	})
	if err := g.Wait(); err != nil {
		return nil, err
	}
	failed, err := h.failed(ctx, census, indexed)
	if err != nil {
		return nil, err
	}
	for _, s := range o.Status {
		o.Steps = append(o.Steps, s.FailingSteps.All()[:min(len(s.FailingSteps.All()), mostFailingSteps)]...)
		if s.Retrying.N > 0 {
			more, err := h.failing(ctx, "retrying", store.FailedQuery{Retrying: true, DefinitionID: s.DefinitionID})
			if err != nil {
				return nil, err
			}
			retrying = append(retrying, more...)
		}
	}
	slices.SortStableFunc(retrying, func(a, b failing) int { return b.N - a.N })
	o.Failing = slices.Concat(parked, failed, retrying)
	o.MoreFailing = max(0, len(o.Failing)-mostErrors)
	o.Failing = o.Failing[:len(o.Failing)-o.MoreFailing]
	o.findStuck(suspended)
	o.Cleanup = oncall.Cleanup(o.Status)
	o.sumUp(census)
	// By the minute, so that rows seldom change places.
	slices.SortStableFunc(o.Status, func(a, b fleet.Status) int { return cmp.Compare(b.Late()/time.Minute, a.Late()/time.Minute) })
	o.sortOutJobs(census)
	return o, o.readLastHour(ctx, st)
}

// sortOutJobs lets jobs and runs be spoken of in their own words.
func (o *overview) sortOutJobs(census joblist.Census) {
	for _, s := range o.Status {
		row, counts := standingRow{Status: s}, census[s.DefinitionID]
		if s.Jobs == nil && counts.All().N == 0 {
			o.Others = append(o.Others, row)
			continue
		}
		for _, state := range tabledStates {
			row.Counts = append(row.Counts, oncall.JobCount{State: state, Count: counts[jobrows.State(state)]})
		}
		o.Jobs = append(o.Jobs, row)
	}
	sum := census.Sum()
	for _, state := range tabledStates {
		o.Totals = append(o.Totals, tab{State: jobrows.State(state), Count: sum[jobrows.State(state)], Link: link("view", "list", "state", state)})
	}
	jobs := jobsAmong(o.Status)
	for i, f := range o.Failing {
		if slices.Contains(jobs, f.DefinitionID) {
			o.Failing[i].Thing = "job"
		}
	}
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

// failing returns the latest events that have failed, by error.
func (h *Handler) failing(ctx context.Context, kind string, q store.FailedQuery) (out []failing, err error) {
	q.Limit = lookedAt
	groups, more, err := h.fleet.Store().Sync().FailedEvents(ctx, q)
	for _, g := range groups {
		out = append(out, failing{kind, g.DefinitionID, selection.ErrorFilter(g), "event", store.Count{N: len(g.Seqs), More: more}})
	}
	return out, err
}

// findStuck notes what does not move: definitions that are late or run by nobody, those that are
// paused, and executions that are suspended.
func (o *overview) findStuck(suspended store.Page) {
	var paused []stuck
	for _, s := range o.Status {
		why, detail := s.Stuck(lateAfter)
		it := stuck{DefinitionID: s.DefinitionID, ExecutionID: s.DueExecution, Why: why, Detail: detail}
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
func (o *overview) sumUp(census joblist.Census) {
	var parked, retrying, hung store.Count
	often := false
	for _, s := range o.Status {
		plus(&parked, s.Parked)
		plus(&retrying, s.Retrying)
		if withEarlierJobs := census[s.DefinitionID][jobrows.Failed]; withEarlierJobs.N > s.Failed.N {
			s.Failed = withEarlierJobs
		}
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
