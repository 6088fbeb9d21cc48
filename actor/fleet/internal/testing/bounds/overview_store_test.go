//go:build extra

package bounds

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/actor/fleet/monitor"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// addRecords adds records that each have a waiting message, an overdue timer and a past expiry.
func addRecords(t *testing.T, eng engine.Engine, from, to int) {
	for ; from < to; from += 10_000 {
		numbers := fmt.Sprintf(`WITH RECURSIVE g(i) AS (SELECT CAST(%d AS BIGINT) UNION ALL SELECT i+1 FROM g WHERE i<%d) `, from, min(from+10_000, to)-1)
		must(eng.Exec(t.Context(), []engine.Statement{
			{SQL: numbers + `INSERT INTO executions(id,definition_id,version,quorate_listed,commit_token,quorate_list,quorate_moved,data) SELECT 'user/'||i,'user',1,1,'t','PENDING',i,'{}' FROM g`},
			{SQL: numbers + `INSERT INTO outbox(target_id,event) SELECT 'mail','{"id":"e","kind":"k"}' FROM g`},
			{SQL: numbers + `INSERT INTO timers(execution_id,path,fire_at) SELECT 'user/'||i,'renew',i FROM g`},
			{SQL: numbers + `INSERT INTO quorate_labels(execution_id,name,value) SELECT 'user/'||i,'.expires','00000000'||(1000000000+i) FROM g`},
		}))
	}
}

func TestTheOverviewOfAStoreIsFlat(t *testing.T) {
	testkit.LongOnly(t)
	const small = 3000
	large := testkit.Size(40_000, 1_000_000)
	for name, open := range map[string]func(testing.TB, *record) engine.Engine{onSQLite: openSQLite, onPostgres: openPostgres} {
		t.Run(name, func(t *testing.T) {
			s := &site{record: newRecord()}
			s.eng = open(t, s.record)
			f := must(fleet.Open(t.Context(), s.source, fleet.WithLogger(quiet)))
			defer func() { harness.Must(t, f.Close(context.Background())) }()
			s.record.begin("look")
			rowsRead := func() int {
				before := s.record.total()
				ui := must(monitor.New(f, monitor.WithAccess(mayChange)))
				page := httptest.NewRecorder()
				ui.ServeHTTP(page, httptest.NewRequest(http.MethodGet, "/", nil))
				harness.Must(t, ui.Close())
				if !strings.Contains(page.Body.String(), "user renew") {
					t.Errorf("the overview lacks the timers:\n%s", page.Body)
				}
				return s.record.total() - before
			}
			addRecords(t, s.eng, 0, small)
			few := rowsRead()
			addRecords(t, s.eng, small, large)
			many := rowsRead()
			t.Logf("the overview reads %d rows beside %d records, and %d beside %d", few, small, many, large)
			if few == 0 || many > few+few/4 {
				t.Error("the overview is not flat")
			}
		})
	}
}
