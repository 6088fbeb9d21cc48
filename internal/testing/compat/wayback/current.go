package main

import (
	"context"

	"github.com/quorate/quorate/actor/fleet"
)

// This file is left out of an earlier release's build.

func init() {
	say = func(ctx context.Context) (int64, error) { return 1, fleet.Emit(ctx, "word") }
	hear = func(ctx context.Context, f *fleet.Fleet, id string) (words int64) {
		for entry, err := range fleet.Follow[string](ctx, f, id, "") {
			if must(entry, err).Data == "word" {
				words++
			}
		}
		return words
	}
}
