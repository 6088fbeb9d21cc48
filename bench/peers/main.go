// Command peers gives the same work to Quorate, River and DBOS, and prints their speeds side by side.
// Run it with "make peers" in the root of the repository; see docs/benchmarks.md.
//
// It is a module of its own, so that Quorate's users do not depend on the others.
//
// # Workloads
//
//   - jobs and jobs-x4 enqueue empty jobs, in bulk and one at a time, for one or four separate worker processes. Each
//     job must have run, and be stored as done. The same check applies to heavy and pickup.
//   - heavy drains 4,000 jobs of 20 kB and 5 ms of CPU each, and reports peak memory.
//   - pickup enqueues 200 empty jobs per second for 30 s, and reports the p50, p99 and maximum time until a job starts.
//   - senders enqueues single jobs from ten processes. Each job must be stored.
//   - steps runs five-step workflows whose steps return 1 KiB. It verifies every result, and the number of steps.
//   - workflows is steps with tiny results and up to 1,000 concurrent runs.
//   - calls makes calls that each replace a 512-byte state. It verifies every reply, and a sample of stored states.
//   - events sends two events to each new record, which has a 512-byte state. All events must have been handled, and
//     300 states are verified.
//   - far-jobs, far-steps and far-calls are jobs, steps and calls with added database latency. Quorate has up to 2,000
//     callers for steps and calls, and makes calls through a second store.
//   - far-cold sends one event to each existing, uncached record, with added database latency. It has the same checks
//     as events.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"regexp"
	"strings"
	"syscall"
	"time"

	"github.com/quorate/quorate/bench/internal/database"
	"github.com/quorate/quorate/bench/internal/meter"
	"github.com/quorate/quorate/bench/internal/trouble"
)

type config struct {
	entries    []*entry
	url        string
	cpuprofile string
	rounds     int
	scale      float64
	timeout    time.Duration
}

func main() {
	trouble.ServeRequests(serve)
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	code := run(ctx, os.Args[1:], os.Stdout, os.Stderr)
	stop()
	os.Exit(code)
}

// run returns the exit status: 1 if a measurement failed, 2 for bad flags.
func run(ctx context.Context, args []string, stdout, stderr io.Writer) int {
	cfg, err := parseFlags(args, stderr)
	if errors.Is(err, flag.ErrHelp) {
		return 0
	}
	if err != nil {
		fmt.Fprintln(stderr, "peers:", err)
		return 2
	}
	settings := meter.Host(os.TempDir())
	rows, err := measureAll(ctx, cfg, stderr)
	if err == nil {
		err = report(stdout, cfg, settings, rows)
	}
	if err != nil {
		fmt.Fprintln(stderr, "peers:", err)
		return 1
	}
	return 0
}

func parseFlags(args []string, stderr io.Writer) (*config, error) {
	cfg := new(config)
	fs := flag.NewFlagSet("peers", flag.ContinueOnError)
	fs.SetOutput(stderr)
	only := fs.String("only", "", "measure only the rows whose \"load engine system\" matches this `regexp`")
	fs.StringVar(&cfg.url, "url", "", "`URL` of PostgreSQL, where each run makes and drops a schema (default "+database.PostgresVariable+")")
	fs.IntVar(&cfg.rounds, "rounds", 3, "`number` of rounds in which the systems take turns")
	fs.Float64Var(&cfg.scale, "scale", 1, "`factor` for the amount of work")
	fs.DurationVar(&cfg.timeout, "timeout", 5*time.Minute, "`time` that one system may take in one round")
	fs.StringVar(&cfg.cpuprofile, "cpuprofile", "", "write a CPU profile of the row that runs last to this `file`")
	if err := fs.Parse(args); err != nil {
		return nil, err
	}
	if fs.NArg() > 0 {
		return nil, fmt.Errorf("unexpected argument %q", fs.Arg(0))
	}
	if cfg.rounds < 1 || cfg.timeout <= 0 || !(cfg.scale > 0 && cfg.scale <= 1000) {
		return nil, errors.New("-rounds, -timeout and -scale have to be positive, and -scale at most 1000")
	}
	pattern, err := regexp.Compile(*only)
	if err != nil {
		return nil, fmt.Errorf("-only: %w", err)
	}
	var names []string
	for _, e := range entries {
		if names = append(names, e.String()); !pattern.MatchString(e.String()) {
			continue
		}
		if variable := missing(e.engine); variable != "" {
			fmt.Fprintf(stderr, "%v is left out: %s names no program\n", e, variable)
			continue
		}
		if e.engine == "postgres" && cfg.url == "" && os.Getenv(database.PostgresVariable) == "" {
			return nil, errors.New("no PostgreSQL: give -url, set " + database.PostgresVariable + ", or say -only sqlite")
		}
		if e.engine == "sqlite" && !e.role.isOurs() && !hasSQLiteDriver() {
			return nil, errors.New("the peers' SQLite driver is missing: build with -tags sqlite")
		}
		cfg.entries = append(cfg.entries, e)
	}
	if len(cfg.entries) == 0 {
		return nil, fmt.Errorf("-only leaves none of:\n%s", strings.Join(names, "\n"))
	}
	return cfg, nil
}
