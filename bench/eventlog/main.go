// Eventlog measures event logs: appends, consuming and document reads.
//
//	go run ./bench/eventlog -engine postgres -rtt 20ms
//
// The producer and the consumers have an engine each, as two processes would. Events have about 100 bytes. The
// handler keeps totals for 100 customers in documents, with one read for each page. The program checks every
// total against the log, and exits with status 1 if one is wrong.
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

	"github.com/quorate/quorate/bench/internal/database"
	"github.com/quorate/quorate/store/workspace"
)

type config struct {
	database           database.Options
	backlog            int
	callers, consumers int
	duration           time.Duration
}

func main() {
	var c config
	flag.StringVar(&c.database.Engine, "engine", "sqlite", "sqlite, postgres or rqlite")
	flag.StringVar(&c.database.URL, "url", "", "of PostgreSQL, or of rqlite's nodes with commas")
	flag.DurationVar(&c.database.RTT, "rtt", 0, "added to each round trip to a server")
	flag.IntVar(&c.backlog, "backlog", 100_000, "events with which a consumer has to catch up")
	flag.IntVar(&c.callers, "callers", 16, "goroutines that append or read")
	flag.IntVar(&c.consumers, "consumers", 50, "consumers of one log, beside which appends are measured")
	flag.DurationVar(&c.duration, "duration", 5*time.Second, "of each measurement of appends and reads")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	if err := run(ctx, c, os.Stdout); err != nil {
		log.Fatal(err)
	}
}

func run(ctx context.Context, c config, out io.Writer) (err error) {
	if c.backlog <= 0 || c.callers <= 0 || c.consumers <= 0 || c.duration <= 0 {
		return errors.New("-backlog, -callers, -consumers and -duration must be positive")
	}
	db, err := database.Create(ctx, c.database)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	var stores [2]*workspace.Store
	for i := range stores {
		eng, err := db.Open(ctx, 0)
		if err != nil {
			return err
		}
		defer eng.Close()
		if stores[i], err = workspace.New(ctx, eng); err != nil {
			return err
		}
		defer stores[i].Close()
	}
	fmt.Fprintf(out, "%s, with %v added to each round trip\n", db.About, c.database.RTT)
	b := bench{config: c, out: out, producer: stores[0], consumer: stores[1]}
	for _, measure := range []func(context.Context, workspace.Ref) error{b.appends, b.appendsBesideConsumers, b.catchUp, b.catchUpBesideProducer, b.reads} {
		if err := measure(ctx, workspace.Ref{Tenant: "bench", Workspace: workspace.NewID()}); err != nil {
			return err
		}
	}
	return nil
}
