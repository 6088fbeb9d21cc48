//go:build extra

package tables_test

import (
	"context"
	"errors"
	"html"
	"maps"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/admin/jobaction"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/ops/oncall"
	"github.com/quorate/quorate/actor/fleet/internal/ops/selection"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/actor/fleet/monitor"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

var (
	errDown   = errors.New("down")
	allStates = strings.Fields("scheduled queued running retrying parked done failed cancelled")
)

// A world has a worker with the job "j", and an operator who has no definitions. Until fixed is set, the input "fail" ends
// as failed, "park" is parked, and "retry" is retried each hour. The input "slow" takes four minutes, and "again" puts itself off.
type world struct {
	*testing.T
	ctx   context.Context
	eng   engine.Engine
	f, op *fleet.Fleet
	job   *fleet.Method[string, string]
	opts  []fleet.Option
	stop  func()
	fixed atomic.Bool
	// definition is the one whose jobs are looked at.
	definition string
	// onFailure takes the place of the usual handler of the last failure.
	onFailure func(ctx context.Context) error
}

func try(t *testing.T, test func(w *world), opts ...fleet.Option) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		test(newWorld(t, eng, opts...))
	})
}

func newWorld(t *testing.T, eng engine.Engine, opts ...fleet.Option) *world {
	w := &world{T: t, ctx: t.Context(), eng: eng, op: harness.Open(t, eng), definition: "j"}
	w.opts = append([]fleet.Option{backoff(time.Hour)}, opts...)
	w.define(harness.Open(t, eng, fleet.WithGrace(time.Millisecond)))
	return w
}

func (w *world) define(f *fleet.Fleet) {
	w.f = f
	w.job = fleet.Job(f, "j", w.work, w.opts...)
	fleet.OnJobFailure(w.job, func(ctx context.Context, in string, failure fleet.Failure) error {
		if w.onFailure != nil {
			return w.onFailure(ctx)
		}
		if in == "park" {
			return failure
		}
		return nil
	})
}

func (w *world) work(ctx context.Context, in string) (string, error) {
	if w.fixed.Load() {
		return in, nil
	}
	switch in {
	case "slow":
		return in, sleep(ctx, 4*time.Minute)
	case "fail", "park":
		return "", fleet.Permanent(errDown)
	case "retry":
		return "", errDown
	case "again":
		return "", fleet.Again(time.Hour)
	}
	return in, nil
}

func sleep(ctx context.Context, d time.Duration) error {
	select {
	case <-time.After(d):
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

func backoff(d time.Duration) fleet.Option {
	return fleet.WithBackoff(func(int, error) time.Duration { return d })
}

func after(d time.Duration) fleet.SendOption {
	return fleet.At(time.Now().Add(d))
}

func settle() {
	time.Sleep(3 * time.Second)
}

func (w *world) ok(err error) {
	w.Helper()
	harness.Must(w.T, err)
}

func (w *world) run() {
	w.stop = harness.Run(w.T, w.f)
	settle()
}

// store sends a job, and lets no time pass.
func (w *world) store(id, in string, opts ...fleet.SendOption) {
	w.Helper()
	_, err := w.job.Send(w.ctx, id, in, opts...).Await(w.ctx)
	w.ok(err)
}

func (w *world) send(id, in string, opts ...fleet.SendOption) {
	w.Helper()
	w.store(id, in, opts...)
	settle()
}

func (w *world) cancel(definition, id string) {
	w.Helper()
	_, err := w.op.Cancel(w.ctx, definition, id).Await(w.ctx)
	w.ok(err)
	settle()
}

func (w *world) mend(id string) {
	w.Helper()
	w.ok(w.op.Do(w.ctx, fleet.ActionMend, store.Summary{DefinitionID: "j", ID: id}))
	settle()
}

// pause waits until the worker has noticed.
func (w *world) pause() {
	w.Helper()
	w.ok(w.op.Pause(w.ctx, "j"))
	time.Sleep(12 * time.Second)
}

func (w *world) exec(sql string, args ...engine.Value) {
	w.Helper()
	_, err := w.eng.Exec(w.ctx, []engine.Statement{{SQL: sql, Args: args}})
	w.ok(err)
}

// column returns the first column of a query.
func (w *world) column(sql string, args ...engine.Value) (values []string) {
	w.Helper()
	rows, err := query.Rows(w.ctx, w.op.Store().Sync(), "view", sql, args...)
	w.ok(err)
	for _, row := range rows {
		values = append(values, row.Text(0))
	}
	return values
}

func (w *world) status() *fleet.Status {
	w.Helper()
	all, err := w.op.Status(w.ctx)
	w.ok(err)
	for i := range all {
		if all[i].DefinitionID == w.definition {
			return &all[i]
		}
	}
	return new(fleet.Status)
}

// inState is the filter behind "quorate list -state".
func inState(state string, q store.ListQuery) selection.Executions {
	return selection.Executions{ListQuery: q}.At("", selection.State(state)).WithQueued()
}

// list returns the ids of the jobs in a state from all pages, in their order.
func (w *world) list(state string, q joblist.Query) (ids []string) {
	w.Helper()
	q.States, q.Limit = []jobrows.State{jobrows.State(state)}, 7
	for {
		page, err := joblist.Read(w.ctx, w.op.Store().Sync(), q)
		w.ok(err)
		for _, it := range page.Rows {
			ids = append(ids, it.ID)
		}
		if page.Next == "" {
			return ids
		}
		q.Cursor = page.Next
	}
}

// change does what a command of the CLI does with a filter, and returns how many it has changed.
func (w *world) change(action fleet.Action, q selection.Executions) int {
	w.Helper()
	q = q.For(action)
	targets, err := q.Targets(w.ctx, w.op, action, 1000)
	w.ok(err)
	n, err := q.Acting(w.op, action)(w.ctx, targets.Found)
	w.ok(err)
	settle()
	return n
}

// changeJobs does what "quorate jobs -state" does with a verb, and returns how many it has changed.
func (w *world) changeJobs(verb jobaction.Verb, state string) int {
	w.Helper()
	outcome, err := hidden.Of(w.op).OnJobs(verb, joblist.Query{States: []jobrows.State{jobrows.State(state)}}).Do(w.ctx)
	w.ok(err)
	settle()
	return outcome.Changed
}

// page returns a page of the web UI.
func (w *world) page(link string) string {
	w.Helper()
	ui, err := monitor.New(w.op, monitor.WithAccess(func(*http.Request) monitor.Access { return monitor.Change }))
	w.ok(err)
	defer ui.Close()
	response := httptest.NewRecorder()
	ui.ServeHTTP(response, httptest.NewRequest(http.MethodGet, "/"+link, nil))
	if response.Code != http.StatusOK {
		w.Fatalf("%s has the status %d", link, response.Code)
	}
	return response.Body.String()
}

var (
	rowPattern  = regexp.MustCompile(`(?s)<th scope="row"><a href="[^"]*">(?:<b>[^<]*</b> <span class="id">)?([^<]*).*?<span class="status[^"]*">([^<]*)<`)
	nextPattern = regexp.MustCompile(`rel="next" href="([^"]*)"`)
	tagPattern  = regexp.MustCompile(`<[^>]*>`)
)

// rows returns the ids and the words for their states in a list of the web UI, from all its pages.
func (w *world) rows(link string) (ids, words []string) {
	w.Helper()
	for {
		page := w.page(link)
		for _, row := range rowPattern.FindAllStringSubmatch(page, -1) {
			ids = append(ids, html.UnescapeString(row[1]))
			words = append(words, row[2])
		}
		next := nextPattern.FindStringSubmatch(page)
		if next == nil {
			return ids, words
		}
		link = html.UnescapeString(next[1])
	}
}

// jobs has the states of the jobs at each id, separated by spaces. The job whose turn it is comes first.
type jobs map[string]string

// in returns the ids that have jobs in a state, each once for each such job.
func (all jobs) in(state string) (ids []string) {
	for _, id := range slices.Sorted(maps.Keys(all)) {
		for _, s := range strings.Fields(all[id]) {
			if s == state {
				ids = append(ids, id)
			}
		}
	}
	return ids
}

// want checks that Info, the view, the counts, the lists and the web UI all show these jobs, and no others.
func (w *world) want(all jobs) {
	w.Helper()
	w.wantInfo(all)
	w.wantView(all)
	w.wantCounts(all)
	w.wantLists(all)
}

func (w *world) info(id string) fleet.JobInfo {
	w.Helper()
	info, err := fleet.NewMethod[any, any](w.op, w.definition, fleet.Start).Info(w.ctx, id)
	if !errors.Is(err, store.ErrNotFound) {
		w.ok(err)
	}
	return info
}

func (w *world) wantInfo(all jobs) {
	w.Helper()
	for id, states := range all {
		first, _, _ := strings.Cut(states, " ")
		if got := w.info(id).State; string(got) != first {
			w.Errorf("Info says that %q is %q, want %q", id, got, first)
		}
	}
}

func (w *world) wantView(all jobs) {
	w.Helper()
	for _, state := range allStates {
		got := w.column(`SELECT id AS id FROM quorate_jobs WHERE definition=? AND state=?`, engine.Text(w.definition), engine.Text(state))
		slices.Sort(got)
		if !slices.Equal(got, all.in(state)) {
			w.Errorf("the view has %q as %s, want %q", got, state, all.in(state))
		}
	}
}

func (w *world) wantCounts(all jobs) {
	w.Helper()
	counts := oncall.JobCounts(w.status())
	if counts == nil {
		w.Errorf("Status counts no jobs of %s", w.definition)
	}
	text := tagPattern.ReplaceAllString(w.page("?view=jobs"), "")
	for _, c := range counts {
		if want := len(all.in(string(c.State))); c.Count != (store.Count{N: want}) {
			w.Errorf("Status counts %v as %s, want %d", c.Count, c.State, want)
		}
		if !strings.Contains(text, "\n"+strconv.Itoa(c.Count.N)+" "+string(c.State)) {
			w.Errorf("the page Jobs lacks the %v that Status counts as %s", c.Count, c.State)
		}
	}
}

func (w *world) wantLists(all jobs) {
	w.Helper()
	for _, state := range allStates {
		want := slices.Compact(all.in(state))
		// The list also has the ends that other jobs have followed at their ids.
		isCurrent := func(id string) bool {
			return jobrows.State(state).IsOpen() || slices.Contains(want, id) || all[id] == ""
		}
		current := func(ids []string) []string {
			return slices.Compact(slices.DeleteFunc(slices.Sorted(slices.Values(ids)), func(id string) bool { return !isCurrent(id) }))
		}
		listed := current(w.list(state, joblist.Query{Definition: w.definition}))
		if !slices.Equal(listed, want) {
			w.Errorf("the list of %s has %q, want %q", state, listed, want)
		}
		shown, words := w.rows("?view=list&definition=" + w.definition + "&state=" + state)
		for i, word := range words {
			if !strings.Contains(word, state) {
				w.Errorf("the web UI's list of %s calls %q %s", state, shown[i], word)
			}
		}
		shown = current(shown)
		if !slices.Equal(shown, listed) {
			w.Errorf("the web UI's list of %s has %q, and the CLI's %q", state, shown, listed)
		}
	}
}

// sendOneOfEach leaves a job in each state, under the name of that state.
func (w *world) sendOneOfEach() jobs {
	w.Helper()
	w.store("scheduled", "ok", after(time.Hour))
	w.store("running", "slow")
	w.store("retrying", "retry")
	w.store("parked", "park")
	w.store("done", "ok")
	w.store("failed", "fail")
	w.store("cancelled", "ok", after(time.Hour))
	w.cancel("j", "cancelled")
	all := jobs{}
	for _, state := range allStates {
		if state != "queued" {
			all[state] = state
		}
	}
	return all
}
