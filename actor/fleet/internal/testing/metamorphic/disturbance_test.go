//go:build extra

package metamorphic

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet"
)

// A point is a place in the application's code where something can go wrong.
type point struct {
	Name string
	// Mendable tells that an operator can repair a permanent failure here.
	Mendable bool
	// InChild tells that this is the code of a spawned job.
	InChild bool
}

// allows returns a mishap, or a milder one if nobody could mend it here.
func (at point) allows(what mishap) mishap {
	if what == failsHard && !at.Mendable {
		return fails
	}
	return what
}

// A visit tells how often code has come to a point, and for which of a tenant's clients.
type visit struct {
	point
	Client string
	Times  int
}

// A mishap is what goes wrong at a point or at a write. Each happens once, but for an outage.
type mishap string

const (
	fails      mishap = "fails"
	panics     mishap = "panics"
	defers     mishap = "defers"         // with fleet.Again
	failsHard  mishap = "fails for good" // and is mended
	givesUp    mishap = "gives up"       // for good, and is mended only if that parks it
	outage     mishap = "outage"         // of all default attempts. A step outlasts it, and other code is mended
	deployment mishap = "deployment"
	crash      mishap = "crash"
	cancel     mishap = "cancel"

	crashAfter mishap = "crash after the write"
	lostAnswer mishap = "lost answer to the write"
)

var (
	errMishap   = errors.New("a mishap")
	errHopeless = errors.New("it is hopeless")
	errOutage   = errors.New("a service is down")
)

// defaultAttempts is how many the manual promises.
const defaultAttempts = 25

// A disturbance is how one run of a program differs from the undisturbed run, which is its zero value.
type disturbance struct {
	name string
	// atPoints and atWrites place mishaps in the code, and at the workers' writes that have a commit, by their number.
	atPoints map[string]mishap
	atWrites map[int]mishap
	// hasty callers come all at once, as soon as the run is on its way to them. Others come one by one, while it waits.
	hasty bool
	// crowded adds two tenants with the same program.
	crowded bool
	// mixed runs both versions side by side, and lets a replaced process come back with the other one.
	mixed bool
	// outdated begins with the previous version alone.
	outdated bool
	// flips replaces a process by one of the other version, and lets its own come back a little later.
	flips bool
	// defineVersions, unless it is nil, defines the workflow with other options or code: see versions_test.go.
	defineVersions func(*process)
	// renames gives a field another name in the current version: see renamed_test.go.
	renames bool
	// backoff, unless it is nil, replaces the pauses between attempts.
	backoff fleet.Option
	// logsTo, unless it is nil, gets what the fleets log.
	logsTo slog.Handler
	// calm holds the code at a mishap until all else has come to rest, so that the order of goroutines does not decide what follows.
	calm bool
	// latency is the time that a write takes, so that others share the next one, and callers see what is between two.
	latency time.Duration
	// workers bounds the code that a process runs at once, or is 0. If they are few, executions are loaded before their
	// turn, and runs lend their workers.
	workers int
	// cancels tells that a mishap cancels the run.
	cancels bool
}

// A course is where the undisturbed run has been, and so where others can be disturbed.
type course struct {
	visits []visit
	writes int
}

func disturbances(seed uint64, c course) []disturbance {
	r := rand.New(rand.NewPCG(seed, 1))
	atPoints := func(n int, choices ...mishap) map[string]mishap {
		placed := make(map[string]mishap)
		for range min(n, len(c.visits)) {
			at := pick(r, c.visits...)
			placed[at.Name] = at.allows(pick(r, choices...))
		}
		return placed
	}
	atWrites := func(n int, choices ...mishap) map[int]mishap {
		placed := make(map[int]mishap)
		for range n {
			placed[1+r.IntN(c.writes)] = pick(r, choices...)
		}
		return placed
	}
	const slow = 40 * time.Millisecond
	all := []disturbance{
		{name: "failed attempts", atPoints: atPoints(4, fails, fails, panics, defers, failsHard, failsHard), hasty: r.IntN(2) == 0},
		{name: "deployments and crashes", atPoints: atPoints(2, deployment, deployment, crash), atWrites: atWrites(1, crash, crashAfter, lostAnswer), hasty: r.IntN(2) == 0},
		{name: "a crowd", hasty: true, crowded: true, latency: slow},
		{name: "two versions", mixed: true, atPoints: atPoints(3, deployment, deployment, fails), atWrites: atWrites(1, crashAfter)},
		{name: "a cancellation", cancels: true, atPoints: atPoints(1, cancel), hasty: r.IntN(2) == 0, latency: pick(r, 0, slow)},
	}
	for i := range all {
		all[i].workers = workersOf(seed)
	}
	return all
}

// rollbacks hands a run with a marker to the previous version, once at the end of each step. Where both versions
// run side by side, chance decides whether the previous one ever gets the run.
func rollbacks(p program, c course) []disturbance {
	hasMarker := slices.ContainsFunc(p.workflow, func(o operation) bool { return o.kind == marked })
	if !hasMarker {
		return nil
	}
	var all []disturbance
	for _, at := range c.visits {
		endsStep := at.Client == runClient && strings.HasSuffix(at.Name, " returns")
		if endsStep {
			all = append(all, disturbance{name: "a rollback", flips: true, atPoints: map[string]mishap{at.Name: deployment}})
		}
	}
	return all
}

func workersOf(seed uint64) int { return [...]int{1, 2, 0, 0}[seed%4] }

func (d disturbance) String() string {
	return fmt.Sprintf("%s (points %q, writes %v, hasty=%t, latency=%v, workers=%d)", d.name, d.atPoints, d.atWrites, d.hasty, d.latency, d.workers)
}

// calming is longer than all the waits of a program together.
const calming = 15 * time.Second

// cancelling is how long code takes that has not noticed its cancellation. If it is calm, the news has arrived by then.
func (d disturbance) cancelling() time.Duration {
	if d.calm {
		return calming / 3
	}
	return 2 * moment
}

// pass is called by the application's code at each point. It returns an error if the attempt is to end there.
func (p *process) pass(ctx context.Context, at point) error {
	if p.link.cut.Load() {
		return errMishap
	}
	what := p.mishapAt(at, clientOf(ctx))
	if what != "" && p.calm {
		time.Sleep(calming)
	}
	switch what {
	case fails:
		return errMishap
	case panics:
		panic(errMishap)
	case defers:
		return fleet.Again(moment)
	case failsHard:
		return fleet.Permanent(errMishap)
	case givesUp:
		return fleet.Permanent(errHopeless)
	case outage:
		return errOutage
	case deployment:
		p.replace()
		return rest(ctx, patience)
	case crash:
		p.crash()
		return errMishap
	case cancel:
		p.cancelRun(tenantOf(ctx))
		// The code goes on as if it had not noticed, like a request that is already on its way.
		time.Sleep(p.cancelling())
	}
	return nil
}
