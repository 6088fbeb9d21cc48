//go:build extra

package cli

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
)

func TestStatusTellsOfCleanup(t *testing.T) {
	testkit.Slow(t)
	operateEverywhere(t, func(o operator) {
		const many = `WITH RECURSIVE g(i) AS (SELECT 1 UNION ALL SELECT i+1 FROM g WHERE i<1001) INSERT INTO `
		retain := func(keep time.Duration) { // as far as to say that it is turned on
			o.sql(`INSERT INTO quorate_cache(space,key,value,expires,until,took,version,written) VALUES('~retention',?,?,?,?,0,0,0)`,
				string(cleanup.Done)+"/mail", fmt.Sprintf("keep %d through 0", keep.Microseconds()), int64(1)<<60, int64(1)<<60)
		}
		o.sql(many + fmt.Sprintf(`executions(id,definition_id,version,quorate_listed,quorate_list,quorate_moved,data) SELECT 'x'||i,'mail',1,1,'DONE',%d,'{"status":"DONE","finished_at":"%s"}' FROM g`,
			time.Now().Add(-50*time.Hour).UnixMicro(), time.Now().Add(-50*time.Hour).UTC().Format(time.RFC3339)))
		if out := o.expect(0, "finished executions for good", "status"); !strings.Contains(out, "All is well") {
			o.Errorf("to keep executions is no alarm:\n%s", out)
		}

		o.expect(0, "", "migrate")
		retain(47 * time.Hour)
		if out := o.expect(0, "retention is behind by 3h", "status"); strings.Contains(out, "All is well") || strings.Contains(out, "for good") {
			o.Error(out)
		}
		o.expect(0, `"RetentionLate":`, "status", "-json")

		o.sql(many + `quorate_replies(execution_id,call_id,expires,data) SELECT 'x','c'||i,1,'{}' FROM g`)
		o.expect(0, "expired rows are not removed in time: replies", "status")
	})
}

func TestMetricsOfCleanup(t *testing.T) {
	of := func(c fleet.Cleanup) string {
		return scrape(t, &metrics{look: func(context.Context) ([]fleet.Status, int64, error) {
			return []fleet.Status{{Backlog: store.Backlog{DefinitionID: "a"}, Cleanup: c}, {Backlog: store.Backlog{DefinitionID: "b"}, Cleanup: c}}, 0, nil
		}})
	}
	for c, lines := range map[fleet.Cleanup][]string{
		{RetentionLate: time.Hour, Unswept: "replies"}:     {`retention_late_seconds{quorate_definition="b"} 3600`, "database_unswept 1", "database_pinned 0"},
		{Kept: store.Count{N: 7}, Pinned: "a long reader"}: {`executions_kept{quorate_definition="a"} 7`, "database_unswept 0", "database_pinned 1"},
	} {
		for _, line := range lines {
			if text := of(c); strings.Count(text, "\nquorate_"+line+"\n") != 1 {
				t.Errorf("%s\ndoes not have once: %s", text, line)
			}
		}
	}
	if text := of(fleet.Cleanup{Error: "no right"}); strings.Contains(text, "retention") || strings.Contains(text, "quorate_database") {
		t.Errorf("what is unknown has a value:\n%s", text)
	}
}
