package sched

import (
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/sched/permit"
	"github.com/quorate/quorate/internal/testing/testkit"
)

func (c *cluster) total() float64 { return c.sum(func(backlog) bool { return true }) }

func TestWaitingTenantsCostNoStatements(t *testing.T) {
	testkit.Slow(t)
	twoEach, totalRate := atATime("tenant", 2), every("all", time.Second/20)
	for name, job := range map[string]limitedJob{
		"permits in a rate":  jobUnder(0, twoEach, totalRate),
		"permits in a total": jobUnder(0, twoEach, atATime("all", 4)),
		"rates in a rate":    jobUnder(0, every("tenant", time.Second/5), totalRate),
	} {
		for _, tenants := range []int{10, 1000} {
			l := load{processes: 2, tenants: tenants, queued: 2, work: time.Second / 5, jobs: []limitedJob{job}}
			warmUp, c := l.runFor(t, 2*time.Second, 1), l.runFor(t, 17*time.Second, 1)
			starts := c.total() - warmUp.total()
			perStart := float64(c.asks+c.writes-warmUp.asks-warmUp.writes) / starts
			t.Logf("%s, %d tenants: %.1f statements per start", name, tenants, perStart)
			if perStart > 10 || starts < 280 {
				t.Errorf("%s, %d tenants: %.1f statements for each of %v starts", name, tenants, perStart, starts)
			}
		}
	}
}

// A round of the busy tenants takes two seconds.
func TestATenantGoesFirstOnlyAfterAnIdleRound(t *testing.T) {
	jobs := []limitedJob{jobUnder(0, atATime("tenant", 2), every("all", time.Second/10))}
	for _, pause := range []time.Duration{time.Millisecond, time.Second, 3 * time.Second} {
		c := load{processes: 1, tenants: 20, queued: 2, pause: pause, jobs: jobs}.runFor(t, time.Minute, 1)
		pausing, busy := c.starts[backlog{tenant: c.tenants}], c.starts[backlog{}]
		if pausing > busy+1 || pausing < 18 {
			t.Errorf("with pauses of %v a tenant has %d starts, and a busy one %d", pause, pausing, busy)
		}
	}
}

func TestNewcomersGetEveryOtherStart(t *testing.T) {
	var p pool
	for i, id := range "abcXYZ" {
		g := &gate{def: &definition{}, ticket: uint64(1 + i)}
		if id >= 'a' {
			g.lastStartAt = 1
		}
		g.head = &mailbox{id: string(id), gate: g}
		p.waiters.push(g.head)
	}
	order := ""
	for g := p.firstWaiter(); g != nil; g = p.firstWaiter() {
		order += g.head.id
		g.head.unlink()
		p.waiters.charge(g)
	}
	if order != "XaYbZc" {
		t.Errorf("the order is %s", order)
	}
}

func TestShortJobsDoNotWaitForTheirTenantsPermits(t *testing.T) {
	total := atATime("all", 4)
	for _, job := range []limitedJob{jobUnder(0, atATime("tenant", 2), total), jobUnder(0, total, every("tenant", time.Millisecond))} {
		l := load{processes: 1, tenants: 10, work: 5 * time.Millisecond, roundTrip: 8 * time.Millisecond, jobs: []limitedJob{job}}
		if n := l.runFor(t, 3*time.Second, 1).total(); n < 1000 {
			t.Errorf("%v starts, where the limits allow 1200", n)
		}
	}
}

func TestStartsDoNotBunchUpAtTwoReachedRates(t *testing.T) {
	total := every("all", time.Second/100)
	jobs := []limitedJob{jobUnder(0, every("tenant", time.Second/10), total)}
	c := load{processes: 3, tenants: 10, roundTrip: 15 * time.Millisecond, jobs: jobs}.runFor(t, 20*time.Second, 1)
	if c.total() < 1500 {
		t.Fatalf("%v starts, where the limits allow 2000", c.total())
	}
	const most = 107
	times := c.times[permit.Key{Limit: total}]
	for i, at := range times[most:] {
		if took := at.Sub(times[i]); took < time.Second {
			t.Fatalf("%d starts within %v", most+1, took)
		}
	}
}

func TestJobsWithoutAWorkerUseUpNoQuota(t *testing.T) {
	quota := every("quota", time.Hour)
	quota.Burst = 60
	jobs := []limitedJob{jobUnder(0, atATime("tenant", 2), quota)}
	c := load{processes: 1, tenants: 5, workers: 2, work: 2 * time.Second, jobs: jobs}.runFor(t, 2*time.Minute, 1)
	if c.total() != 60 {
		t.Errorf("%v starts of a quota of 60", c.total())
	}
}

func TestJobsThatKeepLosingTurnsDoNotStarve(t *testing.T) {
	testkit.Slow(t)
	const work = 700 * time.Millisecond
	tenant, slow, total := every("tenant", time.Second), every("slow", 3*time.Second), every("all", time.Second)
	for name, l := range map[string]load{
		"between the faster two of three rates": {processes: 2, tenants: 2, roundTrip: 30 * time.Millisecond, jobs: []limitedJob{
			jobUnder(0, tenant),
			jobUnder(0, tenant, slow, total),
		}},
		"away when the next block is reserved": {processes: 1, tenants: 3, jobs: []limitedJob{
			jobUnder(1, tenant, every("fast", time.Second/2)),
			jobUnder(0, atATime("four", 4), tenant, slow),
		}},
		"while other processes reserve ahead": {processes: 3, tenants: 1, jobs: []limitedJob{
			jobUnder(0, atATime("tenant permits", 1), atATime("two", 2), every("tenant", 3*time.Second), every("a", time.Second/5), every("b", time.Second/2)),
		}},
		"without a worker until the start expires": {processes: 1, tenants: 3, workers: 3, jobs: []limitedJob{
			jobUnder(0, atATime("four", 4)),
			jobUnder(0, every("tenant", 300*time.Millisecond), total),
		}},
	} {
		t.Run(name, func(t *testing.T) {
			l.work = work
			c := l.runFor(t, 4*time.Minute, 1)
			c.checkSpacing()
			c.checkNoneStarves()
		})
	}
}

func TestScarcePermitsWasteNoStarts(t *testing.T) {
	total, rate := atATime("permits", 10), every("all", time.Second/40)
	for _, job := range []limitedJob{jobUnder(0, total, rate), jobUnder(0, atATime("tenant", 2), total, rate)} {
		l := load{processes: 8, tenants: 20, queued: 2, work: time.Second / 5, jobs: []limitedJob{job}}
		n := l.runFor(t, 20*time.Second, 1).total()
		if n < 720 {
			t.Errorf("%v starts under %d limits that allow 800", n, len(job.limits))
		}
	}
}

func TestUrgentJobKeepsItsTenantsStartWhileTheTotalIsNear(t *testing.T) {
	tenant := every("tenant", time.Second/2)
	jobs := []limitedJob{jobUnder(0, tenant), jobUnder(3, tenant, every("all", time.Second/20))}
	c := load{processes: 3, tenants: 5, jobs: jobs}.runFor(t, 40*time.Second, 1)
	urgent := c.sum(func(b backlog) bool { return b.job == 1 })
	if urgent < 270 {
		t.Errorf("%v of %v starts were urgent", urgent, c.total())
	}
}

func TestStartsThatWaitForAWorkerAreNotDropped(t *testing.T) {
	jobs := []limitedJob{jobUnder(0, atATime("wide", 1000)), jobUnder(0, every("tenant", time.Second/2), every("all", time.Second/6))}
	c := load{processes: 3, tenants: 10, workers: 4, work: 400 * time.Millisecond, jobs: jobs}.runFor(t, time.Minute, 1)
	n := c.sum(func(b backlog) bool { return b.job == 1 })
	if n < 230 {
		t.Errorf("%v starts, where the rates allow 360", n)
	}
}

func TestAQuotaWithManyStartsLeftDoesNotSlowJobs(t *testing.T) {
	quota, tenantQuota := every("quota", 2*time.Second), every("tenant", 20*time.Second)
	quota.Burst, tenantQuota.Burst = 50_000, 5000
	for name, job := range map[string]limitedJob{
		"two quotas":            jobUnder(0, tenantQuota, quota),
		"a quota in a rate":     jobUnder(0, tenantQuota, every("all", time.Second/100)),
		"a rate in a quota":     jobUnder(0, every("tenant", time.Second/100), quota),
		"a quota among permits": jobUnder(0, atATime("all", 100), tenantQuota),
	} {
		l := load{processes: 1, tenants: 1, queued: 200, work: time.Second, roundTrip: 20 * time.Millisecond, jobs: []limitedJob{job}}
		n := l.runFor(t, 5*time.Second, 1).total()
		if n < 400 {
			t.Errorf("%s: %v starts, where the limits allow at least 500", name, n)
		}
	}
}

func TestLargeQuotasAreUsedUpWithoutWaste(t *testing.T) {
	quota, tenantQuota := every("quota", time.Hour), every("tenant", time.Hour)
	quota.Burst, tenantQuota.Burst = 1000, 300
	for _, workers := range []int{2, 256} {
		for _, processes := range []int{1, 3, 8} {
			jobs := []limitedJob{jobUnder(0, tenantQuota, quota)}
			l := load{processes: processes, tenants: 4, queued: 100, workers: workers, work: time.Second / 2, roundTrip: 10 * time.Millisecond, jobs: jobs}
			n := l.runFor(t, 5*time.Minute, 1).total()
			if n < 995 || n > 1000 {
				t.Errorf("%d processes with %d workers: %v starts of a quota of 1000", processes, workers, n)
			}
		}
	}
}
