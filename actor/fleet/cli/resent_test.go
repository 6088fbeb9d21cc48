//go:build extra

package cli

import (
	"regexp"
	"strings"
	"testing"

	"github.com/quorate/quorate/internal/testing/testkit"
)

// No worker runs, so none tells whether the id can be reused.
func TestSendAfterTerminateOrCancel(t *testing.T) {
	testkit.Slow(t)
	t.Parallel()
	db := aFleet(t)
	for _, c := range []struct {
		args string
		code int
		want string
	}{
		{"send -yes report r start", 0, `Sent`},
		{"terminate r", 0, `Terminated: r`},
		{"send report r start", 4, `terminated before it began`},
		{"send -yes report r start", 0, `Sent`},
		{"show r", 0, `^report r: queued\n`},
		{"suspend r", 1, `whether its id can be reused`},
		{"cancel r", 0, `Asked to end: r`},
		{"show r", 0, `^report r: (queued \()?cancelling`},
		{"terminate r", 0, `Terminated: r`},
		{"list -prefix r", 0, `r +report +cancelled`},
		{"send -yes report r start", 0, `Sent`},
		{"show r", 0, `^report r: queued\n`}, // the request to cancel still waits, but is older
	} {
		if got := do(t, db, "", c.code, strings.Fields(c.args)...); !regexp.MustCompile(c.want).MatchString(got) {
			t.Errorf("quorate %s:\n%s\nwant %s", c.args, got, c.want)
		}
	}
}
