//go:build extra

package main

import (
	"context"
	"slices"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet/fleettest"
)

func TestLongJob(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var pages []int
		export := defineLongJob(f.Fleet, func(ctx context.Context, page int) error {
			if pages = append(pages, page); len(pages) == 4 {
				<-ctx.Done() // it hangs once
			}
			time.Sleep(4 * time.Second)
			return ctx.Err()
		})
		f.Wait()
		if n, err := export.Call(t.Context(), "x", 5).Await(t.Context()); err != nil || n != 5 || !slices.Equal(pages, []int{0, 1, 2, 3, 3, 4}) {
			t.Errorf("%d pages by the calls %v: %v", n, pages, err)
		}
	})
}
