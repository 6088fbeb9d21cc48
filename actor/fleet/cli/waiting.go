package cli

import (
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/ops/selection"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/store"
)

// Filters by error and label also find jobs that have not ended: in the tables that people read always, and
// for scripts, which is in changes and with -json, only with -waiting.

func (c *call) listsWaiting() bool { return c.waiting || !c.json }

// searchedJobs is how many such jobs of each state a list reads.
func (c *call) searchedJobs() int { return max(searchedToShow, c.limit) }

func (c *call) noteJobsNotSearched() {
	c.note("Of the jobs that have not ended, only %s in each state were searched. Add -definition, or -limit all.", words.Thousands(c.searchedJobs()))
}

// listWaiting passes as many of them as there is room for to show, and reports whether there are more.
func (c *call) listWaiting(q selection.Executions, room int, show func(selection.Executions, []store.Summary) error) (more bool, _ error) {
	if !c.listsWaiting() {
		return false, c.noteWaitingLeftOut(q)
	}
	parts, cut, err := q.AmongWaiting(c, c.Fleet, c.searchedJobs())
	if err != nil {
		return false, err
	}
	for _, part := range parts {
		found, others, err := part.Find(c, c.Fleet, room)
		if err == nil {
			err = show(part, found)
		}
		room -= len(found)
		if err != nil || others && room == 0 {
			return others, err
		}
		cut = cut || others
	}
	if cut {
		c.noteJobsNotSearched()
	}
	return false, nil
}

// errorCounts reports with cut that there are more jobs than it has searched.
func (c *call) errorCounts(q selection.Executions) (counts []store.ErrorCount, cut bool, err error) {
	if c.listsWaiting() {
		return q.ErrorsWithWaiting(c, c.Fleet, c.searchedJobs())
	}
	counts, err = q.Errors(c, c.Fleet)
	return counts, false, err
}

// targetsOf returns what an action would change, and how.
func (c *call) targetsOf(q selection.Executions, a fleet.Action) (*selection.Targets, selection.Change[store.Summary], error) {
	if !c.waiting {
		targets, err := q.Targets(c, c.Fleet, a, many)
		return targets, q.Acting(c.Fleet, a), err
	}
	parts, _, err := q.AmongWaiting(c, c.Fleet, 0)
	if err != nil {
		return nil, nil, err
	}
	return selection.TargetsOfAll(c, c.Fleet, a, append(parts, q))
}

// hintWaiting names the flag if a change may take less than a list with its filters shows.
func (c *call) hintWaiting(q selection.Executions, a fleet.Action) error {
	takesWaiting := a == fleet.ActionCancel || a == fleet.ActionTerminate || a == fleet.ActionSuspend || a == fleet.ActionDelete
	if c.waiting || !takesWaiting {
		return nil
	}
	return c.noteWaitingLeftOut(q)
}

func (c *call) noteWaitingLeftOut(q selection.Executions) error {
	parts, _, err := q.AmongWaiting(c, c.Fleet, searchedToShow)
	for _, part := range parts {
		found, _, err := part.Find(c, c.Fleet, 1)
		if err != nil {
			return err
		}
		if len(found) > 0 {
			c.note("Left out: matching jobs that wait or are parked. To include them, add -waiting.")
			break
		}
	}
	return err
}
