//go:build extra

package jobstest

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

const (
	goAhead      = flow.Message[string]("go")
	droppedStart = "starts with For are dropped"
)

// defineWorkflow defines a workflow that does what its input says.
func (s *subjects) defineWorkflow(opts ...fleet.Option) {
	flow.Define(s.Fleet, s.name, func(r *flow.Run, in string) (string, error) {
		if in == "parked" {
			panic("before the first step")
		}
		_, err := flow.Do(r, "note", func(ctx context.Context, _ string) (none, error) {
			s.ran.Add(in)
			if in == "working" {
				<-ctx.Done()
			}
			return none{}, ctx.Err()
		})
		if in == "undoing" || in == "failing" {
			r.Undo("undo", func(ctx context.Context, _ string) error {
				if fleet.Current(ctx).Attempt == 1 {
					return errors.New("try again")
				}
				return nil
			}, fleet.WithBackoff(func(int, error) time.Duration { return 15 * time.Second }))
		}
		switch in {
		case "waiting", "undoing":
			return flow.Receive(r, goAhead, time.Hour)
		case "failed", "failing":
			return "", errors.New("no seats")
		case "finishing":
			// The run has no further chance to notice this request.
			s.cancel(in)         //quoratevet:ignore stands for another process
			s.starts(in, "next") //quoratevet:ignore stands for another process
		}
		return in, err
	}, opts...)
}

func TestForIsHeldByAStoredRunUntilRetentionRemovesIt(t *testing.T) {
	withEachSender(t, func(t *testing.T, s *subjects) {
		s.defineWorkflow(fleet.WithRetention(20*time.Second, time.Hour))
		states := []string{"waiting", "done", "failed", "parked", "cancelled", "terminated"}
		for _, state := range states {
			s.starts(state, state)
			s.isHeld(state)
		}
		s.cancel("cancelled")
		must(t, s.Terminate(t.Context(), s.id("terminated")))
		defer run(t, s.Fleet)()
		s.settle()
		for _, state := range states {
			s.isHeld(state)
		}
		s.cancel("waiting")
		s.isHeld("waiting")
		until(t, "retention", func() bool {
			_, err := s.Store().Sync().Load(t.Context(), s.id("done"))
			return errors.Is(err, store.ErrNotFound)
		})
		s.starts("done", "next")
		s.yields("done", "next")
	})
}

func TestForWithReuseStartsANewRun(t *testing.T) {
	withEachSender(t, func(t *testing.T, s *subjects) {
		s.defineWorkflow(fleet.WithReuse())
		replace := func(subject, in string) {
			t.Helper()
			s.isHeld(subject)
			s.cancel(subject)
			s.starts(subject, in)
		}
		states := []string{"queued", "done", "failed", "working", "waiting", "parked", "failing", "undoing", "finishing"}
		for _, state := range states {
			s.starts(state, state)
		}
		replace("queued", "next")
		defer run(t, s.Fleet)()
		s.settle()
		s.starts("done", "next")
		s.starts("failed", "next")
		replace("working", "next")
		replace("waiting", "next")
		replace("parked", "next")
		s.isHeld("failing")

		// A start that waits for the end of the compensation holds the subject, and can be replaced in turn.
		s.cancel("failing")
		s.cancel("undoing")
		s.settle()
		s.starts("failing", "next")
		s.starts("undoing", "replaced")
		s.settle()
		replace("undoing", "next")
		for _, state := range states {
			s.yields(state, "next")
		}
		if ran := s.ran.All(); len(ran) != 7+len(states) {
			t.Errorf("%q have run, want seven first runs and all replacements", ran)
		}
	})
}

func TestForAfterARunWasCancelledBeforeItBegan(t *testing.T) {
	withEachSender(t, func(t *testing.T, s *subjects) {
		s.defineWorkflow()
		s.starts("17", "first", fleet.At(time.Now().Add(time.Hour)))
		s.cancel("17")
		second := enqueued(t, s.m, "second", fleet.For("17"))
		defer run(t, s.Fleet)()
		s.settle()
		isLogged := len(s.log.Lines(droppedStart)) == 1
		if second.Duplicate != (s.name == "known") || isLogged == second.Duplicate {
			t.Errorf("the receipt is %+v, and the log has %q", second, s.log.Lines(""))
		}
		s.isHeld("17")
		s.ran.Want(t)
	})
}

func TestForInEnqueueToLogsThatAFinishedRunHoldsTheSubject(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		s := newSubjects(t, eng, "report")
		s.defineWorkflow()
		message := fleet.NewMethod[string, none](s.Fleet, "report", string(goAhead))
		nightly := fleet.Job(s.Fleet, "nightly", func(ctx context.Context, in string) (string, error) {
			receipt, err := fleet.EnqueueTo(ctx, s.m, "waiting", fleet.For("17"))
			return in, errors.Join(err, fleet.SendTo(ctx, message, receipt.ID, in))
		})
		run(t, s.Fleet)
		for night, in := range []string{"monday", "tuesday"} {
			enqueued(t, nightly, in)
			s.settle()
			s.yields("17", "monday") // The message has not overtaken the start.
			if lines := s.log.Lines(droppedStart); len(lines) != night {
				t.Errorf("on %s the log has %q", in, s.log.Lines(""))
			}
		}
		s.ran.Want(t, "waiting")
	})
}

func TestForInEnqueueToRefusesTheSubjectOfTheCallingRun(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		define := func(name string, opts ...fleet.Option) *subjects {
			s := newSubjects(t, eng, name)
			flow.Define(s.Fleet, name, func(r *flow.Run, next string) (string, error) {
				if next == "" {
					return "successor", nil
				}
				_, err := flow.Do(r, "enqueue", func(ctx context.Context, _ string) (fleet.Receipt, error) {
					return fleet.EnqueueTo(ctx, s.m, "", fleet.For(next))
				})
				if err != nil {
					return "", err
				}
				return "first", flow.Sleep(r, "rest", time.Second)
			}, opts...)
			run(t, s.Fleet)
			return s
		}
		reused := define("reused", fleet.WithReuse())
		reused.starts("17", "17")
		_, err := flow.Result(t.Context(), reused.m, reused.id("17"))
		if !errors.Is(err, fleet.ErrFailed) || !strings.Contains(err.Error(), "ContinueAsNew") {
			t.Errorf("the run ended with %v, want a failure that suggests ContinueAsNew", err)
		}
		reused.starts("17", "18")
		reused.yields("18", "successor")

		// Without WithReuse the start is an ordinary duplicate, as when a crawled page links to itself.
		single := define("single")
		single.starts("17", "17")
		single.yields("17", "first")
	})
}
