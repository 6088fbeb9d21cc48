//go:build extra

package tables_test

import (
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store/engine"
)

func TestJobsOfOneInstantKeepTheirOrder(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		w := newWorld(t, eng)
		latest := jobs{"park ok": "done", "ok park ok": "done", "ok park": "parked", "park ok park": "parked"}
		inView := jobs{"park ok": "done parked", "ok park ok": "done parked", "ok park": "parked", "park ok park": "parked parked"}
		w.run()
		infos, rows := jobs{}, jobs{}
		// Stored times are rounded in several ways, so the instant's place in its second matters.
		for _, offset := range []time.Duration{0, time.Millisecond, 1600 * time.Microsecond, time.Second - 1} {
			nextSecond := time.Now().Truncate(time.Second).Add(time.Second)
			time.Sleep(time.Until(nextSecond) + offset)
			for inputs, state := range latest {
				id := inputs + " at " + offset.String()
				for _, in := range strings.Fields(inputs) {
					w.store(id, in)
				}
				infos[id] = state
				rows[id] = inView[inputs]
			}
			settle()
		}
		w.wantInfo(infos)
		w.wantView(rows)
	})
}

// No release notes such a job in the execution, so only the times tell that it is the later one.
func TestAParkedJobThatWasSentJustAfterAnotherBeganIsTheLatest(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		w := newWorld(t, eng)
		w.run()
		w.store("a", "ok")
		time.Sleep(100 * time.Microsecond)
		w.send("a", "park")
		w.wantInfo(jobs{"a": "parked"})
		w.wantView(jobs{"a": "parked"})
	})
}
