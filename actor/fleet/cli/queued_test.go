//go:build extra

package cli

import (
	"regexp"
	"strings"
	"testing"

	"github.com/quorate/quorate/internal/testing/testkit"
)

func TestQueuedExecutions(t *testing.T) {
	testkit.Slow(t)
	t.Parallel()
	db := aFleet(t)
	for _, id := range []string{"acme/1", "acme/2", "acme/3", "zeta/1"} {
		do(t, db, "", 0, "send", "order", id, "placed")
	}
	for _, c := range []struct {
		args string
		code int
		want string
	}{
		{"list -definition order", 0, `acme/3 +order +queued .*\no-1 +order +running`},
		{"list -status queued -since 1h -json", 0, `"ID":"zeta/1","DefinitionID":"order","Status":"QUEUED"`},
		{"list -status queued -contains x", 2, `parked or retrying events`},
		{"list -status queued -by error", 2, `parked or retrying events`},
		{"purge -finished 1d -status queued", 2, `delete -status queued`},
		{"delete -yes -prefix acme/", 0, `no such execution`},
		{"delete acme/3", 4, `Work is queued for acme/3`},
		{"delete -yes acme/3", 0, `Deleted: acme/3`},
		{"cancel -yes -definition order -prefix acme/", 0, `Asked to end: 2 executions`},
		{"show acme/1", 0, `^order acme/1: queued \(cancelling\)\n`},
		{"cancel o-1", 0, `Asked to end`},
		{"list", 0, `acme/2 +order +queued \(cancelling\) (?s:.*)\no-1 +order +running \(cancelling\)(?s:.*)zeta/1 +order +queued  `},
		{"delete -yes -status queued -prefix acme/", 0, `Deleted: 2 executions`},
		{"list -status queued", 0, `^ID .*\nzeta/1 .*\n$`},
	} {
		if got := do(t, db, "", c.code, strings.Fields(c.args)...); !regexp.MustCompile(c.want).MatchString(got) {
			t.Errorf("quorate %s:\n%s\nwant %s", c.args, got, c.want)
		}
	}
}
