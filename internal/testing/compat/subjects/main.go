// Subjects is a worker or a sender in the test of fleet.For across processes. It runs until its standard input ends.
//
//	subjects ENGINE ADDRESS LOG [SEED]
//
// With a seed it is a sender. All processes append their lines to the same log, which puts those into one order.
package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/sqlite"
)

var (
	log *os.File
	// send is nil in the build of an earlier release.
	send func(running context.Context, source engine.Source, seed string)
)

func main() {
	source := map[string]engine.Source{
		"sqlite": sqlite.File(os.Args[2]), "rqlite": client.Cluster([]string{os.Args[2]}), "postgres": postgres.Server(os.Args[2]),
	}[os.Args[1]]
	log = must(os.OpenFile(os.Args[3], os.O_WRONLY|os.O_APPEND, 0))
	running, stop := context.WithCancel(context.Background())
	go func() {
		defer stop()
		must(io.Copy(io.Discard, os.Stdin))
	}()
	if len(os.Args) > 4 {
		send(running, source, os.Args[4])
		return
	}
	f := must(fleet.Open(running, source, fleet.WithLease(4*time.Second)))
	fleet.Job(f, "job", work)
	fleet.Job(f, "replaced", work)
	flow.Define(f, "run", func(r *flow.Run, ticket string) (bool, error) {
		return flow.Do(r, "work", func(ctx context.Context, _ string) (bool, error) { return work(ctx, ticket) })
	}, fleet.WithReuse())
	fmt.Fprintln(os.Stderr, f.Run(running))
}

// work handles a ticket, which identifies one enqueue.
func work(ctx context.Context, ticket string) (bool, error) {
	id := fleet.Current(ctx).ID
	note("begin", id, ticket)
	defer note("end", id, ticket)
	time.Sleep(20 * time.Millisecond)
	return true, fleet.Exec(ctx, "INSERT INTO done(ticket) VALUES($1)", ticket)
}

func note(what, id, ticket string) { must(fmt.Fprintln(log, os.Getpid(), what, id, ticket)) }

func must[T any](v T, err error) T {
	check(err)
	return v
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}
