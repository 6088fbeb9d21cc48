//go:build extra

package erasure_test

import (
	"fmt"
	"testing"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/erasure"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store/engine"
)

// fill runs statements over the table g, whose column i counts to n.
func fill(t *testing.T, eng engine.Engine, n int, inserts ...string) {
	t.Helper()
	for _, insert := range inserts {
		numbers := fmt.Sprintf(`WITH RECURSIVE g(i) AS (SELECT 1 UNION ALL SELECT i+1 FROM g WHERE i<%d) `, n)
		_, err := eng.Exec(t.Context(), []engine.Statement{{SQL: numbers + insert}})
		must(t, err)
	}
}

// If the front went first, a worker could handle a later event without the earlier ones.
func TestLongQueueIsErasedFromItsEnd(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		const events = 4500
		link := &wire.Wire{Engine: eng}
		f, watcher := open(t, link), open(t, eng)
		fill(t, eng, events, `INSERT INTO quorate_inbox(seq,definition_id,execution_id,slot,event) SELECT i,'d','x',0,'{}' FROM g`)
		parts := 0
		link.OnWrite(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
			results, err := send()
			left := count(t, watcher, "quorate_inbox")
			if left > 0 && left < events {
				parts++
			}
			if n := count(t, watcher, fmt.Sprint("quorate_inbox WHERE seq>", left)); n > 0 {
				t.Errorf("%d of the %d events that are left have lost some before them", n, left)
			}
			return results, err
		})
		n, err := f.Erase(t.Context(), "x")
		if err != nil || n.Events != events || parts == 0 {
			t.Errorf("%+v, %v, in %d parts before the last", n, err, parts)
		}
	})
}

// shrinkPasses lets a test reach the limits of a pass with few rows. The test must not be parallel.
func shrinkPasses(t *testing.T, limit int) {
	roots, children := erasure.MinRoots, erasure.MaxChildren
	erasure.MinRoots, erasure.MaxChildren = limit, limit
	t.Cleanup(func() { erasure.MinRoots, erasure.MaxChildren = roots, children })
}

func TestErasureReadsInProportionToWhatItRemoves(t *testing.T) {
	testkit.Slow(t)
	const (
		n      = 2000
		stored = `INSERT INTO executions(id,definition_id,version,quorate_listed,quorate_list,data) SELECT '%s'||i,'d',1,1,'DONE','{}' FROM g`
		queued = `INSERT INTO quorate_inbox(definition_id,execution_id,slot,event) SELECT 'd','%s'||i,0,'{}' FROM g`
		label  = `INSERT INTO quorate_labels(execution_id,name,value) SELECT 'child/'||i,'.parent','%s' FROM g`
	)
	shrinkPasses(t, n/20)
	for name, c := range map[string]struct {
		inserts []string
		want    fleet.Erased
	}{
		"jobs that wait":              {[]string{fmt.Sprintf(queued, "c/")}, fleet.Erased{Events: n}},
		"executions beside a backlog": {[]string{fmt.Sprintf(stored, "c/"), fmt.Sprintf(queued, "other/")}, fleet.Erased{Executions: n}},
		"children beside a backlog": {
			[]string{fmt.Sprintf(stored, "child/"), fmt.Sprintf(label, "c/1"), fmt.Sprintf(queued, "other/")}, fleet.Erased{Executions: n},
		},
		"grandchildren beside a backlog": {
			[]string{
				fmt.Sprintf(stored, "child/"), fmt.Sprintf(label, "middle"), fmt.Sprintf(queued, "other/"),
				`INSERT INTO quorate_labels(execution_id,name,value) SELECT 'middle','.parent','c/1' FROM g WHERE i=1`,
			},
			fleet.Erased{Executions: n},
		},
	} {
		t.Run(name, func(t *testing.T) {
			harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
				link := &wire.Wire{Engine: eng}
				f := open(t, link)
				fill(t, eng, n, c.inserts...)
				read := 0
				link.OnRead(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
					results, err := send()
					if err == nil && wire.Has(stmts, "erased events") {
						read += results[0].Len()
					}
					return results, err
				})
				if got := erasePrefix(t, f, "c/"); got != c.want || read > 4*n {
					t.Errorf("%+v, after reading %d events", got, read)
				}
			})
		})
	}
}
