// Command nodes measures what a fleet costs three real nodes of rqlite, and how soon it finds the job of another
// process. It prints a line for each row: its name, a tab and a figure. against.sh compares these with a commit's.
//
// It needs Linux, and rqlited on PATH or in RQLITED. Each row has a cluster of its own, with default flags. What it calls a
// process is a fleet with a store and connections of its own.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"regexp"
	"syscall"
	"time"

	"github.com/quorate/quorate/bench/internal/database"
	"github.com/quorate/quorate/client/rqlited"
)

type row struct {
	name    string
	rtt     time.Duration
	measure func(context.Context, *cluster) (float64, error)
}

const far = 20 * time.Millisecond

var rows = []row{
	{"lone job: nodes' CPU, ms", 0, load{job, 1, 400}.cost},
	{"workflow of five steps, 16 callers: nodes' CPU, ms", 0, load{workflow, 16, 800}.cost},
	{"seldom job of another process: p50 until it begins, ms", 0, pickup},
	{"idle fleet of 1 process: nodes' CPU, ms/s", 0, idle(1)},
	{"idle fleet of 8 processes: nodes' CPU, ms/s", 0, idle(8)},
	{"chain of 250 commits: requests", 0, chain},
	{"at 20 ms, 64 callers: jobs/s", far, load{job, 64, 2500}.rate},
	{"at 20 ms, 64 callers: workflows/s", far, load{workflow, 64, 1000}.rate},
}

func main() {
	only := flag.String("only", "", "measure only the rows whose names match this `regexp`")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := run(ctx, *only)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "nodes:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, only string) error {
	pattern, err := regexp.Compile(only)
	if err != nil {
		return fmt.Errorf("-only: %w", err)
	}
	if _, found := rqlited.Find(); !found {
		return errors.New("there is no rqlited on PATH, or in " + rqlited.EnvBinary)
	}
	measured := 0
	for _, r := range rows {
		if !pattern.MatchString(r.name) {
			continue
		}
		figure, err := r.run(ctx, database.Options{Engine: "rqlite", RTT: r.rtt})
		if err != nil {
			return fmt.Errorf("%s: %w", r.name, err)
		}
		fmt.Printf("%s\t%.2f\n", r.name, figure)
		measured++
	}
	if measured == 0 {
		return errors.New("-only leaves no row")
	}
	return nil
}

func (r row) run(ctx context.Context, o database.Options) (figure float64, err error) {
	ctx, cancel := context.WithTimeout(ctx, 5*time.Minute)
	defer cancel()
	db, err := database.Create(ctx, o)
	if err != nil {
		return 0, err
	}
	c := &cluster{Database: db}
	defer func() { err = errors.Join(err, c.close(context.WithoutCancel(ctx))) }()
	return r.measure(ctx, c)
}
