//go:build extra

package cli

import (
	"context"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

func TestStreamsOfACopyAreShownAndErased(t *testing.T) {
	testkit.Slow(t)
	db, copied := filepath.Join(t.TempDir(), "fleet.db"), filepath.Join(t.TempDir(), "copy.db")
	source := func(ctx context.Context) (engine.Engine, error) {
		eng, err := sqlite.File(db)(ctx)
		return struct{ engine.Engine }{eng}, err // without its file watcher, which would stop fake time
	}
	fleettest.RunOn(t, source, func(_ *testing.T, f *fleettest.Fleet) {
		fleet.Job(f.Fleet, "export", func(ctx context.Context, _ struct{}) (struct{}, error) {
			return struct{}{}, fleet.Emit(ctx, "row 4711")
		})
		for _, id := range []string{"c/1/a", "c/1/b", "c/17/a", "c/2/a"} {
			f.Send("export", id, fleet.Start, nil)
		}
	})
	do(t, db, "", 0, "copy", copied)
	for _, c := range []struct {
		in   string
		code int
		args string
		want string
	}{
		{"", 0, "show c/1/a", `Stream.*\n.*\n.*event ….* "row 4711"`},
		{"", 0, "show -json c/1/a", `"data":"row 4711"`},
		{"", exitUsage, "erase", "erase what"},
		{"", exitUsage, "erase -prefix c/ c/1/a", "not both"},
		{"", exitUsage, "erase -yes c/1/a quorate/fleet", "own settings"},
		{"", exitUsage, "erase -yes -definition export", "means nothing"},
		{"", exitUsage, "erase -yes -prefix c/1", "does not end with a separator"},
		{"", exitUsage, "cancel -yes -prefix c/1", "does not end with a separator"},
		{"", exitUsage, "terminate -yes -prefix c/1", "does not end with a separator"},
		{"", exitUsage, "delete -yes -prefix c/1", "does not end with a separator"},
		{"", exitUsage, "discard -yes -prefix c/1", "does not end with a separator"},
		{"", exitUsage, "purge -finished 1s -yes -prefix c/1", "does not end with a separator"},
		{"", exitUsage, "jobs -cancel -yes -prefix c/1", "does not end with a separator"},
		{"", exitUsage, "jobs -delete -yes -prefix c/1", "does not end with a separator"},
		{"", exitUsage, "erase -yes -raw c/1/a", "-raw needs -prefix"},
		{"n\n", exitUnconfirmed, "erase -raw -prefix c/1", `begins with "c/1"`},
		{"n\n", exitUnconfirmed, "erase -prefix c/1/", `"c/1/" \(2 stored executions`},
		{"y\n", 0, "erase -prefix c/1/", "Erased: 2 executions, 0 events, 0 replies"},
		{"", exitMissing, "erase -yes c/1/a", "Nothing was found"},
		{"", exitMissing, "erase -yes -json c/2/a c/3/a", `{"Executions":1,"Events":0,"Replies":0}`},
		{"", 0, "audit", `(?s)erase c/2/a c/3/a +1 changed.*erase -prefix c/1/ +2 changed`},
		{"", 0, "show c/17/a", "row 4711"},
	} {
		if out := do(t, copied, c.in, c.code, strings.Fields(c.args)...); !regexp.MustCompile(c.want).MatchString(out) {
			t.Errorf("%s: %s", c.args, out)
		}
	}
}
