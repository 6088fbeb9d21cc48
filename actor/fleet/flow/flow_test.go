package flow_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

const note = flow.Message[string]("note")

var errSoldOut = errors.New("sold out")

// service records the keys of the steps that call it.
type service struct {
	mu   sync.Mutex
	keys []string
}

// do returns the step's name.
func (s *service) do(_ context.Context, key string) (string, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.keys = append(s.keys, key)
	return key[33:], nil
}

func (s *service) undo(ctx context.Context, key string) error {
	_, err := s.do(ctx, key)
	return err
}

func (s *service) fail(ctx context.Context, key string) (string, error) {
	return "", errors.Join(s.undo(ctx, key), fmt.Errorf("booking: %w", errSoldOut))
}

func (s *service) hang(ctx context.Context, key string) (string, error) {
	name, _ := s.do(ctx, key)
	<-ctx.Done()
	return name, ctx.Err()
}

func (s *service) calls() (names []string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, key := range s.keys {
		names = append(names, key[33:])
	}
	return names
}

func (s *service) want(t *testing.T, names string) {
	t.Helper()
	if got := strings.Join(s.calls(), " "); got != names {
		t.Fatalf("calls: %s\nwant:  %s", got, names)
	}
}

type textFlow = fleet.Method[string, string]

func startRun(t *testing.T, w *textFlow, id, input string) {
	t.Helper()
	_, err := w.Send(t.Context(), id, input).Await(t.Context())
	must(t, err)
}

func sendNote(t *testing.T, w *textFlow, id, text string) {
	t.Helper()
	_, err := flow.Send(t.Context(), w, id, note, text).Await(t.Context())
	must(t, err)
}

func cancelRun(t *testing.T, f *fleet.Fleet, id string) {
	t.Helper()
	_, err := f.Cancel(t.Context(), "w", id).Await(t.Context())
	must(t, err)
}

func resultOfRun(t *testing.T, w *textFlow, id string) (string, error) {
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
	defer cancel()
	return flow.Result(ctx, w, id)
}

func wantResult(t *testing.T, w *textFlow, id, want string) {
	t.Helper()
	if got, err := resultOfRun(t, w, id); got != want || err != nil {
		t.Fatalf("result of %s: %q, %v; want %q", id, got, err, want)
	}
}

func wantRunError(t *testing.T, w *textFlow, id string, want error, text string) {
	t.Helper()
	if got, err := resultOfRun(t, w, id); !errors.Is(err, want) || !strings.Contains(err.Error(), text) {
		t.Fatalf("result of %s: %q, %v; want %v with %q", id, got, err, want, text)
	}
}

func journalOfRun(t *testing.T, f *fleet.Fleet, id string) map[string]*runlog.Entry {
	t.Helper()
	x, err := f.Store().Sync().Load(t.Context(), id)
	if errors.Is(err, store.ErrNotFound) {
		return nil
	}
	must(t, err)
	h, _, err := runlog.HeaderOf(x)
	must(t, err)
	entries, err := tables.ReadJournal(t.Context(), f.Store().Sync(), x, h.Entries)
	must(t, err)
	byName := make(map[string]*runlog.Entry)
	for _, e := range entries {
		byName[e.Name] = e
	}
	return byName
}

// replayOnlyParked replays the one event that is parked.
func replayOnlyParked(t *testing.T, f *fleettest.Fleet) {
	t.Helper()
	f.Wait()
	parked, err := f.Parked(t.Context(), 0, 0)
	if err != nil || len(parked) != 1 {
		t.Fatalf("%d events are parked: %v", len(parked), err)
	}
	must(t, f.Replay(t.Context(), parked[0].Seq))
	f.Wait()
}

// bulky is too large for a journal's buffer, so it makes rows.
var bulky = strings.Repeat(".", 2000)

func TestFlowAcrossProcesses(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		var s service
		f, ctx := open(t, eng), t.Context()
		upper := fleet.Job(f, "upper", func(_ context.Context, in string) (string, error) { return strings.ToUpper(in), nil })
		flow.Define(f, "w", func(r *flow.Run, in string) (string, error) {
			a, _ := flow.Do(r, "a", s.do)
			_ = flow.Sleep(r, "nap", 3*time.Second)
			if in == "broken" {
				panic("a bug")
			}
			early, _ := flow.Receive(r, note, time.Second)
			_, late := flow.Receive(r, note, time.Second)
			all, err := flow.All(flow.Go(r, "a", s.do), flow.Spawn(r, "child", upper, in))
			return fmt.Sprintf("%s %s %t %s", a, early, errors.Is(late, flow.ErrTimeout), all), err
		}, fleet.WithTrace())
		run(t, f)
		w := fleet.NewMethod[string, string](open(t, eng), "w", fleet.Start)
		wantRunError(t, w, "x", store.ErrNotFound, "")
		call := w.Call(ctx, "x", "in"+bulky)
		sendNote(t, w, "x", "early")
		want := "a early true [a#2 IN" + bulky + "]"
		for range 3 { // the first, one that joins it, and one after the end
			next := w.Call(ctx, "x", "ignored")
			if got, err := call.Await(ctx); got != want || err != nil {
				t.Fatalf("%q, %v", got, err)
			}
			call = next
		}
		wantResult(t, w, "x", want)
		s.want(t, "a a#2")

		if _, err := w.Call(ctx, "y", "broken").Await(ctx); !errors.Is(err, fleet.ErrParked) || !strings.Contains(err.Error(), "a bug") {
			t.Fatal(err)
		}
		call = w.Call(ctx, "z", bulky)
		until(t, "the start", func() bool { return journalOfRun(t, f, "z")["nap"] != nil })
		must(t, f.Terminate(ctx, "z"))
		if _, err := call.Await(ctx); !errors.Is(err, flow.ErrCancelled) || !errors.Is(err, fleet.ErrFailed) {
			t.Fatal(err)
		}

		until(t, "a delete by SQL", func() bool {
			_, err := eng.Exec(ctx, []engine.Statement{{SQL: "DELETE FROM executions WHERE id='x'"}})
			return err == nil
		})
		if gone, kept := count(t, f, "quorate_journal WHERE execution_id='x'"), count(t, f, "quorate_journal WHERE execution_id='z'"); gone != 0 || kept != 2 {
			t.Errorf("%d rows of the deleted run, %d of another", gone, kept)
		}
	})
}

// A run's first commit takes no event, and has no version to lose by.
func TestFlowDoesNotBeginWithoutItsEvent(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		var s service
		var entered atomic.Int32
		f, gate := open(t, eng), make(chan struct{})
		w := flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) {
			entered.Add(1)
			<-gate //quoratevet:ignore holds the replay for the test
			return flow.Do(r, r.ID(), s.do)
		})
		startRun(t, w, "discarded", "")
		startRun(t, w, "kept", "")
		run(t, f)
		until(t, "both turns", func() bool { return entered.Load() == 2 })
		in, err := f.Inspect(t.Context(), "discarded")
		must(t, err)
		must(t, f.Discard(t.Context(), in.Waiting[0].Seq))
		close(gate)
		wantResult(t, w, "kept", "kept")
		until(t, "an empty inbox", func() bool { return count(t, f, "quorate_inbox") == 0 })
		wantRunError(t, w, "discarded", store.ErrNotFound, "")
		s.want(t, "kept")
	})
}

func TestFlowCompensatesAndParks(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		var s service
		var mended atomic.Bool
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			r.Undo("a", s.undo)
			r.Undo("b", func(ctx context.Context, key string) error {
				if _, err := s.fail(ctx, key); !mended.Load() {
					return err
				}
				return nil
			})
			r.Undo("a", s.undo)
			_, err := flow.Do(r, "c", s.fail, fleet.WithMaxAttempts(3))
			if step, ok := errors.AsType[*flow.StepError](err); !ok || step.Attempts != 3 || !errors.Is(err, errSoldOut) || errors.Is(err, flow.ErrCancelled) {
				t.Errorf("the step's error: %#v", err)
			}
			return "", err
		}, fleet.WithMaxAttempts(2))
		startRun(t, w, "x", "")
		f.Wait()
		wantRunError(t, w, "x", fleet.ErrParked, `step "b#undo": booking: sold out`)
		cancelRun(t, f.Fleet, "x") // changes nothing now
		f.Wait()
		mended.Store(true)
		replayOnlyParked(t, f)
		wantRunError(t, w, "x", errSoldOut, `step "c"`)
		s.want(t, "c c c a#undo#2 b#undo b#undo b#undo a#undo")
		if e := journalOfRun(t, f.Fleet, "x")["b#undo"]; e.Attempts != 3 || e.State != runlog.Done || e.Ended <= e.Began {
			t.Errorf("%+v", e)
		}
	})
}

func TestFlowCancel(t *testing.T) {
	for where, want := range map[string]string{
		"step": "b a#undo", "backoff": "b a#undo", "parked": "b a#undo", "sleep": "a#undo", "first": "a#undo", "child": "inner#undo a#undo", "unstarted": "",
		"beside a child": "inner#undo a#undo",
	} {
		t.Run(where, func(t *testing.T) {
			fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
				var s service
				child := flow.Define(f.Fleet, "child", func(r *flow.Run, _ string) (string, error) {
					r.Undo("inner", func(ctx context.Context, key string) error { time.Sleep(time.Second); return s.undo(ctx, key) })
					return flow.Expect(r, note).Await()
				})
				w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (_ string, err error) {
					switch r.Undo("a", s.undo); where {
					case "step":
						_, err = flow.Do(r, "b", s.hang, fleet.WithTimeout(time.Hour))
					case "backoff":
						_, err = flow.Do(r, "b", s.fail, fleet.WithRetryPause(time.Hour))
					case "parked":
						_, err = flow.Do(r, "b", s.fail, fleet.WithMaxAttempts(1), fleet.WithHalt())
					case "beside a child":
						flow.Spawn(r, "child", child, "")
						fallthrough
					case "sleep":
						err = flow.Sleep(r, "b", time.Hour)
					case "first":
						_, err = flow.First(r, "b", flow.Expect(r, note))
					case "child":
						_, err = flow.Spawn(r, "b", child, "").Await()
					}
					if !errors.Is(err, flow.ErrCancelled) {
						t.Error(err)
					}
					return flow.Do(r, "too late", s.do)
				})
				if where != "unstarted" {
					f.Wait()
				}
				startRun(t, w, "x", "")
				time.Sleep(2 * time.Second)
				cancelRun(t, f.Fleet, "x")
				f.Wait()
				wantRunError(t, w, "x", flow.ErrCancelled, "")
				s.want(t, want)
				if left := f.Waiting("x"); f.Execution("x").Status != store.StatusCancelled || len(left) > 0 {
					t.Errorf("%s, with %v", f.Execution("x").Status, left)
				}
			})
		})
	}
}

func TestFlowTerminateStopsAStep(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var s service
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			r.Undo("a", s.undo)
			return flow.Do(r, "a", s.hang)
		}, fleet.WithReuse())
		f.Wait()
		startRun(t, w, "x", "")
		time.Sleep(time.Second)
		must(t, f.Terminate(t.Context(), "x"))
		f.Wait()
		wantRunError(t, w, "x", flow.ErrCancelled, "terminated")
		s.want(t, "a")
	})
}

func TestFlowRetriesFromTheFailedStep(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var s service
		var mended atomic.Bool
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, how string) (string, error) {
			_, _ = flow.Do(r, "a", s.do)
			opt := map[string]fleet.Option{"halt": fleet.WithHalt(), "backoff": fleet.WithMaxAttempts(2)}[how]
			b, err := flow.Do(r, "b", func(ctx context.Context, key string) (string, error) {
				if mended.Load() {
					return s.do(ctx, key)
				}
				panic("not yet")
			}, opt)
			if how == "handled" {
				_, _ = flow.Do(r, "apologize", s.do)
			}
			return b, err
		}, fleet.WithMaxAttempts(1), fleet.WithRetryPause(time.Hour))
		for _, how := range []string{"halt", "fail", "backoff", "handled"} {
			startRun(t, w, how, how)
			f.Wait()
		}
		wantRunError(t, w, "halt", fleet.ErrParked, `step "b"`)
		wantRunError(t, w, "fail", fleet.ErrFailed, "not yet")
		mended.Store(true)
		replayOnlyParked(t, f)
		must(t, f.Resume(t.Context(), "backoff"))
		for _, id := range []string{"fail", "fail", "handled"} {
			f.Send("w", id, record.RetryKind, nil)
		}
		for _, id := range []string{"halt", "fail", "backoff"} {
			wantResult(t, w, id, "b")
		}
		if left := f.Waiting("handled"); len(left) != 1 || !strings.Contains(left[0].Error, "no step to retry from") {
			t.Error(left)
		}
		s.want(t, "a a a a apologize b b b")
	})
}

func TestFlowSuspensionCannotBeCaught(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var s service
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			func() {
				defer func() { _ = recover() }()
				defer func() { panic("while it is unwound") }()
				defer func() { _, _ = flow.Do(r, "deferred", s.do) }() //quoratevet:ignore wrong on purpose
				_ = flow.Sleep(r, "nap", time.Hour)
			}()
			return flow.Do(r, "after", s.do)
		})
		startRun(t, w, "x", "")
		f.Wait()
		if entries := journalOfRun(t, f.Fleet, "x"); len(entries) != 2 {
			t.Errorf("the journal has more than the input and the sleep: %v", entries)
		}
		f.Advance(time.Hour + time.Second)
		s.want(t, "deferred after")
	})
}

func TestFlowFirstAndTimeouts(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var s service
		slow := func(ctx context.Context, _ string) (int, error) { time.Sleep(2 * time.Second); return 0, ctx.Err() }
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			loser := flow.Go(r, "loser", slow)
			winner, _ := flow.First(r, "race", loser, flow.Expect(r, note), flow.After(r, "limit", time.Second))
			_, err := loser.Await()
			for range 6 { // longer than the timeout, and than a turn
				_, failed := flow.Do(r, "slow", slow)
				err = errors.Join(err, failed)
			}
			_, timeout := flow.Do(r, "hang", s.hang, fleet.WithTimeout(10*time.Second))
			text, _ := flow.Receive(r, note, 0)
			_, _ = flow.First(r, "race", flow.Go(r, "abandoned", s.hang, fleet.WithTimeout(time.Hour)), flow.After(r, "limit", time.Second))
			flow.Go(r, "unawaited", s.do)
			return fmt.Sprintf("%d %t %s", winner, errors.Is(timeout, fleet.ErrTimeout), text), err
		}, fleet.WithTimeout(3*time.Second), fleet.WithMaxAttempts(1))
		f.Wait()
		startRun(t, w, "x", "")
		time.Sleep(1500 * time.Millisecond)
		sendNote(t, w, "x", "kept")
		wantResult(t, w, "x", "2 true kept")
		s.want(t, "hang abandoned unawaited")
	})
}

// What counts is when a message was sent, not when a process gets to it.
func TestFlowTimeoutAfterAnOutage(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) { return flow.Receive(r, note, time.Hour) }, fleet.WithStraysDropped())
		for _, id := range []string{"punctual", "late"} {
			startRun(t, w, id, "")
			f.Wait()
			must(t, f.Suspend(t.Context(), id))
			f.Send("w", id, "unrelated", nil)
		}
		sendNote(t, w, "punctual", "yes")
		f.Advance(2 * time.Hour)
		sendNote(t, w, "late", "yes")
		must(t, errors.Join(f.Resume(t.Context(), "punctual"), f.Resume(t.Context(), "late")))
		wantResult(t, w, "punctual", "yes")
		wantRunError(t, w, "late", flow.ErrTimeout, "")
	})
}

func TestFlowKeepsMessagesThatItCannotTake(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			a, b := flow.Expect(r, note), flow.Expect(r, note)
			_, _ = flow.Expect[int](r, "go").Await()
			all, err := flow.All(a, b)
			return strings.Join(all, " "), err
		}, flow.WithJournalLimit(0, 200))
		sendNote(t, w, "x", "before the start")
		startRun(t, w, "x", "")
		f.Wait()
		long := strings.Repeat("n", 300)
		sendNote(t, w, "x", long)
		f.Send("w", "x", "go", map[string]string{"not": "a number"})
		if e := journalOfRun(t, f.Fleet, "x")["go"]; e.State != runlog.Failed || string(e.Value) != `{"not":"a number"}` {
			t.Errorf("%+v", e)
		}
		f.Send("w", "x", "go", map[string]int{"$value": 1})
		_, parked := parkedValues(t, f.Fleet)
		must(t, errors.Join(f.Discard(t.Context(), parked[1]), f.Replay(t.Context(), parked[0])))
		wantResult(t, w, "x", "before the start "+long)

		if _, err := flow.Send(t.Context(), w, "x", "start", 1).Await(t.Context()); !errors.Is(err, store.ErrInvalid) {
			t.Errorf("a reserved name: %v", err)
		}
		f.Send("w", "y", fleet.Start, map[string]int{"no": 1})
		f.Waiting("y")
		wantRunError(t, w, "y", fleet.ErrParked, "does not fit string")
	})
}

func TestFlowMistakesParkUntilTheyAreFixed(t *testing.T) {
	testkit.SlowConcurrent(t)
	var s service
	var counter atomic.Int32
	for want, wrong := range map[string]func(r *flow.Run){
		`sleep "a": the journal has a step`: func(r *flow.Run) { _ = flow.Sleep(r, "a", 0) },
		`step "a": the value does not fit int`: func(r *flow.Run) {
			_, _ = flow.Do(r, "a", func(context.Context, string) (int, error) { return 0, nil })
		},
		`"a#undo": the run has to be compensated`: func(*flow.Run) {},
		`winner "a" is not among`:                 func(r *flow.Run) { _, _ = flow.First(r, "race", flow.Expect(r, note)) },
		`step "loop#7": the journal is full`: func(r *flow.Run) {
			for {
				_, _ = flow.Do(r, "loop", s.do)
			}
		},
		`step "large": the value has`: func(r *flow.Run) {
			_, _ = flow.Do(r, "large", func(context.Context, string) ([]byte, error) { return make([]byte, 1<<20), nil })
		},
		"used inside a step": func(r *flow.Run) {
			_, _ = flow.Do(r, "outer", func(context.Context, string) (string, error) { return flow.Do(r, "inner", s.do) })
		},
		"is empty":          func(r *flow.Run) { _, _ = flow.Do(r, "", s.do) },
		"WithReuse":         func(r *flow.Run) { _, _ = flow.Do(r, "b", s.do, fleet.WithReuse()) },
		"not deterministic": func(r *flow.Run) { _, _ = flow.Do(r, fmt.Sprint(counter.Add(1)), s.do) }, //quoratevet:ignore wrong on purpose
	} {
		t.Run(want, func(t *testing.T) {
			fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
				var broken atomic.Bool
				w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
					if broken.Load() { //quoratevet:ignore stands for a deployment
						wrong(r)
						return "", errSoldOut
					}
					r.Undo("a", s.undo)
					_, _ = flow.First(r, "race", flow.Go(r, "a", s.do))
					return flow.Expect(r, note).Await()
				}, flow.WithJournalLimit(10, 0), lenient)
				startRun(t, w, "x", "")
				f.Wait()
				broken.Store(true)
				sendNote(t, w, "x", "not lost")
				wantRunError(t, w, "x", fleet.ErrParked, want)
				broken.Store(false)
				replayOnlyParked(t, f)
				wantResult(t, w, "x", "not lost")
			})
		})
	}
}

func TestFlowReuseLimitAndRetention(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		var s service
		var running atomic.Int32
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, in string) (string, error) {
			announced := r.NextKey("a")
			return flow.Do(r, "a", func(ctx context.Context, key string) (string, error) {
				defer running.Add(-1)
				if running.Add(1) > 1 || key != announced {
					t.Errorf("%d run, with the key %s", running.Load(), key)
				}
				time.Sleep(100 * time.Millisecond)
				return in, s.undo(ctx, key)
			})
		}, fleet.WithReuse(), fleet.WithRetention(time.Hour, 0), fleet.WithLimit(fleet.Limit{Running: 1}))
		f.Wait()
		for _, in := range []string{bulky, "two"} {
			startRun(t, w, "x", in)
			startRun(t, w, "y", in)
			wantResult(t, w, "y", in)
			wantResult(t, w, "x", in)
		}
		if keys := slices.Compact(slices.Sorted(slices.Values(s.keys))); len(keys) != 4 {
			t.Errorf("keys: %v", keys)
		}
		if count(t, f.Fleet, "quorate_journal") == 0 {
			t.Error("no rows to remove")
		}
		f.Advance(2 * time.Hour)
		until(t, "retention", func() bool { return count(t, f.Fleet, "quorate_journal") == 0 })
	})
}

func TestFlowChildren(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var s service
		child := flow.Define(f.Fleet, "child", func(r *flow.Run, _ string) (string, error) {
			_ = flow.Sleep(r, "nap", time.Hour)
			return flow.Do(r, "a", s.fail, fleet.WithMaxAttempts(1))
		})
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) { return flow.Spawn(r, "child", child, "").Await() })
		startRun(t, w, "x", "")
		startRun(t, w, "y", "")
		f.Wait()
		must(t, f.Suspend(t.Context(), "y"))
		f.Advance(2 * time.Hour)
		wantRunError(t, w, "x", errSoldOut, `step "child": step "a": booking`)
		in, err := f.Inspect(t.Context(), "y")
		must(t, err)
		must(t, errors.Join(f.Discard(t.Context(), in.Waiting[0].Seq), f.Resume(t.Context(), "y")))
		wantRunError(t, w, "y", fleet.ErrFailed, "was discarded")
	})
}
