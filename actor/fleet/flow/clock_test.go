package flow_test

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
)

// hourOf returns the run's time of day in whole hours. A test starts at midnight.
func hourOf(r *flow.Run) string { return r.Now().Format("15 ") }

func retryJob(t *testing.T, f *fleettest.Fleet, id string) {
	t.Helper()
	done, err := f.RetryJobs(t.Context(), fleet.JobQuery{ID: id})
	if err != nil || done.Count != 1 {
		t.Fatalf("retry of %s: %+v, %v", id, done, err)
	}
}

func TestNowIsWhenTheRunFirstGotThere(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			hours, due := hourOf(r), r.Now().Add(5*time.Hour)
			early := flow.Go(r, "early", new(service).do)
			_ = flow.Sleep(r, "nap", time.Hour)
			hours += hourOf(r)
			_, _ = early.Await()
			hours += hourOf(r)
			_ = flow.Sleep(r, "until due", due.Sub(r.Now()))
			hours += hourOf(r)
			_, _ = flow.Expect(r, note).Await()
			return hours + hourOf(r) + r.Now().Location().String(), nil
		}, flow.WithVersion(1))
		startRun(t, w, "x", "")
		f.Wait()
		must(t, f.Suspend(t.Context(), "x"))
		f.Advance(3 * time.Hour)
		must(t, f.Resume(t.Context(), "x"))
		f.Advance(4 * time.Hour)
		cancelRun(t, f.Fleet, "x")
		wantResult(t, w, "x", "00 03 03 05 07 UTC")
	})
}

func TestNowAndLoggerTakeNoEntryAndNoCommit(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			for range 3 {
				if r.ID() == "with" {
					r.Logger().Info(hourOf(r))
				}
				_, _ = flow.Do(r, "step", new(service).do)
			}
			return "", nil
		}, flow.WithVersion(1))
		cost := func(id string) string {
			startRun(t, w, id, "")
			f.Wait()
			return fmt.Sprint(f.Execution(id).Version, " commits, entries: ", len(journalOfRun(t, f.Fleet, id)))
		}
		if with, without := cost("with"), cost("without"); with != without {
			t.Errorf("got %s; want %s", with, without)
		}
	})
}

func TestNowMayBeAddedToARunInFlight(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		startRun(t, defineWorded(f, new(service), "wait:note", flow.WithVersion(1)), "x", "")
		f.Advance(2 * time.Hour)
		f.Deploy()
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			hours := hourOf(r)
			message := flow.Expect(r, note)
			hours += hourOf(r)
			_, err := message.Await()
			return hours + hourOf(r), err
		}, flow.WithVersion(1))
		wantFinding(t, w, "")
		sendNote(t, w, "x", "")
		f.Wait()
		wantResult(t, w, "x", "00 00 02 ")
	})
}

// The reading is stored with the step's outcome, hours before the sleep starts.
func TestSleepEndsOnTimeAfterTheRunWasParked(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		due := time.Now().Add(5 * time.Hour)
		define := func(isFixed bool) *textFlow {
			return flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
				_, _ = flow.Do(r, "step", new(service).do)
				left := due.Sub(r.Now())
				if !isFixed {
					panic("a bug")
				}
				err := flow.Sleep(r, "until due", left)
				return hourOf(r), err
			}, flow.WithVersion(1))
		}
		startRun(t, define(false), "x", "")
		f.Advance(3 * time.Hour)
		f.Deploy()
		w := define(true)
		retryJob(t, f, "x")
		f.Advance(10 * time.Hour)
		wantResult(t, w, "x", "05 ")
	})
}

func TestNowIsReadAgainAfterASuspensionDuringAStep(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			_, _ = flow.Do(r, "step", func(context.Context, string) (bool, error) {
				return true, f.Suspend(t.Context(), "x")
			})
			// The reading is hours after the step's end, so the replay after the sleep has to find it stored.
			return hourOf(r), flow.Sleep(r, "nap", time.Hour)
		}, flow.WithVersion(1))
		startRun(t, w, "x", "")
		f.Advance(3 * time.Hour)
		must(t, f.Resume(t.Context(), "x"))
		f.Advance(2 * time.Hour)
		wantResult(t, w, "x", "03 ")
	})
}

func TestMisusedNowParksTheRunAndNamesTheFix(t *testing.T) {
	for version, fix := range []string{"flow.WithVersion(1, 0)", "use time.Now"} {
		fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
			w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
				return flow.Do(r, hourOf(r), func(context.Context, string) (string, error) {
					return r.Now().String(), nil //quoratevet:ignore the mistake under test
				})
			}, flow.WithVersion(version))
			startRun(t, w, "x", "")
			f.Wait()
			f.Waiting("x")
			wantRunError(t, w, "x", fleet.ErrParked, fix)
		}, lenient)
	}
}

// After the outage, the second bid is awaited with a negative timeout. The last two bids were sent after the deadline.
func TestDeadlineFromNowHoldsAfterAnOutage(t *testing.T) {
	for _, kind := range []string{"message", "question"} {
		fleets(t, func(t *testing.T, f *fleettest.Fleet) {
			ctx, deadline := t.Context(), time.Now().Add(time.Hour+time.Nanosecond)
			question := flow.Question[string, string](f.Fleet, "w", "bid")
			nextBid := func(r *flow.Run) (string, error) {
				if kind == "message" {
					return flow.Receive(r, note, deadline.Sub(r.Now()))
				}
				return flow.Answer(r, question, deadline.Sub(r.Now()), func(string) (string, error) { return "", nil })
			}
			w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (bids string, _ error) {
				for {
					bid, err := nextBid(r)
					if err != nil {
						return bids, nil
					}
					bids += bid
					_, _ = flow.Do(r, "record", new(service).do)
				}
			}, flow.WithVersion(1), fleet.WithStraysDropped())
			startRun(t, w, "x", "")
			f.Wait()
			must(t, f.Pause(ctx, "w"))
			for _, bid := range []string{"a", "b", "c", "d"} {
				f.Advance(25 * time.Minute)
				if kind == "message" {
					sendNote(t, w, "x", bid)
				} else {
					_, err := question.Send(ctx, "x", bid).Await(ctx)
					must(t, err)
				}
			}
			must(t, f.Unpause(ctx, "w"))
			f.Advance(time.Minute)
			wantResult(t, w, "x", "ab")
		})
	}
}

func TestDeadlineFromBeforeTheRunTakesOnlyEarlyMessages(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			var unset time.Time
			text, _ := flow.Receive(r, note, unset.Sub(r.Now()))
			_, err := flow.Receive(r, note, unset.Sub(r.Now()))
			return fmt.Sprint(text, " ", errors.Is(err, flow.ErrTimeout)), nil
		}, flow.WithVersion(1))
		startRun(t, w, "x", "")
		sendNote(t, w, "x", "early")
		f.Wait()
		wantResult(t, w, "x", "early true")
	})
}

func TestCheckFindsNowAheadOfALenientRun(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		startRun(t, defineWorded(f, new(service), "wait:note"), "x", "")
		for _, isGuarded := range []bool{false, true} {
			f.Deploy()
			w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
				_, err := flow.Expect(r, note).Await()
				if isGuarded && r.Version() == 0 {
					return "", err
				}
				return hourOf(r), err
			}, flow.WithVersion(1, 0))
			if isGuarded {
				wantFinding(t, w, "")
			} else {
				wantFinding(t, w, "cannot call Run.Now")
			}
		}
	}, lenient)
}
