//go:build extra

package compat_test

import (
	"strings"
	"testing"

	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/testkit"
)

// Release 0.13 parks a run whose step has used up the default attempts, and this tree keeps retrying. Each takes over from the other.
func TestAFailingStepGoesOnAcrossReleases(t *testing.T) {
	testkit.LongOnly(t)
	newest, current := buildWithBoth(t, "outage")
	programs := map[string]string{"old": newest, "new": current}
	for _, name := range []string{compat.SQLite, compat.Postgres} {
		for _, story := range []string{"old park, new outlast, old finish", "new outlast, old park, new finish"} {
			t.Run(name+" "+story, func(t *testing.T) {
				db := compat.NewDatabase(t, name)
				for part := range strings.SplitSeq(story, ", ") {
					release, goal, _ := strings.Cut(part, " ")
					compat.RunTool(t, ".", programs[release], db.Engine, db.Address, goal)
				}
			})
		}
	}
}
