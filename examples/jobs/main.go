// Jobs shows common jobs, one in each file.
//
//	go run ./examples/jobs        # lists them
//	go run ./examples/jobs NAME   # runs one on a temporary SQLite file
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"maps"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store/sqlite"
)

// demo defines a job on f, calls start to run the fleet, and shows the job at work.
type demo func(ctx context.Context, f *fleet.Fleet, start func()) error

// demos is filled by each job's file.
var demos = make(map[string]demo)

// databasePath is the key of the SQLite file's path in a demo's context.
type databasePath struct{}

func main() {
	if len(os.Args) != 2 || demos[os.Args[1]] == nil {
		fmt.Fprintln(os.Stderr, "usage: jobs", strings.Join(slices.Sorted(maps.Keys(demos)), "|"))
		os.Exit(2)
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	err := run(ctx, demos[os.Args[1]])
	stop()
	if err != nil {
		log.Fatal(err)
	}
}

func run(ctx context.Context, show demo) error {
	dir, err := os.MkdirTemp("", "quorate-jobs")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	path := filepath.Join(dir, "jobs.db")
	ctx = context.WithValue(ctx, databasePath{}, path)
	f, err := fleet.Open(ctx, sqlite.File(path))
	if err != nil {
		return err
	}
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	err = show(ctx, f, func() { go func() { stop(f.Run(ctx)) }() })
	return errors.Join(err, f.Close(ctx))
}
