package flow_test

import (
	"context"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
)

// wantLogged compares the one-word messages that the run x has logged.
func wantLogged(t *testing.T, log *harness.Logbook, want string) {
	t.Helper()
	var words []string
	for _, line := range log.Lines("level=INFO") {
		_, message, _ := strings.Cut(line, "msg=")
		if word, attrs, _ := strings.Cut(message, " "); strings.HasPrefix(attrs, "definition=w execution=x") {
			words = append(words, word)
		}
	}
	if got := strings.Join(words, " "); got != want {
		t.Errorf("logged: %s\nwant:   %s", got, want)
	}
}

func TestLoggerWritesEachLineOnce(t *testing.T) {
	for version := range 2 {
		var log harness.Logbook
		fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
			w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
				logger := r.Logger().WithGroup("order").With("item", "teapot")
				defer logger.Info("deferred")
				logger.Info("start")
				r.Changed("marker")
				r.Undo("slow", func(ctx context.Context, _ string) error {
					logger.Info("undo")
					if fleet.Current(ctx).Attempt == 1 {
						return errSoldOut
					}
					return nil
				})
				slow := flow.Go(r, "slow", func(context.Context, string) (bool, error) {
					time.Sleep(2 * time.Second)
					logger.Info("step")
					return true, nil
				})
				timers := []*flow.Future[struct{}]{flow.After(r, "a", time.Second), flow.After(r, "b", time.Hour)}
				for _, timer := range timers {
					_, _ = timer.Await()
					logger.Info("timer")
				}
				for i := range flow.AsTheyEnd[flow.Awaitable](r, "next", slow, flow.Expect(r, note)) {
					logger.Info(fmt.Sprint("future", i))
				}
				return "", flow.ErrCancelled
			}, flow.WithVersion(version))
			startRun(t, w, "x", "")
			f.Advance(2 * time.Hour)
			wantFinding(t, w, "")
			cancelRun(t, f.Fleet, "x")
			f.Advance(time.Minute)
		}, log.Option())
		wantLogged(t, &log, "start timer step timer future0 future1 deferred undo undo")
	}
}

func TestAddedLoggerIsSilentAboutThePast(t *testing.T) {
	for version := range 2 {
		var log harness.Logbook
		fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
			startRun(t, defineWorded(f, new(service), "charge wait:note", flow.WithVersion(version)), "x", "")
			f.Deploy()
			w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
				_, _ = flow.Do(r, "charge", new(service).do)
				r.Logger().Info("charged")
				text, err := flow.Expect(r, note).Await()
				r.Logger().Info(text)
				return text, err
			}, flow.WithVersion(version))
			wantFinding(t, w, "")
			sendNote(t, w, "x", "received")
		}, log.Option())
		wantLogged(t, &log, "received")
	}
}

func TestRunThatLogsItsFailureCanBeRetried(t *testing.T) {
	for _, culprit := range []string{"step", "child"} {
		var log harness.Logbook
		fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
			var isFixed atomic.Bool
			book := func(context.Context, string) (string, error) {
				if !isFixed.Load() {
					return "", fleet.Permanent(errSoldOut)
				}
				return "booked", nil
			}
			job := fleet.Job(f.Fleet, "book", book, fleet.WithoutParking())
			w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (_ string, err error) {
				hours := hourOf(r)
				r.Logger().Info("start")
				if culprit == "step" {
					_, err = flow.Do(r, "book", book)
				} else {
					_, err = flow.Spawn(r, "book", job, "").Await()
				}
				r.Logger().Info(fmt.Sprint("failed:", err != nil))
				return hours + hourOf(r), err
			}, flow.WithVersion(1))
			startRun(t, w, "x", "")
			f.Advance(2 * time.Hour)
			isFixed.Store(true)
			retryJob(t, f, "x")
			f.Wait()
			wantResult(t, w, "x", "00 02 ")
		}, log.Option())
		wantLogged(t, &log, "start failed:true failed:false")
	}
}
