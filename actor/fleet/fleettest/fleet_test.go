package fleettest_test

import (
	"context"
	"errors"
	"path/filepath"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/sqlite"
)

type order struct {
	Item string
	Paid time.Time
}

type receipt struct{ Order string }

// define is an order service.
func define(f *fleet.Fleet, mail fleet.Publisher) {
	orders := fleet.Define[order](f, "order")
	fleet.On(orders, "placed", func(_ context.Context, s *fleet.Step[order], placed order) error {
		s.State = placed
		s.After("expire", 2*time.Hour)
		return nil
	})
	fleet.On(orders, "paid", func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
		s.State.Paid = time.Now()
		s.Stop("expire")
		s.Publish("mail", receipt{s.ID})
		return nil
	})
	fleet.OnTimer(orders, "expire", func(_ context.Context, s *fleet.Step[order]) error {
		s.Finish("expired")
		return nil
	})
	f.Publisher("mail", mail)
}

func TestTimerRunsAtItsTime(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var mails fleettest.Target[receipt]
		define(f.Fleet, mails.Publish)
		f.Send("order", "a", "placed", order{Item: "teapot"})
		placed := time.Now()
		if w := f.Waiting("a"); !slices.Equal(w, []fleettest.Event{{Timer: "expire", In: 2 * time.Hour}}) {
			t.Errorf("waiting: %v", w)
		}
		f.Advance(2*time.Hour - time.Nanosecond)
		if e := f.Execution("a"); e.Outcome != "" {
			t.Errorf("too early: %q", e.Outcome)
		}
		f.Advance(time.Nanosecond)
		if e := f.Execution("a"); e.Outcome != "expired" {
			t.Errorf("not expired: %q", e.Outcome)
		}
		if d := time.Since(placed); d != 2*time.Hour {
			t.Errorf("%v have passed", d)
		}
	})
}

func TestMessagesArriveAfterAnOutage(t *testing.T) {
	testkit.Slow(t)
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var mails fleettest.Target[receipt]
		define(f.Fleet, mails.Publish)
		mails.Fail(errors.New("the mail server is down"))
		f.Send("order", "a", "placed", order{Item: "teapot"})
		f.Send("order", "a", "paid", nil)
		f.Advance(10 * time.Minute)
		if w := f.Waiting("a"); len(w) != 1 || w[0].Target != "mail" || w[0].Error != "the mail server is down" || len(mails.Messages()) != 0 {
			t.Errorf("waiting: %v; got %v", w, mails.Messages())
		}
		mails.Fail(nil)
		f.Advance(5 * time.Minute)
		if got := mails.Messages(); !slices.Equal(got, []receipt{{"a"}}) {
			t.Errorf("got %v", got)
		}
		if w := f.Waiting("a"); len(w) != 0 {
			t.Errorf("waiting: %v", w)
		}
	})
}

// A handler that fails is tried again, and the later events of its execution wait.
func TestRetries(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		up := time.Now().Add(20 * time.Second)
		orders := fleet.Define[order](f.Fleet, "order")
		fleet.On(orders, "placed", func(_ context.Context, s *fleet.Step[order], placed order) error {
			if time.Now().Before(up) {
				return errors.New("no stock")
			}
			s.State = placed
			return nil
		})
		fleet.On(orders, "cancelled", func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
			s.Finish("cancelled")
			return nil
		})
		f.Send("order", "a", "placed", order{Item: "teapot"})
		f.Send("order", "a", "cancelled", nil)
		w := f.Waiting("a")
		if len(w) != 2 || w[0].Attempts != 1 || w[0].Error != "no stock" || w[0].In == 0 || w[1].Kind != "cancelled" {
			t.Errorf("waiting: %v", w)
		}
		f.Advance(time.Minute)
		if e := f.Execution("a"); e.Outcome != "cancelled" || fleettest.State[order](f, "a").Item != "teapot" {
			t.Errorf("the order is %q: %v", e.Outcome, e.Context)
		}
	})
}

// The events of a suspended execution wait for Resume, and a test need not.
func TestSuspendedExecution(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var mails fleettest.Target[receipt]
		define(f.Fleet, mails.Publish)
		f.Send("order", "a", "placed", order{Item: "teapot"})
		if err := f.Suspend(t.Context(), "a"); err != nil {
			t.Fatal(err)
		}
		f.Send("order", "a", "paid", nil)
		f.Advance(time.Hour)
		if w := f.Waiting("a"); len(w) != 2 || len(mails.Messages()) != 0 {
			t.Errorf("waiting: %v", w)
		}
		if err := f.Resume(t.Context(), "a"); err != nil {
			t.Fatal(err)
		}
		f.Wait()
		if w := f.Waiting("a"); len(w) != 0 || len(mails.Messages()) != 1 {
			t.Errorf("waiting: %v", w)
		}
	})
}

// The events of a paused definition wait, and a test need not.
func TestPausedDefinition(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var mails fleettest.Target[receipt]
		define(f.Fleet, mails.Publish)
		if err := f.Pause(t.Context(), "order"); err != nil {
			t.Fatal(err)
		}
		f.Advance(time.Minute)
		f.Send("order", "a", "paid", nil)
		f.Advance(time.Hour)
		if w := f.Waiting("a"); len(w) != 1 || len(mails.Messages()) != 0 {
			t.Errorf("waiting: %v", w)
		}
		if err := f.Unpause(t.Context(), "order"); err != nil {
			t.Fatal(err)
		}
		f.Wait()
		if w := f.Waiting("a"); len(w) != 0 || len(mails.Messages()) != 1 {
			t.Errorf("waiting: %v", w)
		}
	})
}

// An event that is given up can be seen, and handled again.
func TestParkedEvents(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		mended := false
		fleet.On(fleet.Define[order](f.Fleet, "order"), "placed", func(_ context.Context, s *fleet.Step[order], placed order) error {
			if !mended {
				return fleet.Permanent(errors.New("no such item"))
			}
			s.State = placed
			return nil
		})
		f.Send("order", "a", "placed", order{Item: "teapot"})
		want := fleettest.Event{Kind: "placed", Attempts: 1, Error: "no such item", Parked: true}
		if w := f.Waiting("a"); !slices.Equal(w, []fleettest.Event{want}) {
			t.Errorf("waiting: %v", w)
		}
		mended = true
		parked, err := f.Parked(t.Context(), 0, 0)
		if err != nil || len(parked) != 1 {
			t.Fatal(parked, err)
		}
		if err := f.Replay(t.Context(), parked[0].Seq); err != nil {
			t.Fatal(err)
		}
		f.Wait()
		if got := fleettest.State[order](f, "a"); got.Item != "teapot" {
			t.Errorf("%+v", got)
		}
	})
}

// No time passes while events are handled, so the times that a test sees are exact.
func TestNoTimePassesBySending(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var mails fleettest.Target[receipt]
		define(f.Fleet, mails.Publish)
		f.Wait()
		began := time.Now()
		for range 20 {
			f.Send("order", "a", "placed", nil)
			f.Send("order", "a", "paid", nil)
		}
		if d := time.Since(began); d != 0 || len(mails.Messages()) != 20 {
			t.Errorf("%v have passed, %d mails", d, len(mails.Messages()))
		}
	})
}

// Advance lets handlers take their time, and a long time in which nothing happens is short.
func TestSlowHandlersAndLongTimes(t *testing.T) {
	testkit.Slow(t)
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		began := time.Now()
		orders := fleet.Define[order](f.Fleet, "order")
		fleet.On(orders, "placed", func(_ context.Context, s *fleet.Step[order], _ order) error {
			time.Sleep(5 * time.Minute)
			s.After("renew", 365*24*time.Hour)
			return nil
		})
		fleet.OnTimer(orders, "renew", func(_ context.Context, s *fleet.Step[order]) error {
			s.State.Paid = time.Now()
			s.After("renew", 365*24*time.Hour)
			return nil
		})
		f.Fleet.Send(t.Context(), "order", "a", "placed", nil) // Send would wait for the handler
		f.Advance(10 * 366 * 24 * time.Hour)
		want := began.Add(5*time.Minute + 10*365*24*time.Hour)
		if got := fleettest.State[order](f, "a").Paid; got.Sub(want).Abs() > time.Second {
			t.Errorf("renewed at %v, want %v", got, want)
		}
	})
}

// What is sent to the executions of another service can be seen by a stand-in for it.
func TestStandInForAnotherService(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		fleet.On(fleet.Define[order](f.Fleet, "order"), "paid", func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
			s.Send("shipment", "for-"+s.ID, "ship", order{Item: "teapot"})
			return nil
		})
		var shipped []order
		fleet.On(fleet.Define[struct{}](f.Fleet, "shipment"), "ship", func(_ context.Context, _ *fleet.Step[struct{}], o order) error {
			shipped = append(shipped, o)
			return nil
		})
		f.Send("order", "a", "paid", nil)
		if !slices.Equal(shipped, []order{{Item: "teapot"}}) {
			t.Errorf("shipped: %v", shipped)
		}
	})
}

// Many events at once are handled in one Wait, and a test can run several fleets in turn.
func TestManyEvents(t *testing.T) {
	testkit.Slow(t)
	for range 2 {
		fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
			type count struct{ N int }
			fleet.On(fleet.Define[count](f.Fleet, "counter"), "add", func(_ context.Context, s *fleet.Step[count], _ struct{}) error {
				s.State.N++
				return nil
			})
			for n := range 1000 {
				f.Fleet.Send(t.Context(), "counter", string(rune('a'+n%10)), "add", nil)
			}
			f.Wait()
			for n := range 10 {
				if got := fleettest.State[count](f, string(rune('a'+n))); got.N != 100 {
					t.Errorf("counted %d", got.N)
				}
			}
		})
	}
}

func TestRunOnAFile(t *testing.T) {
	fleettest.RunOn(t, sqlite.File(filepath.Join(t.TempDir(), "test.db")), func(t *testing.T, f *fleettest.Fleet) {
		fleet.Job(f.Fleet, "job", func(_ context.Context, in order) (order, error) { return in, nil })
		f.Send("job", "j", fleet.Start, order{Item: "teapot"}, fleet.At(time.Now().Add(time.Hour)))
		if f.Advance(time.Hour); fleettest.State[order](f, "j").Item != "teapot" {
			t.Error(f.Execution("j"))
		}
	})
}

func TestAdvanceWhileAJobSleeps(t *testing.T) {
	testkit.Slow(t)
	for name, c := range map[string]struct {
		sleeps  time.Duration
		advance func(*fleettest.Fleet, time.Duration)
		isDone  bool
		atMost  time.Duration
	}{
		"Advance waits for a short job":    {40 * time.Second, (*fleettest.Fleet).Advance, true, 45 * time.Second},
		"Advance leaves a long one":        {4 * time.Minute, (*fleettest.Fleet).Advance, false, 95 * time.Second},
		"AdvanceExactly waits for neither": {40 * time.Second, (*fleettest.Fleet).AdvanceExactly, false, 30 * time.Second},
	} {
		t.Run(name, func(t *testing.T) {
			fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
				var ends atomic.Int32
				job := fleet.Job(f.Fleet, "encode", func(context.Context, string) (string, error) {
					time.Sleep(c.sleeps)
					ends.Add(1)
					return "", nil
				})
				if _, err := job.Send(t.Context(), "a", "").Await(t.Context()); err != nil {
					t.Fatal(err)
				}
				began := time.Now()
				c.advance(f, 30*time.Second)
				if took := time.Since(began); took < 30*time.Second || took > c.atMost || (ends.Load() == 1) != c.isDone {
					t.Errorf("%s have passed, and the job has ended %d times", took, ends.Load())
				}
				c.advance(f, c.sleeps)
				if ends.Load() != 1 {
					t.Errorf("in the end, the job has ended %d times", ends.Load())
				}
			})
		})
	}
}

func TestWaitTimesEachHandlerAndNotTheBacklog(t *testing.T) {
	testkit.Slow(t)
	const jobs = 10
	for name, scarce := range map[string]fleet.Option{
		"overlapping at a rate": fleet.WithLimit(fleet.Limit{Rate: 1, Per: 14 * time.Second}),
		"one worker":            fleet.WithConcurrency(1),
	} {
		t.Run(name, func(t *testing.T) {
			fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
				var done atomic.Int64
				job := fleet.Job(f.Fleet, "mail", func(context.Context, int) (int64, error) {
					time.Sleep(15 * time.Second)
					return done.Add(1), nil
				}, scarce)
				for i := range jobs {
					if _, err := job.Enqueue(t.Context(), i).Await(t.Context()); err != nil {
						t.Fatal(err)
					}
				}
				f.Wait()
				if got := done.Load(); got != jobs {
					t.Errorf("%d jobs are done, want %d", got, jobs)
				}
			})
		})
	}
}
