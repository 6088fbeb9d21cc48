// Command transactions measures steps that have a real transaction, as they do by default: beside River's
// JobCompleteTx, behind PgBouncer, and with a send in each. It starts a PostgreSQL and a PgBouncer of its own, in the
// temporary folder, whose disk sets the time of a flush. Run it in the root of the repository:
//
//	go run -C bench/peers ./transactions
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"slices"
	"syscall"
	"time"

	"github.com/quorate/quorate/bench/internal/meter"
)

// entry is a row of the report.
type entry struct {
	name    string
	open    func(ctx context.Context, url string, sends bool) (system, error)
	pooled  bool          // it goes through PgBouncer
	sends   bool          // each step sends a job, which nobody runs
	delayed time.Duration // is added to each flush
}

const slowFlush = 4 * time.Millisecond

var (
	riverDirect  = &entry{name: "River, JobCompleteTx", open: openRiver}
	riverPooled  = &entry{name: "River behind PgBouncer", open: openRiverPooled, pooled: true}
	ownDirect    = &entry{name: "Quorate", open: openQuorate}
	ownPooled    = &entry{name: "Quorate behind PgBouncer", open: openQuorate, pooled: true}
	ownSlow      = &entry{name: "Quorate, flush of 4 ms", open: openQuorate, delayed: slowFlush}
	ownSlowSends = &entry{name: "Quorate, flush of 4 ms, with a send", open: openQuorate, delayed: slowFlush, sends: true}

	entries = []*entry{riverDirect, riverPooled, ownDirect, ownPooled, ownSlow, ownSlowSends}
)

var ratios = []struct {
	name   string
	of, to *entry
}{
	{"steps with one INSERT, to River's JobCompleteTx", ownDirect, riverDirect},
	{"behind PgBouncer, to River there", ownPooled, riverPooled},
	{"behind PgBouncer, to direct", ownPooled, ownDirect},
	{"River behind PgBouncer, to River direct", riverPooled, riverDirect},
	{"steps that also send, to those that do not, with a flush of 4 ms", ownSlowSends, ownSlow},
}

type config struct {
	rounds int
	jobs   int
	window time.Duration
}

func main() {
	var cfg config
	flag.IntVar(&cfg.rounds, "rounds", 5, "`number` of rounds in which the rows take turns")
	flag.IntVar(&cfg.jobs, "jobs", 10_000, "`number` of jobs that wait when the workers start")
	flag.DurationVar(&cfg.window, "window", 2*time.Second, "`time` for which a row is measured in each round, unless half of its jobs are done before")
	flag.Parse()
	if flag.NArg() > 0 || cfg.rounds < 1 || cfg.jobs < 100 || cfg.window <= 0 {
		fmt.Fprintln(os.Stderr, "transactions: it takes no arguments, -rounds and -window have to be positive, and -jobs at least 100")
		os.Exit(2)
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := run(ctx, cfg, os.Stdout, os.Stderr)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "transactions:", err)
		os.Exit(1)
	}
}

// run interleaves the rounds, so that background load affects all entries alike. Each round begins with another entry.
func run(ctx context.Context, cfg config, out, progress io.Writer) (err error) {
	s, err := startServers(ctx)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, s.close()) }()
	rates, cpu := make(map[*entry][]float64), make(map[*entry][]float64)
	for round := range cfg.rounds {
		for i := range entries {
			e := entries[(i+round)%len(entries)]
			got, err := s.measure(ctx, e, cfg)
			if err != nil {
				return fmt.Errorf("%s: %w", e.name, err)
			}
			rates[e], cpu[e] = append(rates[e], got.rate), append(cpu[e], got.cpuMicros)
			fmt.Fprintf(progress, "round %d of %d, %s: %.0f a second\n", round+1, cfg.rounds, e.name, got.rate)
		}
	}
	fmt.Fprintf(out, "%v\nMedians of %d rounds, with %d workers and a pool of %d.\n\n", meter.Host(os.TempDir()), cfg.rounds, workers, conns)
	fmt.Fprintln(out, "| steps with one INSERT | a second | µs of CPU for each, with the server |\n|---|--:|--:|")
	for _, e := range entries {
		fmt.Fprintf(out, "| %s | %.0f | %.0f |\n", e.name, meter.Median(rates[e]), meter.Median(cpu[e]))
	}
	fmt.Fprintln(out, "\n| ratio within a round | median | least | most |\n|---|--:|--:|--:|")
	for _, r := range ratios {
		each := make([]float64, cfg.rounds)
		for round := range each {
			each[round] = rates[r.of][round] / rates[r.to][round]
		}
		fmt.Fprintf(out, "| %s | %.2f | %.2f | %.2f |\n", r.name, meter.Median(each), slices.Min(each), slices.Max(each))
	}
	return nil
}
