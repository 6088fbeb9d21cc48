// Package fanout sums up the children of an execution for the CLI and the web UI.
package fanout

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/actor/fleet/internal/ops/runview"
	"github.com/quorate/quorate/actor/fleet/internal/ops/selection"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

const (
	// mostCounted is how many stored children are read, and how many of those that the parent waits for. A count for
	// each status would have no such bound: no index has both the parent and the status.
	mostCounted = 5000
	// mostShown is how many children get a row, and how many of their descendants.
	mostShown = 10
)

// Summary is how the children of an execution stand. The zero value has none.
type Summary struct {
	// Counts has each status that a child has, the most frequent first.
	Counts []Count
	// Partial tells that there are more children than were counted.
	Partial bool
	// Rows are a few children, those that need attention first. Each is followed by some of its descendants.
	Rows []Row
	// More tells that some children have no row.
	More bool

	// Definitions are those of the counted children, sorted.
	Definitions []string

	// states has the [Row.State] of each counted child, by its id.
	states map[string]string
}

// Count is how many children have a status.
type Count struct {
	Status store.Status
	store.Count
	// IsOfJobs tells that some of them are jobs that have not ended, which only the list of jobs has.
	IsOfJobs bool

	// troubles counts them by their [Row.Trouble]. Those get no Count of their own, since each leads to a list by status.
	troubles map[string]int
}

// Trouble returns the [Row.Trouble] that all of them have, or "".
func (c Count) Trouble() string {
	for trouble, n := range c.troubles {
		if n == c.N {
			return trouble
		}
	}
	return ""
}

// String returns the count, as in "5,000+ done", "2 parked" or "9 suspended (2 parked)".
func (c Count) String() string {
	if trouble := c.Trouble(); trouble != "" {
		return words.Count(c.Count) + " " + trouble
	}
	text := words.Count(c.Count) + " " + selection.Standing{Status: c.Status}.String()
	var parts []string
	for _, trouble := range slices.Sorted(maps.Keys(c.troubles)) {
		parts = append(parts, words.Count(store.Count{N: c.troubles[trouble], More: c.More})+" "+trouble)
	}
	if len(parts) == 0 {
		return text
	}
	return text + " (" + strings.Join(parts, ", ") + ")"
}

// Row is a child, or at a depth above 0 a descendant of one.
type Row struct {
	store.Summary
	Standing selection.Standing
	Depth    int
}

// Trouble returns "parked" or "retrying" where the status would hide that, and otherwise "".
func (r Row) Trouble() string {
	state := jobrows.State(r.Standing.State())
	if r.Standing.Phase == "" || state != jobrows.Parked && state != jobrows.Retrying {
		return ""
	}
	return string(state)
}

// Displayed returns the status by which a list finds the child, or the state of its job in the form of a status.
func (r Row) Displayed() store.Status {
	if r.Status == fleet.StatusQueued && r.Standing.Phase != "" {
		return store.Status(strings.ToUpper(r.Standing.Phase))
	}
	return r.Status
}

// State returns what the child is called.
func (r Row) State() string {
	if r.Standing.Run.Status != "" {
		return r.Standing.String()
	}
	return cmp.Or(r.Trouble(), r.Standing.String())
}

// MarkSteps gives the parent's steps the states of their children. Its journal knows only that those have not ended.
func (s Summary) MarkSteps(steps []runview.Row) {
	for i, step := range steps {
		if step.Kind == string(runlog.Child) && step.State == string(runlog.Running) {
			steps[i].State = cmp.Or(s.states[step.Child], step.State)
		}
	}
}

// Line returns the counts, as in "101 done, 98 cancelled, 1 running".
func (s Summary) Line() string {
	var counts []string
	for _, c := range s.Counts {
		counts = append(counts, c.String())
	}
	return strings.Join(counts, ", ")
}

// Remark says where the counts have stopped. It is empty if they are complete.
func (s Summary) Remark() string {
	if !s.Partial {
		return ""
	}
	counted := 0
	for _, c := range s.Counts {
		counted += c.N
	}
	return "Only " + words.Thousands(counted) + " children were counted; the others may have any status."
}

// Read sums up the children of the execution that was inspected.
func Read(ctx context.Context, f *fleet.Fleet, id string, in *fleet.Inspection) (Summary, error) {
	return read(ctx, f, id, in, mostCounted)
}

func read(ctx context.Context, f *fleet.Fleet, id string, in *fleet.Inspection, bound int) (Summary, error) {
	if len(in.Children) == 0 {
		return Summary{}, nil
	}
	children, partial, err := readChildren(ctx, f, id, in.Execution, bound)
	if err != nil {
		return Summary{}, err
	}
	if err := markFailedStarts(ctx, f.Store().Sync(), children); err != nil {
		return Summary{}, err
	}
	if err := markStates(ctx, f.Store().Sync(), children); err != nil {
		return Summary{}, err
	}
	slices.SortStableFunc(children, byUrgency)
	shown := children[:min(len(children), mostShown)]
	rows := withDescendants(shown, in.Children)
	if err := markCancelling(ctx, f, rows); err != nil {
		return Summary{}, err
	}
	states := make(map[string]string)
	definitions := make(map[string]bool)
	for _, child := range slices.Concat(children, rows) {
		states[child.ID] = child.State()
		definitions[child.DefinitionID] = true
	}
	return Summary{
		Counts:  count(children, partial),
		Partial: partial,
		Rows:    rows,
		More:    partial || len(shown) < len(children),
		states:  states,

		Definitions: slices.Sorted(maps.Keys(definitions)),
	}, nil
}

// markCancelling takes that phase from the list of executions. It costs a load, so only the children with a row get it.
func markCancelling(ctx context.Context, f *fleet.Fleet, rows []Row) error {
	var list []store.Summary
	for _, row := range rows {
		list = append(list, row.Summary)
	}
	standings, err := selection.Standings(ctx, f, list)
	for i, row := range rows {
		if s := standings[row.ID]; s.Phase == record.Cancelling || s.Run.IsCancelled {
			rows[i].Standing = s
		}
	}
	return err
}

// count keeps the order of the children between statuses that are equally frequent.
func count(children []Row, partial bool) (counts []Count) {
	for _, child := range children {
		i := slices.IndexFunc(counts, func(c Count) bool { return c.Status == child.Displayed() })
		if i < 0 {
			i = len(counts)
			counts = append(counts, Count{child.Displayed(), store.Count{More: partial}, false, make(map[string]int)})
		}
		counts[i].N++
		counts[i].IsOfJobs = counts[i].IsOfJobs || child.Status == fleet.StatusQueued && jobrows.State(child.Standing.Phase).IsOpen()
		if trouble := child.Trouble(); trouble != "" {
			counts[i].troubles[trouble]++
		}
	}
	slices.SortStableFunc(counts, func(a, b Count) int { return b.N - a.N })
	return counts
}

// byUrgency puts the children first that somebody should look at. Between others, the one that has moved last comes first.
func byUrgency(a, b Row) int {
	return cmp.Or(a.rank()-b.rank(), b.MovedAt.Compare(a.MovedAt))
}

func (r Row) rank() int {
	waitsForOperator := r.Standing.Phase == string(fleet.JobParked) || r.Status == store.StatusSuspended || r.Status == ""
	keepsFailing := r.Standing.Phase == string(fleet.JobRetrying) || r.Standing.At.State.HoldsUp()
	switch {
	case waitsForOperator:
		return 0
	case keepsFailing:
		return 1
	case r.Status == store.StatusFailed:
		return 2
	case r.Status == fleet.StatusQueued && r.Displayed() != store.StatusRunning:
		return 4
	case r.Status == store.StatusCancelled:
		return 5
	case r.Status == store.StatusDone:
		return 6
	}
	return 3
}

// withDescendants puts under each child the descendants that the inspection has found, while there is room.
func withDescendants(children []Row, inspected []fleet.Relative) (rows []Row) {
	room := mostShown
	var descend func(relatives []fleet.Relative, depth int)
	descend = func(relatives []fleet.Relative, depth int) {
		for _, r := range relatives {
			if room == 0 {
				return
			}
			room--
			rows = append(rows, newRow(r.Summary, depth))
			descend(r.Children, depth+1)
		}
	}
	for _, child := range children {
		rows = append(rows, child)
		if i := slices.IndexFunc(inspected, func(r fleet.Relative) bool { return r.ID == child.ID }); i >= 0 {
			descend(inspected[i].Children, 1)
		}
	}
	return rows
}
