package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/bench/internal/trouble"
	"github.com/quorate/quorate/client/rqlited"
	"github.com/quorate/quorate/internal/testing/pgcluster"
)

func main() {
	trouble.Serve(work)
	os.Exit(command(os.Args[1:], os.Stdout, os.Stderr))
}

// config is what the flags of this program say.
type config struct {
	engine, postgres   string
	processes, senders int
	lease, patience    time.Duration
	deployment         trouble.Deployment
	handlers           []string // kinds of unruly ones
	upgradeFrom        string
	weather            []trouble.Weather
}

// ownServers reports whether the run starts PostgreSQL itself.
func (c *config) ownServers() bool { return c.deployment != trouble.Deployment{} }

func (c *config) setHandlers(list string) error {
	c.handlers = nil
	if list == "none" {
		return nil
	}
	for kind := range strings.SplitSeq(list, ",") {
		if kind = strings.TrimSpace(kind); !slices.Contains(unrulyKinds, kind) {
			return fmt.Errorf("want none, or some of %s", strings.Join(unrulyKinds, ","))
		}
		c.handlers = append(c.handlers, kind)
	}
	return nil
}

func (c *config) setWeather(list string) (err error) {
	c.weather, err = trouble.ParseWeather(list)
	return err
}

// planWeather adds the servers that the weather needs.
func (c *config) planWeather(fs *flag.FlagSet) error {
	namesEngine := false
	fs.Visit(func(f *flag.Flag) { namesEngine = namesEngine || f.Name == "engine" })
	hasOldPrimary := slices.Contains(c.weather, trouble.OldPrimary)
	switch {
	case len(c.weather) == 0:
		return nil
	case namesEngine && c.engine == "sqlite" && slices.Equal(c.weather, []trouble.Weather{trouble.Full}):
		return nil
	case c.deployment.Failover, c.deployment.Bouncer && hasOldPrimary:
		return errors.New("-weather does not go with -failover, nor its oldprimary with -pgbouncer")
	case !pgcluster.CanSilence:
		return errors.New("-weather needs Linux")
	}
	c.deployment.Relay, c.deployment.Spare = true, hasOldPrimary
	return nil
}

// check refuses flags that contradict each other.
func (c *config) check(fs *flag.FlagSet) (err error) {
	if c.upgradeFrom != "" && c.processes < 2 {
		return errors.New("-upgrade-from needs at least 2 processes")
	}
	fs.Visit(func(f *flag.Flag) {
		if c.ownServers() && (f.Name == "postgres" || f.Name == "engine" && c.engine != "postgres") {
			err = fmt.Errorf("-pgbouncer, -failover and -weather start their own PostgreSQL: leave out -%s", f.Name)
		}
	})
	return err
}

func command(args []string, stdout, stderr io.Writer) int {
	cfg := config{handlers: unrulyKinds}
	engine := "sqlite"
	if _, real := rqlited.Find(); real {
		engine = "rqlite"
	}
	fs := flag.NewFlagSet("chaosfleet", flag.ContinueOnError)
	fs.StringVar(&cfg.engine, "engine", engine, "sqlite, rqlite or postgres")
	fs.StringVar(&cfg.postgres, "postgres", "", "URL of an empty PostgreSQL database (default $QUORATE_POSTGRES_URL)")
	cfg.postgres = os.Getenv("QUORATE_POSTGRES_URL") // not the flag's default, which the usage would print with its password
	fs.IntVar(&cfg.processes, "processes", 3, "processes that handle events; one more only sends")
	fs.IntVar(&cfg.senders, "senders", 4, "goroutines that send, in each process")
	fs.DurationVar(&cfg.lease, "lease", 0, "lease of the executions (default 1s on SQLite, else 3s)")
	fs.DurationVar(&cfg.patience, "patience", time.Minute, "how long nothing may move in the end, while events wait")
	fs.BoolVar(&cfg.deployment.Bouncer, "pgbouncer", false, "start PostgreSQL behind PgBouncer, and cut the link between them")
	fs.BoolVar(&cfg.deployment.Failover, "failover", false, "start PostgreSQL with a synchronous standby, and fail over repeatedly")
	fs.Func("weather", "`kinds` of faults of links, disks and primaries: some of torn,dropped,full,oldprimary", cfg.setWeather)
	fs.Func("handlers", "`kinds` of handlers that misbehave, or none (default long,hanging,killing)", cfg.setHandlers)
	fs.StringVar(&cfg.upgradeFrom, "upgrade-from", "", "`path` of an older build of this program, whose workers are replaced one by one")
	return trouble.Command(fs, args, stdout, stderr, func(ctx context.Context, s trouble.Settings) (*trouble.Report, error) {
		if err := cfg.planWeather(fs); err != nil {
			return nil, err
		}
		if err := cfg.check(fs); err != nil {
			return nil, err
		}
		return execute(ctx, s, cfg)
	})
}
