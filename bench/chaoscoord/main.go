package main

import (
	"context"
	"flag"
	"io"
	"os"
	"time"

	"github.com/quorate/quorate/bench/internal/trouble"
	"github.com/quorate/quorate/client/rqlited"
)

func main() {
	trouble.Serve(work)
	os.Exit(command(os.Args[1:], os.Stdout, os.Stderr))
}

// config is what the flags of this program say.
type config struct {
	processes, locks int
	lease            time.Duration
	noClock          bool
	sqlite, postgres bool
}

func command(args []string, stdout, stderr io.Writer) int {
	var cfg config
	fs := flag.NewFlagSet("chaoscoord", flag.ContinueOnError)
	fs.IntVar(&cfg.processes, "processes", 4, "processes that fight")
	fs.IntVar(&cfg.locks, "locks", 3, "locks that they fight for")
	fs.DurationVar(&cfg.lease, "lease", 0, "lease of the locks and of the leadership (default 1s on SQLite, otherwise 3s)")
	fs.BoolVar(&cfg.noClock, "no-shared-clock", false, "judge leases without a shared clock")
	fs.BoolVar(&cfg.sqlite, "sqlite", false, "use SQLite even if there is an rqlited")
	fs.BoolVar(&cfg.postgres, "postgres", false, "use a PostgreSQL server, which the run starts")
	return trouble.Command(fs, args, stdout, stderr, func(ctx context.Context, s trouble.Settings) (*trouble.Report, error) {
		_, real := rqlited.Find()
		engine := "sqlite"
		switch {
		case cfg.postgres:
			engine = "postgres"
		case real && !cfg.sqlite:
			engine = "rqlite"
		}
		return execute(ctx, s, cfg, engine)
	})
}
