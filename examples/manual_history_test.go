//go:build extra

package examples

import (
	"context"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
)

func TestManualMendsAnEarlierJob(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx, failure := t.Context(), fleet.Permanent(errDown)
		mail := fleet.Job(f.Fleet, "mail", func(_ context.Context, text string) (string, error) {
			if text == "invoice" {
				return text, failure
			}
			return text, nil
		}, fleet.WithoutParking())
		for _, text := range []string{"invoice", "receipt"} {
			_, err := mail.Send(ctx, "mail/ann", text).Await(ctx)
			must(t, err)
		}
		f.Wait()

		failure = nil
		jobs, err := mail.History(ctx, "mail/ann") // the receipt is done, and the invoice before it has failed
		must(t, err)
		err = f.MendJob(ctx, "mail/ann", jobs[1].Key)
		must(t, err)
		f.Advance(time.Second)
		if sent, _, err := mail.Load(ctx, "mail/ann"); sent != "invoice" {
			t.Errorf("the last mail is %q: %v", sent, err)
		}
	})
}
