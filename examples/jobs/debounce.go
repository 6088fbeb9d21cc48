package main

import (
	"context"
	"fmt"
	"time"

	"github.com/quorate/quorate/actor/fleet"
)

// Draft is the latest text of a document.
type Draft struct{ Text string }

// defineDebounce indexes a document once nobody has edited it for a second.
func defineDebounce(f *fleet.Fleet, index func(Draft) error) *fleet.Method[Draft, struct{}] {
	edited := fleet.Debounce(f, "draft", time.Second, func(_ context.Context, last Draft) error {
		return index(last)
	})
	return edited
}

func init() {
	demos["debounce"] = func(ctx context.Context, f *fleet.Fleet, start func()) error {
		texts := []string{"H", "Hel", "Hello"}
		indexed := make(chan Draft, len(texts))
		edited := defineDebounce(f, func(d Draft) error { indexed <- d; return nil })
		start()
		for _, text := range texts {
			if _, err := edited.Send(ctx, "draft/1", Draft{text}).Await(ctx); err != nil {
				return err
			}
		}
		select {
		case d := <-indexed:
			fmt.Println("indexing", d.Text)
			return nil
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
}
