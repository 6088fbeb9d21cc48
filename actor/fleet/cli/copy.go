package cli

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/quorate/quorate/actor/fleet/internal/ops/transfer"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/store"
)

// copyAll copies a stopped fleet into another database.
func copyAll(c *call) error {
	from, to := c.db, c.args[len(c.args)-1]
	switch {
	case len(c.args) == 2 && c.isGiven("db"):
		return usageError("give SOURCE or -db, not both")
	case len(c.args) == 2:
		from = c.args[0]
	case from == "":
		return errWhichDatabase
	}
	if db, err := parseDatabase(from); err == nil && db.file != "" && !exists(db.file) {
		return noDatabase(from)
	}
	source, sourceErr := c.sourceOf(from, reading)
	target, targetErr := c.sourceOf(to, creating)
	if err := errors.Join(sourceErr, targetErr); err != nil {
		return err
	}
	origin, _ := parseDatabase(from) // sourceOf has reported their errors
	if destination, _ := parseDatabase(to); origin.isSame(destination) {
		return usageError("SOURCE and TARGET are the same database")
	}
	report, err := transfer.Copy(c, source, target, func(step, table string, rows, of int64) {
		c.progress.show("%s %s: %s of %s", step, table, words.Thousands(rows), words.Thousands(of))
	})
	interrupted := c.Err() != nil || errors.Is(err, store.ErrUnavailable) || errors.Is(err, store.ErrOutcomeUnknown)
	switch {
	case err != nil && interrupted:
		return fmt.Errorf("the copy is unfinished, and the same command resumes it: %w", err)
	case err != nil:
		return err
	case len(report.LeftOut) > 0:
		c.note("Not copied, since they are no part of Quorate's current schema: %s", strings.Join(report.LeftOut, ", "))
	}
	if c.json {
		return c.print(report)
	}
	t := newTable("", " ROWS", "TABLE")
	for _, name := range slices.Sorted(maps.Keys(report.Rows)) {
		t.add(words.Thousands(report.Rows[name]), name)
	}
	t.print(c.out)
	c.footer("The copy in %s is complete and verified; this run wrote %s. Run workers on only one of the two databases.", withoutPassword(to), number(int(report.Written), "row"))
	return nil
}
