//go:build extra

package compat_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/testkit"
)

// The fixture "tenants" has runs of two versions and a parked job under the prefixes of tenants,
// and a periodic job whose history has a failed tick and a successful one.

// platform is the fleet of that fixture.
type platform struct {
	*service

	signups, imports *fleet.Method[string, string]
}

// openPlatform defines the jobs and the workflow, but does not run them. New runs get the given version.
func openPlatform(t *testing.T, db compat.Database, outage bool, version int, older ...int) *platform {
	p := &platform{service: &service{Fleet: db.Fleet(t), t: t, outage: outage}}
	notices := fleet.Job(p.Fleet, "notice", func(ctx context.Context, text string) (string, error) {
		tenant, _, _ := strings.Cut(fleet.Current(ctx).ID, "/")
		p.note(tenant + ": " + text)
		return "", nil
	})
	p.imports = fleet.Job(p.Fleet, "import", func(ctx context.Context, file string) (string, error) {
		if outage {
			return "", fleet.Permanent(errors.New("no such file"))
		}
		_, err := fleet.EnqueueTo(ctx, notices, "imported "+file)
		return "", err
	})
	p.signups = flow.Define(p.Fleet, "signup", func(r *flow.Run, _ string) (string, error) {
		step := fmt.Sprint("terms ", r.Version())
		terms, err := flow.Do(r, step, func(context.Context, string) (string, error) {
			return fmt.Sprint(step, " outage=", outage), nil
		})
		if err != nil {
			return "", err
		}
		if _, err := flow.Receive(r, goOn, 100*year); err != nil {
			return "", err
		}
		return flow.Spawn(r, "welcome", notices, terms).Await()
	}, flow.WithVersion(version, older...))
	return p
}

// defineAudit adds the periodic job. During the outage its first tick fails, its second succeeds and its third hangs.
func (p *platform) defineAudit() {
	var ticks atomic.Int32
	fleet.Periodic(p.Fleet, "audit", "@every 1s", func(context.Context, time.Time) error {
		if !p.outage {
			return nil
		}
		switch ticks.Add(1) {
		case 1:
			return fleet.Permanent(errors.New("books differ"))
		case 3:
			p.stall("audit")
		}
		return nil
	}, fleet.WithHistory(100), fleet.WithoutParking())
}

// startSignup returns when the run waits for its message.
func (p *platform) startSignup(tenant string) {
	ctx := p.t.Context()
	run := must(p.signups.Enqueue(ctx, "", fleet.Under(tenant)).Await(ctx))(p.t)
	p.awaitRows("1", "SELECT CAST(count(*) AS TEXT) AS n FROM quorate_inbox WHERE execution_id='"+run.ID+"' AND due>4e12")
}

// awaitJobs waits until the query selects jobs in exactly these states, which are sorted.
func (s *service) awaitJobs(q fleet.JobQuery, want string) {
	s.t.Helper()
	compat.Await(s.t, want, func() string {
		var states []string
		for _, job := range must(s.Jobs(s.t.Context(), q))(s.t).Jobs {
			states = append(states, string(job.State))
		}
		slices.Sort(states)
		return strings.Join(states, " ")
	})
}

var (
	finishedAudits = fleet.JobQuery{Definition: "audit", States: []fleet.JobState{fleet.JobDone, fleet.JobFailed}}
	importsOfAcme  = fleet.JobQuery{Definition: "import", Prefix: "acme/"}
)

func TestRecordTenants(t *testing.T) {
	if !compat.Recording() {
		t.Skip("for make baseline")
	}
	compat.EachEngine(t, func(t *testing.T, name string) {
		ctx, db := t.Context(), compat.NewDatabase(t, name)
		t.Run("version 1", func(t *testing.T) { // Its end stops the worker.
			p := openPlatform(t, db, true, 1)
			compat.Run(t, p.Fleet)
			p.startSignup("acme/")
		})
		p := openPlatform(t, db, true, 2, 1)
		p.defineAudit()
		compat.Run(t, p.Fleet)
		p.startSignup("globex/")
		must(p.imports.Enqueue(ctx, "users.csv", fleet.Under("acme/")).Await(ctx))(t)

		p.awaitJobs(importsOfAcme, "parked")
		p.awaitEffects("audit")
		p.awaitJobs(finishedAudits, "done failed")
		db.RecordFixture(t, "tenants")
	})
}

func TestVersionsTenantsAndTicksOfAReleaseHold(t *testing.T) {
	testkit.Slow(t)
	t.Parallel()
	compat.EachFixture(t, "tenants", func(t *testing.T, f compat.Fixture) {
		ctx := t.Context()
		p := openPlatform(t, f.Restore(t), false, 3, 2, 1)
		p.defineAudit()
		p.awaitJobs(finishedAudits, "done failed")
		compat.Run(t, p.Fleet)

		for _, run := range must(p.Jobs(ctx, fleet.JobQuery{Definition: "signup"}))(t).Jobs {
			must(flow.Send(ctx, p.signups, run.ID, goOn, "yes").Await(ctx))(t)
		}
		must(p.RetryJobs(ctx, importsOfAcme))(t)
		p.awaitEffects("acme: imported users.csv", "acme: terms 1 outage=true", "globex: terms 2 outage=true")

		failedAudits := fleet.JobQuery{Definition: "audit", States: []fleet.JobState{fleet.JobFailed}}
		expect(t, "the retried ticks", "1", must(p.RetryJobs(ctx, failedAudits))(t).Count)
		p.awaitJobs(failedAudits, "")
	})
}
