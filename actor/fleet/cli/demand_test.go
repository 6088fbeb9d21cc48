//go:build extra

package cli

import (
	"strings"
	"testing"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

func TestDemandIsAMetricBeyondAThousand(t *testing.T) {
	f, err := fleet.Open(t.Context(), sqlite.File(":memory:"))
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close(t.Context())
	scrapeAfter := func(sql string) string {
		if _, err := f.Store().Sync().Engine().Exec(t.Context(), []engine.Statement{{SQL: sql}}); err != nil {
			t.Fatal(err)
		}
		return scrape(t, newMetrics(f))
	}
	text := scrapeAfter(`WITH RECURSIVE g(i) AS (SELECT 1 UNION ALL SELECT i+1 FROM g WHERE i<1500)` +
		` INSERT INTO quorate_inbox(definition_id,execution_id,slot,event) SELECT 'mail','mail/'||i,0,'{"id":"a","kind":"start"}' FROM g`)
	if !strings.Contains(text, `quorate_demand{quorate_definition="mail"} 1500`+"\n") {
		t.Errorf("1,500 jobs wait:\n%s", text)
	}
	if !strings.Contains(text, `quorate_worker_demand{quorate_definition="mail"} 1500`+"\n") {
		t.Errorf("none of them waits at a limit:\n%s", text)
	}
	text = scrapeAfter(`DROP VIEW quorate_demand`)
	isReported := strings.Contains(text, "quorate_up 1") && strings.Contains(text, "# quorate_demand cannot be read")
	if !isReported || strings.Contains(text, "quorate_demand{") {
		t.Errorf("the view cannot be read:\n%s", text)
	}
}
