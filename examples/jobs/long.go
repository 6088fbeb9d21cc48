package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/quorate/quorate/actor/fleet"
)

// defineLongJob exports pages for as long as that takes. The timeout applies to each page, and a new
// attempt goes on where the last one stopped.
func defineLongJob(f *fleet.Fleet, exportPage func(ctx context.Context, page int) error) *fleet.Method[int, int] {
	return fleet.Job(f, "export", func(ctx context.Context, pages int) (int, error) {
		done, _, err := fleet.Recall[int](ctx, "pages")
		for ; err == nil && done < pages; done++ {
			if err := exportPage(ctx, done); err != nil {
				return 0, err
			}
			err = fleet.Progress(ctx, "pages", done+1)
		}
		return done, err
	}, fleet.WithTimeout(10*time.Second))
}

func init() {
	demos["long"] = func(ctx context.Context, f *fleet.Fleet, start func()) error {
		calls := 0
		export := defineLongJob(f, func(_ context.Context, page int) error {
			calls++
			if calls == 4 {
				fmt.Println("page", page, "fails")
				return errors.New("connection reset")
			}
			fmt.Println("page", page)
			return nil
		})
		start()
		_, err := export.Call(ctx, "export/1", 6).Await(ctx)
		return err
	}
}
