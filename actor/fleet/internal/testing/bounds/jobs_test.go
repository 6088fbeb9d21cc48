//go:build extra

package bounds

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/admin/jobaction"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	format "github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/ids"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/coordination"
	"github.com/quorate/quorate/store/engine"
)

var manyJobs = flag.Int("jobs", 0, "the larger number of jobs for the tests of pages and actions")

// onMeteredFleets runs a test with a fleet whose rows are counted. add stores so many jobs of a tenant in each of some states.
func onMeteredFleets(t *testing.T, test func(t *testing.T, r *record, f *fleet.Fleet, add func(tenant string, n int, states ...string))) {
	for name, open := range map[string]func(testing.TB, *record) engine.Engine{onSQLite: openSQLite, onPostgres: openPostgres} {
		t.Run(name, func(t *testing.T) {
			r := newRecord()
			eng := open(t, r)
			locks := must(coordination.New(t.Context(), eng)) // a worker would have made their tables
			harness.Must(t, locks.Close(t.Context()))
			test(t, r, harness.Open(t, eng), adderOfJobs(t, r, eng))
		})
	}
}

func adderOfJobs(t testing.TB, r *record, eng engine.Engine) func(tenant string, n int, states ...string) {
	return func(tenant string, n int, states ...string) {
		r.begin("")
		defer r.begin("jobs")
		const part = 10_000
		for from := 1; from <= n; from += part {
			must(eng.Exec(t.Context(), jobsOfTenant(tenant, from, min(n, from+part-1), states)))
		}
	}
}

func jobsOfTenant(tenant string, from, to int, states []string) (stmts []engine.Statement) {
	numbers := fmt.Sprintf(`WITH RECURSIVE g(i) AS (SELECT CAST(%d AS BIGINT) UNION ALL SELECT i+1 FROM g WHERE i<%d) `, from, to)
	all := jobsInEachState("mail", "i", time.Now())
	failing := strings.NewReplacer("/done/", "/failed/", "DONE", "FAILED", `:true}`, `:true,"quorate_job":{"input":{},"key":"k"}}`)
	for _, sql := range append(all, failing.Replace(all[len(all)-1])) {
		if slices.ContainsFunc(states, func(state string) bool { return strings.Contains(sql, "/"+state+"/") }) {
			stmts = append(stmts, engine.Statement{SQL: numbers + strings.ReplaceAll(sql, "mail/", tenant)})
		}
	}
	return stmts
}

func TestPageOfATenantIsFlatInTheNumberOfJobs(t *testing.T) {
	large := cmp.Or(*manyJobs, 5000)
	onMeteredFleets(t, func(t *testing.T, r *record, f *fleet.Fleet, add func(string, int, ...string)) {
		wantFlatPages(t, r, f, add, large)
	})
}

// wantFlatPages adds a large number of jobs, and compares what tenants' pages read beside those and beside a hundredth.
func wantFlatPages(t testing.TB, r *record, f *fleet.Fleet, add func(string, int, ...string), large int) {
	small := max(500, large/100)
	states := []string{"scheduled", "queued", "parked", "done", "failed"}
	queries := []fleet.JobQuery{
		{Prefix: "tiny/"},
		{Prefix: "tiny/", NewestFirst: true},
		{Prefix: "big/"},
		{Prefix: "big/", States: []fleet.JobState{fleet.JobParked, fleet.JobFailed}},
	}
	read := func() (rows []int) {
		for _, q := range queries {
			before := r.total()
			if got, want := len(must(f.Jobs(t.Context(), q)).Jobs), map[string]int{"tiny/": 5, "big/": 50}[q.Prefix]; got != want {
				t.Errorf("%+v lists %d jobs, want %d", q, got, want)
			}
			rows = append(rows, r.total()-before)
		}
		return rows
	}
	add("tiny/", 1, states...)
	add("big/a/", small/len(states), states...)
	before := read()
	add("big/b/", (large-small)/len(states), states...)
	for i, after := range read() {
		t.Logf("query %d reads %d rows beside %d jobs, and %d beside %d", i, before[i], small, after, large)
		if before[i] == 0 || after > 2*before[i] {
			t.Errorf("%+v is not flat", queries[i])
		}
	}
}

func TestActionsTakeLinearWorkAndBoundedMemory(t *testing.T) {
	testkit.LongOnly(t)
	for verb, states := range map[jobaction.Verb][]jobrows.State{
		jobaction.Retry:  {jobrows.Parked, jobrows.Failed},
		jobaction.Delete: {jobrows.Parked, jobrows.Failed},
		jobaction.Rerun:  {jobrows.Failed},
	} {
		t.Run(string(verb), func(t *testing.T) {
			onMeteredFleets(t, func(t *testing.T, r *record, f *fleet.Fleet, add func(string, int, ...string)) {
				wantLinear(t, r, func(jobs int) jobaction.Action {
					add(fmt.Sprint(jobs, "/"), jobs/len(states), "parked", "failed", "queued")
					return hidden.Of(f).OnJobs(verb, joblist.Query{States: states})
				})
			})
		})
	}
	t.Run("cancel", func(t *testing.T) {
		onMeteredFleets(t, func(t *testing.T, r *record, f *fleet.Fleet, _ func(string, int, ...string)) {
			fleet.Job(f, "mail", func(context.Context, int) (int, error) { return 0, nil })
			wantLinear(t, r, func(jobs int) jobaction.Action {
				tenant := fmt.Sprint(jobs, "/")
				r.begin("")
				defer r.begin("jobs")
				addTrees(t, f, tenant, jobs)
				return hidden.Of(f).OnJobs(jobaction.Cancel, joblist.Query{Prefix: tenant})
			})
		})
	})
}

// addTrees stores trees of a run, its child run, and two child jobs of that. The members of a tree have unrelated ids.
func addTrees(t *testing.T, f *fleet.Fleet, tenant string, jobs int) {
	var commits errgroup.Group
	commits.SetLimit(250)
	for range jobs / 4 {
		top := &store.Commit{Execution: format.New("order", tenant+ids.Random())}
		middle := &store.Commit{Execution: format.New("order", tenant+ids.Random())}
		format.SetParent(middle.Execution, format.Parent{Definition: "order", ID: top.Execution.ID})
		for range 2 {
			start := must(store.NewEvent(fleet.Start, nil))
			harness.Must(t, format.NameParent(&start, format.Parent{Definition: "order", ID: middle.Execution.ID}))
			middle.Sends = append(middle.Sends, store.Send{DefinitionID: "mail", ExecutionID: tenant + ids.Random(), Event: start})
		}
		for _, c := range []*store.Commit{top, middle} {
			harness.Must(t, format.SetRunHeader(c.Execution, runlog.Header{Entries: 1}))
			commits.Go(func() error {
				_, err := f.Store().Commit(t.Context(), c).Await(t.Context())
				return err
			})
		}
	}
	harness.Must(t, commits.Wait())
}

// wantLinear compares an action on many jobs with one on a tenth of them. prepare stores the jobs.
func wantLinear(t *testing.T, r *record, prepare func(jobs int) jobaction.Action) {
	measure := func(jobs int) (rows, held int) {
		action := prepare(jobs)
		heapAtLastJob := 0
		action.Progress = func(changed int) {
			if changed == jobs && heapAtLastJob == 0 {
				heapAtLastJob = liveHeap()
			}
		}
		before := r.total()
		if got := must(action.Do(t.Context())); got.Changed != jobs {
			t.Errorf("%d jobs were changed, want %d: %v", got.Changed, jobs, got.LeftOut)
		}
		rows = r.total() - before
		if heapAtLastJob == 0 {
			t.Fatal("the action did not report its last job")
		}
		// What outlives the action is the engine's: its bounded caches of statements are still filling at these sizes.
		held = max(0, heapAtLastJob-liveHeap())
		t.Logf("%d jobs: %d rows; the action holds %d KiB of a heap of %d KiB", jobs, rows, held>>10, heapAtLastJob>>10)
		return rows, held
	}
	large := cmp.Or(*manyJobs, 10_000)
	fewRows, littleHeld := measure(large / 10)
	rows, held := measure(large)
	// A rerun of more than a few pages also walks past some of the jobs that it has enqueued.
	if rows > 15*fewRows {
		t.Error("ten times the jobs take over fifteen times the rows")
	}
	const oneBatch = 3 << 20
	if held > littleHeld+oneBatch {
		t.Error("the action's memory grows with the number of jobs")
	}
}

func liveHeap() int {
	var stats runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&stats)
	return int(stats.HeapAlloc)
}
