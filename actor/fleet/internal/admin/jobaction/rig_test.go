//go:build extra

package jobaction_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"go.uber.org/goleak"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/admin/jobaction"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store/engine"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

const day = 24 * time.Hour

// rig is a worker, and an operator who lacks its definitions. The job mail is parked when it fails, and hook ends as failed.
type rig struct {
	t                *testing.T
	worker, operator *fleet.Fleet
	mail, hook       *fleet.Method[string, string]
	isMended         atomic.Bool
	// tried has the input of each attempt, and done those that have succeeded.
	tried, done harness.Lines
}

func onEachEngine(t *testing.T, test func(t *testing.T, r *rig)) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) { test(t, newRig(t, eng)) })
}

func newRig(t *testing.T, eng engine.Engine) *rig {
	r := &rig{t: t, worker: harness.Open(t, eng), operator: harness.Open(t, eng)}
	r.mail = fleet.Job(r.worker, "mail", r.work, fleet.WithRetryPause(day), fleet.WithTimeout(day))
	r.hook = fleet.Job(r.worker, "hook", r.work, fleet.WithoutParking(), fleet.WithHistory(20), fleet.WithTimeout(day))
	return r
}

// work goes by the first word of its input, until the rig is mended.
func (r *rig) work(ctx context.Context, in string) (string, error) {
	r.tried.Add(in)
	switch fate, _, _ := strings.Cut(in, " "); {
	case r.isMended.Load():
	case fate == "fail":
		return "", fleet.Permanent(errors.New("refused"))
	case fate == "retry":
		return "", errors.New("busy")
	case fate == "again":
		return "", fleet.Again(day)
	case fate == "block":
		<-ctx.Done()
		return "", ctx.Err()
	}
	r.done.Add(in)
	return "<" + in + ">", nil
}

func (r *rig) run() (stop func()) {
	defer settle()
	return harness.Run(r.t, r.worker)
}

// settle lets the worker do all that is due.
func settle() { time.Sleep(8 * time.Second) }

func (r *rig) send(m *fleet.Method[string, string], id, in string, opts ...fleet.SendOption) {
	r.t.Helper()
	harness.Send(r.t, r.t.Context(), m, id, in, opts...)
}

func tomorrow() fleet.SendOption { return fleet.At(time.Now().Add(day)) }

func in(states ...fleet.JobState) fleet.JobQuery { return fleet.JobQuery{States: states} }

// list returns the jobs of all pages.
func (r *rig) list(q fleet.JobQuery) (jobs []fleet.ListedJob) {
	r.t.Helper()
	for {
		page, err := r.operator.Jobs(r.t.Context(), q)
		harness.Must(r.t, err)
		jobs = append(jobs, page.Jobs...)
		if q.Cursor = page.Next; q.Cursor == "" {
			return jobs
		}
	}
}

// wantJobs takes the ids with their states, sorted.
func (r *rig) wantJobs(q fleet.JobQuery, want ...string) {
	r.t.Helper()
	for _, q.NewestFirst = range []bool{false, true} {
		var got []string
		for _, job := range r.list(q) {
			got = append(got, job.ID+" "+string(job.State))
		}
		if slices.Sort(got); !slices.Equal(got, want) {
			r.t.Errorf("%+v lists %q, want %q", q, got, want)
		}
	}
}

// wantChanged takes a part of each reason for which jobs are left out.
func (r *rig) wantChanged(act func(context.Context, fleet.JobQuery) (fleet.JobsChanged, error), q fleet.JobQuery, want int, reasons ...string) {
	r.t.Helper()
	got, err := act(r.t.Context(), q)
	harness.Must(r.t, err)
	isMissing := func(reason string) bool { return !strings.Contains(fmt.Sprint(got.LeftOut), reason) }
	if got.Count != want || len(got.LeftOut) != len(reasons) || slices.ContainsFunc(reasons, isMissing) {
		r.t.Errorf("%+v has changed %+v, want %d with the reasons %q", q, got, want, reasons)
	}
}

func (r *rig) retry(q fleet.JobQuery, want int, reasons ...string) {
	r.t.Helper()
	r.wantChanged(r.operator.RetryJobs, q, want, reasons...)
	settle()
}

func (r *rig) cancel(q fleet.JobQuery, want int, reasons ...string) {
	r.t.Helper()
	r.wantChanged(r.operator.CancelJobs, q, want, reasons...)
}

func (r *rig) action(verb jobaction.Verb, states ...jobrows.State) jobaction.Action {
	return hidden.Of(r.operator).OnJobs(verb, joblist.Query{States: states})
}

// wantOutcome carries an action out. It takes a part of each reason for which jobs are left out.
func (r *rig) wantOutcome(action jobaction.Action, want int, reasons ...string) {
	r.t.Helper()
	got, err := action.Do(r.t.Context())
	harness.Must(r.t, err)
	isMissing := func(reason string) bool { return !strings.Contains(fmt.Sprint(got.LeftOut), reason) }
	if got.Changed != want || len(got.LeftOut) != len(reasons) || slices.ContainsFunc(reasons, isMissing) {
		r.t.Errorf("%s has changed %d and left out %+v, want %d with the reasons %q", action.Verb, got.Changed, got.LeftOut, want, reasons)
	}
	settle()
}

func (r *rig) on(verb jobaction.Verb, q joblist.Query) jobaction.Action {
	return hidden.Of(r.operator).OnJobs(verb, q)
}

// enqueue starts work for the tenant acme, and returns its id.
func (r *rig) enqueue(m *fleet.Method[string, string], in string, opts ...fleet.SendOption) string {
	r.t.Helper()
	receipt, err := m.Enqueue(r.t.Context(), in, append(opts, fleet.Under("acme/"))...).Await(r.t.Context())
	harness.Must(r.t, err)
	return receipt.ID
}

func (r *rig) wantRows(table string, want int) {
	r.t.Helper()
	if got := harness.Count(r.t, r.operator, table); got != want {
		r.t.Errorf("%s has %d rows, want %d", table, got, want)
	}
}
