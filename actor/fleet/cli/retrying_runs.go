package cli

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/report/standing"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/store"
)

// retryingRuns returns the runs with a step that is tried again, as far as the filters for events select them.
func (c *call) retryingRuns() (runs []standing.Run, err error) {
	s, limit := c.Store().Sync(), max(searchedToShow, c.limit)
	names, err := standing.Definitions(c, s, c.definition)
	if err != nil {
		return nil, err
	}
	runs, more, err := standing.HeldUp(c, s, names, limit)
	if more {
		c.note("Only %s runs with each error were searched; there are more. Add -limit all.", words.Thousands(limit))
	}
	if err != nil {
		return nil, err
	}
	selected, q := runs[:0], c.query()
	for _, r := range runs {
		idMatches := strings.HasPrefix(r.ExecutionID, c.prefix) && (c.exec == "" || c.exec == r.ExecutionID)
		if r.State != record.StepRetrying || !idMatches {
			continue
		}
		if is, err := q.SelectsStepError(c, c.Fleet, r.DefinitionID, r.ExecutionID, r.Position); err != nil {
			return nil, err
		} else if is {
			selected = append(selected, r)
		}
	}
	return selected, nil
}

// showRetrying shows such runs, or counts them by step and error.
func (c *call) showRetrying(runs []standing.Run) error {
	if c.by != "" {
		return c.showRetryingGroups(firstGroups(c, standing.Groups(runs)))
	}
	shown := runs[:min(len(runs), c.limit)]
	if c.json {
		return printEach(c, shown)
	}
	t := newTable("", "EXECUTION", "DEFINITION", "STEP", " SINCE", " FAILED", " LEFT", "LAST ERROR")
	for _, r := range shown {
		t.add(line(r.ExecutionID, idWidth), line(r.DefinitionID, 30), line(r.Step, 30), words.Ago(r.Since), fmt.Sprint(r.Failed), attemptsLeft(r.Left), errorLine(r.Error, 80))
	}
	t.print(c.out)
	if len(runs) > len(shown) {
		more := slices.ContainsFunc(runs, func(r standing.Run) bool { return r.More })
		c.footer("These are the first %d of %s: add -limit all. To group them: %s retrying -by error%s", len(shown), words.Count(store.Count{N: len(runs), More: more}), c.self, c.sameFilters())
	}
	return nil
}

func attemptsLeft(n int) string {
	if n == 0 {
		return "no limit"
	}
	return fmt.Sprint(n)
}

func (c *call) showRetryingGroups(groups []standing.Group) error {
	if c.json {
		return printEach(c, groups)
	}
	t := newTable("", " RUNS", "DEFINITION", "STEP", " SINCE", " ATTEMPTS LEFT", "ERROR")
	for _, g := range groups {
		t.add(words.Count(g.Runs), line(g.DefinitionID, 30), line(g.Step, 30), words.Ago(g.Since), attemptsLeft(g.AttemptsLeft), errorLine(cmp.Or(g.Filter, g.Error), 120))
	}
	t.print(c.out)
	scope := ""
	if c.prefix != "" {
		scope = " -prefix " + quote(c.prefix)
	}
	if c.exec == "" {
		c.footer("To try the first step again now: %s mend -definition %s -step %s -state retrying%s", c.self, quote(groups[0].DefinitionID), quote(groups[0].Step), scope)
	}
	return nil
}
