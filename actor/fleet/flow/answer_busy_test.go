package flow_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/base/nature"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// flaky returns a step that takes some time, and fails at the calls with these numbers.
func flaky(d time.Duration, failing ...int32) func(context.Context, string) (string, error) {
	var calls atomic.Int32
	return func(ctx context.Context, key string) (string, error) {
		n := calls.Add(1)
		result, err := lasts(d)(ctx, key)
		for _, bad := range failing {
			if n == bad {
				return "", errSoldOut
			}
		}
		return result, err
	}
}

func TestCallsWaitForABusyRun(t *testing.T) {
	testkit.SlowConcurrent(t)
	const callers = 10
	for name, c := range map[string]struct {
		takes     time.Duration
		failing   []int32
		timeout   time.Duration
		opts      []fleet.Option
		beside    bool
		raced     bool
		continues bool
		finally   bool
	}{
		"steps":                  {takes: time.Second, timeout: time.Hour},
		"steps beyond a turn":    {takes: 6 * time.Second, timeout: time.Hour},
		"backoffs":               {takes: time.Second, timeout: time.Hour, failing: []int32{1, 2, 6}},
		"no timeout":             {failing: []int32{1, 4}, takes: time.Second},
		"shared commits":         {takes: time.Millisecond, timeout: time.Hour, failing: []int32{3}, opts: []fleet.Option{flow.WithSharedCommit()}},
		"beside another step":    {takes: time.Second, failing: []int32{1, 4}, beside: true},
		"a step with a deadline": {takes: time.Second, timeout: time.Hour, failing: []int32{1, 4}, raced: true},
		"continued as new":       {takes: time.Second, timeout: time.Hour, failing: []int32{1, 4}, continues: true},
		"Finally":                {takes: time.Second, timeout: time.Hour, failing: []int32{1, 4}, continues: true, finally: true},
	} {
		t.Run(name, func(t *testing.T) {
			on := inMemory
			if name == "backoffs" || name == "continued as new" {
				on = everywhere
			}
			on(t, func(t *testing.T, eng engine.Engine) {
				f := open(t, eng)
				bid := flow.Question[int, int](f, "w", "bid")
				work := flaky(c.takes, c.failing...)
				w := flow.Define(f, "w", func(r *flow.Run, story string) (string, error) {
					_, _ = flow.Do(r, "until all have called", lasts(time.Second))
					if c.beside {
						_, _ = flow.First(r, "race", flow.Go(r, "long", lasts(time.Hour), fleet.WithTimeout(2*time.Hour)), flow.After(r, "now", 0))
					}
					for len(story) < callers {
						switch {
						case c.finally:
							r.Finally("work", func(ctx context.Context, key string) error {
								_, err := work(ctx, key)
								return err
							})
						case c.raced:
							_, _ = flow.First(r, "race", flow.Go(r, "work", work), flow.After(r, "deadline", time.Hour), flow.Expect(r, note))
						default:
							_, _ = flow.Do(r, "work", work, c.opts...)
						}
						n, err := flow.Answer(r, bid, c.timeout, double)
						if err != nil {
							return story, err
						}
						story += strconv.Itoa(n)
						if c.continues {
							return "", r.ContinueAsNew(story)
						}
					}
					return story, nil
				})
				startRun(t, w, "x", "")
				var calls []*fleet.CallFuture[int]
				for n := range callers {
					calls = append(calls, bid.Call(t.Context(), "x", n))
					time.Sleep(time.Millisecond)
				}
				until(t, "all calls", func() bool { return count(t, f, "quorate_inbox") == 1+callers })
				run(t, f)
				for n, call := range calls {
					want(t, fmt.Sprint("caller ", n), heard(t, call, 5*time.Minute), strconv.Itoa(2*n))
				}
				story, err := resultOfRun(t, w, "x")
				must(t, err)
				if !nature.IsEmbedded(eng.Traits()) {
					// Calls may change places if an outage outlasts a backoff.
					story = string(slices.Sorted(slices.Values([]byte(story))))
				}
				want(t, "the calls that the run has seen", story, "0123456789")
			})
		})
	}
}

// Whatever ends a backoff early, the call that has waited is decided then.
func TestCallsThatWaitHoldNothingUp(t *testing.T) {
	testkit.SlowConcurrent(t)
	for name, reply := range map[string]string{
		"message": "8", "message, then a step beside": "8", "child": "8", "deadline": "8", "resume": "8", "restart": "8",
		"cancel": "too_late", "terminate": "too_late", "another wait": "too_early",
	} {
		t.Run(name, func(t *testing.T) {
			inMemory(t, func(t *testing.T, eng engine.Engine) {
				work := flaky(0, 1)
				start := func() (*fleet.Fleet, *textFlow, func()) {
					f := open(t, eng)
					bid := flow.Question[int, int](f, "w", "bid")
					child := flow.Define(f, "child", func(r *flow.Run, _ string) (string, error) { return flow.Expect(r, note).Await() })
					w := flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) {
						deadline := time.Hour
						if name == "deadline" {
							deadline = 12 * time.Second
						}
						step := flow.Go(r, "work", work, fleet.WithRetryPause(time.Hour))
						_, err := flow.First(r, "race", step, flow.Expect(r, note), flow.SpawnAs(r, "child", child, "c", ""), flow.After(r, "deadline", deadline))
						if err != nil {
							return "", err
						}
						switch name {
						case "another wait":
							return flow.Expect(r, note).Await()
						case "message, then a step beside":
							flow.Go(r, "long", lasts(20*time.Second))
						}
						n, err := flow.Answer(r, bid, 0, double)
						return strconv.Itoa(n), err
					})
					return f, w, run(t, f)
				}
				f, w, stop := start()
				startRun(t, w, "x", "")
				time.Sleep(time.Second)
				call := fleet.NewMethod[int, int](open(t, eng), "w", "bid").Call(t.Context(), "x", 4)
				want(t, "during the backoff", heard(t, call, 9*time.Second), "nothing")
				var err error
				switch name {
				case "child":
					_, err = fleet.NewMethod[string, struct{}](f, "child", "note").Send(t.Context(), "c", "").Await(t.Context())
				case "deadline":
				case "resume":
					err = f.Resume(t.Context(), "x")
				case "cancel":
					cancelRun(t, f, "x")
				case "terminate":
					err = f.Terminate(t.Context(), "x")
				case "restart":
					stop()
					_, w, _ = start()
					sendNote(t, w, "x", "")
				default:
					sendNote(t, w, "x", "")
				}
				must(t, err)
				want(t, "afterwards", heard(t, call, 5*time.Second), reply)
				if reply == "8" {
					wantResult(t, w, "x", "4")
				}
			})
		})
	}
}

func TestCallOfAnotherRunWaitsForABusyRun(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		bid := flow.Question[int, int](f, "w", "bid")
		work := flaky(time.Second, 1, 2)
		w := flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) {
			for range 3 {
				_, _ = flow.Do(r, "work", work)
				_, _ = flow.Answer(r, bid, time.Hour, double)
			}
			return "", nil
		})
		caller := flow.Define(f, "caller", func(r *flow.Run, _ string) (string, error) {
			all, err := flow.All(flow.Call(r, "a", bid, "x", 1), flow.Call(r, "b", bid, "x", 2), flow.Call(r, "c", bid, "x", 3))
			return fmt.Sprint(all), err
		})
		run(t, f)
		startRun(t, w, "x", "")
		startRun(t, caller, "y", "")
		wantResult(t, caller, "y", "[2 4 6]")
	})
}

// Such a call brings the run its turn, in which steps execute before it is decided.
func TestCallThatHasWaitedIsRejectedOrParked(t *testing.T) {
	for bad, reply := range map[int]string{-1: "negative", 13: "parked"} {
		t.Run(reply, func(t *testing.T) {
			inMemory(t, func(t *testing.T, eng engine.Engine) {
				f := open(t, eng)
				bid := flow.Question[int, int](f, "w", "bid")
				w := flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) {
					_, _ = flow.Do(r, "a whole turn", lasts(6*time.Second))
					_, _ = flow.Do(r, "in the next", lasts(time.Second))
					if bad < 0 {
						flow.Go(r, "beside", lasts(20*time.Second))
					}
					_, err := flow.Answer(r, bid, 30*time.Second, double)
					return fmt.Sprint(errors.Is(err, flow.ErrTimeout)), nil
				})
				run(t, f)
				startRun(t, w, "x", "")
				want(t, "the reply", heard(t, bid.Call(t.Context(), "x", bad), 10*time.Second), reply)
				wantResult(t, w, "x", "true")
			})
		})
	}
}

func TestCallsAreAnsweredOnceAcrossACrash(t *testing.T) {
	testkit.SlowConcurrent(t)
	for point, died := int32(1), true; died; point++ {
		inMemory(t, func(t *testing.T, eng engine.Engine) {
			outside := open(t, eng)
			createLedger(t, outside, "")
			work := flaky(time.Second, 1)
			start := func(eng engine.Engine) (stop func()) {
				f := open(t, eng)
				bid := flow.Question[int, int](f, "w", "bid")
				flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) {
					var story []string
					for range 2 {
						_, _ = flow.Do(r, "work", work)
						n, _ := flow.Answer(r, bid, 0, double)
						r.Exec("row", insert, strconv.Itoa(n))
						story = append(story, strconv.Itoa(n))
					}
					slices.Sort(story) // calls may change places if an outage outlasts a backoff
					return strings.Join(story, " "), nil
				})
				go func() { _ = f.Run(t.Context()) }() // a dead process has an error of its own
				return func() { _ = f.Close(t.Context()) }
			}
			w := fleet.NewMethod[string, string](outside, "w", fleet.Start)
			bid := fleet.NewMethod[int, int](outside, "w", "bid")
			startRun(t, w, "x", "")
			first, second := bid.Call(t.Context(), "x", 1), bid.Call(t.Context(), "x", 2)
			mortal := &mortalEngine{Engine: eng, point: point}
			stop := start(mortal)
			time.Sleep(6 * time.Second)
			died = mortal.dead()
			stop()
			start(eng)
			want(t, "the first", heard(t, first, time.Minute), "2")
			want(t, "the second", heard(t, second, time.Minute), "4")
			wantResult(t, w, "x", "1 2")
			want(t, "rows", ledger(t, outside), "1 2")
		})
		if t.Failed() {
			t.Fatal("at point", point)
		}
	}
}

func TestCallToARunThatSleepsBesideAStep(t *testing.T) {
	for name, failing := range map[string][]int32{"executes": nil, "backs off": {1}} {
		t.Run(name, func(t *testing.T) {
			inMemory(t, func(t *testing.T, eng engine.Engine) {
				f := open(t, eng)
				bid := flow.Question[int, int](f, "w", "bid")
				takes := 10 * time.Second
				if failing != nil {
					takes = 0
				}
				work := flaky(takes, failing...)
				w := flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) {
					flow.Go(r, "work", work, fleet.WithRetryPause(time.Minute))
					_ = flow.Sleep(r, "rest", 5*time.Second)
					_, err := flow.Answer(r, bid, 0, double)
					return "", err
				})
				run(t, f)
				startRun(t, w, "x", "")
				time.Sleep(time.Second)
				want(t, "the reply", heard(t, bid.Call(t.Context(), "x", 4), 6*time.Second), "8")
			})
		})
	}
}

func TestCallDuringACompensationIsTooLate(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var s service
		f := open(t, eng)
		bid := flow.Question[int, int](f, "w", "bid")
		w := flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) {
			r.Undo("refund", func(context.Context, string) error { return fleet.Again(time.Hour) })
			if _, err := flow.Do(r, "work", s.fail, fleet.WithMaxAttempts(2), fleet.WithRetryPause(4*time.Second)); err != nil {
				return "", err
			}
			_, err := flow.Answer(r, bid, time.Hour, double)
			return "", err
		})
		run(t, f)
		startRun(t, w, "x", "")
		want(t, "one that has waited", heard(t, bid.Call(t.Context(), "x", 1), 10*time.Second), "too_late")
		want(t, "a later one", heard(t, bid.Call(t.Context(), "x", 2), time.Second), "too_late")
	})
}

func TestCallAfterItsAnswerDuringABackoff(t *testing.T) {
	testkit.SlowConcurrent(t)
	type receipt struct{ State string }
	for shape, reply := range map[string]string{
		"timed out":                      "too_late",
		"answered":                       "too_late",
		"short backoffs without end":     "too_late",
		"the step has a deadline":        "too_late",
		"the result is a pointer":        "too_late",
		"a loop has ended":               "too_late",
		"asks again":                     "8",
		"asks again after a result":      "8",
		"asks again after a failure":     "8",
		"asks again after a race":        "8",
		"asks again in the next run":     "8",
		"one result, in a loop":          "8",
		"one result, after a short wait": "8",
	} {
		t.Run(shape, func(t *testing.T) {
			inMemory(t, func(t *testing.T, eng engine.Engine) {
				f := open(t, eng, lenient)
				bid := flow.Question[int, int](f, "w", "bid")
				var upAt atomic.Int64
				ship := func(context.Context, string) (*receipt, error) {
					left := time.Until(time.UnixMicro(upAt.Load()))
					switch {
					case left > 0 && shape == "short backoffs without end":
						return nil, fleet.Again(time.Second)
					case left > 0:
						return nil, fleet.Again(left)
					case shape == "asks again after a failure":
						return nil, fleet.Permanent(errSoldOut)
					}
					return &receipt{"open"}, nil
				}
				w := flow.Define(f, "w", func(r *flow.Run, round string) (string, error) {
					if shape == "one result, in a loop" {
						_, _ = flow.Do(r, "ship", func(context.Context, string) (*receipt, error) { return nil, nil })
					}
					_, err := flow.Answer(r, bid, 10*time.Second, double)
					for shape == "a loop has ended" && err == nil {
						_, err = flow.Answer(r, bid, time.Second, double)
					}
					if round != "" {
						return "", nil
					}
					step := flow.Go(r, "ship", ship)
					if shape == "the step has a deadline" || shape == "asks again after a race" {
						_, _ = flow.First(r, "race", step, flow.After(r, "deadline", time.Hour))
					}
					got, err := step.Await()
					again := false
					switch shape {
					case "the result is a pointer":
						return got.State, err
					case "asks again", "asks again after a race":
						again = true
					case "asks again after a result":
						again = got != nil
					case "asks again after a failure":
						again = err != nil
					case "asks again in the next run":
						return "", r.ContinueAsNew("second")
					case "one result, in a loop", "one result, after a short wait":
						again = got != nil && got.State == "open"
					}
					if again {
						_, err = flow.Answer(r, bid, time.Minute, double)
					}
					return "", err
				})
				outage := 40 * time.Second
				if shape == "one result, after a short wait" {
					outage = 17 * time.Second
				}
				run(t, f)
				start := time.Now()
				upAt.Store(start.Add(outage).UnixMicro())
				startRun(t, w, "x", "")
				if shape == "answered" || shape == "a loop has ended" {
					want(t, "the first reply", heard(t, bid.Call(t.Context(), "x", 1), 10*time.Second), "2")
				}
				time.Sleep(time.Until(start.Add(15 * time.Second)))
				within := map[string]time.Duration{"too_late": 5 * time.Second, "8": time.Minute}[reply]
				want(t, "the reply", heard(t, bid.Call(t.Context(), "x", 4), within), reply)
				wantResult(t, w, "x", map[string]string{"the result is a pointer": "open"}[shape])
			})
		})
	}
}
