// Command coordination measures the calls of package coordination on PostgreSQL, beside a plain pgx pool that sends one
// statement for each step of the same call. It works in a schema of its own, which it drops at the end.
//
//	QUORATE_POSTGRES_URL=postgres://... go run ./bench/coordination -rtt 20ms
//
// A lock or read lock counts as one call, from its acquisition to its release.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"strconv"
	"sync/atomic"
	"text/tabwriter"
	"time"

	"golang.org/x/sync/errgroup"
)

// config is what the flags say.
type config struct {
	url                   string
	rtt, warmup, duration time.Duration
	callers, conns        int
}

func main() {
	cfg := config{url: os.Getenv("QUORATE_POSTGRES_URL")}
	flag.DurationVar(&cfg.rtt, "rtt", 20*time.Millisecond, "round-trip `time` that is added to each connection")
	flag.DurationVar(&cfg.warmup, "warmup", time.Second, "`time` before each measurement, in which connections are opened")
	flag.DurationVar(&cfg.duration, "duration", 3*time.Second, "`time` of each measurement")
	flag.IntVar(&cfg.callers, "callers", 256, "concurrent callers, which are measured beside a single one")
	flag.IntVar(&cfg.conns, "conns", 48, "connections of the plain pool")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	err := run(ctx, cfg, os.Stdout)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "coordination:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, cfg config, out io.Writer) (err error) {
	switch {
	case cfg.url == "":
		return errors.New("QUORATE_POSTGRES_URL is not set")
	case cfg.callers < 1 || cfg.conns < 1 || cfg.duration <= 0:
		return errors.New("-callers, -conns and -duration must be positive")
	}
	db, err := open(ctx, cfg)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, db.close(context.WithoutCancel(ctx))) }()
	calls, err := db.calls()
	if err != nil {
		return err
	}
	table := tabwriter.NewWriter(out, 0, 0, 2, ' ', tabwriter.AlignRight)
	fmt.Fprintln(table, "call\tcallers\tkeys\tcalls/s\trequests/call\tpgx calls/s\tratio\t")
	for _, c := range calls {
		for _, s := range []shape{{1, true}, {1, false}, {cfg.callers, true}, {cfg.callers, false}} {
			before := db.requests()
			rate, total, err := measure(ctx, cfg, s, c.quorate)
			if err != nil {
				return fmt.Errorf("%s: %w", c.name, err)
			}
			perCall := float64(db.requests()-before) / float64(total)
			plainRate, _, err := measure(ctx, cfg, s, c.plain)
			if err != nil {
				return fmt.Errorf("%s with pgx: %w", c.name, err)
			}
			fmt.Fprintf(table, "%s\t%d\t%s\t%.0f\t%.3f\t%.0f\t%.2f\t\n", c.name, s.callers, s.keys(), rate, perCall, plainRate, rate/plainRate)
		}
	}
	return table.Flush()
}

// shape is how many callers there are, and whether each has keys of its own.
type shape struct {
	callers    int
	isDistinct bool
}

// keysPerCaller is few enough that a hit finds its value soon after the start.
const keysPerCaller = 4

func (s shape) keys() string {
	if s.isDistinct {
		return "distinct"
	}
	return "one"
}

func (s shape) key(caller, n int) string {
	if s.isDistinct {
		return strconv.Itoa(caller*keysPerCaller + n%keysPerCaller)
	}
	return "shared"
}

// measure returns the calls per second after the warm-up, and the number of all calls. Each caller finishes its last call.
func measure(ctx context.Context, cfg config, s shape, do operation) (rate float64, total int64, err error) {
	begin := time.Now().Add(cfg.warmup)
	end := begin.Add(cfg.duration)
	var all, measured atomic.Int64
	callers, ctx := errgroup.WithContext(ctx)
	for caller := range s.callers {
		callers.Go(func() error {
			for n := 0; time.Now().Before(end); n++ {
				if err := do(ctx, s.key(caller, n), end); errors.Is(err, errTooLate) {
					return nil
				} else if err != nil {
					return err
				}
				all.Add(1)
				if now := time.Now(); now.After(begin) && now.Before(end) {
					measured.Add(1)
				}
			}
			return nil
		})
	}
	err = callers.Wait()
	return float64(measured.Load()) / cfg.duration.Seconds(), all.Load(), err
}
