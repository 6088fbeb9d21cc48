//go:build extra

package compat_test

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"path"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/sql/jobtally"
	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// The fixture "jobs" has a job in each state with its input and errors, a long backoff, limits that were set at
// run time, requests that checkpoints keep, a void entry, the sums of a worker, and jobs that were sent from SQL.

// office is a fleet whose jobs are named after their state in the fixture.
type office struct {
	*service

	letters, invoices, imports, fetches, digests, drafts *fleet.Method[string, string]
}

var errClosedForYears = errors.New("the post office is closed")

// openOffice defines the jobs, but does not run them.
func openOffice(t *testing.T, db compat.Database, outage bool) *office {
	o := &office{service: &service{Fleet: db.Fleet(t), t: t, outage: outage}}
	backoff := func(_ int, err error) time.Duration {
		if errors.Is(err, errClosedForYears) {
			return 100 * year
		}
		return time.Millisecond
	}
	o.letters = fleet.Job(o.Fleet, "letter", o.post, fleet.WithBackoff(backoff), fleet.WithMaxAttempts(5))
	o.invoices = fleet.Job(o.Fleet, "invoice", func(_ context.Context, in string) (string, error) {
		if o.outage {
			return "", fleet.Permanent(errors.New("no tax number"))
		}
		return "billed " + in, nil
	})
	fleet.OnJobFailure(o.invoices, func(context.Context, string, fleet.Failure) error { return nil })
	o.imports = fleet.Job(o.Fleet, "import", o.importPages)
	o.fetches = fleet.Job(o.Fleet, "fetch", func(ctx context.Context, group string) (string, error) {
		o.note("fetch for " + group)
		<-t.Context().Done()
		return "", nil
	}, fleet.WithLimit(fleet.Limit{Name: "partner", Running: 1, By: path.Dir}))
	o.digests = fleet.Job(o.Fleet, "digest", func(_ context.Context, in string) (string, error) { return "digest of " + in, nil })
	o.drafts = flow.Define(o.Fleet, "draft", o.draft)
	return o
}

// post takes a letter to the state that its id names.
func (o *office) post(ctx context.Context, in string) (string, error) {
	work := fleet.Current(ctx)
	switch {
	case !o.outage:
	case work.ID == "running":
		o.stall("letter")
	case work.Attempt < 3:
		return "", fmt.Errorf("busy %d", work.Attempt)
	case work.ID == "retrying":
		return "", errClosedForYears
	case work.ID == "parked":
		return "", fleet.Permanent(errors.New("no such street"))
	}
	return "posted " + in, nil
}

// importPages asks for a row in a Memo and on each page. During the outage it hangs at the third page.
func (o *office) importPages(ctx context.Context, _ string) (string, error) {
	insert := func(ctx context.Context, what string) error {
		return fleet.Exec(ctx, "INSERT INTO imported(line) VALUES(?)", fmt.Sprint(what, " outage=", o.outage))
	}
	_, err := fleet.Memo(ctx, "heading", func(ctx context.Context, _ string) (string, error) {
		return "", errors.Join(insert(ctx, "heading"), fleet.Label(ctx, "source", "ledger"), fleet.SendTo(ctx, o.digests, "digest/kept", "import"))
	})
	if err != nil {
		return "", err
	}
	done, _, err := fleet.Recall[int](ctx, "pages")
	for ; err == nil && done < 3; done++ {
		if done == 2 {
			o.stall("import")
		}
		if err := insert(ctx, fmt.Sprint("page ", done+1)); err != nil {
			return "", err
		}
		err = fleet.Progress(ctx, "pages", done+1)
	}
	return "imported", err
}

// draft has a step that emits and fails for good, and a fallback.
func (o *office) draft(r *flow.Run, _ string) (string, error) {
	_, err := flow.Do(r, "first", func(ctx context.Context, _ string) (string, error) {
		if err := fleet.Emit(ctx, 1); err != nil {
			return "", err
		}
		return "", fleet.Permanent(errors.New("gave up"))
	})
	if err == nil {
		return "", errors.New("the first step has not failed")
	}
	if _, err := flow.Do(r, "fallback", func(ctx context.Context, _ string) (string, error) { return "", fleet.Emit(ctx, 2) }); err != nil {
		return "", err
	}
	return flow.Receive(r, goOn, 100*year)
}

// describe tells how the job at an id stands.
func describe(t *testing.T, job *fleet.Method[string, string], id string) string {
	info, err := job.Info(t.Context(), id)
	if err != nil {
		return err.Error()
	}
	return fmt.Sprintf("%s in=%s out=%s attempts=%d+%d errors=%q,%q", info.State, string(info.Input), string(info.Result), info.Attempts, info.AttemptsLeft, info.EarlierErrors, info.Error)
}

func (o *office) await(job *fleet.Method[string, string], id, want string) {
	o.t.Helper()
	compat.Await(o.t, want, func() string { return describe(o.t, job, id) })
}

// awaitLastingStates waits for the jobs whose states no time changes.
func (o *office) awaitLastingStates() {
	o.t.Helper()
	o.await(o.letters, "done", `done in="to done" out="posted to done" attempts=3+0 errors=["busy 1"],"busy 2"`)
	o.await(o.letters, "retrying", `retrying in="to retrying" out= attempts=3+2 errors=["busy 1" "busy 2"],"the post office is closed"`)
	o.await(o.letters, "parked", `parked in="to parked" out= attempts=3+0 errors=["busy 1" "busy 2"],"no such street"`)
	o.await(o.letters, "scheduled", `scheduled in="to scheduled" out= attempts=0+0 errors=[],""`)
	o.await(o.letters, "cancelled", `cancelled in="to cancelled" out= attempts=0+0 errors=[],""`)
	o.await(o.invoices, "failed", `failed in="ann" out= attempts=1+0 errors=[],"no tax number"`)
	o.await(o.digests, "digest/now", `queued in="today" out= attempts=0+0 errors=[],""`)
}

// sendFromSQL sends jobs as a service in another language does.
func sendFromSQL(t *testing.T, db compat.Database) {
	if db.Engine == compat.Postgres {
		db.Script(t, `SELECT quorate_send('digest','digest/now','"today"',once=>'k'),quorate_send('digest','digest/later','"never"',at=>now()+interval '100 years')`)
		return
	}
	db.Script(t, `INSERT INTO quorate_inbox(definition_id,execution_id,event)
		VALUES('digest','digest/now',json_object('id','k','kind','start','data',json_object('$value','today')))`)
}

func TestRecordJobs(t *testing.T) {
	if !compat.Recording() {
		t.Skip("for make baseline")
	}
	compat.EachEngine(t, func(t *testing.T, name string) {
		ctx, db := t.Context(), compat.NewDatabase(t, name)
		db.Script(t, "CREATE TABLE imported(line TEXT NOT NULL)")
		o := openOffice(t, db, true)
		check(t, o.Pause(ctx, "digest"))
		compat.Run(t, o.Fleet)

		for _, id := range []string{"done", "retrying", "parked", "running"} {
			must(o.letters.Send(ctx, id, "to "+id).Await(ctx))(t)
		}
		for _, id := range []string{"scheduled", "cancelled"} {
			must(o.letters.Send(ctx, id, "to "+id, fleet.At(time.Now().Add(100*year))).Await(ctx))(t)
		}
		must(o.Cancel(ctx, "letter", "cancelled").Await(ctx))(t)
		must(o.invoices.Send(ctx, "failed", "ann").Await(ctx))(t)
		must(o.imports.Send(ctx, "import/1", "").Await(ctx))(t)
		must(o.drafts.Send(ctx, "draft/1", "").Await(ctx))(t)
		check(t, o.SetLimit(ctx, "partner", "", fleet.Limit{Running: 2}))
		check(t, o.SetLimit(ctx, "partner", "acme", fleet.Limit{Running: 3}))
		o.awaitEffects("import", "letter")
		o.awaitRows("3", "SELECT CAST(count(*) AS TEXT) AS n FROM quorate_streams")
		compat.Await(t, sumsOfLetters, func() string { return sumsOf(t, o.Store().Sync()) })

		sendFromSQL(t, db)
		o.awaitLastingStates()
		o.await(o.letters, "running", `running in="to running" out= attempts=0+0 errors=[],""`)
		db.RecordFixture(t, "jobs")
	})
}

const sumsOfLetters = "1 succeeded, 8 failed"

// sumsOf adds up the attempts of letters that workers have reported in the last day.
func sumsOf(t *testing.T, s *store.Store) string {
	var all jobtally.Hour
	for _, hour := range must(jobtally.Read(t.Context(), s, []string{"letter"}))(t)[0].Hours {
		all.Add(hour)
	}
	return fmt.Sprint(all.Succeeded, " succeeded, ", all.Failed, " failed")
}

func TestJobsOfAReleaseLookTheSame(t *testing.T) {
	testkit.Slow(t)
	t.Parallel()
	compat.EachFixture(t, "jobs", func(t *testing.T, f compat.Fixture) {
		ctx, db := t.Context(), restore(t, f)
		o := openOffice(t, db, false)
		o.awaitLastingStates()
		o.awaitRows("cancelled=cancelled digest/now=queued done=done draft/1=running failed=failed parked=parked retrying=retrying scheduled=scheduled",
			"SELECT id||'='||state AS line FROM quorate_jobs WHERE id NOT IN ('running','import/1','digest/later') ORDER BY id")

		// Sums and keys expire, so this process lives when the fixture was written.
		then := must(fleet.Open(ctx, func(context.Context) (engine.Engine, error) {
			return clock.Engine{Engine: db.Open(t), Own: behind(f.Age(t))}, nil
		}, fleet.WithLogger(slog.New(slog.DiscardHandler))))(t)
		defer then.Close(ctx)
		expect(t, "sums", sumsOfLetters, sumsOf(t, then.Store().Sync()))
		if f.Engine == compat.Postgres {
			digests := fleet.NewMethod[string, string](then, "digest", fleet.Start)
			must(digests.Send(ctx, "digest/now", "again", fleet.Once("k")).Await(ctx))(t)
			o.awaitRows("digest/later=scheduled digest/now=queued", "SELECT id||'='||state AS line FROM quorate_jobs WHERE definition='digest' ORDER BY id")
		}
	})
}

func TestJobsOfAReleaseGoOn(t *testing.T) {
	testkit.Slow(t)
	t.Parallel()
	compat.EachFixture(t, "jobs", func(t *testing.T, f compat.Fixture) {
		ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
		defer cancel()
		o := openOffice(t, f.Restore(t), false)
		compat.Run(t, o.Fleet)
		check(t, o.Unpause(ctx, "digest"))

		check(t, o.Do(ctx, fleet.ActionMend, store.Summary{DefinitionID: "invoice", ID: "failed"}))
		for _, id := range []string{"parked", "retrying"} {
			check(t, o.Do(ctx, fleet.ActionMend, store.Summary{DefinitionID: "letter", ID: id}))
		}
		must(flow.Send(ctx, o.drafts, "draft/1", goOn, "yes").Await(ctx))(t)
		o.awaitRows(`"digest of import" "digest of today" "posted to done" "yes" "billed ann" "imported" "posted to parked" "posted to retrying" "posted to running"`,
			"SELECT CAST(result AS TEXT) AS line FROM quorate_jobs WHERE state='done' ORDER BY id")

		o.awaitRows("heading outage=true page 1 outage=true page 2 outage=true page 3 outage=false", "SELECT line FROM imported ORDER BY line")
		o.awaitRows("ledger", "SELECT value FROM quorate_labels WHERE execution_id='import/1' AND name='source'")
		expect(t, "the stream", "[1 void 2]", entriesOf(ctx, t, o.Fleet, "draft/1"))

		for _, group := range []string{"acme", "other"} {
			for n := range 4 {
				must(o.fetches.Send(ctx, fmt.Sprint(group, "/", n), group).Await(ctx))(t)
			}
		}
		o.awaitEffects("fetch for acme", "fetch for acme", "fetch for acme", "fetch for other", "fetch for other", "import")
	})
}

func entriesOf(ctx context.Context, t *testing.T, f *fleet.Fleet, id string) (entries []string) {
	for entry, err := range fleet.Follow[int](ctx, f, id, "") {
		check(t, err)
		if entry.Void {
			entries = append(entries, "void")
		} else {
			entries = append(entries, fmt.Sprint(entry.Data))
		}
	}
	return entries
}
