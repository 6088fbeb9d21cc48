package examples

import (
	"context"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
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

func TestManualChildWithoutParking(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, test *fleettest.Fleet) {
		f, ctx := test.Fleet, t.Context()
		toMP4 := func(context.Context, string) (string, error) { return "", fleet.Permanent(errDown) }
		encode := fleet.Job(f, "encode", toMP4, fleet.WithoutParking())
		uploads := flow.Define(f, "upload", func(r *flow.Run, name string) (string, error) {
			return flow.Spawn(r, "encode", encode, name).Await() // gets the error if the job fails for good
		}, flow.WithVersion(1))
		_, err := uploads.Send(ctx, "upload/1", "cat").Await(ctx)
		must(t, err)
		test.Wait()
		if x := test.Execution("upload/1"); !x.Status.Finished() || x.Error == "" {
			t.Errorf("the upload is %s with the error %q", x.Status, x.Error)
		}
	})
}
