package actor

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/store"
)

// The queues of a store close one after the other, and share one period of waiting.
func TestCloseWaitsOnce(t *testing.T) {
	for name, c := range map[string]struct{ endsAfter, takes time.Duration }{
		"ended before the call": {0, 10 * time.Second},
		"ends during the call":  {time.Second, time.Second},
	} {
		t.Run(name, func(t *testing.T) {
			faketime.Test(t, func(t *testing.T) {
				f, _ := held(t)
				s := newStore(t, f)
				saved := s.Save(t.Context(), execution("a"))
				s.Update(t.Context(), "b", func(*store.Commit) error { return nil })
				synctest.Wait()
				ctx, cancel := context.WithCancel(t.Context())
				defer cancel()
				if c.endsAfter == 0 {
					cancel()
				}
				time.AfterFunc(c.endsAfter, cancel)
				began := time.Now()
				checkErr(t, s.Close(ctx), context.Canceled)
				if took := time.Since(began); took != c.takes {
					t.Errorf("Close took %v, want %v", took, c.takes)
				}
				wantErr(t, saved, store.ErrOutcomeUnknown)
			})
		})
	}
}
