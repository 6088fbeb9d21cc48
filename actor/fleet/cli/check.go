package cli

import (
	"fmt"
	"strings"

	"github.com/quorate/quorate/actor/fleet/internal/tables"
)

// check verifies the database.
func check(c *call) error {
	checks, around, err := tables.Checks(c, c.engine)
	if err != nil {
		return err
	}
	bad := false
	var causes []string
	t := newTable("", "RESULT", " EXCEPTIONS", "WHAT MUST HOLD")
	for _, k := range checks {
		c.progress.show("checking that %s", k.What)
		n, err := k.Exceptions(c, c.engine)
		if err != nil {
			return fmt.Errorf("check whether %s: %w", k.What, err)
		}
		result := "ok"
		if n > 0 {
			result = "note"
			if !k.Harmless {
				result, bad = "WRONG", true
			}
			causes = append(causes, fmt.Sprintf("Exceptions to %q:\n  %s", k.What, k.Cause))
		}
		if c.json {
			if err := c.print(map[string]any{"holds": k.What, "exceptions": n, "result": strings.ToLower(result)}); err != nil {
				return err
			}
		}
		t.add(result, fmt.Sprint(n), k.What)
	}
	if !c.json {
		t.print(c.out)
	}
	if len(around.Senders)+len(around.Readers) > 0 {
		c.footer("Roles with the right to send: %s", strings.Join(around.Senders, ", "))
		c.footer("Roles with the right to read inputs and results: %s", strings.Join(around.Readers, ", "))
	}
	for _, cause := range causes {
		c.footer("%s", cause)
	}
	if bad {
		return errAlarm
	}
	return nil
}
