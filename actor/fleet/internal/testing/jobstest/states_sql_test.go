//go:build extra

package jobstest

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/ops/oncall"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// viewRow is a row of quorate_jobs. A null is the zero value.
type viewRow struct {
	State, Input, Result, Error   string
	Attempts, AttemptsLeft        int
	SentAt, NextAttempt, Finished time.Time
}

func readView(t *testing.T, f *fleet.Fleet, id string) (rows []viewRow) {
	t.Helper()
	asText := func(column string) string { return column }
	if f.Store().Sync().Traits().Dialect == engine.PostgreSQL {
		asText = func(column string) string { return "to_json(" + column + ")#>>'{}'" }
	}
	found, err := query.Rows(t.Context(), f.Store().Sync(), "view", `SELECT state AS state,CAST(input AS TEXT) AS input,CAST(result AS TEXT) AS result,error AS error,`+
		`attempts AS attempts,attempts_left AS attempts_left,`+asText("sent_at")+` AS sent,`+asText("next_attempt_at")+` AS next,`+asText("finished_at")+` AS finished`+
		` FROM quorate_jobs WHERE id=? ORDER BY state`, engine.Text(id))
	must(t, err)
	for _, r := range found {
		at := func(column int) time.Time {
			if r.Text(column) == "" {
				return time.Time{}
			}
			parsed, err := time.Parse(time.RFC3339, r.Text(column))
			must(t, err)
			return parsed
		}
		rows = append(rows, viewRow{r.Text(0), r.Text(1), r.Text(2), r.Text(3), int(r.Int(4)), int(r.Int(5)), at(6), at(7), at(8)})
	}
	return rows
}

func isSameJSON(a, b string) bool {
	var x, y any
	return a == b || json.Unmarshal([]byte(a), &x) == nil && json.Unmarshal([]byte(b), &y) == nil && reflect.DeepEqual(x, y)
}

// wantRowOf checks that the view has one row for an id, which says what Info does.
func wantRowOf(t *testing.T, f *fleet.Fleet, id string, info fleet.JobInfo) {
	t.Helper()
	rows := readView(t, f, id)
	if len(rows) != 1 {
		t.Fatalf("%s has the rows %+v", id, rows)
	}
	isNear := func(a, b time.Time, within time.Duration) bool { return a.Sub(b).Abs() <= within }
	r := rows[0]
	sameWords := r.State == string(info.State) && r.Error == info.Error
	sameValues := isSameJSON(r.Input, string(info.Input)) && isSameJSON(r.Result, string(info.Result))
	sameAttempts := r.Attempts == info.Attempts && r.AttemptsLeft == info.AttemptsLeft
	sameStart := info.SentAt.IsZero() || isNear(r.SentAt, info.SentAt, 2*time.Millisecond)
	// The store dates an end when it commits it.
	sameTimes := sameStart && isNear(r.NextAttempt, info.NextAttempt, 2*time.Millisecond) && isNear(r.Finished, info.FinishedAt, time.Minute)
	if !sameWords || !sameValues || !sameAttempts || !sameTimes {
		t.Errorf("%s: the view has\n%+v, and Info\n%+v with %s and %s", id, r, info, info.Input, info.Result)
	}
}

// idsIn lists the ids that a filter by state selects, a few at a time.
func idsIn(t *testing.T, f *fleet.Fleet, definition string, state fleet.JobState) (ids []string) {
	t.Helper()
	q := fleet.JobQuery{Definition: definition, States: []fleet.JobState{state}, Limit: 2}
	for {
		page, err := f.Jobs(t.Context(), q)
		must(t, err)
		for _, job := range page.Jobs {
			ids = append(ids, job.ID)
		}
		if q.Cursor = page.Next; q.Cursor == "" {
			return slices.Sorted(slices.Values(ids))
		}
	}
}

// farAhead leads from the fake time into the future of the databases' own clocks, by which the view goes.
const farAhead = 200 * 365 * 24 * time.Hour

// defineActor defines a job that does what the first word of its id says, and returns its input.
func defineActor(f *fleet.Fleet, name string, opts ...fleet.Option) *fleet.Method[json.RawMessage, json.RawMessage] {
	backoff := fleet.WithBackoff(func(attempt int, _ error) time.Duration {
		if attempt < 7 {
			return 0
		}
		return farAhead
	})
	job := fleet.Job(f, name, func(ctx context.Context, in json.RawMessage) (json.RawMessage, error) {
		attempt := fleet.Current(ctx).Attempt
		switch word, _, _ := strings.Cut(fleet.Current(ctx).ID, "/"); {
		case word == "retrying", word == "late" && attempt < 3, word == "running" && attempt < 2:
			return nil, fmt.Errorf("error %d\nsecond line", attempt)
		case word == "running":
			<-ctx.Done()
			return nil, ctx.Err()
		case word == "snoozed":
			return nil, fleet.Again(farAhead)
		case word == "parked", word == "failed", string(in) == `"bad"`:
			return nil, fleet.Permanent(errors.New("never"))
		}
		return in, nil
	}, append(opts, backoff, fleet.WithMaxAttempts(10))...)
	fleet.OnJobFailure(job, func(ctx context.Context, _ json.RawMessage, failure fleet.Failure) error {
		if strings.HasPrefix(fleet.Current(ctx).ID, "failed/") {
			return nil
		}
		return failure
	})
	return job
}

func TestSQLAndCountsAndListsSayWhatInfoSays(t *testing.T) {
	t.Parallel()
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		ctx, worker, operator := t.Context(), open(t, eng, fleet.WithGrace(time.Millisecond)), open(t, eng)
		job := defineActor(worker, "job")
		byState := make(map[fleet.JobState][]string)
		send := func(id, input string, opts ...fleet.SendOption) {
			_, err := job.Send(ctx, id, json.RawMessage(input), opts...).Await(ctx)
			must(t, err)
		}
		want := func(id string, state fleet.JobState) fleet.JobInfo {
			t.Helper()
			info := awaitState(t, operator, "job", id, state)
			wantRowOf(t, operator, id, info)
			byState[state] = append(byState[state], id)
			return info
		}
		stop := run(t, worker)
		later := fleet.At(time.Now().Add(farAhead))
		for i, input := range []string{`4`, `"text"`, `true`, `[1,{"a":null}]`, `{}`, `{"kind":"start","$value":1}`, `{"$value":{"b":"ü\n"}}`} {
			send(fmt.Sprint("done/", i), input)
			send(fmt.Sprint("scheduled/", i), input, later)
			want(fmt.Sprint("done/", i), fleet.JobDone)
			want(fmt.Sprint("scheduled/", i), fleet.JobScheduled)
		}
		for _, word := range []string{"retrying", "late", "running", "snoozed", "parked", "failed"} {
			send(word+"/1", `{"n":1}`)
		}
		until(t, "seven failures", func() bool { return count(t, operator, "quorate_inbox WHERE attempts=7") == 1 })
		info := want("retrying/1", fleet.JobRetrying)
		if info.AttemptsLeft != 3 || fmt.Sprint(info.EarlierErrors) != "[error 1 error 4 error 5 error 6]" {
			t.Errorf("after seven of ten attempts: %+v", info)
		}
		info = want("late/1", fleet.JobDone)
		if info.Error != "error 2\nsecond line" || fmt.Sprint(info.EarlierErrors) != "[error 1]" {
			t.Errorf("after a success at the third attempt: %+v", info)
		}
		until(t, "the second attempt", func() bool {
			return count(t, operator, "quorate_inbox WHERE execution_id='running/1' AND attempts=1 AND error LIKE '%running since%'") == 1
		})
		vouchUntil := func(from, to string) {
			_, err := eng.Exec(ctx, []engine.Statement{{SQL: `UPDATE quorate_inbox SET error=replace(error,',until=` + from + `',',until=` + to + `')`}})
			must(t, err)
		}
		vouchUntil("2000", "1999") // as after a crash
		wantRowOf(t, operator, "running/1", awaitState(t, operator, "job", "running/1", fleet.JobRetrying))
		vouchUntil("1999", "2999")
		want("running/1", fleet.JobRunning)
		want("snoozed/1", fleet.JobScheduled)
		want("parked/1", fleet.JobParked)
		want("failed/1", fleet.JobFailed)
		send("cancelled/1", `1`, later)
		_, err := worker.Cancel(ctx, "job", "cancelled/1").Await(ctx)
		must(t, err)
		want("cancelled/1", fleet.JobCancelled)

		check := func() {
			t.Helper()
			until(t, "the notice", func() bool { return harness.StatusOf(t, operator, "job").Jobs != nil })
			for _, c := range oncall.JobCounts(harness.StatusOf(t, operator, "job")) {
				ids := slices.Sorted(slices.Values(byState[c.State]))
				if c.Count != (store.Count{N: len(ids)}) {
					t.Errorf("%v are %s, and %v are counted", ids, c.State, c.Count)
				}
				for _, definition := range []string{"job", ""} {
					if listed := idsIn(t, operator, definition, c.State); !slices.Equal(listed, ids) {
						t.Errorf("%v are %s, and %v are listed for %q", ids, c.State, listed, definition)
					}
				}
			}
		}
		check()

		// What waits at an id takes the place of what has ended there, unless it was parked before that.
		send("reused/parked", `1`)
		awaitState(t, operator, "job", "reused/parked", fleet.JobDone)
		send("reused/parked", `"bad"`)
		want("reused/parked", fleet.JobParked)
		byState[fleet.JobDone] = append(byState[fleet.JobDone], "reused/parked")
		_, err = worker.Cancel(ctx, "job", "running/1").Await(ctx)
		must(t, err)
		want("running/1", fleet.JobCancelled)
		byState[fleet.JobRunning] = nil
		stop()
		send("done/0", `5`)
		want("done/0", fleet.JobQueued)
		send("queued/terminated", `1`)
		must(t, operator.Terminate(ctx, "queued/terminated"))
		info = awaitState(t, operator, "job", "queued/terminated", fleet.JobCancelled)
		if string(info.Input) != `1` {
			t.Errorf("a terminated job has kept the input %q", info.Input)
		}
		wantRowOf(t, operator, "queued/terminated", info)
		byState[fleet.JobCancelled] = append(byState[fleet.JobCancelled], "queued/terminated")
		_, err = eng.Exec(ctx, []engine.Statement{{SQL: `INSERT INTO quorate_inbox(definition_id,execution_id,event)` +
			` VALUES('job','queued/foreign','{ "data": {"kind":"other"}, "kind" : "start", "id": "1" }')`}})
		must(t, err)
		info = awaitState(t, operator, "job", "queued/foreign", fleet.JobQueued)
		info.SentAt = time.Time{} // the database has stamped it with the real time
		wantRowOf(t, operator, "queued/foreign", info)
		byState[fleet.JobQueued] = append(byState[fleet.JobQueued], "queued/foreign")
		check()
	})
}

func TestViewHasRunsAndNoOtherExecutions(t *testing.T) {
	t.Parallel()
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), open(t, eng)
		w := flow.Define(f, "w", func(r *flow.Run, in string) (int, error) {
			attempts := map[string]int{"retrying": 5, "failed": 1}[r.ID()]
			if attempts > 0 {
				return flow.Do(r, "pay", func(context.Context, string) (int, error) { return 0, errors.New("no credit") },
					fleet.WithMaxAttempts(attempts), fleet.WithRetryPause(time.Hour))
			}
			switch r.ID() {
			case "running", "suspended", "long":
				return 0, flow.Sleep(r, "rest", time.Hour)
			}
			return len(in), nil
		})
		fleet.On(fleet.Define[struct{}](f, "plain"), "note", func(context.Context, *fleet.Step[struct{}], struct{ Word string }) error { return nil })
		inputs := map[string]string{"retrying": "a", "failed": "b", "running": "c", "suspended": "d", "done": "four", "long": strings.Repeat("x", 50_000)}
		for id, in := range inputs {
			_, err := w.Send(ctx, id, in).Await(ctx)
			must(t, err)
		}
		for _, id := range []string{"handled", "waiting"} {
			_, err := f.Send(ctx, "plain", id, "note", map[string]string{"Word": "start"}, fleet.At(time.Now().Add(map[string]time.Duration{"waiting": time.Hour}[id]))).Await(ctx)
			must(t, err)
		}
		if rows := readView(t, f, "done"); len(rows) != 1 || rows[0].State != "queued" || rows[0].Input != `"four"` {
			t.Errorf("a run that has not begun: %+v", rows)
		}
		run(t, f)
		until(t, "all wait", func() bool { return count(t, f, "quorate_inbox WHERE due<3") == 0 })
		must(t, f.Suspend(ctx, "suspended"))
		for id, in := range inputs {
			state := strings.Replace(id, "long", "running", 1)
			rows := readView(t, f, id)
			if len(rows) != 1 || rows[0].State != state || rows[0].Input != `"`+in+`"` {
				t.Fatalf("%s: %.300s", id, fmt.Sprint(rows))
			}
			hasError, hasResult := strings.Contains(rows[0].Error, "no credit"), rows[0].Result == "4"
			if hasError != (id == "retrying" || id == "failed") || hasResult != (id == "done") {
				t.Errorf("%s: %+v", id, rows[0])
			}
		}

		// Neither a NUL nor a broken row lets a query of the whole view fail.
		_, err := fleet.NewMethod[string, int](f, "nobody", fleet.Start).Send(ctx, "nul", "a\x00b").Await(ctx)
		must(t, err)
		_, err = eng.Exec(ctx, []engine.Statement{
			{SQL: `INSERT INTO quorate_inbox(definition_id,execution_id,event) VALUES('nobody','broken','{"start"')`},
			{SQL: `INSERT INTO quorate_inbox(definition_id,execution_id,event) VALUES('nobody','odd','{"id":"1","kind":"start","created_time":"2026-99-99T00:00:00Z","data":"x"}')`},
			{SQL: `INSERT INTO executions(id,definition_id,version,data) VALUES('torn','w',1,'{"quorate_workflow":')`},
		})
		must(t, err)
		all, err := query.Rows(ctx, f.Store().Sync(), "view", `SELECT id AS id,length(CAST(input AS TEXT)) AS a,length(CAST(result AS TEXT)) AS b,error AS c,`+
			`CAST(sent_at AS TEXT) AS d FROM quorate_jobs ORDER BY id`)
		must(t, err)
		var ids []string
		for _, row := range all {
			ids = append(ids, row.Text(0))
		}
		if got := strings.Join(ids, " "); got != "done failed long nul odd retrying running suspended" {
			t.Errorf("the view has %s", got)
		}
	})
}

func TestTheViewDatesEachRunOfAReusedID(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		f := harness.Open(t, eng)
		workflow := flow.Define(f, "sync", func(_ *flow.Run, n int) (int, error) { return n, nil }, fleet.WithReuse())
		harness.Run(t, f)
		for n := range 2 {
			time.Sleep(50 * time.Millisecond)
			earliest := time.Now().Add(-2 * time.Millisecond) // the view has milliseconds
			_, err := workflow.Call(t.Context(), "sync/1", n).Await(t.Context())
			must(t, err)
			rows := readView(t, f, "sync/1")
			if len(rows) != 1 || rows[0].SentAt.Before(earliest) || rows[0].SentAt.After(time.Now().Add(2*time.Millisecond)) {
				t.Errorf("run %d was sent after %v, and has the rows %+v", n, earliest, rows)
			}
		}
	})
}
