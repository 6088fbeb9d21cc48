//go:build extra

package executortest

import (
	"bytes"
	"context"
	"errors"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// outage fails each attempt, and notes when it was.
type outage struct {
	mu    sync.Mutex
	times []time.Time
}

func (o *outage) fail() error {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.times = append(o.times, time.Now())
	return harness.ErrOutage
}

func (o *outage) Publish(context.Context, []fleet.Message) error { return o.fail() }

// pauses returns those between the attempts, to the second.
func (o *outage) pauses() (pauses []time.Duration) {
	o.mu.Lock()
	defer o.mu.Unlock()
	for i := 1; i < len(o.times); i++ {
		pauses = append(pauses, o.times[i].Sub(o.times[i-1]).Round(time.Second))
	}
	return pauses
}

// tenMinutesMore is a backoff that also checks its error.
func tenMinutesMore(attempt int, err error) time.Duration {
	if !errors.Is(err, harness.ErrOutage) {
		return time.Second
	}
	return time.Duration(attempt) * 10 * time.Minute
}

func TestBackoffSetsThePausesOfJobsStepsAndPublishers(t *testing.T) {
	testkit.Slow(t)
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		opts := []fleet.Option{fleet.WithBackoff(tenMinutesMore), fleet.WithMaxAttempts(4)}
		var job, called, step, publisher outage
		harness.PlainJob(f.Fleet, "job", func(context.Context, struct{}) error { return job.fail() }, opts...)
		callee := harness.PlainJob(f.Fleet, "called", func(context.Context, struct{}) error { return called.fail() }, opts...)
		harness.PlainJob(f.Fleet, "publishing", func(ctx context.Context, _ struct{}) error { return fleet.Publish(ctx, "out", nil) })
		f.Publisher("out", publisher.Publish, opts...)
		flow.Define(f.Fleet, "stepping", func(r *flow.Run, _ struct{}) (int, error) {
			return flow.Do(r, "step", func(context.Context, string) (int, error) { return 0, step.fail() }, opts...)
		})
		flow.Define(f.Fleet, "calling", func(r *flow.Run, _ struct{}) (struct{}, error) {
			return flow.Call(r, "call", callee, "callee", struct{}{}).Await()
		})
		for _, definition := range []string{"job", "publishing", "stepping", "calling"} {
			f.Send(definition, definition, fleet.Start, nil)
		}
		f.Advance(2 * time.Hour)
		harness.ParkedWith(t, f, "job", harness.ErrOutage.Error())
		harness.ParkedWith(t, f, "publishing", harness.ErrOutage.Error())
		want := []time.Duration{10 * time.Minute, 20 * time.Minute, 30 * time.Minute}
		for name, o := range map[string]*outage{"job": &job, "called job": &called, "step": &step, "publisher": &publisher} {
			if got := o.pauses(); !slices.Equal(got, want) {
				t.Errorf("the %s has paused for %v, want %v", name, got, want)
			}
		}
	}, fleet.WithLogger(slog.New(slog.DiscardHandler)))
}

func TestBackoffOutlastsARestart(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var o outage
		work := func(context.Context, struct{}) error { return o.fail() }
		first, second := open(t, eng), open(t, eng)
		job := harness.PlainJob(first, "job", work, fleet.WithBackoff(tenMinutesMore))
		harness.PlainJob(second, "job", work, fleet.WithMaxAttempts(2))
		stop := run(t, first)
		harness.Send(t, t.Context(), job, "j", struct{}{})
		time.Sleep(time.Minute)
		stop()
		run(t, second)
		time.Sleep(11 * time.Minute)
		if got := o.pauses(); !slices.Equal(got, []time.Duration{10 * time.Minute}) {
			t.Errorf("the job has paused for %v", got)
		}
	})
}

func TestBackoffFallsBackToTheRetryPause(t *testing.T) {
	const pause = 10 * time.Minute // which neither doubles, nor loses more than 2.5 minutes
	backoff := func(f func() time.Duration) fleet.Option {
		return fleet.WithBackoff(func(int, error) time.Duration { return f() })
	}
	for name, c := range map[string]struct {
		ofFleet, ofJob fleet.Option
		logs           string
	}{
		"negative": {fleet.WithRetryPause(pause), backoff(func() time.Duration { return -1 }), "the pause is -1ns"},
		"panic":    {fleet.WithRetryPause(pause), backoff(func() time.Duration { panic("no table") }), "no table"},
		"closer":   {backoff(func() time.Duration { return 0 }), fleet.WithRetryPause(pause), ""},
	} {
		t.Run(name, func(t *testing.T) {
			var log bytes.Buffer
			var o outage
			fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
				harness.PlainJob(f.Fleet, "job", func(context.Context, struct{}) error { return o.fail() }, c.ofJob, fleet.WithMaxAttempts(2))
				f.Send("job", "j", fleet.Start, nil)
				f.Advance(time.Hour)
				harness.ParkedWith(t, f, "j", harness.ErrOutage.Error())
			}, c.ofFleet, fleet.WithLogger(slog.New(slog.NewTextHandler(&log, nil))))
			if got := o.pauses(); len(got) != 1 || got[0] < pause*3/4 || got[0] > pause {
				t.Errorf("the job has paused for %v", got)
			}
			hasLogged := strings.Contains(log.String(), "WithBackoff")
			if hasLogged != (c.logs != "") || !strings.Contains(log.String(), c.logs) {
				t.Errorf("the log has:\n%s", &log)
			}
		})
	}
}
