//go:build extra

package cli

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// A new worker finds the wake event of a retry before its scan of the backlog has reached the event in backoff.
func TestEachRetryRunsAfterARestartWithABacklog(t *testing.T) {
	testkit.LongOnly(t)
	for _, hasIndex := range []bool{true, false} {
		t.Run(fmt.Sprint("index=", hasIndex), func(t *testing.T) {
			harness.Untroubled(t, func(t *testing.T, eng engine.Engine) { retryBehindBacklog(t, eng, hasIndex) })
		})
	}
}

func retryBehindBacklog(t *testing.T, eng engine.Engine, hasIndex bool) {
	const backlog = 2100 // over two pages
	var isMended atomic.Bool
	var ran harness.Lines
	work := func(_ context.Context, id string) error {
		if !isMended.Load() {
			return harness.ErrOutage
		}
		if id != "" {
			ran.Add(id)
		}
		return nil
	}
	type method = *fleet.Method[string, struct{}]
	define := func(f *fleet.Fleet) map[string]method {
		slowly := fleet.WithRetryPause(24 * time.Hour)
		mail := harness.PlainJob(f, "mail", work, slowly)
		order := flow.Define(f, "order", func(r *flow.Run, id string) (struct{}, error) {
			return flow.Do(r, "charge", func(ctx context.Context, _ string) (struct{}, error) { return struct{}{}, work(ctx, id) })
		}, slowly)
		return map[string]method{"plain": mail, "scheduled": mail, "step": order, "debounce": fleet.Debounce(f, "index", time.Second, work, slowly)}
	}
	flood := func(m method) {
		var sent []*actor.DoneFuture
		for i := range backlog {
			sent = append(sent, m.Send(t.Context(), fmt.Sprintf("filler/%p/%d", m, i), ""))
		}
		_, err := actor.AwaitAll(t.Context(), sent...)
		harness.Must(t, err)
	}
	first := harness.Open(t, eng)
	methods := define(first)
	flood(methods["plain"]) // These fail too, and stay in front of the retried jobs.

	retries := map[string]func(id string, seq int64) operation{
		"jobs":   func(id string, _ int64) operation { return onJobs("retry", id, "retrying") },
		"mend":   func(id string, _ int64) operation { return onExecution(fleet.ActionMend, id) },
		"resume": func(id string, _ int64) operation { return onExecution(fleet.ActionResume, id) },
		"replay": func(_ string, seq int64) operation { return onEvent("replay", seq) },
	}
	var ids []string
	for subject, m := range methods {
		for retry := range retries {
			if subject == "debounce" && retry == "jobs" || subject == "step" && retry == "replay" {
				continue // The first is not a job, and the second is not an event.
			}
			for _, tool := range []string{"Go", "CLI", "web"} {
				id := subject + "/" + retry + "/" + tool
				var opts []fleet.SendOption
				if subject == "scheduled" {
					opts = append(opts, fleet.At(time.Now().Add(time.Second)))
				}
				harness.Send(t, t.Context(), m, id, id, opts...)
				ids = append(ids, id)
			}
		}
	}
	stop := harness.Run(t, first)
	time.Sleep(10 * time.Second)
	stop()
	flood(methods["debounce"])

	for _, id := range ids {
		waiting, err := first.Store().Sync().Waiting(t.Context(), id, "mail")
		harness.Must(t, err)
		parts := strings.Split(id, "/")
		report := retries[parts[1]](id, waiting[0].Seq).ways()[parts[2]](t, eng)(t.Context())
		if n, err := report(); n != 1 || err != nil {
			t.Fatalf("%s: %d were retried: %v", id, n, err)
		}
	}
	if !hasIndex {
		harness.Must(t, eng.Define(t.Context(), []string{"DROP INDEX quorate_inbox_tried"}))
	}
	isMended.Store(true)
	second := harness.Open(t, eng)
	define(second)
	harness.Run(t, second)
	time.Sleep(30 * time.Second)
	got := ran.All()
	missing := slices.DeleteFunc(slices.Clone(ids), func(id string) bool { return slices.Contains(got, id) })
	if len(missing) > 0 || len(got) != len(ids) {
		t.Errorf("%d retries have led to %d runs. These have not run: %q", len(ids), len(got), missing)
	}
}
