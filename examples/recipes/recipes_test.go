//go:build extra

package recipes

import (
	"bytes"
	"context"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"testing"
	"time"

	"go.uber.org/goleak"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/store"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func TestBatchesAreFullOrLate(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var sizes []int
		var got, want []string
		add := DefineBatches(f.Fleet, fleet.Job(f.Fleet, "index", func(_ context.Context, b Batch) (struct{}, error) {
			sizes = append(sizes, len(b.Items))
			got = append(got, b.Items...)
			return struct{}{}, nil
		}))
		for i := range 230 {
			want = append(want, fmt.Sprint(i))
			_, err := add.Send(t.Context(), "products", want[i]).Await(t.Context())
			must(t, err)
		}
		f.Advance(10 * time.Second)
		if !slices.Equal(sizes, []int{100, 100, 30}) || !slices.Equal(got, want) {
			t.Errorf("the batches have %v items: %v", sizes, got)
		}
	})
}

func TestAJobThatWaitsOutlastsTheRotationOfItsKey(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		const iban = "DE02120300000000202051"
		byName := map[string][]byte{"2025": bytes.Repeat([]byte{1}, 32), "2026": bytes.Repeat([]byte{2}, 32)}
		before, after := Keys{Current: "2025", ByName: byName}, Keys{Current: "2026", ByName: byName}
		var paid []string
		payouts := DefinePayouts(f.Fleet, after, func(iban string, _ int) error {
			paid = append(paid, iban)
			return nil
		})
		for _, keys := range []Keys{before, after} {
			sealed, err := keys.Seal(iban)
			must(t, err)
			_, err = payouts.Send(t.Context(), "payout/1", Payout{Cents: 500, IBAN: sealed}).Await(t.Context())
			must(t, err)
		}
		f.Wait()
		info, err := payouts.Info(t.Context(), "payout/1")
		must(t, err)
		if !slices.Equal(paid, []string{iban, iban}) || !strings.Contains(string(info.Input), "2026") || strings.Contains(string(info.Input), iban) {
			t.Errorf("%v were paid, and the stored input is %s", paid, info.Input)
		}
	})
}

func TestOnlyARunThatIsLateIsCancelled(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		order := flow.Define(f.Fleet, "order", func(r *flow.Run, cents int) (string, error) {
			return "shipped", flow.Sleep(r, "pack", time.Duration(cents)*time.Minute)
		}, flow.WithVersion(1))
		deadline := time.Now().Add(time.Hour)
		must(t, StartWithDeadline(t.Context(), f.Fleet, order, "quick", 10, deadline))
		must(t, StartWithDeadline(t.Context(), f.Fleet, order, "slow", 100, deadline))
		f.Advance(2 * time.Hour)
		quick, slow := f.Execution("order:quick").Status, f.Execution("order:slow").Status
		if quick != store.StatusDone || slow != store.StatusCancelled {
			t.Errorf("the quick order is %s, and the slow one %s", quick, slow)
		}
	})
}

func TestWorkWaitsForTheHostsThatDefineIt(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx := t.Context()
		uploads := DefineUploads(f.Fleet)
		f.Wait()
		upload := uploads.Call(ctx, "upload/1", "cat.mov")
		time.Sleep(time.Minute)
		if status := f.Execution("upload/1").Status; status != store.StatusRunning {
			t.Fatalf("without a GPU the upload is %s", status)
		}

		gpuHost, err := fleet.New(f.Store(), fleet.WithLogger(slog.New(slog.DiscardHandler)))
		must(t, err)
		defer gpuHost.Close(ctx)
		DefineTranscoder(gpuHost, func(_ context.Context, video string) (string, error) { return video + ".mp4", nil })
		go gpuHost.Run(ctx)
		if result, err := upload.Await(ctx); result != "cat.mov.mp4" {
			t.Errorf("the upload returns %q, %v", result, err)
		}
	})
}
