//go:build extra

package tables_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func TestAnotherDefinitionsBacklogChangesNoCount(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		w := newWorld(t, eng)
		w.op = w.f // it knows that "j" is a job
		add := func(definition string, n int, due time.Duration) {
			w.exec(fmt.Sprintf(`WITH RECURSIVE g(i) AS (SELECT 1 UNION ALL SELECT i+1 FROM g WHERE i<%d)`+
				` INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,event) SELECT '%[2]s','%[2]s/%[3]d/'||i,0,%[3]d,'{"id":"1","kind":"start","data":{}}' FROM g`,
				n, definition, time.Now().Add(due).UnixMilli()))
		}
		// The due jobs are neither the first nor the last of their own definition.
		add("j", 1100, time.Hour)
		add("j", 50, -time.Hour)
		add("j", 1100, 2*time.Hour)
		add("other", 1100, -time.Minute)
		if got := w.status().Jobs; got == nil || got.Queued != (store.Count{N: 50}) {
			t.Errorf("the counts are %+v", got)
		}
	})
}

// The view goes by the database's clock, so the times here are far from both the real and the fake one.
func TestAnotherDefinitionsBacklogHidesNoDemand(t *testing.T) {
	testkit.LongOnly(t)
	const past, future = 200_000_000_000, 200_000_000_000_000
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		w := newWorld(t, eng)
		add := func(definition string, n int, due int64) {
			w.exec(fmt.Sprintf(`WITH RECURSIVE g(i) AS (SELECT 1 UNION ALL SELECT i+1 FROM g WHERE i<%d)`+
				` INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,event) SELECT '%[2]s','%[2]s/%[3]d/'||i,0,%[3]d,'{}' FROM g`,
				n, definition, due))
		}
		add("few", 3, past)
		add("few", 2, past+2) // in both windows
		add("few", 5, future)
		add("hidden", 4, past)
		add("later", 1, future)
		add("many", 50_000, past+1)
		got := w.column(`SELECT definition||' '||executions FROM quorate_demand ORDER BY definition`)
		if want := []string{"few 5", "hidden 4", "many 50000"}; !slices.Equal(got, want) {
			t.Errorf("the demand is %q, want %q", got, want)
		}
	})
}
