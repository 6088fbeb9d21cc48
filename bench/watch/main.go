// Watch measures Records.Watch: its cost to writers, the first listing, following, requests and delay. It
// then starts a Records.Cache of all records.
//
//	go run ./bench/watch -engine postgres -rtt 20ms
//
// The writer and the watchers have an engine each, as two processes would. -rtt applies only to the watchers, so that the
// writer can fill the database quickly, and its cost is not hidden by waiting. Records have about 100 bytes. The program
// exits with status 1 if a watcher misses a record.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"log"
	"os"
	"os/signal"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/bench/internal/database"
	"github.com/quorate/quorate/bench/internal/meter"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

type config struct {
	database         database.Options
	records, changes int
	watchers         int
	duration         time.Duration
}

func main() {
	var c config
	flag.StringVar(&c.database.Engine, "engine", "sqlite", "sqlite, postgres or rqlite")
	flag.StringVar(&c.database.URL, "url", "", "of PostgreSQL, or of rqlite's nodes with commas")
	flag.DurationVar(&c.database.RTT, "rtt", 0, "added to each of the watchers' round trips to a server")
	flag.IntVar(&c.records, "records", 1_000_000, "records of the first listing")
	flag.IntVar(&c.changes, "changes", 100_000, "changes with which a watcher has to catch up")
	flag.IntVar(&c.watchers, "watchers", 1000, "watchers whose requests are compared with those of ten")
	flag.DurationVar(&c.duration, "duration", 10*time.Second, "of each measurement of requests and delay")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	if err := run(ctx, c, os.Stdout); err != nil {
		log.Fatal(err)
	}
}

func run(ctx context.Context, c config, out io.Writer) (err error) {
	if c.records <= 0 || c.changes <= 0 || c.watchers <= 0 || c.duration <= 0 {
		return errors.New("-records, -changes, -watchers and -duration must be positive")
	}
	db, err := database.Create(ctx, c.database)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	b := &bench{config: c, out: out, counts: new(meter.Counts)}
	b.writer, err = actor.Open(ctx, func(ctx context.Context) (engine.Engine, error) { return db.Near().Open(ctx, 0) })
	if err != nil {
		return err
	}
	defer b.writer.Close(ctx)
	eng, err := db.Open(ctx, 0)
	if err != nil {
		return err
	}
	defer eng.Close()
	st, err := store.New(ctx, b.counts.Wrap(eng))
	if err != nil {
		return err
	}
	defer st.Close()
	if b.watcher, err = actor.New(st); err != nil {
		return err
	}
	defer b.watcher.Close(ctx)
	fmt.Fprintf(out, "%s, with %v added to each of the watchers' round trips\n", db.About, c.database.RTT)
	for _, measure := range []func(context.Context) error{b.commits, b.delay, b.throughput, b.cacheStart} {
		if err := measure(ctx); err != nil {
			return err
		}
	}
	return nil
}
