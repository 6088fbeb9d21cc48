// Wayback is a program for a test, which builds it with this tree and with the newest release.
// It takes an engine and an address, and answers each line of its input:
//
//	run       begins to handle events
//	ping      ends the program unless commits would work
//	work N    sends what rounds 1 to N send, which takes effect once
//	end N     ends the workflow of round N
//	finish N  ends the workflows of these rounds, and prints all results
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/sqlite"
)

const (
	lease  = 4 * time.Second
	factor = flow.Message[int]("factor")
)

func main() {
	ctx := context.Background()
	source := map[string]engine.Source{
		"sqlite": sqlite.File(os.Args[2]), "rqlite": client.Cluster([]string{os.Args[2]}), "postgres": postgres.Server(os.Args[2]),
	}[os.Args[1]]
	f, err := fleet.Open(ctx, source, fleet.WithLease(lease))
	if err != nil {
		fmt.Println(err)
		return
	}
	eng := f.Store().Sync().Engine()
	if err := store.Migrate(ctx, eng); err != nil {
		fmt.Println(err)
		return
	}
	type counter struct{ Sum int }
	add := fleet.OnCall(fleet.Define[counter](f, "counter"), "add", func(_ context.Context, s *fleet.Step[counter], n int) (int, error) {
		s.State.Sum += n
		return s.State.Sum, nil
	})
	multiply := func(r *flow.Run, n int) (int, error) {
		square, err := flow.Do(r, "square", func(context.Context, string) (int, error) { return n * n, nil })
		if err != nil {
			return 0, err
		}
		by, err := flow.Receive(r, factor, time.Hour)
		return square * by, err
	}
	// The runs of odd rounds have a version.
	products := []*fleet.Method[int, int]{flow.Define(f, "product", multiply), flow.Define(f, "versioned", multiply, flow.WithVersion(1))}
	end := func(round int) int64 {
		product, id := products[round%2], fmt.Sprint("product/", round)
		must(flow.Send(ctx, product, id, factor, 10, fleet.Once("factor")).Await(ctx))
		return int64(must(flow.Result(ctx, product, id)))
	}
	fmt.Println("open")

	for {
		var command string
		var rounds int
		if n, _ := fmt.Scanln(&command, &rounds); n == 0 {
			return
		}
		var answer []int64
		switch command {
		case "run":
			go func() { log.Fatal(f.Run(ctx)) }()
		case "ping":
			must(0, f.Store().Sync().Ping(ctx))
		case "work":
			for n := 1; n <= rounds; n++ {
				must(add.Send(ctx, "sum", n, fleet.Once(fmt.Sprint(n))).Await(ctx))
				must(products[n%2].Send(ctx, fmt.Sprint("product/", n), n).Await(ctx))
			}
		case "end":
			answer = append(answer, end(rounds))
		case "finish":
			answer = append(answer, int64(must(add.Call(ctx, "sum", 0).Await(ctx))))
			for n := 1; n <= rounds; n++ {
				answer = append(answer, end(n))
			}
		}
		fmt.Println(answer)
	}
}

func must[T any](v T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return v
}
