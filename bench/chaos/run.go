package main

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"sync"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/bench/internal/trouble"
	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store"
)

// config is what a run is made of.
type config struct {
	trouble.Settings
	callers    int
	processes  int           // clients that they are spread over
	idlers     int           // further clients, which only load now and then
	faultEvery time.Duration // from the start of one fault to the next
	limit      time.Duration // the stores' time limit
	slack      time.Duration // how much longer a future may take before it counts as hung
	impatient  float64       // share of calls whose context ends early
	think      time.Duration // pause of a caller between operations, on average
}

// run is a run under way.
type run struct {
	cfg     config
	journal *journal
	report  *trouble.Report
	gap     gap
	ledger  ledger
	procs   []*process
	mirrors []*mirror
	seen    seenVersions

	mu  sync.Mutex
	hot []execution // that all callers fight over
}

// process is one client of the cluster, with connections and futures of its own,
// as a process of its own would have.
type process struct {
	clock trouble.Clock
	sync  *store.Store
	async *actor.Store
}

// gap watches for the longest time without an acknowledged commit.
type gap struct {
	mu      sync.Mutex
	last    time.Time
	longest time.Duration
}

func (g *gap) end() {
	g.mu.Lock()
	defer g.mu.Unlock()
	now := time.Now()
	if !g.last.IsZero() {
		g.longest = max(g.longest, now.Sub(g.last))
	}
	g.last = now
}

// openProcess opens process i. Every second one has a clock that jumps.
func openProcess(ctx context.Context, cl cluster, cfg config, i int) (*process, error) {
	eng, err := client.Open(ctx, cl.urls(), cl.options()...)
	if err != nil {
		return nil, err
	}
	p := &process{}
	if i%2 == 1 {
		p.clock = trouble.Clock{Every: cfg.faultEvery, Seed: cfg.Seed + uint64(i)}
	}
	p.sync, err = store.New(ctx, p.clock.On(eng),
		store.WithTimeLimit(cfg.limit), store.WithTraceMax(0), store.WithLogger(slog.New(slog.DiscardHandler)))
	if err == nil {
		p.async, err = actor.New(p.sync)
	}
	if err != nil {
		return nil, errors.Join(err, eng.Close())
	}
	return p, nil
}

// execute runs the callers against the cluster while it fails, and judges what
// came of it. The error says that the run itself could not be carried out.
func execute(ctx context.Context, cl cluster, cfg config) (*trouble.Report, error) {
	r := &run{cfg: cfg, report: new(trouble.Report), journal: &journal{unknown: make(map[int64]store.CommitRef)}}
	r.ledger.results = make(map[string]error)
	for range 4 {
		r.hot = append(r.hot, r.journal.execution("hot"))
	}
	for i := range cfg.processes + cfg.idlers {
		p, err := openProcess(ctx, cl, cfg, i)
		if err != nil {
			return nil, errors.Join(fmt.Errorf("open a store: %w", err), r.closeProcesses())
		}
		r.procs = append(r.procs, p)
	}
	r.load(ctx, cl)
	// A run that was interrupted is judged as well.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 10*time.Minute)
	defer cancel()
	return r.report, r.judge(ctx, cl)
}

// load lets the callers work and the cluster fail until the time is over.
func (r *run) load(ctx context.Context, cl cluster) {
	ctx, cancel := context.WithTimeout(ctx, r.cfg.Duration)
	defer cancel()
	var all sync.WaitGroup
	defer all.Wait()
	for i := range r.cfg.callers {
		c := &caller{run: r, p: r.procs[i%r.cfg.processes], rng: r.cfg.Rand(i + 1000)}
		all.Go(func() { c.act(ctx) })
	}
	for i := range tellersOfProcess * r.cfg.processes {
		all.Go(func() { r.tell(ctx, r.procs[i%r.cfg.processes], r.cfg.Rand(i+100)) })
	}
	for _, p := range r.procs[:r.cfg.processes] {
		m := &mirror{accounts: actor.RecordsOf[account](p.async, "account"), balances: make(map[string]int64)}
		r.mirrors = append(r.mirrors, m)
		all.Go(func() { r.follow(ctx, m, false /* untilComplete */) })
		all.Go(func() { r.readCache(ctx, p) })
	}
	for i, p := range r.procs[r.cfg.processes:] {
		c := &caller{run: r, p: p, rng: r.cfg.Rand(i + 500)}
		all.Go(func() { c.idle(ctx) })
	}
	for i, inflict := range cl.lanes() {
		all.Go(func() { r.inflict(ctx, inflict, r.cfg.Rand(i)) })
	}
}

// inflict inflicts one fault after the other, with some quiet in between, since a
// cluster that always fails answers nothing that could be wrong.
func (r *run) inflict(ctx context.Context, lane lane, rng *rand.Rand) {
	for retry.Sleep(ctx, r.cfg.faultEvery/2); ctx.Err() == nil; {
		began, from := time.Now(), r.journal.now()
		f := lane(ctx, rng)
		r.report.Fault(r.cfg.Progress, f.what, f.err)
		if f.doubtful {
			r.journal.doubts = append(r.journal.doubts, span{from, r.journal.now()})
		}
		retry.Sleep(ctx, max(r.cfg.faultEvery-time.Since(began), r.cfg.faultEvery/4))
	}
}

// contested returns one of the executions that all callers fight over. Now and then a new one takes its
// place, so that they fight over its creation too.
func (r *run) contested(rng *rand.Rand) execution {
	r.mu.Lock()
	defer r.mu.Unlock()
	i := rng.IntN(len(r.hot))
	if rng.IntN(200) == 0 {
		r.hot[i] = r.journal.execution("hot")
	}
	return r.hot[i]
}

// judge makes the cluster whole, asks what became of commits of unknown outcome, and holds all
// answers against each other and against the database.
func (r *run) judge(ctx context.Context, cl cluster) error {
	if err := cl.heal(ctx); err != nil {
		return errors.Join(fmt.Errorf("heal the cluster: %w", err), r.closeProcesses())
	}
	resolved := make(map[int64]store.Resolution)
	for n, ref := range r.journal.unknown {
		said, err := r.procs[int(n)%len(r.procs)].sync.Resolve(ctx, ref)
		if err != nil {
			r.report.Count("commits that could not be resolved", 1)
			continue
		}
		resolved[n] = said
	}
	r.judgeMirrors(ctx)
	if err := r.closeProcesses(); err != nil {
		r.report.Violated(hungFuture+": %v", err)
	}
	s, err := settled(ctx, cl)
	if err != nil {
		return err
	}
	if err := r.judgeTransfers(ctx, cl); err != nil {
		return fmt.Errorf("read the transfers: %w", err)
	}
	facts := verify(r.journal, s, r.report)
	for n, said := range resolved {
		applied := facts.applied[n]
		r.report.Count(fmt.Sprintf("commits of unknown outcome resolved as %s, applied: %t", said, applied), 1)
		if said == store.ResolutionCommitted && !applied || said == store.ResolutionLost && applied {
			r.report.Violated("commit #%d resolved as %s, in the database: %v", n, said, applied)
		}
	}
	histories := r.journal.histories()
	for i, ops := range histories {
		if why := contradiction(ops); why != "" {
			r.report.Violated(notLinearizable+": execution %s: %s", r.journal.ids[i], why)
		}
	}
	r.report.Require(1, "commits: acknowledged", "loads: acknowledged", "sendings: acknowledged", "transfers: acknowledged", "complete batches of watchers", "snapshots of caches")
	r.report.Count("executions whose histories were checked", len(histories))
	r.report.Count("milliseconds without an acknowledged commit, at most", int(r.gap.longest.Milliseconds()))
	return nil
}

func (r *run) closeProcesses() error {
	var errs []error
	for _, p := range r.procs {
		ctx, cancel := context.WithTimeout(context.Background(), r.cfg.limit+r.cfg.slack)
		defer cancel()
		errs = append(errs, p.async.Close(ctx), p.sync.Engine().Close())
	}
	return errors.Join(errs...)
}
