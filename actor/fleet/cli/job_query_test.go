//go:build extra

package cli

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"html"
	"io"
	"maps"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/actor/fleet/monitor"
	"github.com/quorate/quorate/internal/base/nature"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store/engine"
)

// tenants is a fleet with jobs and runs in each state, and the four ways to look at them. Each job is known by its input.
type tenants struct {
	t        *testing.T
	eng      engine.Engine
	random   *rand.Rand
	operator *fleet.Fleet
	ui       *monitor.Handler
	// jobs is what the test expects, by input.
	jobs map[string]*expectedJob
	// succeeded has the inputs of the attempts that have.
	succeeded harness.Lines
	isMended  atomic.Bool
}

type expectedJob struct {
	id, definition string
	state          fleet.JobState
}

// statesByDefinition are those into which the test brings jobs. signup is a workflow, idle is paused, and the jobs of hook share ids.
var statesByDefinition = map[string][]fleet.JobState{
	"mail":   {"scheduled", "running", "retrying", "parked", "done", "cancelled"},
	"idle":   {"queued"},
	"hook":   {"failed", "failed", "failed", "done", "done"},
	"signup": {"running", "retrying", "parked", "suspended", "done", "failed", "cancelled"},
}

const aDay = 24 * time.Hour

func newTenants(t *testing.T, eng engine.Engine, seed uint64) *tenants {
	s := &tenants{t: t, eng: eng, random: rand.New(rand.NewPCG(seed, 0)), operator: harness.Open(t, eng), jobs: make(map[string]*expectedJob)}
	var err error
	s.ui, err = monitor.New(s.operator, monitor.WithAccess(func(*http.Request) monitor.Access { return monitor.Change }))
	harness.Must(t, err)
	t.Cleanup(func() { harness.Must(t, s.ui.Close()) })
	s.runWorker()
	time.Sleep(time.Second)
	harness.Must(t, s.operator.Pause(t.Context(), "idle"))
	time.Sleep(8 * time.Second)
	for _, definition := range slices.Sorted(maps.Keys(statesByDefinition)) {
		for _, state := range statesByDefinition[definition] {
			for range 2 + s.random.IntN(3) {
				s.add(definition, state)
			}
		}
	}
	time.Sleep(5 * time.Second)
	for _, job := range s.jobs {
		switch job.state {
		case fleet.JobSuspended:
			harness.Must(t, s.operator.Suspend(t.Context(), job.id))
		case fleet.JobCancelled:
			harness.Must(t, s.operator.Terminate(t.Context(), job.id))
		}
	}
	time.Sleep(3 * time.Second)
	return s
}

func (s *tenants) add(definition string, state fleet.JobState) {
	input := fmt.Sprintf("%s-%s-%03d", state, s.oneOf("pink", "blue"), len(s.jobs))
	id := fmt.Sprint(s.oneOf("acme/", "zeta/"), len(s.jobs))
	if definition == "hook" {
		id = s.oneOf("acme/a", "acme/b", "zeta/a", "zeta/b")
	}
	var opts []fleet.SendOption
	if state == fleet.JobScheduled {
		opts = append(opts, fleet.At(time.Now().Add(aDay)))
	}
	harness.Send(s.t, s.t.Context(), fleet.NewMethod[string, int](s.operator, definition, fleet.Start), id, input, opts...)
	s.jobs[input] = &expectedJob{id, definition, state}
}

func (s *tenants) oneOf(texts ...string) string { return texts[s.random.IntN(len(texts))] }

func (s *tenants) runWorker() {
	work := func(ctx context.Context, input string) (int, error) {
		switch state, _, _ := strings.Cut(input, "-"); {
		case s.isMended.Load(), state == "done":
			s.succeeded.Add(input)
			return 0, nil
		case state == "running":
			<-ctx.Done()
			return 0, ctx.Err()
		case state == "failed", state == "parked":
			return 0, fleet.Permanent(errors.New("refused"))
		}
		return 0, errors.New("busy")
	}
	f := harness.Open(s.t, s.eng, fleet.WithRetryPause(aDay), fleet.WithTimeout(aDay))
	fleet.Job(f, "mail", work)
	fleet.Job(f, "idle", work)
	fleet.Job(f, "hook", work, fleet.WithoutParking(), fleet.WithHistory(50))
	flow.Define(f, "signup", func(r *flow.Run, input string) (int, error) {
		if strings.HasPrefix(input, "parked") && !s.isMended.Load() { //quoratevet:ignore it stands for a deployment
			return flow.Do(r, "work", func(context.Context, string) (int, error) { return 0, errors.New("busy") }, fleet.WithHalt(), fleet.WithMaxAttempts(1))
		}
		return flow.Do(r, "work", func(ctx context.Context, _ string) (int, error) { return work(ctx, input) })
	})
	harness.Run(s.t, f)
}

func (s *tenants) randomQuery() fleet.JobQuery {
	q := fleet.JobQuery{Prefix: s.oneOf("", "acme/"), Definition: s.oneOf("", "", "", "mail", "hook", "signup"), Text: s.oneOf("", "pink")}
	for _, i := range s.random.Perm(len(joblist.States))[:s.random.IntN(6)] {
		q.States = append(q.States, fleet.JobState(joblist.States[i]))
	}
	return q
}

func (s *tenants) selects(q fleet.JobQuery, input string) bool {
	job := s.jobs[input]
	hasState := q.States == nil || slices.Contains(q.States, job.state)
	return hasState && strings.HasPrefix(job.id, q.Prefix) && strings.HasPrefix(job.definition, q.Definition) && strings.Contains(input, q.Text)
}

// wantSameRows compares the inputs and states that each way finds.
func (s *tenants) wantSameRows(q fleet.JobQuery) (found int) {
	s.t.Helper()
	var want []string
	for _, input := range slices.Sorted(maps.Keys(s.jobs)) {
		if s.selects(q, input) {
			want = append(want, input+" "+string(s.jobs[input].state))
		}
	}
	for way, got := range map[string][]string{
		"Go":              s.inGo(q, false),
		"Go by time":      s.inGo(q, true),
		"the CLI":         s.inCLI(q, "all"),
		"the CLI by time": s.inCLI(q, "500"),
		"the web UI":      s.inWebUI(q),
		"SQL":             s.inSQL(q),
	} {
		if slices.Sort(got); !slices.Equal(got, want) {
			s.t.Fatalf("for %+v, %s finds\n%q, want\n%q", q, way, got, want)
		}
	}
	return len(want)
}

func inputAndState(job fleet.JobInfo) string {
	return strings.Trim(string(job.Input), `"`) + " " + string(job.State)
}

func (s *tenants) inGo(q fleet.JobQuery, newestFirst bool) (rows []string) {
	for q.Limit, q.NewestFirst = 3+s.random.IntN(20), newestFirst; ; {
		page, err := s.operator.Jobs(s.t.Context(), q)
		harness.Must(s.t, err)
		for _, job := range page.Jobs {
			rows = append(rows, inputAndState(job.JobInfo))
		}
		if q.Cursor = page.Next; q.Cursor == "" {
			return rows
		}
	}
}

func filtersOf(q fleet.JobQuery) url.Values {
	states := strings.ReplaceAll(strings.Trim(fmt.Sprint(q.States), "[]"), " ", ",")
	filters := url.Values{"state": {states}, "prefix": {q.Prefix}, "definition": {q.Definition}, "q": {q.Text}}
	maps.DeleteFunc(filters, func(_ string, values []string) bool { return values[0] == "" })
	return filters
}

// jobsCommand answers yes to a question.
func jobsCommand(ctx context.Context, eng engine.Engine, q fleet.JobQuery, args ...string) (string, error) {
	for name, values := range filtersOf(q) {
		if name != "q" {
			args = append(args, "-"+name)
		}
		args = append(args, values...)
	}
	var out strings.Builder
	c := &call{Context: ctx, in: strings.NewReader("y\n"), out: &out, stdout: &out, stderr: io.Discard}
	err := c.runOn(harness.Borrowed(eng), append([]string{"jobs"}, args...))
	return out.String(), err
}

func (s *tenants) inCLI(q fleet.JobQuery, limit string) (rows []string) {
	out, err := jobsCommand(s.t.Context(), s.eng, q, "-json", "-limit", limit)
	harness.Must(s.t, err)
	for line := range strings.Lines(out) {
		var job fleet.JobInfo
		harness.Must(s.t, json.Unmarshal([]byte(line), &job))
		rows = append(rows, inputAndState(job))
	}
	return rows
}

var (
	rowOnPage    = regexp.MustCompile(`(?s)class="v">([^<]*)<.*?class="status (\w+)"`)
	nextOnPage   = regexp.MustCompile(`rel="next" href="([^"]*)"`)
	answerOnPage = regexp.MustCompile(`name="sure" value="([^"]*)"`)
)

func (s *tenants) browse(method, address string, form url.Values) string {
	request, response := httptest.NewRequest(method, "/"+address, strings.NewReader(form.Encode())), httptest.NewRecorder()
	request.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	if s.ui.ServeHTTP(response, request); response.Code >= http.StatusBadRequest {
		s.t.Fatalf("%s %s %v: %s", method, address, form, response.Body)
	}
	return response.Body.String()
}

func (s *tenants) inWebUI(q fleet.JobQuery) (rows []string) {
	for address := "?view=list&" + filtersOf(q).Encode(); ; {
		page := s.browse("GET", address, nil)
		for _, row := range rowOnPage.FindAllStringSubmatch(page, -1) {
			rows = append(rows, row[1]+" "+row[2])
		}
		next := nextOnPage.FindStringSubmatch(page)
		if next == nil {
			return rows
		}
		address = html.UnescapeString(next[1])
	}
}

// inSQL needs a database whose clock is that of the test. A server's is far ahead, so it takes scheduled and running jobs for queued.
func (s *tenants) inSQL(q fleet.JobQuery) (rows []string) {
	const columns = `SELECT id,definition,state,CAST(input AS TEXT) AS input FROM `
	const sql = `SELECT input AS input,state AS state FROM (` + columns + `quorate_jobs UNION ` + columns + `quorate_job_history) j` +
		` WHERE id LIKE ? AND definition LIKE ? AND input LIKE ?`
	results, err := s.eng.Query(s.t.Context(), engine.Linearizable, []engine.Statement{testkit.Statement(sql, q.Prefix+"%", q.Definition+"%", "%"+q.Text+"%")})
	harness.Must(s.t, err)
	for i := range results[0].Len() {
		input, _ := results[0].Row(i)[0].Bytes()
		state, _ := results[0].Row(i)[1].Bytes()
		input = strings.Trim(input, `"`)
		was, _, _ := strings.Cut(input, "-")
		if goesByClock := was == "scheduled" || was == "running"; goesByClock && state == "queued" && !nature.IsEmbedded(s.eng.Traits()) {
			state = was
		}
		if q.States == nil || slices.Contains(q.States, fleet.JobState(state)) {
			rows = append(rows, input+" "+state)
		}
	}
	return rows
}

// act begins an action in the CLI, interrupts it, and repeats it in one of the ways.
func (s *tenants) act(verb, way string, q fleet.JobQuery) {
	ctx, interrupt := context.WithTimeout(s.t.Context(), 1500*time.Millisecond)
	defer interrupt()
	_, err := jobsCommand(ctx, s.eng, q, "-"+verb, "-rate", "1/s")
	testkit.WantErr(s.t, err, context.DeadlineExceeded)
	time.Sleep(3 * time.Second)
	switch {
	case way == "web":
		form := filtersOf(q)
		form.Set("do", verb+"-list")
		form.Set("sure", answerOnPage.FindStringSubmatch(s.browse("POST", "", form))[1])
		s.browse("POST", "", form)
		err = nil
	case way == "go" && verb == "retry":
		_, err = s.operator.RetryJobs(s.t.Context(), q)
	case way == "go" && verb == "cancel":
		_, err = s.operator.CancelJobs(s.t.Context(), q)
	default:
		_, err = jobsCommand(s.t.Context(), s.eng, q, "-"+verb)
	}
	harness.Must(s.t, err)
	time.Sleep(5 * time.Second)
}

// changedBy returns the inputs of the jobs that an action should change.
func (s *tenants) changedBy(verb string, q fleet.JobQuery) (inputs []string) {
	for input, job := range s.jobs {
		hasEnded := slices.Contains([]fleet.JobState{"done", "failed", "cancelled"}, job.state)
		var applies bool
		switch verb {
		case "retry":
			applies = slices.Contains([]fleet.JobState{"parked", "failed", "retrying"}, job.state) || job.state == "scheduled" && q.States != nil
		case "cancel":
			applies = !hasEnded
		case "delete":
			isUnderWay := job.state == "running" || job.definition == "signup" && !hasEnded
			applies = !isUnderWay && !s.wouldTakeOthersAlong(q, input)
		}
		if applies && s.selects(q, input) {
			inputs = append(inputs, input)
		}
	}
	return inputs
}

// wouldTakeOthersAlong reports whether a job is the last of an id that has jobs which q does not select.
func (s *tenants) wouldTakeOthersAlong(q fleet.JobQuery, input string) bool {
	ofID := s.inGo(fleet.JobQuery{ID: s.jobs[input].id}, false)
	isUnselected := func(row string) bool { return !s.selects(q, strings.Fields(row)[0]) }
	return strings.HasPrefix(ofID[0], input) && slices.ContainsFunc(ofID, isUnselected)
}

func TestAllWaysListAndChangeTheSameJobs(t *testing.T) {
	testkit.Slow(t)
	for seed := range uint64(testkit.Size(3, 9)) {
		verb, way := []string{"retry", "cancel", "delete"}[seed%3], []string{"go", "web", "cli"}[(seed+seed/3)%3]
		t.Run(fmt.Sprint(seed, " ", verb, " ", way), func(t *testing.T) {
			harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
				s := newTenants(t, eng, seed)
				s.wantSameRows(fleet.JobQuery{})
				for found := 0; found < 30; {
					found += s.wantSameRows(s.randomQuery())
				}
				var q fleet.JobQuery
				var changed []string
				for len(filtersOf(q)) == 0 || len(changed) < 10 {
					q = s.randomQuery()
					changed = s.changedBy(verb, q)
				}
				s.isMended.Store(true)
				s.act(verb, way, q)
				for _, input := range changed {
					s.jobs[input].state = map[string]fleet.JobState{"retry": fleet.JobDone, "cancel": fleet.JobCancelled}[verb]
					if verb == "delete" {
						delete(s.jobs, input)
					}
				}
				s.wantSameRows(fleet.JobQuery{})
				successes := strings.Join(s.succeeded.All(), " ")
				for input, job := range s.jobs {
					if n := strings.Count(successes, input); n > 1 || (n == 1) != (job.state == fleet.JobDone) {
						t.Errorf("%s is %s, and has succeeded %d times", input, job.state, n)
					}
				}
			})
		})
	}
}

func TestAllJobsAreListedOnceWhileTheyMove(t *testing.T) {
	testkit.Slow(t)
	const jobs = 400
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		f := harness.Open(t, eng, fleet.WithConcurrency(4))
		nap := func(context.Context, int) error { time.Sleep(10 * time.Millisecond); return nil }
		job := harness.PlainJob(f, "nap", nap, fleet.WithHistory(5))
		for i := range jobs {
			harness.Send(t, t.Context(), job, fmt.Sprint(i%300), i)
		}
		harness.Run(t, f)
		slow := &wire.Wire{Engine: eng}
		slow.OnRead(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
			time.Sleep(10 * time.Millisecond)
			return send()
		})
		s := &tenants{t: t, eng: slow, operator: harness.Open(t, slow), random: rand.New(rand.NewPCG(1, 0))}
		for _, rows := range [][]string{s.inCLI(fleet.JobQuery{}, "all"), s.inGo(fleet.JobQuery{}, false)} {
			inputs, states := make(map[string]bool), make(map[string]bool)
			for _, row := range rows {
				input, state, _ := strings.Cut(row, " ")
				inputs[input], states[state] = true, true
			}
			if len(rows) != jobs || len(inputs) != jobs || len(states) < 2 {
				t.Errorf("%d rows have %d jobs in the states %v, want %d that move", len(rows), len(inputs), states, jobs)
			}
		}
	})
}

func TestMistakenActionsOnJobsAreRefused(t *testing.T) {
	db := aFleet(t)
	for args, want := range map[string]string{
		"jobs -retry -yes":                        "which jobs?",
		"jobs -state parked -retry -delete -yes":  "give one of",
		"jobs -state parked -limit 5 -delete":     "leave out -limit",
		"jobs -state parked, -cancel":             "no state",
		"jobs -state sleeping -cancel":            "is none of",
		"jobs -state parked -rate 5/s":            "need -retry",
		"cancel -state parked -state failed -yes": "only once",
	} {
		var out strings.Builder
		if code := run(t.Context(), strings.Fields(args), db, strings.NewReader("y\n"), &out, &out); code != exitUsage || !strings.Contains(out.String(), want) {
			t.Errorf("%s exits with %d and says %q, want %d and %q", args, code, &out, exitUsage, want)
		}
	}
}
