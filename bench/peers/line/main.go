// Command line measures in real time how long jobs wait. Run it with "make bench-waits" in the root of the repository.
//
// By default four processes of two workers get slow jobs, and their waits are set beside those of River and of an ideal
// queue. All rows run side by side, since they mostly sleep. With -backlog, an urgent job follows a flood of quick ones.
//
// PostgreSQL takes part if QUORATE_POSTGRES_URL is set, and three nodes of rqlite if there is an rqlited.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/quorate/quorate/bench/internal/database"
	"github.com/quorate/quorate/bench/internal/trouble"
	"github.com/quorate/quorate/client/rqlited"
)

var (
	engineList = flag.String("engines", "sqlite,postgres,rqlite", "comma-separated `engines`")
	sending    = flag.Duration("for", 100*time.Second, "`time` for which slow jobs are sent")
	median     = flag.Duration("median", 2*time.Second, "median `duration` of a slow job")
	seed       = flag.Uint64("seed", 1, "`number` from which the slow jobs follow")
	backlog    = flag.Bool("backlog", false, "measure an urgent job's wait beside a small and a large backlog")
	large      = flag.Int("large", 500_000, "`number` of jobs in the large backlog")
)

func main() {
	trouble.Serve(work)
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := run(ctx)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "line:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context) error {
	if flag.NArg() > 0 || *sending <= 0 || *median <= 0 || *large <= 0 {
		return errors.New("there are no arguments, and -for, -median and -large have to be positive")
	}
	engines := slices.DeleteFunc(strings.Split(*engineList, ","), isMissing)
	if *backlog {
		return measureBacklogs(ctx, engines)
	}
	return measureLines(ctx, engines)
}

// isMissing says so if an engine has no server.
func isMissing(engine string) bool {
	_, hasRqlited := rqlited.Find()
	switch {
	case engine == "postgres" && os.Getenv(database.PostgresVariable) == "":
		fmt.Fprintln(os.Stderr, "postgres is left out: set", database.PostgresVariable)
	case engine == "rqlite" && !hasRqlited:
		fmt.Fprintln(os.Stderr, "rqlite is left out: set", rqlited.EnvBinary)
	default:
		return false
	}
	return true
}

// quantile returns one of some durations, in seconds.
func quantile(values []time.Duration, q float64) float64 {
	return slices.Sorted(slices.Values(values))[int(q*float64(len(values)-1))].Seconds()
}
