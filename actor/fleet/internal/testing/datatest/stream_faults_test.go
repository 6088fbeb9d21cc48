//go:build extra

package datatest

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/data/stream"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func TestUnknownOutcomesLeaveNoGapAndNoRepeat(t *testing.T) {
	t.Parallel()
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		link := &wire.Wire{Engine: eng}
		f := open(t, link, fleet.WithStore(actor.WithStore(store.WithTimeLimit(time.Second))))
		say := speaker(f)
		var late sync.WaitGroup
		defer late.Wait()
		var n atomic.Int64
		var silence atomic.Pointer[time.Time]
		silence.Store(new(time.Now()))
		link.OnWrite(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
			if !wire.Has(stmts, "append") {
				return send()
			} else if time.Now().Before(*silence.Load()) {
				return nil, wire.ErrLost
			}
			switch n.Add(1) % 12 {
			case 1:
				_, _ = send()
			case 3: // it arrives after its repetition, and after later entries
				late.Go(func() { time.Sleep(300 * time.Millisecond); _, _ = send() })
			case 5:
				_, _ = send()
				return send()
			case 7: // the store gives up
				_, _ = send()
				silence.Store(new(time.Now().Add(1500 * time.Millisecond)))
			case 9:
				silence.Store(new(time.Now().Add(1500 * time.Millisecond)))
			default:
				return send()
			}
			return nil, wire.ErrLost
		})
		run(t, f)
		var words []string
		for i := range 15 {
			words = append(words, fmt.Sprint(i))
		}
		readers := []*reader{follow(t, f, "x", ""), follow(t, f, "y", ""), follow(t, open(t, eng), "x", "")}
		send(t, say, "x", words)
		send(t, say, "y", words)
		for _, r := range readers {
			wantData(t, r.all(t), words...)
		}
	})
}

func TestEmitTellsWhatBecameOfItsEntry(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		link := &wire.Wire{Engine: eng}
		f := open(t, link)
		job := fleet.Job(f, "job", func(ctx context.Context, _ none) (none, error) {
			for _, c := range []struct {
				value     string
				fault     error
				want, not error
			}{{"refused", wire.ErrNotTaken, engine.ErrNotApplied, store.ErrOutcomeUnknown}, {"unknown", wire.ErrLost, store.ErrOutcomeUnknown, engine.ErrNotApplied}} {
				link.OnWrite(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
					if c.fault == wire.ErrLost {
						_, _ = send()
					}
					return nil, c.fault
				})
				short, cancel := context.WithTimeout(ctx, 777*time.Millisecond)
				if err := fleet.Emit(short, c.value); !errors.Is(err, c.want) || errors.Is(err, c.not) || !errors.Is(err, context.DeadlineExceeded) {
					t.Errorf("%s: %v", c.value, err)
				}
				cancel()
			}
			link.OnWrite(nil)
			return none{}, fleet.Emit(ctx, "next")
		})
		run(t, f)
		send(t, job, "x", none{})
		wantData(t, follow(t, f, "x", "").all(t), "unknown", "next")
	})
}

func TestFollowerWaitsThroughAnOutage(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		link := &wire.Wire{Engine: eng}
		f, other := open(t, eng), open(t, link)
		say := speaker(f)
		run(t, f)
		link.OnRead(func([]engine.Statement, wire.Request) ([]engine.Result, error) { return nil, wire.ErrNotTaken })
		send(t, say, "x", []string{"a"})
		r := follow(t, other, "x", "")
		short, cancel := context.WithTimeout(t.Context(), 5*time.Second)
		defer cancel()
		for _, err := range fleet.Follow[string](short, other, "x", "") {
			if !errors.Is(err, context.DeadlineExceeded) || !errors.Is(err, store.ErrUnavailable) {
				t.Error(err)
			}
		}
		link.OnRead(nil)
		wantData(t, r.all(t), "a")
	})
}

func TestOutageWhileAskingForTheEndDoesNotDelayIt(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		link := &wire.Wire{Engine: eng}
		f, other := open(t, eng), open(t, link)
		job := fleet.Job(f, "job", func(ctx context.Context, _ none) (none, error) { return none{}, fleet.Emit(ctx, "a") })
		run(t, f)
		var failed atomic.Bool
		link.OnRead(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
			if wire.Has(stmts, "find event") && !failed.Swap(true) {
				time.Sleep(10 * time.Second)
				return nil, wire.ErrNotTaken
			}
			return send()
		})
		began := time.Now()
		send(t, job, "x", none{})
		r := follow(t, other, "x", "")
		<-r.done
		if wantData(t, r.all(t), "a"); !failed.Load() || time.Since(began) > 20*time.Second {
			t.Errorf("the stream ended after %v; the read failed: %t", time.Since(began), failed.Load())
		}
	})
}

// A worker stalls with a row on its way, and loses its lease. The row arrives before the first one of its successor, or after it.
func TestWorkerThatLostItsLeaseCannotMixIn(t *testing.T) {
	testkit.SlowConcurrent(t)
	for name, want := range map[string][]string{
		"before": {"old 1", "old 2", "new 1", "new 2"},
		"race":   {"old 1", "old 2", "new 1", "new 2"}, // the successor has read the end already
		"after":  {"old 1", "new 1", "new 2"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			on := inMemory
			if name == "after" || testkit.Long() {
				on = everywhere
			}
			on(t, func(t *testing.T, eng engine.Engine) {
				oldWire, newWire := &wire.Wire{Engine: eng}, &wire.Wire{Engine: eng}
				stalled, successor := open(t, oldWire, fleet.WithLease(3*time.Second)), open(t, newWire)
				held, stopped := make(chan wire.Request, 1), make(chan error, 1)
				arrive := sync.OnceFunc(func() {
					send := <-held
					surely(t, func() error { _, err := send(); return err })
				})
				job := fleet.Job(stalled, "job", func(ctx context.Context, _ none) (none, error) {
					err := fleet.Emit(ctx, "old 1")
					var first sync.Once
					oldWire.OnWrite(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
						if wire.Has(stmts, "append") {
							first.Do(func() { held <- send })
						}
						return nil, wire.ErrLost
					})
					err = errors.Join(err, fleet.Emit(ctx, "old 2"))
					time.Sleep(8 * time.Second)
					oldWire.OnWrite(nil)
					stopped <- fleet.Emit(context.WithoutCancel(ctx), "old 3")
					return none{}, err
				})
				fleet.Job(successor, "job", func(ctx context.Context, _ none) (none, error) {
					switch name {
					case "before":
						arrive()
					case "race":
						newWire.OnWrite(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
							if wire.Has(stmts, "append") {
								arrive()
							}
							return send()
						})
					}
					err := fleet.Emit(ctx, "new 1")
					arrive()
					if err := <-stopped; !errors.Is(err, fleet.ErrStopped) {
						t.Errorf("the stalled worker got %v", err)
					}
					return none{}, errors.Join(err, fleet.Emit(ctx, "new 2"))
				}, fleet.WithTimeout(time.Hour))
				stop := run(t, stalled)
				send(t, job, "x", none{})
				r := follow(t, successor, "x", "")
				r.await(t, 1)
				go stop() // so that it takes no slot back
				run(t, successor)
				wantData(t, r.all(t), want...)
				wantData(t, latest(r.entries), "new 1", "new 2")
			})
		})
	}
}

// A process whose clock is ahead takes a lease that its holder still counts on.
func TestWriterThatWasFollowedStopsDespiteItsLease(t *testing.T) {
	t.Parallel()
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		f, ctx := open(t, eng), t.Context()
		send(t, fleet.Job(f, "job", func(context.Context, none) (none, error) { return none{}, nil }), "x", none{})
		waiting, err := f.Store().Sync().Inbox(ctx, store.InboxQuery{})
		harness.Must(t, err)
		var hub stream.Hub
		first, second := &stream.Writer{Store: f.Store(), Hub: &hub, Event: waiting[0]}, &stream.Writer{Store: f.Store(), Hub: &hub, Event: waiting[0]}
		try := func(w *stream.Writer) error {
			return w.Try(ctx, &stream.Append{Entry: "{}", Entitled: func() bool { return true }})
		}
		harness.Must(t, errors.Join(try(first), try(second)))
		for range 2 {
			if err := try(first); !errors.Is(err, stream.ErrSuperseded) {
				t.Errorf("the first writer got %v", err)
			}
		}
		harness.Must(t, try(second))
	})
}

// If that commit won, the stream would end in the middle of the successor's attempt, which readers take for the one that counts.
func TestLateCommitLosesOnceItsSuccessorHasEmitted(t *testing.T) {
	testkit.Slow(t)
	t.Parallel()
	everywhere(t, lateCommit(false))
	inMemory(t, lateCommit(true))
}

func TestLateCommitLosesAfterAnEmitWhoseResponseWasLost(t *testing.T) {
	t.Parallel()
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		var lost atomic.Bool
		link := &wire.Wire{Engine: eng}
		link.OnWrite(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
			results, err := send()
			if hasArgument(stmts, "old 2") && !lost.Swap(true) {
				return nil, wire.ErrLost
			}
			return results, err
		})
		lateCommit(false)(t, link)
		if !lost.Load() {
			t.Error("no response was lost")
		}
	})
}

// hasArgument reports whether an argument of a statement contains a text.
func hasArgument(stmts []engine.Statement, text string) bool {
	for _, stmt := range stmts {
		for _, arg := range stmt.Args {
			if value, _ := arg.Text(); strings.Contains(value, text) {
				return true
			}
		}
	}
	return false
}

// lateCommit holds the stalled worker's writes back, or loses them, so that it repeats its commit.
func lateCommit(lost bool) func(*testing.T, engine.Engine) {
	return func(t *testing.T, eng engine.Engine) {
		link, back := &wire.Wire{Engine: eng}, make(chan struct{})
		stalled, successor := open(t, link, fleet.WithLease(3*time.Second)), open(t, eng)
		job := fleet.Job(stalled, "job", func(ctx context.Context, _ none) (string, error) {
			defer link.OnWrite(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
				if lost {
					return nil, wire.ErrLost
				}
				<-back
				return send()
			})
			return "old", emitAll(ctx, "old 1", "old 2")
		}, fleet.WithMaxAttempts(1))
		fleet.Job(successor, "job", func(ctx context.Context, _ none) (string, error) {
			err := fleet.Emit(ctx, "new 1")
			link.OnWrite(nil)
			close(back)
			time.Sleep(3 * time.Second)
			return "new", errors.Join(err, fleet.Emit(ctx, "new 2"))
		}, fleet.WithMaxAttempts(1))
		send(t, job, "x", none{}) // Once the job has run, the link would hold back a repetition of this send.
		stop := run(t, stalled)
		r := follow(t, successor, "x", "")
		r.await(t, 2)
		go stop()
		run(t, successor)
		wantData(t, latest(r.all(t)), "new 1", "new 2")
		if result, _, err := fleet.NewMethod[none, string](successor, "job", fleet.Start).Load(t.Context(), "x"); result != "new" {
			t.Errorf("the result is %q: %v", result, err)
		}
	}
}
