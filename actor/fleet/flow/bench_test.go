package flow_test

import (
	"context"
	"fmt"
	"path/filepath"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/store/sqlite"
)

func nothing(context.Context, string) (int, error) { return 1, nil }

// BenchmarkStep shows how the cost of a step depends on the length of its run.
func BenchmarkStep(b *testing.B) {
	for _, between := range []string{"nothing", "sleep", "receive"} {
		for _, steps := range []int{5, 100, 1000} {
			b.Run(fmt.Sprint(between, "/", steps), func(b *testing.B) { benchmarkSteps(b, between, steps) })
		}
	}
}

func benchmarkSteps(b *testing.B, between string, steps int) {
	ctx := b.Context()
	f, err := fleet.Open(ctx, sqlite.File(filepath.Join(b.TempDir(), "flow.db")))
	if err != nil {
		b.Fatal(err)
	}
	defer f.Close(ctx)
	w := flow.Define(f, "w", func(r *flow.Run, steps int) (done int, err error) {
		for ; done < steps && err == nil; done++ {
			switch _, err = flow.Do(r, "step", nothing); between {
			case "sleep":
				err = flow.Sleep(r, "nap", time.Millisecond)
			case "receive":
				_, err = flow.Expect[int](r, "next").Await()
			}
		}
		return done, err
	})
	go func() { _ = f.Run(ctx) }() // until Close
	run := func(steps int) {
		id := fleet.NewID()
		call := w.Call(ctx, id, steps)
		for i := 0; between == "receive" && i < steps; i++ {
			flow.Send(ctx, w, id, "next", i)
		}
		if done, err := call.Await(ctx); done != steps {
			b.Fatal(done, err)
		}
	}
	run(1)
	for b.Loop() {
		run(steps)
	}
	b.ReportMetric(float64(b.Elapsed().Microseconds())/float64(b.N*steps), "µs/step")
}

// BenchmarkParallelSteps shows what a step costs among others of its run.
func BenchmarkParallelSteps(b *testing.B) {
	const steps = 100
	ctx := b.Context()
	f, err := fleet.Open(ctx, sqlite.File(filepath.Join(b.TempDir(), "flow.db")))
	if err != nil {
		b.Fatal(err)
	}
	defer f.Close(ctx)
	w := flow.Define(f, "w", func(r *flow.Run, steps int) ([]int, error) {
		var futures []*flow.Future[int]
		for range steps {
			futures = append(futures, flow.Go(r, "step", nothing))
		}
		return flow.All(futures...)
	}, flow.WithVersion(1))
	go func() { _ = f.Run(ctx) }() // until Close
	run := func() {
		if results, err := w.Call(ctx, fleet.NewID(), steps).Await(ctx); len(results) != steps {
			b.Fatal(len(results), err)
		}
	}
	run()
	for b.Loop() {
		run()
	}
	b.ReportMetric(float64(b.Elapsed().Microseconds())/float64(b.N*steps), "µs/step")
}
