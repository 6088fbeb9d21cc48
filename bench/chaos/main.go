package main

import (
	"context"
	"errors"
	"flag"
	"io"
	"os"
	"time"

	"github.com/quorate/quorate/bench/internal/trouble"
	"github.com/quorate/quorate/client/rqlited"
	"github.com/quorate/quorate/client/rqlitetest"
)

func main() { os.Exit(command(os.Args[1:], os.Stdout, os.Stderr)) }

func command(args []string, stdout, stderr io.Writer) int {
	cfg := config{limit: 30 * time.Second, slack: 5 * time.Second, impatient: 0.02}
	fs := flag.NewFlagSet("chaos", flag.ContinueOnError)
	fs.IntVar(&cfg.callers, "callers", 64, "callers at work at the same time")
	fs.IntVar(&cfg.processes, "processes", 4, "independent clients they are spread over")
	simulate := fs.Bool("simulate", false, "use simulated nodes even if there is an rqlited")
	return trouble.Command(fs, args, stdout, stderr, func(ctx context.Context, s trouble.Settings) (report *trouble.Report, err error) {
		cfg.Settings = s
		_, hasBinary := rqlited.Find()
		isReal := hasBinary && !*simulate
		if s.NodeRTT > 0 {
			if !isReal {
				return nil, trouble.ErrNoNodes
			}
			cfg.idlers = 8
		}
		var cl cluster
		if isReal {
			cfg.faultEvery = 5 * time.Second
			cl, err = startActual(ctx, s.NodeRTT)
		} else {
			cfg.faultEvery = time.Second
			cl, err = newSimulated(s.Seed, rqlitetest.Latency(2*time.Millisecond, 500*time.Microsecond))
		}
		if err != nil {
			return nil, err
		}
		defer func() { err = errors.Join(err, cl.close()) }()
		return execute(ctx, cl, cfg)
	})
}
