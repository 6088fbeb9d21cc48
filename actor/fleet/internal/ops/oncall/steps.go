package oncall

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/report/standing"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/store"
)

// Steps counts the unfinished runs of each workflow by the step at which they stand.
var Steps = List[Stand]{
	Title: "Steps", Empty: "No run of a workflow is under way.",
	About:    "The current steps of unfinished workflow runs, and how long the runs have been there.",
	Headings: []string{"Workflow", "Step", "State", "Runs", "Longest", "Median", "Error"},
	read:     stands,
}

// Stand is the runs of a workflow that are in one state at one step.
type Stand struct {
	// Step is empty for runs between steps. State is empty too for those that an earlier release has moved last.
	DefinitionID, Step string
	State              record.StepState
	// Runs may be a sample: see [stands].
	Runs store.Count
	// Oldest is since when the first has stood there, and Median since when half of them have.
	Oldest, Median time.Time
	// Error is that of the oldest.
	Error string `json:",omitempty"`
	// Late tells that a sample has found them only among the runs that have moved last.
	Late bool `json:"-"`

	since []time.Time
}

// Cells implements [Row].
func (s Stand) Cells() []string {
	return []string{s.DefinitionID, cmp.Or(s.Step, "-"), cmp.Or(string(s.State), "not recorded"), words.Count(s.Runs),
		words.Short(time.Since(s.Oldest)), words.Short(time.Since(s.Median)), s.Error}
}

// Sample returns how many runs of a workflow are read from each end, for all workflows or for one.
func (q Query) Sample() int {
	if q.Definition == "" {
		return 1000
	}
	return 5000
}

const samplePage = 500

// stands finds the runs that retry or hang by an index, however many others there are. No index has the
// step of any other run, since each step would have to write it. So it reads the ones that have stood longest and the
// ones that have moved last: among the suspended runs, which include the parked ones, and among the running ones.
func stands(ctx context.Context, s *store.Store, q Query) (all []Stand, err error) {
	names, err := standing.Definitions(ctx, s, q.Definition)
	if err != nil {
		return nil, err
	}
	held, _, err := standing.HeldUp(ctx, s, names, q.Sample())
	if err != nil {
		return nil, err
	}
	served := &standing.Served{Store: s}
	for _, name := range names {
		t := tally{definition: name, served: served, at: make(map[[2]string]int)}
		for _, r := range held {
			if r.DefinitionID == name {
				t.add(r.Position, r.More, false)
			}
		}
		for _, status := range []store.Status{store.StatusSuspended, store.StatusRunning} {
			if err := t.sample(ctx, s, status, q.Sample()); err != nil {
				return nil, err
			}
		}
		all = append(all, t.sorted()...)
	}
	return all, nil
}

// tally counts the runs of one workflow.
type tally struct {
	definition string
	served     *standing.Served
	stands     []Stand
	at         map[[2]string]int // by step and state
}

func (t *tally) add(p record.Position, more, late bool) {
	key := [2]string{p.Step, string(p.State)}
	i, known := t.at[key]
	if !known {
		i, t.at[key] = len(t.stands), len(t.stands)
		t.stands = append(t.stands, Stand{DefinitionID: t.definition, Step: p.Step, State: p.State, Late: late})
	}
	s := &t.stands[i]
	if !known || p.Since.Before(s.Oldest) {
		s.Oldest, s.Error = p.Since, p.Error
	}
	s.Runs, s.since = store.Count{N: s.Runs.N + 1, More: s.Runs.More || more}, append(s.since, p.Since)
}

// sample adds the runs in a status that are not held up, unless the definition is no workflow.
func (t *tally) sample(ctx context.Context, s *store.Store, status store.Status, size int) error {
	q := store.ListQuery{DefinitionID: t.definition, Status: []store.Status{status}, NewestFirst: true}
	if is, err := areRuns(ctx, s, q); !is {
		return err
	}
	oldestFirst := q
	oldestFirst.NewestFirst, oldestFirst.MovedSince = false, time.Unix(1, 0)
	seen := make(map[string]bool)
	found, more, err := readSome(ctx, s, oldestFirst, size, seen)
	early := len(found)
	if more {
		var late []store.Summary
		late, more, err = readSome(ctx, s, q, size, seen)
		found = append(found, late...)
	}
	for i := range found {
		it := &found[i]
		if p := record.PositionOf(it); !p.State.HoldsUp() {
			if err := t.served.CorrectStep(ctx, t.definition, &p); err != nil {
				return err
			}
			p.Since = cmp.Or(p.Since, it.MovedAt)
			t.add(p, more, i >= early)
		}
	}
	return err
}

// areRuns tells from the first few executions of a list whether they are a workflow's.
func areRuns(ctx context.Context, s *store.Store, q store.ListQuery) (bool, error) {
	q.Limit = 3
	page, err := s.List(ctx, q)
	for _, it := range page.Items {
		if x, err := s.Load(ctx, it.ID); err == nil && (record.IsRun(x) || record.RunParkedBy(x) != "") {
			return true, nil
		} else if err != nil && !errors.Is(err, store.ErrNotFound) && !errors.Is(err, store.ErrInvalidData) {
			return false, err
		}
	}
	return false, err
}

// readSome returns up to size executions that were not seen, and whether there are others between them and those.
func readSome(ctx context.Context, s *store.Store, q store.ListQuery, size int, seen map[string]bool) (found []store.Summary, more bool, _ error) {
	q.Limit = samplePage
	for read := 0; read < size; read += samplePage {
		page, err := s.List(ctx, q)
		met := false
		for _, it := range page.Items {
			met = met || seen[it.ID]
			if !seen[it.ID] {
				seen[it.ID], found = true, append(found, it)
			}
		}
		q.Cursor = page.Next
		caughtUp := met && q.NewestFirst
		if err != nil || q.Cursor == "" || caughtUp {
			return found, false, err
		}
	}
	return found, true, nil
}

// sorted returns the most urgent first, and among those the most frequent.
func (t *tally) sorted() []Stand {
	rank := func(s Stand) int {
		return slices.Index([]bool{s.State == record.StepParked, s.State.HoldsUp(), true}, true)
	}
	for i := range t.stands {
		s := &t.stands[i]
		slices.SortFunc(s.since, time.Time.Compare)
		s.Median, s.since = s.since[len(s.since)/2], nil
	}
	slices.SortFunc(t.stands, func(a, b Stand) int {
		return cmp.Or(rank(a)-rank(b), b.Runs.N-a.Runs.N, cmp.Compare(a.Step, b.Step), cmp.Compare(a.State, b.State))
	})
	return t.stands
}
