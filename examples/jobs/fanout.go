package main

import (
	"context"
	"fmt"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store"
)

type number struct{ N int }

// defineFanOut adds up the squares below N, with one child for each.
func defineFanOut(f *fleet.Fleet) *fleet.Definition[number] {
	sums := fleet.Define[number](f, "sum")
	fleet.On(sums, fleet.Start, func(_ context.Context, s *fleet.Step[number], below number) error {
		for n := range max(1, below.N) {
			s.Spawn("square", number{n})
		}
		return nil
	})
	fleet.Job(f, "square", func(_ context.Context, in number) (number, error) {
		return number{in.N * in.N}, nil
	})
	fleet.OnChild(sums, "square", func(_ context.Context, s *fleet.Step[number], c fleet.Child) error {
		var square number
		err := c.Result.Decode(&square)
		s.State.N += square.N
		if s.Running() == 0 {
			s.Finish("done")
		}
		return err
	})
	return sums
}

func init() {
	demos["fan-out"] = func(ctx context.Context, f *fleet.Fleet, start func()) error {
		sums := defineFanOut(f)
		start()
		if _, err := f.Send(ctx, "sum", "sum/1", fleet.Start, number{1000}).Await(ctx); err != nil {
			return err
		}
		sum, _, err := sums.Wait(ctx, "sum/1", func(_ number, x *store.Execution) bool { return x.Status.Finished() })
		if err == nil {
			fmt.Println("the results of 1,000 children add up to", sum.N)
		}
		return err
	}
}
