package record_test

import (
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/store"
)

func FuzzPosition(f *testing.F) {
	for _, step := range []string{"charge", "", "a;is=hung;v=1", "/%zz/\"", "\xff"} {
		f.Add(step, "refused")
	}
	f.Fuzz(func(t *testing.T, step, reason string) {
		record.PositionOf(&store.Summary{ActivePath: step, Error: reason, Status: store.StatusRunning}) // others write these too
		x := record.New("trip", "t")
		want := record.Position{Step: errortext.Storable(step, 100), State: record.StepRetrying, Since: time.Unix(1e9, 0).UTC(), Failed: 3, Left: 22, Error: "refused"}
		record.SetPosition(x, record.Position{Step: step, State: want.State, Since: want.Since, Failed: 3, Left: 22, Error: "refused\n" + reason})
		for _, want := range []record.Position{want, {}} { // after its commit, and after one that has not noted it
			if x.Version++; record.PositionIn(x) != want {
				t.Errorf("%q is %+v, want %+v", x.ActivePath, record.PositionIn(x), want)
			}
		}
	})
}
