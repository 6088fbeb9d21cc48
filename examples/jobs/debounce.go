package main

import (
	"context"
	"fmt"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store"
)

// Draft is the latest text of a document.
type Draft struct{ Text string }

// defineDebounce indexes a document once nobody has edited it for a second.
func defineDebounce(f *fleet.Fleet, index func(Draft) error) *fleet.Definition[Draft] {
	drafts := fleet.Define[Draft](f, "draft", fleet.WithReuse())
	fleet.On(drafts, "edited", func(_ context.Context, s *fleet.Step[Draft], latest Draft) error {
		s.State = latest
		s.After("quiet", time.Second)
		return nil
	})
	fleet.OnTimer(drafts, "quiet", func(_ context.Context, s *fleet.Step[Draft]) error {
		s.Finish("indexed")
		return index(s.State)
	})
	return drafts
}

func init() {
	demos["debounce"] = func(ctx context.Context, f *fleet.Fleet, start func()) error {
		drafts := defineDebounce(f, func(d Draft) error { fmt.Println("indexing", d.Text); return nil })
		start()
		for _, text := range []string{"H", "Hel", "Hello"} {
			if _, err := f.Send(ctx, "draft", "draft/1", "edited", Draft{text}).Await(ctx); err != nil {
				return err
			}
		}
		_, _, err := drafts.Wait(ctx, "draft/1", func(_ Draft, x *store.Execution) bool { return x.Status.Finished() })
		return err
	}
}
