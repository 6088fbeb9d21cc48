package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/bench/internal/trouble"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/migration"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// run is a run under way.
type run struct {
	cfg     config
	report  *trouble.Report
	eng     engine.Engine
	workers *trouble.Workers
	opened  atomic.Bool // a worker of this build has opened the database
	trips   int         // how many were started
	halted  sync.Map    // by when the message for a relay was stored, by id

	mu       sync.Mutex
	sent     map[string]*sending
	told     map[string]*sending // by teller
	trials   map[string]*trial
	limited  map[string][]span // by kind
	sending  []bool            // by worker
	answers  []answer
	missed   []missedReply
	sweeps   []time.Time
	memos    []memoCall
	whispers []whispered
	steps    map[string][]stepCall // by run
}

// tearAt is a parameter of the application's statement in a commit, by when the server has locked that commit's rows.
const tearAt = "north"

// execute runs the workers and the faults, and judges.
func execute(ctx context.Context, s trouble.Settings, cfg config) (report *trouble.Report, err error) {
	var db *trouble.Database
	switch {
	case !cfg.ownServers():
		db, err = trouble.Open(ctx, cfg.engine, cfg.postgres, s.NodeRTT)
	case s.NodeRTT > 0:
		err = trouble.ErrNoNodes
	default:
		db, err = cfg.deployment.Open(ctx)
	}
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	hasOwnDisk := len(cfg.weather) > 0 && db.Engine == "sqlite"
	if hasOwnDisk {
		if err := db.MountDisk(); err != nil {
			return nil, err
		}
	}
	eng, err := db.Source(new(trouble.Link))(ctx)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, eng.Close()) }()
	r := &run{
		cfg: cfg, report: new(trouble.Report), eng: eng, limited: make(map[string][]span), steps: make(map[string][]stepCall),
		sent: make(map[string]*sending), told: make(map[string]*sending), trials: make(map[string]*trial), sending: make([]bool, cfg.processes+1),
	}
	r.workers = &trouble.Workers{Settings: s, Report: r.report, Database: db, Lease: db.Lease(cfg.lease), KeepFirst: cfg.upgradeFrom != ""}
	r.workers.Weather, r.workers.TearAt = cfg.weather, tearAt
	if err := r.prepare(ctx); err != nil {
		return nil, err
	}
	// The disk may be full before the first worker has made the tables of its leases, and its Run then rightly fails.
	if hasOwnDisk && cfg.upgradeFrom == "" {
		if err := migration.Coordination.Run(ctx, eng); err != nil {
			return nil, err
		}
	}
	if err := r.workers.PrepareWeather(ctx); err != nil {
		return nil, err
	}
	until := time.Now().Add(s.Duration)
	r.workers.Spawn = func(i, life int) (*trouble.Process, error) { return r.spawn(i, life, until) }
	defer r.workers.End()
	if err := r.workers.Start(cfg.processes + 1); err != nil {
		return nil, err
	}
	if err := r.supervised(ctx, until); err != nil {
		return nil, err
	}
	if len(r.report.Violations()) > 0 {
		return r.report, nil // the rest follows from that
	}
	r.workers.End()
	left, err := r.read(context.WithoutCancel(ctx))
	if err != nil {
		return nil, err
	}
	judge(r.sent, left, r.report)
	judgeTrials(r.trials, left, r.report)
	judgeLimits(r.limited, r.report)
	if cfg.upgradeFrom == "" {
		judgeTicks(left.rows, r.report)
		judgeCalls(r.answers, left.rows, r.report)
		r.report.Require(1, callsRepeated)
		judgeTellers(r.told, left, r.report)
		judgeMissedReplies(r.missed, r.sweeps, left.rows, r.report)
		if err := r.checkErrands(context.WithoutCancel(ctx), left.rows); err != nil {
			return nil, err
		}
		judgeCredits(left, r.report)
		r.report.Require(1, creditsMade)
		if err := r.checkPostings(context.WithoutCancel(ctx), left.rows); err != nil {
			return nil, err
		}
		if err := r.checkSagas(context.WithoutCancel(ctx), left.rows); err != nil {
			return nil, err
		}
	}
	if err := r.checkWorkflows(context.WithoutCancel(ctx), left.rows); err != nil {
		return nil, err
	}
	r.requireWork(left)
	return r.report, nil
}

// requireWork fails a run that has not met what it was to test.
func (r *run) requireWork(left *remains) {
	r.report.Require(20, eventsAcknowledged)
	r.report.Require(1, eventsSentOn, timersFired, childrenSpawned, messagesPublished)
	if r.workers.Duration >= 30*time.Second && r.cfg.upgradeFrom == "" {
		r.report.Require(1, callsDirect)
	}
	if r.workers.Duration >= 30*time.Second {
		r.report.Require(1, limitedCalls)
		if r.posts() {
			r.report.Require(1, postingsDone, talliesSaved, speechesHeard)
		}
		if r.cfg.processes > 1 && r.cfg.upgradeFrom == "" && slices.Contains(r.cfg.handlers, long) {
			r.report.Require(1, eventsStolen)
		}
	}
	if r.cfg.deployment.Bouncer {
		r.report.Require(1, "faults: "+trouble.AnswerLost, "faults: "+trouble.LinkCut)
	}
	for _, kind := range r.cfg.weather {
		r.report.Require(1, "faults: "+kind.Fault())
	}
	if r.cfg.deployment.Failover {
		r.report.Require(1, "faults: "+trouble.FailedOver)
	}
	if r.cfg.upgradeFrom != "" {
		_, byNew := handled(left.rows)
		r.report.Count(handledByNew, byNew)
		r.report.Require(enoughHandled, handledByOld, handledByNew)
	}
}

// supervised runs the faults and waits for the rest of the work, while crashed workers are replaced.
func (r *run) supervised(ctx context.Context, until time.Time) error {
	lasting, stop := context.WithCancel(context.WithoutCancel(ctx)) // a run that was interrupted is judged as well
	var supervisor sync.WaitGroup
	defer supervisor.Wait()
	defer stop()
	supervisor.Go(func() {
		if err := r.workers.Supervise(lasting); err != nil {
			r.report.Violated("%v", err)
		}
	})
	if err := r.torment(ctx, until); err != nil {
		return err
	}
	if err := r.drain(lasting); err != nil {
		return err
	}
	return r.awaitPermits(lasting)
}

// prepare makes the tables that the run needs.
func (r *run) prepare(ctx context.Context) (err error) {
	if r.cfg.upgradeFrom != "" {
		err = r.createOldTables(ctx)
	} else {
		_, err = store.New(ctx, r.eng)
	}
	if err != nil {
		return err
	}
	if left, err := r.ask(ctx, "SELECT id FROM executions LIMIT 1"); err != nil {
		return err
	} else if left.Len() > 0 {
		return errors.New("the database is not empty, and what is in it would be taken for faults: use a new one")
	}
	number := "INTEGER PRIMARY KEY AUTOINCREMENT"
	trigger := []string{"CREATE TRIGGER IF NOT EXISTS chaos_stored AFTER INSERT ON quorate_inbox" +
		" WHEN " + isKept + " BEGIN" + keepStored + "; END"}
	if r.eng.Traits().Dialect == engine.PostgreSQL {
		number = "bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY"
		trigger = []string{
			"CREATE OR REPLACE FUNCTION chaos_stored() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN" + keepStored + "; RETURN NULL; END$$",
			"CREATE OR REPLACE TRIGGER chaos_stored AFTER INSERT ON quorate_inbox FOR EACH ROW" +
				" WHEN (" + isKept + ") EXECUTE FUNCTION chaos_stored()",
		}
	}
	return r.eng.Define(ctx, append([]string{
		errandsTable,
		"CREATE TABLE IF NOT EXISTS chaos_world (seq " + number + ", execution TEXT NOT NULL, n BIGINT NOT NULL, id TEXT NOT NULL)",
		"CREATE TABLE IF NOT EXISTS chaos_stored (seq BIGINT NOT NULL PRIMARY KEY, execution TEXT NOT NULL, event TEXT NOT NULL)",
		accountsTable, postingsTable, talliesTable,
	}, trigger...))
}

const isKept = "new.definition_id IN ('" + chain + "','" + teller + "')"

// keepStored keeps events when they are stored, since they are removed when they take effect.
const keepStored = " INSERT INTO chaos_stored(seq,execution,event) VALUES(new.seq,new.execution_id,new.event)"

func (r *run) name(i, life int) string {
	name := fmt.Sprintf("w%d.%d", i, life)
	if r.isOld(life) {
		return oldPrefix + name
	}
	return name
}

// spawn starts worker i, of which the last one only sends.
func (r *run) spawn(i, life int, until time.Time) (*trouble.Process, error) {
	lease := r.workers.Lease
	j := job{
		Database: *r.workers.Database, Name: r.name(i, life), Senders: r.cfg.senders, Calls: r.cfg.upgradeFrom == "",
		Handles: i < r.cfg.processes, Newer: i == 0 || (i+life)%2 == 0, // one process always knows all kinds
		Until: until, Lease: lease, Seed: r.workers.Seed + uint64(1000*i+life),
		Jumps: r.eng.Traits().OwnClock && i%2 == 1, Verbose: r.workers.Progress.Verbose,
	}
	j.Posts = r.posts()
	j.Ticks = r.cfg.upgradeFrom == ""
	j.Sagas = !j.Handles && r.cfg.upgradeFrom == ""
	if life%2 == 0 {
		j.Limit = lease // short enough that the outcome of some writes stays unknown
	}
	r.mu.Lock()
	r.sending[i] = true
	r.mu.Unlock()
	// A process needs a moment to notice that its lease has ended.
	overlap := lease / 2
	tell := func(l line) {
		r.mu.Lock()
		defer r.mu.Unlock()
		switch l.Kind {
		case "sent", teller:
			all := r.sent
			if l.Kind == teller {
				all = r.told
			}
			s := all[l.Execution]
			if s == nil {
				s = &sending{}
				all[l.Execution] = s
			}
			s.ok, s.refused, s.unknown = append(s.ok, l.OK...), append(s.refused, l.Refused...), append(s.unknown, l.Unknown...)
		case "opened":
			if !r.isOld(life) {
				r.opened.Store(true)
			}
		case "ran":
			r.trials[l.Execution].ran(l.Execution, l.Span, overlap, r.report)
		case narrow, paced:
			r.limited[l.Kind] = append(r.limited[l.Kind], l.Span)
		case saga:
			r.memos = append(r.memos, l.Memo)
		case whisper:
			r.whispers = append(r.whispers, l.Whisper)
		case trip:
			r.steps[l.Step.Run] = append(r.steps[l.Step.Run], l.Step)
		case speech:
			r.report.Count(l.Text, 1)
		case "stolen":
			r.report.Count(eventsStolen, 1)
		case "dying":
			r.trials[l.Execution].died(l.Execution, r.report)
		case "answered":
			r.answers = append(r.answers, l.Answer)
		case unreplied:
			r.missed = append(r.missed, l.Missed)
		case swept:
			r.sweeps = append(r.sweeps, l.Span.From)
			r.report.Count(swept, 1)
		case "cut":
			r.report.Fault(r.workers.Progress, "process cut off from the database", nil)
		case "idle":
			r.sending[i] = false
		case "wrong":
			r.report.Violated("%s", l.Text)
		}
	}
	if r.isOld(life) {
		return trouble.SpawnProgram(r.cfg.upgradeFrom, j, r.workers.Progress, tell)
	}
	return trouble.Spawn(j, r.workers.Progress, tell)
}

// torment lets the workers fail until the time is over or something is wrong.
func (r *run) torment(ctx context.Context, until time.Time) error {
	if r.cfg.upgradeFrom != "" {
		if err := r.awaitOldWorkers(ctx); err != nil {
			return err
		}
	}
	ctx, cancel := context.WithDeadline(ctx, until)
	defer cancel()
	g, ctx := errgroup.WithContext(ctx)
	g.Go(func() error {
		defer cancel()
		r.watch(ctx)
		return nil
	})
	g.Go(func() error { return r.workers.Torment(ctx) })
	provoke := func() { g.Go(func() error { return r.provoke(ctx) }) }
	if r.cfg.upgradeFrom != "" {
		g.Go(func() error { return r.upgrade(ctx, until, provoke) }) // opening a fleet earlier would migrate the tables
	} else {
		provoke()
	}
	return g.Wait()
}

// watch looks for what is wrong while the processes fail, and returns if there is anything.
func (r *run) watch(ctx context.Context) {
	for ctx.Err() == nil && len(r.report.Violations()) == 0 {
		retry.Sleep(ctx, 5*time.Second)
		if n, last, err := r.waiting(ctx); err == nil {
			r.workers.Progress.Note("%d events wait, the last one is %d", n, last)
		}
		if rows, err := r.rows(ctx); err == nil {
			doubled(rows, r.report)
		}
	}
}

// drain waits until all events are handled, or something is wrong. It reports events that are not
// handled any more.
func (r *run) drain(ctx context.Context) (err error) {
	operator, err := fleet.Open(ctx, r.workers.Database.Source(new(trouble.Link)))
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, operator.Close(ctx)) }()
	resumed := make(map[string]bool)
	var before [2]int64
	for moved := time.Now(); len(r.report.Violations()) == 0; retry.Sleep(ctx, 200*time.Millisecond) {
		if err := r.resumeKillers(ctx, operator, resumed); err != nil {
			return err
		}
		n, last, err := r.waiting(ctx)
		if err != nil {
			return err
		}
		r.mu.Lock()
		sending := slices.Contains(r.sending, true)
		r.mu.Unlock()
		if n == 0 && !sending {
			return nil
		}
		if now := [2]int64{n, last}; now != before {
			before, moved = now, time.Now()
		}
		if time.Since(moved) > r.cfg.patience {
			r.report.Violated("nothing has moved for %v; processes still send: %t; %d events wait:%s",
				r.cfg.patience, sending, n, r.describe(ctx, "parked=0"))
		}
	}
	return nil
}
