//go:build extra

package executortest

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store"
)

func TestOnFailureTakesThePlaceOfParking(t *testing.T) {
	cases := map[string]struct {
		fail     func(context.Context, *harness.DiaryStep) error
		attempts int
		reason   string
	}{
		"error":     {func(context.Context, *harness.DiaryStep) error { return errors.New("no\x00pe") }, 2, "no\uFFFDpe"},
		"permanent": {func(context.Context, *harness.DiaryStep) error { return fleet.Permanent(errors.New("")) }, 1, ""},
		"panic":     {func(context.Context, *harness.DiaryStep) error { panic("boom") }, 2, "boom"},
		"exit":      {func(context.Context, *harness.DiaryStep) error { runtime.Goexit(); return nil }, 2, "goroutine"},
		"timeout":   {func(ctx context.Context, _ *harness.DiaryStep) error { <-ctx.Done(); return ctx.Err() }, 2, "too long"},
		"refused":   {func(_ context.Context, s *harness.DiaryStep) error { s.Label("", "x"); return nil }, 2, "is empty"},
	}
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		d := fleet.Define[harness.Diary](f.Fleet, "d", fleet.WithHalt())
		fleet.On(d, fleet.AnyKind, func(ctx context.Context, s *harness.DiaryStep, _ store.Object) error {
			if s.State.Lines = append(s.State.Lines, s.Kind); s.Kind == "bad" {
				return cases[s.ID].fail(ctx, s)
			}
			return nil
		})
		fleet.OnFailure(d, func(_ context.Context, s *harness.DiaryStep, failure fleet.Failure) error {
			if c := cases[s.ID]; failure.Attempts != c.attempts || !strings.Contains(failure.Reason, c.reason) || s.Attempt != 1 {
				t.Errorf("%s: attempt %d after %d: %s", s.ID, s.Attempt, failure.Attempts, failure)
			}
			s.State.Lines = append(s.State.Lines, "undo "+s.Kind+failure.Data.Raw())
			return nil
		})
		for id := range cases {
			for _, kind := range []string{"before", "bad", "after"} {
				_, err := f.Fleet.Send(t.Context(), "d", id, kind, struct{ N int }{7}).Await(t.Context())
				must(t, err)
			}
		}
		f.Advance(4 * time.Second)
		for id := range cases {
			if got := fleettest.State[harness.Diary](f, id).Lines; !slices.Equal(got, []string{"before", `undo bad{"N":7}`, "after"}) {
				t.Errorf("%s: %q", id, got)
			}
		}
	}, fleet.WithMaxAttempts(2), fleet.WithTimeout(300*time.Millisecond))
}

// Work that may be half undone must not go forward again, unless OnFailure has declined.
func TestOnFailureThatFailsOrDeclines(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		var log harness.Lines
		d := fleet.Define[harness.Diary](f.Fleet, "d")
		fleet.On(d, "go", func(context.Context, *harness.DiaryStep, struct{}) error {
			log.Add("go")
			return fleet.Permanent(errors.New("sold out"))
		})
		fleet.OnFailure(d, func(_ context.Context, s *harness.DiaryStep, failure fleet.Failure) error {
			switch log.Tally(fmt.Sprint("undo ", s.Attempt)) {
			case 1:
				return fmt.Errorf("no refund after %w", failure)
			case 2:
				return failure
			}
			s.Fail(failure)
			return nil
		}, fleet.WithMaxAttempts(2))
		f.Send("d", "a", "go", nil)
		f.Advance(2 * time.Second)
		must(t, f.Replay(t.Context(), harness.TheParked(t, f, "a", "OnFailure: no refund", "failed with: sold out").Seq))
		f.Wait()
		e := harness.TheParked(t, f, "a")
		if e.Error != "sold out" || e.Attempts != 1 {
			t.Errorf("declined after %d attempts: %s", e.Attempts, e.Error)
		}
		must(t, f.Replay(t.Context(), e.Seq))
		f.Wait()
		log.Want(t, "go", "undo 1", "undo 2", "undo 1", "go", "undo 1")
		if x := f.Execution("a"); x.Status != store.StatusFailed || x.Error != "sold out" {
			t.Errorf("%s: %s", x.Status, x.Error)
		}
	})
}

// The rows are as crashes leave them. The simulation has processes that really crash.
func TestOnFailureAfterCrashes(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var log harness.Lines
		handle := func(context.Context, *harness.DiaryStep, struct{}) error { log.Tally("go"); return nil }
		d := fleet.Define[harness.Diary](f.Fleet, "d")
		fleet.On(d, "go", handle)
		fleet.On(fleet.Define[harness.Diary](f.Fleet, "without"), "go", handle)
		fleet.OnFailure(d, func(_ context.Context, s *harness.DiaryStep, failure fleet.Failure) error {
			log.Add("undo " + s.ID)
			s.Fail(failure)
			return nil
		})
		for id, definition := range map[string]string{"handler": "d", "both": "d", "older": "without"} {
			_, err := f.Fleet.Send(t.Context(), definition, id, "go", nil).Await(t.Context())
			must(t, err)
		}
		harness.ByHand(t, f.Fleet, fmt.Sprintf("UPDATE quorate_inbox SET crashes=%d WHERE definition_id='d'", sched.FailAtScore))
		harness.ByHand(t, f.Fleet, "UPDATE quorate_inbox SET attempts=1,exhausted_after=1,exhausted_by='first' WHERE execution_id<>'handler'")
		if in, err := f.Inspect(t.Context(), "both"); err != nil || !strings.Contains(in.Why, "OnFailure handler after it had failed once: first") {
			t.Errorf("%+v, %v", in, err)
		}
		f.Wait()
		if x := f.Execution("handler"); !strings.Contains(x.Error, "crashed") {
			t.Errorf("%s: %s", x.Status, x.Error)
		}
		harness.TheParked(t, f, "both", "OnFailure: the process crashed", "first")
		harness.TheParked(t, f, "older", "first")
		f.Send("d", "handler", "go", nil)
		if e := harness.TheParked(t, f, "handler"); e.Error != fleet.ErrStray.Error() {
			t.Errorf("the stray has %q", e.Error)
		}
		log.Want(t, "undo handler")
	})
}

func TestOnFailureDefinedWrongly(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		d := fleet.Define[harness.Diary](f.Fleet, "d", fleet.WithLimit(fleet.Limit{Running: 2}))
		define := func(opt fleet.Option) (panicked any) {
			defer func() { panicked = recover() }()
			fleet.OnFailure(d, func(context.Context, *harness.DiaryStep, fleet.Failure) error { return nil }, opt)
			return nil
		}
		got := []any{define(fleet.WithHalt()), define(fleet.WithLimit(fleet.Limit{Running: 1})), define(nil), define(nil)}
		for i, want := range []string{"WithHalt", "WithLimit", "<nil>", "two OnFailure"} {
			if !strings.Contains(fmt.Sprint(got[i]), want) {
				t.Errorf("%v, want %s", got[i], want)
			}
		}
	})
}
