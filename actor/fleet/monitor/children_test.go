//go:build extra

package monitor_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/testing/testkit"
)

// The journal has more entries than an inspection holds, and the step "prepare" is not among those.
func TestManyChildrenAreSummedUp(t *testing.T) {
	testkit.Slow(t)
	on(t, func(t *testing.T, f *fleettest.Fleet, v *visitor, _ *atomic.Bool) {
		part := flow.Define(f.Fleet, "part", func(r *flow.Run, i int) (int, error) {
			switch i {
			case 77, 78:
				return 0, errors.New("<bad> part")
			case 99:
				return 0, flow.Sleep(r, "rest", time.Hour)
			}
			return i, nil
		})
		flow.Define(f.Fleet, "whole", func(r *flow.Run, _ struct{}) (done int, _ error) {
			_ = flow.Sleep(r, "prepare", 0)
			var parts []*flow.Future[int]
			for i := range 110 {
				parts = append(parts, flow.SpawnAs(r, "part", part, fmt.Sprint("p/", i), i))
			}
			for range flow.AsTheyEnd(r, "next", parts...) {
				done++
			}
			return done, nil
		})
		f.Send("whole", "w", fleet.Start, nil)
		f.Advance(time.Second)
		page := v.get("?id=w")
		wants(t, page, ">107 done</a>", ">2 failed</a>", ">1 running</a>", "&lt;bad&gt; part", "All children", "109 of 110 have ended", "prepare")
		if rows := strings.Count(page, `<th scope="row"`); rows != 14 || strings.Contains(page, "Steps left out") {
			t.Errorf("%d rows, want ten children, the input, a step and two folds:\n%s", rows, page)
		}
		all := links(page)
		at := slices.IndexFunc(all, func(link string) bool { return strings.Contains(link, "status=failed") })
		if at < 0 {
			t.Fatalf("no link to the failed children among %q", all)
		}
		failed := v.get(all[at])
		wants(t, failed, ">p/77<", ">p/78<")
		if strings.Contains(failed, ">p/99<") {
			t.Errorf("the list of failed children has another:\n%s", failed)
		}
	})
}
