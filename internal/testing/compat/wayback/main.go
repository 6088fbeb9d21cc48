// Wayback is a program for a test, which builds it with this tree and with earlier releases.
// It takes an engine and an address, and answers each line of its input:
//
//	run       begins to handle events
//	ping      ends the program unless commits would work
//	share     begins to take slots
//	slots     prints how many slots it holds
//	work N    sends what rounds 1 to N send, which takes effect once
//	finish N  ends the workflows of these rounds, and prints all results
//	speak N   calls N jobs, and prints how many have emitted
//	hear N    prints how many entries their streams have
//	forget N  deletes them
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/coordination"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/sqlite"
)

const (
	lease  = 4 * time.Second
	factor = flow.Message[int]("factor")
)

// Release 0.3 has no streams.
var (
	say  = func(context.Context) (words int64, err error) { return 0, nil }
	hear func(ctx context.Context, f *fleet.Fleet, id string) (words int64)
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
	slots := must(must(coordination.New(ctx, eng)).Slots("probe", 4, coordination.SlotsOptions{Lease: lease, Interval: 200 * time.Millisecond}))
	type counter struct{ Sum int }
	add := fleet.OnCall(fleet.Define[counter](f, "counter"), "add", func(_ context.Context, s *fleet.Step[counter], n int) (int, error) {
		s.State.Sum += n
		return s.State.Sum, nil
	})
	product := flow.Define(f, "product", func(r *flow.Run, n int) (int, error) {
		square, err := flow.Do(r, "square", func(context.Context, string) (int, error) { return n * n, nil })
		if err != nil {
			return 0, err
		}
		by, err := flow.Receive(r, factor, time.Hour)
		return square * by, err
	})
	speak := fleet.Job(f, "speak", func(ctx context.Context, _ int) (int64, error) { return say(ctx) })
	fmt.Println("open")

	var held atomic.Int64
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
		case "share":
			go func() {
				log.Fatal(slots.Run(ctx, func(ctx context.Context, _ *coordination.Slot) { held.Add(1); <-ctx.Done(); held.Add(-1) }))
			}()
		case "slots":
			answer = append(answer, held.Load())
		case "work":
			for n := 1; n <= rounds; n++ {
				must(add.Send(ctx, "sum", n, fleet.Once(fmt.Sprint(n))).Await(ctx))
				must(product.Send(ctx, fmt.Sprint("product/", n), n).Await(ctx))
			}
		case "speak", "hear", "forget":
			answer = []int64{0}
			for n := range rounds {
				id := fmt.Sprint("speech/", n)
				switch command {
				case "speak":
					answer[0] += must(speak.Call(ctx, id, 0).Await(ctx))
				case "hear":
					answer[0] += hear(ctx, f, id)
				default:
					must(0, f.Store().Sync().Delete(ctx, must(f.Store().Sync().Load(ctx, id))))
				}
			}
		case "finish":
			answer = append(answer, int64(must(add.Call(ctx, "sum", 0).Await(ctx))))
			for n := 1; n <= rounds; n++ {
				must(flow.Send(ctx, product, fmt.Sprint("product/", n), factor, 10).Await(ctx))
				answer = append(answer, int64(must(flow.Result(ctx, product, fmt.Sprint("product/", n)))))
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
