package flow_test

import (
	"context"
	"fmt"
	"log/slog"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
)

func TestFlowUndoesEachRoundOfALoop(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var s service
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			for range 2 {
				key := r.NextKey("seat")
				r.Undo("seat", func(ctx context.Context, _ string) error { return s.undo(ctx, key) })
				_, _ = flow.Do(r, "seat", s.do)
			}
			return "", errSoldOut
		})
		startRun(t, w, "x", "")
		f.Wait()
		s.want(t, "seat seat#2 seat#2 seat")
	})
}

type stepRetries struct {
	fleet.NoObserver
	n atomic.Int32
}

func (o *stepRetries) Failed(e fleet.Handling, parked bool) {
	if !parked && e.Definition == "w" && strings.Contains(e.Err.Error(), `step "a"`) {
		o.n.Add(1)
	}
}

func TestFlowReportsFailingSteps(t *testing.T) {
	var log strings.Builder
	var retries stepRetries
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			flow.Go(r, "a", new(service).fail, fleet.WithMaxAttempts(3))
			return "unawaited", nil
		})
		startRun(t, w, "x", "")
		f.Wait()
		wantResult(t, w, "x", "unawaited")
	}, fleet.WithObserver(&retries), fleet.WithLogger(slog.New(slog.NewTextHandler(&log, nil))))
	if text := log.String(); retries.n.Load() != 2 || !strings.Contains(text, "will be retried") || !strings.Contains(text, "failed for good") {
		t.Errorf("%d retries, and the log:\n%s", retries.n.Load(), text)
	}
}

func TestFlowRetriesAStepWhoseErrorWasNotWrapped(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var s service
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			_, err := flow.Do(r, "a", s.fail, fleet.WithMaxAttempts(1))
			return "", fmt.Errorf("validating: %v", err)
		})
		startRun(t, w, "x", "")
		f.Wait()
		retryRun(t, f.Fleet, "x")
		f.Wait()
		s.want(t, "a a")
	})
}

func TestFlowExplainsWhyThereIsNoResult(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) { return flow.Receive(r, note, time.Hour) })
		startRun(t, w, "x", "")
		ctx, cancel := context.WithCancel(t.Context())
		defer time.AfterFunc(2*time.Minute, cancel).Stop()
		if _, err := flow.Result(ctx, w, "x"); err == nil || !strings.Contains(err.Error(), "Wait or Advance") {
			t.Errorf("before the fleet runs: %v", err)
		}
		f.Send("w", "x", "nota", nil)
		in, err := f.Inspect(t.Context(), "x")
		if must(t, err); !strings.Contains(in.Why, `"nota"`) {
			t.Errorf("after a misspelt message: %s", in.Why)
		}
	})
}
