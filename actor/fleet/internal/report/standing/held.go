// Package standing reads how runs stand: which are held up by a step, and how many executions end as failed.
// The work grows neither with the executions that are well nor with the past.
//
// Only trouble is indexed. While a step retries or hangs, its run has an error with a fixed prefix (see
// record.Position), so the index of errors finds it among any number of healthy runs. The steps of healthy runs are
// only sampled.
package standing

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"
	"unicode/utf8"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/store"
)

// Run is one that a step holds up.
type Run struct {
	ExecutionID, DefinitionID string
	record.Position
	// More tells that others like it may have been left out.
	More bool `json:"-"`

	group string // of its error in the store's index
}

// heldPages is how many pages [HeldUp] reads of a definition. One error takes at most one.
const heldPages = 5

// errorRange returns two texts between which the store's index has the errors of runs that are held up, of one
// definition or of all.
func errorRange(definition string) (after, before string) {
	after = record.HeldUp
	if definition != "" {
		after = store.ErrorGroup(record.HeldUpIn(definition))
	}
	return after, after + string(utf8.MaxRune)
}

// HeldUp returns the runs of some definitions that are held up: up to limit with each error, and whether there may be
// more. If there are none, that takes one request.
func HeldUp(ctx context.Context, s *store.Store, definitions []string, limit int) (runs []Run, more bool, err error) {
	after := make(map[string]string)
	for page := 1; len(definitions) > 0; page++ {
		ranges := make([]tables.ErrorRange, len(definitions))
		for i, name := range definitions {
			first, end := errorRange(name)
			ranges[i] = tables.ErrorRange{Definition: name, After: cmp.Or(after[name], first), Before: end}
		}
		results, err := tables.Labels{Store: s}.RunningWithErrors(ctx, ranges, limit+1)
		if err != nil {
			return nil, false, fmt.Errorf("look for runs that are held up: %w", err)
		}
		var longer []string
		for i, name := range definitions {
			found := runsIn(results[i], name)
			if len(found) > limit {
				last := found[limit].group
				whole := slices.IndexFunc(found, func(r Run) bool { return r.group == last })
				if whole > 0 && page < heldPages { // the next page begins with the last error
					found = found[:whole]
				} else {
					found, more = found[:limit], true
					for k := min(whole, limit-1); k < limit; k++ {
						found[k].More = true
					}
				}
				after[name] = found[len(found)-1].group
				if page < heldPages {
					longer = append(longer, name)
				}
			}
			runs = append(runs, found...)
		}
		definitions = longer
	}
	return slices.DeleteFunc(runs, func(r Run) bool { return !r.State.HoldsUp() }), more, nil
}

func runsIn(rows []tables.Erring, definition string) (runs []Run) {
	for _, row := range rows {
		runs = append(runs, Run{ExecutionID: row.ID, DefinitionID: definition, Position: record.PositionOf(&row.Summary), group: row.Group})
	}
	return runs
}

// NextError returns the next error after one, or the first, by which a [store.ListQuery] finds runs that are held
// up. It is empty after the last. definition may be empty.
func NextError(ctx context.Context, s *store.Store, definition, after string) (string, error) {
	prefix, _ := errorRange(definition)
	return NextErrorWith(ctx, s, prefix, after)
}

// NextErrorWith is NextError among those with any prefix.
func NextErrorWith(ctx context.Context, s *store.Store, prefix, after string) (string, error) {
	return tables.Labels{Store: s}.NextError(ctx, max(prefix, after), prefix+string(utf8.MaxRune))
}

// HeldUpChild returns a child that a step holds up, of the first thousand that run; nil if there is none.
func HeldUpChild(ctx context.Context, s *store.Store, parent string) (*store.Summary, error) {
	if first, err := NextError(ctx, s, "", ""); first == "" { // as most of the time
		return nil, err
	}
	q := store.ListQuery{ParentID: parent, Status: []store.Status{store.StatusRunning}, Limit: counted}
	page, err := s.List(ctx, q)
	if i := slices.IndexFunc(page.Items, func(it store.Summary) bool { return record.PositionOf(&it).State.HoldsUp() }); i >= 0 {
		return &page.Items[i], nil
	}
	return nil, err
}

// Group converts to fleet.FailingStep.
type Group struct {
	DefinitionID, Step, Error string
	Hung                      bool
	Runs                      store.Count
	Since                     time.Time
	AttemptsLeft              int
	Example                   string
	Filter                    string `json:",omitempty"`
}

// Groups counts runs by step and error: those that hang first, then the most frequent. Errors share a group as
// [errortext.Patterns] says.
func Groups(runs []Run) []Group {
	texts := make([]string, len(runs))
	for i, r := range runs {
		texts[i] = r.Error
	}
	patterns := errortext.Patterns(texts)
	return groupsBy(runs, func(text string) string { return patterns[text] })
}

// TextsOf splits g, whose errors share a pattern but differ in variable parts such as ids. It picks the runs that belong
// to g, and returns a group for each of their most frequent error texts.
func TextsOf(g Group, runs []Run) []Group {
	var members []Run
	counts := make(map[string]int)
	for _, r := range runs {
		isAtStep := r.DefinitionID == g.DefinitionID && r.Step == g.Step && (r.State == record.StepHung) == g.Hung
		if isAtStep && errortext.Matches(g.Filter, r.Error) {
			members = append(members, r)
			counts[r.Error]++
		}
	}
	frequent := errortext.Frequent(counts)
	isRare := func(text Group) bool { return !slices.Contains(frequent, text.Error) }
	return slices.DeleteFunc(groupsBy(members, errortext.Literal), isRare)
}

// groupsBy groups runs by definition, step, state and the pattern of their error, in the order of [Groups]. A group's
// error and example come from its oldest run.
func groupsBy(runs []Run, patternOf func(text string) string) (groups []Group) {
	at := make(map[[4]string]int)
	for _, r := range runs {
		pattern := patternOf(r.Error)
		key := [4]string{r.DefinitionID, r.Step, string(r.State), pattern}
		i, known := at[key]
		if !known {
			i, at[key] = len(groups), len(groups)
			groups = append(groups, Group{DefinitionID: r.DefinitionID, Step: r.Step, Hung: r.State == record.StepHung})
		}
		g := &groups[i]
		g.Runs = store.Count{N: g.Runs.N + 1, More: g.Runs.More || r.More}
		if r.Left > 0 && (g.AttemptsLeft == 0 || r.Left < g.AttemptsLeft) {
			g.AttemptsLeft = r.Left
		}
		if !known || r.Since.Before(g.Since) {
			g.Since, g.Error, g.Example = r.Since, r.Error, r.ExecutionID
			if pattern != errortext.Literal(r.Error) {
				g.Filter = pattern
			}
		}
	}
	slices.SortStableFunc(groups, func(a, b Group) int {
		if a.Hung == b.Hung {
			return b.Runs.N - a.Runs.N
		} else if a.Hung {
			return -1
		}
		return 1
	})
	return groups
}
