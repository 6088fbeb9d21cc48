//go:build extra

package cli

import (
	"cmp"
	"slices"
	"strings"
	"testing"
)

// The test starts from the flags that the command accepts, so it also finds a filter that bypasses joblist's list.
func TestEveryJobFilterIsSuggestedAndAudited(t *testing.T) {
	notFilters := []string{"limit", "retry", "accept-loss", "cancel", "delete", "rerun", "rate", "raw", "yes"}
	values := map[string]string{"state": "parked", "since": "30m", "label": "tenant=acme"}
	jobsCommand := commands[slices.IndexFunc(commands, func(k command) bool { return k.name == "jobs" })]
	tested := 0
	for name := range strings.FieldsSeq(jobsCommand.flags) {
		if slices.Contains(notFilters, name) {
			continue
		}
		tested++
		value := cmp.Or(values[name], "1")
		var c call
		if _, err := c.parse([]string{"-" + name + "=" + value}); err != nil {
			t.Fatal(err)
		}
		if got := c.jobFilters(); !strings.HasPrefix(got, " -"+name) || !strings.Contains(got, value) {
			t.Errorf("-%s %s: a suggested command has the filters %q", name, value, got)
		}
		if got := c.jobQuery().AuditFilters(); len(got) != 1 {
			t.Errorf("-%s %s: the audit log has the filters %q", name, value, got)
		}
	}
	if tested == 0 {
		t.Error("the command has no filters")
	}
}
