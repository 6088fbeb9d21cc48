//go:build extra

package mending_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/store"
)

func TestMendJobRefusesAnIDThatAnotherDefinitionHasTaken(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		work := func(_ context.Context, fails bool) (int, error) {
			if fails {
				return 0, fleet.Permanent(errDown)
			}
			return 1, nil
		}
		mail := fleet.Job(f.Fleet, "mail", work, fleet.WithoutParking(), fleet.WithRetention(time.Second, 0))
		thumb := fleet.Job(f.Fleet, "thumb", work)
		send := func(job *fleet.Method[bool, int], fails bool) {
			if _, err := job.Send(t.Context(), "a", fails).Await(t.Context()); err != nil {
				t.Fatal(err)
			}
			f.Wait()
		}
		send(mail, true)
		send(mail, false)
		time.Sleep(5 * time.Minute) // Retention frees the id, and leaves the failed job.
		send(thumb, false)

		kept, err := mail.History(t.Context(), "a")
		if err != nil || len(kept) != 1 {
			t.Fatalf("the history is %+v: %v", kept, err)
		}
		if err := f.MendJob(t.Context(), "a", kept[0].Key); !errors.Is(err, store.ErrConflict) {
			t.Errorf("the mend returns %v", err)
		}
	})
}
