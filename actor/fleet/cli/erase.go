package cli

import (
	"fmt"
	"slices"
	"strings"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/names"
	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/store"
)

// erase removes executions in any phase, with all that belongs to them.
func erase(c *call) error {
	targets, byPrefix := c.args, c.prefix != ""
	switch {
	case byPrefix && len(c.args) > 0:
		return usageError("give ids or -prefix, not both")
	case byPrefix:
		targets = []string{c.prefix}
	case len(c.args) == 0:
		return usageError(`erase what? Give ids or -prefix: see "quorate help erase"`)
	}
	what, err := c.describeErasure(targets, byPrefix)
	if err != nil {
		return err
	}
	if err := c.confirm(fmt.Sprintf("Running work is stopped without cleanup, and nothing can be brought back.\nErase %s, with all descendants, events and history?", what)); err != nil {
		return err
	}
	c.beginBulkChange(c.args, c.args[:min(len(c.args), 100)])
	var total fleet.Erased
	plus := func(n cleanup.Removed) fleet.Erased {
		return fleet.Erased{Executions: total.Executions + n.Executions, Events: total.Events + n.Events, Replies: total.Replies + n.Replies}
	}
	matched := make(map[string]bool) // an id may go as a descendant of another, or be given twice
	for _, target := range targets {
		matched[target] = false
	}
	witness := cleanup.Witness{
		Progress: func(n cleanup.Removed) { c.progress.show("erase: %s", erasedText(plus(n))) },
		Found: func(id string) {
			if _, named := matched[id]; named {
				matched[id] = true
			}
		},
		Left: func(id string) {
			c.note("Others may have used the id of an erased child, so some of that child's data may stay there. To remove all that the id has: %s erase %s", c.self, argument(id))
		},
		Unreached: func() {
			c.note("No prefix finds the jobs and runs whose ids are from Enqueue without Under, or from NewID. Look for them by their input, and erase them by their ids: %s jobs -limit all TEXT", c.self)
		},
		StillLogged: func() {
			c.note("Another connection is using SQLite's write-ahead log, so the files may still hold erased data. Erase again when its transaction has ended.")
		},
	}
	for _, target := range targets {
		n, err := hidden.Of(c.Fleet).Erase(c, target, byPrefix, witness)
		total = plus(n)
		c.audit.Changed = total.Executions + total.Events + total.Replies
		if err != nil {
			return fmt.Errorf("%w\n  erased so far: %s\n  run the same command again to finish", err, erasedText(total))
		}
		if n != (cleanup.Removed{}) {
			matched[target] = true
		}
	}
	if err := c.printErased(total); err != nil {
		return err
	}
	if total != (fleet.Erased{}) {
		c.noteSamples()
	}
	missed := slices.DeleteFunc(slices.Clone(targets), func(target string) bool { return matched[target] })
	switch {
	case len(missed) == 0:
		return nil
	case byPrefix: // like any filter, it may select nothing
		return c.errIfStrayFilter()
	}
	return errMissedIDs(missed)
}

// noteSamples says where the planner's statistics may keep some of what was erased.
func (c *call) noteSamples() {
	sampled, err := tables.Sampled(c, c.Store().Sync())
	if err != nil {
		c.note("It is not known whether PostgreSQL's statistics (pg_stats) keep samples of what was erased: %v", err)
	} else if len(sampled) > 0 {
		c.note("PostgreSQL's statistics (pg_stats) may keep samples of erased ids and data, until each table is analyzed while it has rows. As their owner, run: ANALYZE %s",
			strings.Join(sampled, ", "))
	}
}

func (c *call) printErased(total fleet.Erased) error {
	switch {
	case c.json:
		return c.print(total)
	case total == fleet.Erased{}:
		return c.done("Nothing was found to erase.")
	}
	return c.done("Erased: %s", erasedText(total))
}

// errMissedIDs names the ids of which an erasure has found nothing.
func errMissedIDs(ids []string) error {
	lines := make([]string, len(ids))
	for i, id := range ids {
		lines[i] = quote(id)
		if hasStray(id) {
			lines[i] = strayText(id)
		}
	}
	return fmt.Errorf("%w %s, mistyped or erased before:\n  %s", errNoMatch, number(len(ids), "id"), strings.Join(lines, "\n  "))
}

// describeErasure checks all targets before anything is changed.
func (c *call) describeErasure(targets []string, byPrefix bool) (string, error) {
	if byPrefix {
		n, err := c.Count(c, store.ListQuery{IDPrefix: c.prefix, Limit: 10_000})
		return fmt.Sprintf("every id that begins with %q (%s so far)", c.prefix, words.Number(n, "stored execution")), err
	}
	for _, id := range targets {
		if id == record.SettingsID {
			return "", usagef("%s holds the fleet's own settings", id)
		}
		if err := names.Check("id", id, names.Longest); err != nil {
			return "", err
		}
	}
	quoted := make([]string, len(targets))
	for i, id := range targets {
		quoted[i] = quote(id)
	}
	return strings.Join(quoted, " "), nil
}

func erasedText(n fleet.Erased) string {
	replies := words.Thousands(n.Replies) + " replies"
	if n.Replies == 1 {
		replies = "1 reply"
	}
	return fmt.Sprintf("%s, %s, %s", number(n.Executions, "execution"), number(n.Events, "event"), replies)
}
