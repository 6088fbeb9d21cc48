package fleethttp_test

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleethttp"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store/engine"
)

func TestRequestThatCameTooEarlyMayBeRepeated(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		f := harness.Open(t, eng)
		bid := flow.Question[int, int](f, "auction", "bid")
		auction := flow.Define(f, "auction", func(r *flow.Run, _ int) (int, error) {
			_, _ = flow.Do(r, "open", func(ctx context.Context, _ string) (bool, error) {
				if fleet.Current(ctx).Attempt == 1 {
					return false, errors.New("not now")
				}
				return true, nil
			})
			return flow.Answer(r, bid, time.Hour, func(n int) (int, error) { return 2 * n, nil })
		})
		harness.Run(t, f)
		h := fleethttp.New(fleethttp.Config{Authorize: allowAll}, fleethttp.Call("/bids", "auction/1", bid))
		if w := serveJSON(h, "POST /bids", "Idempotency-Key:k", "4"); !strings.Contains(w.Body.String(), "too_early") {
			t.Fatalf("before the start: %d %s", w.Code, w.Body)
		}
		_, err := auction.Send(t.Context(), "auction/1", 0).Await(t.Context())
		harness.Must(t, err)
		if w := serveJSON(h, "POST /bids", "Idempotency-Key:k", "4"); w.Code != http.StatusOK || strings.TrimSpace(w.Body.String()) != "8" {
			t.Fatalf("during a step that fails once: %d %s", w.Code, w.Body)
		}
	})
}
