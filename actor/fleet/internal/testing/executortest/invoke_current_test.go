//go:build extra

package executortest

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/sqlite"
)

var withoutLog = fleet.WithLogger(slog.New(slog.DiscardHandler))

func TestCurrent(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var seen harness.Lines
		check := func(ctx context.Context, s *fleet.Step[struct{}]) {
			w := fleet.Current(ctx)
			if want := (fleet.Work{Definition: "d", ID: s.ID, Kind: s.Kind, Key: s.Key(), Attempt: s.Attempt}); w != want {
				t.Errorf("Current is %+v, want %+v", w, want)
			}
			seen.Addf("%s %d", w.Kind, w.Attempt)
		}
		d := fleet.Define[struct{}](f.Fleet, "d", fleet.WithMaxAttempts(2))
		fleet.On(d, "go", func(ctx context.Context, s *fleet.Step[struct{}], _ struct{}) error {
			check(ctx, s)
			return errors.New("no")
		})
		fleet.OnFailure(d, func(ctx context.Context, s *fleet.Step[struct{}], _ fleet.Failure) error {
			check(ctx, s)
			return fleet.Publish(ctx, "out", nil)
		})
		f.Publisher("out", func(ctx context.Context, _ []fleet.Message) error {
			seen.Addf("publisher %v %t", fleet.Current(ctx) == fleet.Work{}, errors.Is(fleet.Label(ctx, "a", "b"), store.ErrInvalid))
			return nil
		})
		f.Send("d", "x", "go", nil)
		f.Advance(time.Second)
		seen.Take(t, "go 1", "go 2", "go 1", "publisher true true")
	}, withoutLog)
}

func TestJobWritesWithItsEnd(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx := t.Context()
		surely(t, func() error { return f.Store().Sync().Engine().Define(ctx, harness.CreditTables) })
		var seen harness.Lines
		var out fleettest.Target[struct{ Attempt int }]
		f.Publisher("out", out.Publish)
		next := harness.PlainJob(f.Fleet, "next", func(_ context.Context, n int) error { seen.Addf("next %d", n); return nil })
		var late context.Context
		job := harness.PlainJob(f.Fleet, "job", func(ctx context.Context, _ struct{}) error {
			n := fleet.Current(ctx).Attempt
			var all sync.WaitGroup
			for _, ask := range []func() error{
				func() error { return fleet.Exec(ctx, harness.InsertCredit, "a", n) },
				func() error { return fleet.Label(ctx, fmt.Sprint("attempt", n), "yes") },
				func() error { return fleet.Publish(ctx, "out", struct{ Attempt int }{n}) },
				func() error { return fleet.SendTo(ctx, next, "n", n, fleet.At(time.Now().Add(time.Minute))) },
			} {
				all.Go(func() {
					if err := ask(); err != nil {
						t.Error(err)
					}
				})
			}
			all.Wait()
			switch late = ctx; n {
			case 1:
				return errors.New("no")
			case 2:
				return fleet.Exec(ctx, harness.InsertCredit, "a", -1) // the database refuses the commit
			}
			return nil
		})
		harness.Send(t, ctx, job, "j", struct{}{})
		f.Advance(30 * time.Second)
		seen.Take(t)
		f.Advance(time.Minute)
		seen.Take(t, "next 3")
		for rows, want := range map[string]int{"credits": 1, "credits WHERE amount=3": 1, "quorate_labels WHERE value='yes'": 1, "quorate_labels WHERE name='attempt3'": 1} {
			if n := count(t, f.Fleet, rows); n != want {
				t.Errorf("%s: %d rows, want %d", rows, n, want)
			}
		}
		if got := slices.Compact(out.Messages()); len(got) != 1 || got[0].Attempt != 3 {
			t.Errorf("published %v", got)
		}
		for _, ctx := range []context.Context{late, ctx} {
			if err := fleet.SendTo(ctx, next, "n", 0); !errors.Is(err, store.ErrInvalid) {
				t.Errorf("SendTo outside of a job: %v", err)
			}
		}
	}, withoutLog)
}

func TestBadRequestFailsTheAttempt(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		other, err := fleet.Open(t.Context(), sqlite.File(":memory:"))
		must(t, err)
		defer other.Close(t.Context())
		to := fleet.NewMethod[any, struct{}](f.Fleet, "job", fleet.Start)
		asks := map[string]func(context.Context) error{
			"COMMIT":      func(ctx context.Context) error { return fleet.Exec(ctx, "COMMIT") },
			"dot":         func(ctx context.Context) error { return fleet.Label(ctx, ".a", "b") },
			"limit":       func(ctx context.Context) error { return fleet.Label(ctx, "a", strings.Repeat("b", 1<<16)) },
			"reserved":    func(ctx context.Context) error { return fleet.Publish(ctx, "fleet:wake", nil) },
			"ExecutionID": func(ctx context.Context) error { return fleet.SendTo(ctx, to, "", nil) },
			"payload":     func(ctx context.Context) error { return fleet.SendTo(ctx, to, "x", any(t.Name)) },
			"Once":        func(ctx context.Context) error { return fleet.SendTo(ctx, to, "x", nil, fleet.Once("k")) },
			"has no name": func(ctx context.Context) error { return fleet.SendTo(fleet.Carry(ctx, "", "v"), to, "x", nil) },
			"another fleet": func(ctx context.Context) error {
				return fleet.SendTo(ctx, fleet.NewMethod[int, int](other, "d", "k"), "x", 1)
			},
		}
		job := harness.PlainJob(f.Fleet, "job", func(ctx context.Context, name string) error {
			if err := asks[name](ctx); !errors.Is(err, store.ErrInvalid) {
				t.Errorf("%s: %v", name, err)
			}
			return nil
		})
		for name := range asks {
			harness.Send(t, t.Context(), job, name, name)
			f.Wait()
			harness.ParkedWith(t, f, name, name)
		}
	}, withoutLog)
}

func TestContextAndStepKeepTheirOrder(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var seen harness.Lines
		d := fleet.Define[struct{}](f.Fleet, "d")
		type number struct{ N int }
		note := fleet.OnCall(d, "note", func(_ context.Context, s *fleet.Step[struct{}], n number) (struct{}, error) {
			seen.Addf("%d", n.N)
			return struct{}{}, nil
		})
		fleet.On(d, "go", func(ctx context.Context, s *fleet.Step[struct{}], _ struct{}) error {
			s.Send("d", "y", "note", number{1})
			defer s.Send("d", "y", "note", number{3})
			return fleet.SendTo(ctx, note, "y", number{2})
		})
		f.Send("d", "x", "go", nil)
		seen.Take(t, "1", "2", "3")
	})
}

func TestCancelledJobWritesNothing(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx := t.Context()
		job := harness.PlainJob(f.Fleet, "job", func(ctx context.Context, _ struct{}) error {
			err := fleet.Label(ctx, "a", "yes")
			<-ctx.Done()
			return errors.Join(err, ctx.Err())
		})
		f.Wait()
		harness.Send(t, ctx, job, "j", struct{}{})
		time.Sleep(time.Second)
		_, err := f.Cancel(ctx, "job", "j").Await(ctx)
		must(t, err)
		f.Wait()
		if status, n := f.Execution("j").Status, count(t, f.Fleet, "quorate_labels WHERE value='yes'"); status != store.StatusCancelled || n != 0 {
			t.Errorf("it is %s with %d labels", status, n)
		}
	})
}
