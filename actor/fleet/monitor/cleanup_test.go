//go:build extra

package monitor_test

import (
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/store/engine"
)

func TestOverviewTellsOfCleanup(t *testing.T) {
	add := func(t *testing.T, f *fleettest.Fleet, rows string) {
		const many = "WITH RECURSIVE g(i) AS (SELECT 1 UNION ALL SELECT i+1 FROM g WHERE i<1001) INSERT INTO "
		if _, err := f.Store().Sync().Engine().Exec(t.Context(), []engine.Statement{{SQL: many + rows + " FROM g"}}); err != nil {
			t.Fatal(err)
		}
		time.Sleep(time.Minute) // the page is kept for a while
	}
	const (
		old     = "executions(id,definition_id,version,quorate_listed,quorate_list,quorate_moved,data) SELECT 'x'||i,'<old>',1,1,'DONE',1000,'{}'"
		expired = "quorate_replies(execution_id,call_id,expires,data) SELECT 'x','c'||i,1,'{}'"
	)
	on(t, func(t *testing.T, f *fleettest.Fleet, v *visitor, _ *atomic.Bool) {
		add(t, f, old)
		wants(t, v.get(""), "All is well", "<b>&lt;old&gt;</b>", "finished executions for good")
		add(t, f, expired)
		wants(t, v.get(""), "<h1>Clean-up is behind</h1>", "expired rows are not removed in time: replies")
	})
}
