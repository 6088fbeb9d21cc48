package monitor

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/admin/jobaction"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/ops/selection"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// tick names the job or run of a row.
type tick struct {
	// seq is the number of a start that waits. Otherwise created is when the execution began, in milliseconds, or for an
	// earlier job its place.
	seq, created int64
	// key is that of a failed job which can run again.
	key string
	id  string
}

func tickOf(row joblist.Row) tick {
	if row.Seq > 0 {
		return tick{seq: row.Seq, id: row.ID}
	}
	if row.IsEarlier() {
		return tick{created: row.Rank, key: row.Key, id: row.ID}
	}
	return tick{created: row.CreatedAt.UnixMilli(), key: row.Key, id: row.ID}
}

// names reports whether a row is that of the tick. A failed job keeps its key when a later one replaces it.
func (t tick) names(row *joblist.Row) bool {
	if t.key != "" {
		return t.id == row.ID && t.key == row.Key
	}
	return t == tickOf(*row)
}

// String has no line breaks, which a browser would change.
func (t tick) String() string {
	return fmt.Sprintf("%d:%d:%s:%s", t.seq, t.created, url.QueryEscape(t.key), url.QueryEscape(t.id))
}

func parseTick(text string) (t tick, ok bool) {
	parts := strings.Split(text, ":")
	if len(parts) != 4 {
		return t, false
	}
	var errs [4]error
	t.seq, errs[0] = strconv.ParseInt(parts[0], 10, 64)
	t.created, errs[1] = strconv.ParseInt(parts[1], 10, 64)
	t.key, errs[2] = url.QueryUnescape(parts[2])
	t.id, errs[3] = url.QueryUnescape(parts[3])
	return t, errors.Join(errs[:]...) == nil && t.id != "" && t.seq >= 0
}

// tickedDeeds are the buttons for ticked rows. Their names are their own, so a form without a tick cannot be taken for one
// that selects all executions.
var tickedDeeds = []deed{
	{"retry-rows", "Retry", "", "To be retried", "job", false},
	{"run-rows", "Run now", "", "To run now", "job", false},
	{"cancel-rows", "Cancel", meaningOfCancel, "Cancellation requested", "job", true},
	{"rerun-rows", runAgain, meaningOfRerun, "Enqueued again", "job", true},
	{"delete-rows", "Delete", meaningOfDelete, "Deleted", "job", true},
}

// tickedActions are what the audit log calls those.
var tickedActions = map[string]fleet.Action{
	"retry-rows":  fleet.ActionMend,
	"run-rows":    "run-now",
	"cancel-rows": fleet.ActionCancel,
	"rerun-rows":  fleet.Action(jobaction.Rerun),
	"delete-rows": fleet.ActionDelete,
}

// checkTickedForm allows the fields that name the view to return to.
func (r *request) checkTickedForm() error {
	known := append([]string{"do", "sure", "counted", "job", "id", "shown", "after"}, listFilters...)
	for _, name := range slices.Sorted(maps.Keys(r.values)) {
		if !slices.Contains(known, name) {
			return badRequest("The field “%s” does not apply here. Nothing was changed.", name)
		}
	}
	switch n := len(r.values["job"]); {
	case n == 0:
		return badRequest("No row was selected. Nothing was changed.")
	case n > pageSize:
		return badRequest("More rows were selected than a page has. Nothing was changed.")
	}
	return nil
}

func (r *request) tickedJobs(d *deed) (*target, error) {
	var ticks []tick
	var q joblist.Query
	for _, text := range slices.Compact(slices.Sorted(slices.Values(r.values["job"]))) {
		job, ok := parseTick(text)
		if !ok {
			return nil, badRequest("“%s” names no job. Nothing was changed.", text)
		}
		ticks = append(ticks, job)
		q.IDs = append(q.IDs, job.id)
	}
	missing := slices.Clone(ticks)
	q.Only = func(row *joblist.Row) bool {
		isIts := func(t tick) bool { return t.names(row) }
		missing = slices.DeleteFunc(missing, isIts)
		return slices.ContainsFunc(ticks, isIts)
	}
	action := hidden.Of(r.h.fleet).OnJobs(jobVerbs[d.Do], q)
	action.RunsScheduled = d.Do == "run-rows" // who ticks a whole page and presses Retry does not mean those
	var err error
	if action.Counted, err = r.counted(); err != nil {
		return nil, err
	}
	preview, err := action.Preview(r.Context(), math.MaxInt)
	if err != nil {
		return nil, err
	}
	for _, job := range missing {
		preview.LeaveOut(job.id, "it has been retried or removed, or has run since")
	}
	t := &target{
		What:       words.Number(store.Count{N: preview.Changed}, "job"),
		Splits:     preview.Breakdown.Splits(),
		Texts:      preview.Breakdown.Errors(),
		Remarks:    preview.Remarks(),
		Risks:      preview.Risks,
		None:       preview.Changed == 0,
		executions: preview.IDs,
		asked:      len(ticks),
	}
	t.asks = len(t.Remarks) > 0 || t.Risks.NeedConfirmation()
	if d.asks || t.asks {
		isCounted := func(row *joblist.Row) bool { return q.Only(row) && preview.Counted.Has(action.Verb, *row) }
		if t.Jobs, err = r.jobsAskedAbout(preview.IDs, isCounted); err != nil {
			return nil, err
		}
	}
	if r.Get("sure") == "" && !t.None { // the answer is about no other ids
		r.values.Set("counted", preview.Counted.String())
		r.values["job"] = slices.DeleteFunc(r.values["job"], func(text string) bool {
			job, _ := parseTick(text)
			return !slices.Contains(preview.IDs, job.id)
		})
	}
	t.do = func(ctx context.Context, _ selection.Rate, _ func(int)) (int, error) {
		outcome, err := action.Do(ctx)
		t.newID = outcome.NewID
		return outcome.Changed, err
	}
	return t, nil
}

// rowButton is the button of a row in the list, for the page of its id.
type rowButton struct {
	*deed
	Tick tick
}
