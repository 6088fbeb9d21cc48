// First runs one job, and prints its result.
//
//	go run ./examples/first
//
// README.md shows this program. For a cluster or a server, give fleet.Open a client.Cluster or
// a postgres.Server; nothing else changes.
package main

import (
	"context"
	"errors"
	"fmt"
	"log"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store/sqlite"
)

func main() {
	ctx := context.Background()
	f, err := fleet.Open(ctx, sqlite.File("fleet.db"))
	if err != nil {
		log.Fatal(err)
	}
	defer f.Close(ctx)

	working, stop := context.WithCancel(ctx)
	defer stop()
	welcome := fleet.Job(f, "welcome", func(ctx context.Context, user string) (struct{}, error) {
		fmt.Println("sent a mail to", user) // after an error or a crash, it would run again
		stop()                              // one job is enough here; a service would go on
		return struct{}{}, nil
	})

	// When Await returns, the job is stored.
	if _, err := welcome.Enqueue(ctx, "ann").Await(ctx); err != nil {
		log.Fatal(err)
	}

	// Run does the work. Any number of processes may call it.
	if err := f.Run(working); !errors.Is(err, context.Canceled) {
		log.Fatal(err)
	}
}
