package main

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/quorate/quorate/bench/internal/trouble"
	"github.com/quorate/quorate/store/engine"
)

// execute lets workers fight while they fail, and judges.
func execute(ctx context.Context, s trouble.Settings, cfg config, on string) (report *trouble.Report, err error) {
	db, err := open(ctx, on, s.NodeRTT)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	eng, err := db.Source(new(trouble.Link))(ctx)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, eng.Close()) }()
	lease := db.Lease(cfg.lease)
	var locks []string
	for i := range cfg.locks {
		locks = append(locks, fmt.Sprint("lock-", i))
	}
	if err := prepare(ctx, eng, locks); err != nil {
		return nil, err
	}

	report = new(trouble.Report)
	var mu sync.Mutex
	var events []told
	w := &trouble.Workers{Settings: s, Report: report, Database: db, Lease: lease}
	w.Spawn = func(i, life int) (*trouble.Process, error) {
		j := job{
			Database: *db, Locks: locks, Lease: lease, Tick: lease / 5, NoClock: cfg.noClock,
			Seed: s.Seed + uint64(1000*i+life), Identity: fmt.Sprintf("w%d.%d", i, life),
			Distance: maxDistance * time.Duration(i+1) / time.Duration(cfg.processes),
			Lag:      maxLag * time.Duration(cfg.processes-1-i) / time.Duration(cfg.processes),
		}
		return trouble.Spawn(j, s.Progress, func(e event) {
			mu.Lock()
			defer mu.Unlock()
			events = append(events, told{i, e})
		})
	}
	failing, cancel := context.WithTimeout(ctx, s.Duration)
	defer cancel()
	err = w.Start(cfg.processes)
	if err == nil {
		err = w.Torment(failing)
	}
	w.End()
	if err != nil {
		return nil, err
	}
	journal, err := readJournal(context.WithoutCancel(ctx), eng)
	if err != nil {
		return nil, err
	}
	judge(events, journal, report)
	report.Require(5, grantsOfLocks)
	report.Require(2, ticksClaimed, runsOfTheJob, callsAllowed, callsRefused)
	report.Require(1, termsOfLeaders)
	return report, nil
}

// open starts a database of the run's own.
func open(ctx context.Context, on string, nodeRTT time.Duration) (*trouble.Database, error) {
	if on == "postgres" && nodeRTT == 0 {
		return trouble.Deployment{}.Open(ctx)
	}
	return trouble.Open(ctx, on, "", nodeRTT)
}

// prepare makes the rows that the locks guard.
func prepare(ctx context.Context, eng engine.Engine, locks []string) error {
	if err := eng.Define(ctx, chaosDDL); err != nil {
		return err
	}
	var rows []engine.Statement
	for _, name := range locks {
		rows = append(rows, engine.Statement{
			SQL: "INSERT INTO chaos_guard(name,token,n,writer) VALUES(?,0,0,'')", Args: []engine.Value{engine.Text(name)},
		})
	}
	_, err := eng.Exec(ctx, rows)
	return err
}

func readJournal(ctx context.Context, eng engine.Engine) ([]entry, error) {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	res, err := eng.Query(ctx, engine.Linearizable, []engine.Statement{{SQL: "SELECT name,writer,n,token FROM chaos_journal"}})
	if err != nil {
		return nil, err
	}
	journal := make([]entry, res[0].Len())
	for i := range journal {
		row := res[0].Row(i)
		journal[i].name, _ = row[0].Text()
		journal[i].writer, _ = row[1].Text()
		journal[i].n, _ = row[2].Int()
		journal[i].token, _ = row[3].Int()
	}
	return journal, nil
}
