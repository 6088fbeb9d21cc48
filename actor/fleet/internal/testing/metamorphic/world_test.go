//go:build extra

package metamorphic

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store/engine"
)

const (
	shortLease = 2 * time.Second
	// timeLimit is how long a program may take, in fake time.
	timeLimit = time.Minute
)

// A world is one run of a program: its processes, its clients, and what they have seen.
type world struct {
	program
	disturbance
	db      engine.Engine
	outside *outside
	// client is a process that only sends and reads. Nothing happens to it.
	client *fleet.Fleet
	// ctx ends with the world, and background has the goroutines that end then.
	ctx        context.Context
	background sync.WaitGroup
	// over cuts all workers off, which spares them giving back their leases.
	over atomic.Bool

	mu       sync.Mutex
	visited  map[string]visit
	writes   int
	happened []mishap
	met      []string
	errs     []error
}

// A result is what came of a program, by tenant, as sorted lines without the tenant's name.
type result struct {
	lines map[string][]string
	// ended tells that all work was done within the time limit.
	ended    bool
	course   course
	happened []mishap
	// met has the cases that have come about, but that depend on timing and so are no part of the lines.
	met []string
}

// play empties a database, and runs a program on it. It needs a bubble.
func play(db engine.Engine, p program, d disturbance) (result, error) {
	if *showLog {
		fmt.Println("==", d)
	}
	if err := empty(db); err != nil {
		return result{}, err
	}
	ctx, end := context.WithTimeout(context.Background(), timeLimit)
	defer end()
	w := &world{program: p, disturbance: d, db: db, ctx: ctx, outside: newOutside(), visited: make(map[string]visit)}
	client, err := w.open(&link{Engine: db})
	if err != nil {
		return result{}, err
	}
	w.client = client
	if !d.outdated {
		w.start(current)
	}
	if d.mixed || d.outdated {
		w.start(previous)
	}
	if len(d.atPoints) > 0 {
		w.background.Go(w.mendParked)
	}
	lines := w.serveTenants()
	ended := ctx.Err() == nil

	w.over.Store(true)
	end()
	w.background.Wait()
	w.check(client.Close(context.Background()))
	// Code that a stopped process has left behind may still pass a point.
	w.mu.Lock()
	defer w.mu.Unlock()
	visits := slices.SortedFunc(maps.Values(w.visited), func(a, b visit) int { return strings.Compare(a.Name, b.Name) })
	return result{lines, ended, course{visits, w.writes}, slices.Clone(w.happened), slices.Clone(w.met)}, errors.Join(w.errs...)
}

// check notes an error that no disturbance explains.
func (w *world) check(err error) {
	if err != nil {
		w.mu.Lock()
		defer w.mu.Unlock()
		w.errs = append(w.errs, err)
	}
}

// meet notes that a case has come about.
func (w *world) meet(what string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if !slices.Contains(w.met, what) {
		w.met = append(w.met, what)
	}
}

func (w *world) open(l *link) (*fleet.Fleet, error) {
	handler := slog.DiscardHandler
	if *showLog {
		handler = slog.NewTextHandler(os.Stdout, nil)
	}
	if w.logsTo != nil {
		handler = slog.NewMultiHandler(handler, w.logsTo)
	}
	source := func(context.Context) (engine.Engine, error) { return l, nil }
	return fleet.Open(context.Background(), source, fleet.WithLogger(slog.New(handler)),
		fleet.WithLease(w.lease()), fleet.WithGrace(time.Millisecond), fleet.WithRetryPause(2*moment), fleet.WithConcurrency(w.workers), w.backoff)
}

// lease is short only where a process crashes, since renewals cost as much as the whole program.
func (w *world) lease() time.Duration {
	mishaps := slices.AppendSeq(slices.Collect(maps.Values(w.atPoints)), maps.Values(w.atWrites))
	if slices.Contains(mishaps, crash) || slices.Contains(mishaps, crashAfter) {
		return shortLease
	}
	return timeLimit
}

// mishapAt returns what goes wrong when code comes to a point, which is nothing after the first time.
func (w *world) mishapAt(at point, client string) mishap {
	w.mu.Lock()
	defer w.mu.Unlock()
	times := w.visited[at.Name].Times + 1
	w.visited[at.Name] = visit{at, client, times}
	isStillDown := w.atPoints[at.Name] == outage && times <= defaultAttempts
	if times > 1 && !isStillDown {
		return ""
	}
	return w.happens(w.atPoints[at.Name], at.Name)
}

// mishapAtWrite returns what goes wrong with the next commit of a worker.
func (w *world) mishapAtWrite() mishap {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.writes++
	return w.happens(w.atWrites[w.writes], fmt.Sprint("write ", w.writes))
}

func (w *world) happens(what mishap, where string) mishap {
	if what != "" {
		w.happened = append(w.happened, what)
		if *showLog {
			fmt.Println(time.Now().Format(time.StampMilli), what, "at", where)
		}
	}
	return what
}

// A process is a worker with one version of the program.
type process struct {
	*world
	version   version
	link      *link
	fleet     *fleet.Fleet
	jobs      *fleet.Method[task, string]
	questions map[string]*fleet.Method[int, string]
	// replace stops the process gracefully, and starts its successor. It does not wait.
	replace func()
}

// start runs a process until it is replaced or the world ends.
func (w *world) start(v version) {
	ctx, stop := context.WithCancel(w.ctx)
	p := &process{world: w, version: v}
	p.link = &link{Engine: w.db, worker: p}
	p.replace = sync.OnceFunc(func() {
		stop()
		w.start(w.successorOf(v))
	})
	w.background.Go(func() {
		defer stop()
		w.check(p.run(ctx))
	})
}

// successorOf keeps a process of the new version, for the runs that wait for one. The previous
// version is deployed over, and comes back as in a rollback.
func (w *world) successorOf(v version) version {
	comesBack := w.flips || w.mixed && v == current
	if !comesBack {
		return current
	}
	w.background.Go(func() {
		if rest(w.ctx, shortLease) == nil {
			w.start(v)
		}
	})
	if v == previous {
		return current
	}
	return previous
}

func (p *process) run(ctx context.Context) error {
	f, err := p.open(p.link)
	if err != nil {
		return err
	}
	p.fleet = f
	if p.usesJobs {
		p.defineJob()
	}
	p.defineWorkflow()
	if len(p.handlers) > 0 {
		p.defineRecord()
	}
	if p.publishes {
		f.Publisher("broker", p.deliver)
	}
	stopped := f.Run(ctx)
	closed := f.Close(context.Background())
	if p.link.isDown() {
		return nil
	}
	if ctx.Err() == nil {
		return fmt.Errorf("a worker has stopped: %w", stopped)
	}
	return closed
}

// crash cuts a process off from the database and the world outside, and starts its successor.
func (p *process) crash() {
	p.link.cut.Store(true)
	p.replace()
}

// witness tells the world outside that some code is at work.
func (p *process) witness(ctx context.Context, name string) {
	if !p.link.cut.Load() {
		p.outside.witness(tenantOf(ctx), name)
	}
}

// A link is a process's way to the database, which it does not own.
type link struct {
	engine.Engine
	// worker is nil for the client.
	worker *process
	cut    atomic.Bool
}

var (
	errCut  = &engine.Error{Op: "exec", Outcome: engine.NotApplied, Reason: engine.ErrClosed}
	errLost = &engine.Error{Op: "exec", Outcome: engine.Unknown, Reason: engine.ErrUnavailable}
)

func (l *link) Close() error { return nil }

func (l *link) isDown() bool { return l.cut.Load() || l.worker != nil && l.worker.over.Load() }

func (l *link) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	if l.isDown() {
		return nil, errCut
	}
	return l.Engine.Query(ctx, level, stmts)
}

func (l *link) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	var what mishap
	if l.worker != nil && slices.ContainsFunc(stmts, storesWork) {
		time.Sleep(l.worker.latency)
		what = l.worker.mishapAtWrite()
	}
	if what == crash {
		l.worker.crash()
	}
	if l.isDown() {
		return nil, errCut
	}
	results, err := l.Engine.Exec(ctx, stmts)
	if l.worker != nil {
		l.worker.inspect(stmts)
	}
	if l.worker != nil && slices.ContainsFunc(stmts, storesReply) {
		l.worker.check(checkSeats(l.Engine))
	}
	switch what {
	case crashAfter:
		l.worker.crash()
		return nil, errLost
	case lostAnswer:
		return nil, errLost
	}
	return results, err
}

// storesWork tells commits, checkpoints, entries of streams and jobs with a key from the upkeep of leases.
func storesWork(s engine.Statement) bool {
	return slices.ContainsFunc([]string{"INTO executions", "UPDATE executions", "INTO quorate_checkpoints", "INTO quorate_streams", "AS quorate_receipt"}, func(text string) bool {
		return strings.Contains(s.SQL, text)
	})
}

func storesReply(s engine.Statement) bool { return strings.Contains(s.SQL, "INTO quorate_replies") }

// checkSeats looks for a reply whose row is not stored. A caller would see that only if it read at this very moment.
func checkSeats(db engine.Engine) error {
	early, err := texts(db, `SELECT r.data FROM quorate_replies r WHERE r.data LIKE '% seat %'`+
		` AND NOT EXISTS (SELECT 1 FROM effects e WHERE r.execution_id=e.tenant||'/run' AND e.name LIKE '% seat %' AND r.data LIKE '%'||e.name||'%')`)
	if err != nil || len(early) == 0 {
		return err
	}
	return fmt.Errorf("replies are stored without their rows: %q", early)
}
