//go:build extra

package datatest

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/bubble"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

type (
	tally     struct{ Got []int }
	tallyStep = fleet.Step[tally]
)

// desk is a process whose handler has WithDirectCalls. It keeps each number but 0, and replies with all. Nothing
// notifies it, so it learns of others' events only when time passes.
type desk struct {
	*fleet.Fleet
	t     *testing.T
	link  *wire.Wire
	d     *fleet.Definition[tally]
	add   *fleet.Method[int, []int]
	stop  func()
	ids   int
	next  atomic.Pointer[func(context.Context, *tallyStep) error] // see during
	ahead atomic.Pointer[wire.Hook]                               // for the commits of direct calls
	tried atomic.Int64                                            // such requests
	sent  atomic.Int64                                            // requests that send
}

func openDesk(t *testing.T, eng engine.Engine, opts ...fleet.Option) *desk {
	k := &desk{t: t, link: &wire.Wire{Engine: eng}}
	k.link.OnWrite(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
		if wire.Has(stmts, "send") {
			k.sent.Add(1)
		}
		if wire.Has(stmts, "ahead") {
			if k.tried.Add(1); k.ahead.Load() != nil {
				return (*k.ahead.Load())(stmts, send)
			}
		}
		return send()
	})
	k.Fleet = open(t, k.link, opts...)
	k.d = fleet.Define[tally](k.Fleet, "desk", fleet.WithTrace())
	handle := func(ctx context.Context, s *tallyStep, n int) ([]int, error) {
		if n != 0 {
			s.State.Got = append(s.State.Got, n)
		}
		if do := k.next.Swap(nil); do != nil {
			return s.State.Got, (*do)(ctx, s)
		}
		return s.State.Got, nil
	}
	k.add = fleet.OnCall(k.d, "add", handle, fleet.WithDirectCalls())
	fleet.OnCall(k.d, "plain", handle)
	fleet.OnCall(k.d, "limited", handle, fleet.WithDirectCalls(), fleet.WithLimit(fleet.Limit{Running: 1}))
	fleet.OnTimer(k.d, "bell", func(_ context.Context, s *tallyStep) error {
		s.State.Got = append(s.State.Got, -1)
		return nil
	})
	running, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- k.Run(running) }()
	k.stop = sync.OnceFunc(func() { cancel(); <-ended })
	t.Cleanup(k.stop)
	return k
}

// during lets the next run of the handler end with do.
func (k *desk) during(do func(context.Context, *tallyStep) error) { k.next.Store(&do) }

// once lets a hook take the next commit of a direct call.
func (k *desk) once(h wire.Hook) {
	k.ahead.Store(new(wire.Hook(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
		k.ahead.Store(nil)
		return h(stmts, send)
	})))
}

// warm returns a new execution whose last call was direct.
func (k *desk) warm() string {
	k.t.Helper()
	k.ids++
	id := fmt.Sprint("desk/", k.ids)
	until(k.t, "a direct call", func() bool {
		sent := k.sent.Load()
		k.want(id, 0)
		return k.sent.Load() == sent
	})
	k.tried.Store(0)
	k.sent.Store(0)
	return id
}

func (k *desk) call(id string, n int, opts ...fleet.SendOption) *fleet.CallFuture[[]int] {
	return k.add.Call(k.t.Context(), id, n, opts...)
}

// want makes a call and checks its reply.
func (k *desk) want(id string, n int, got ...int) {
	k.t.Helper()
	harness.WantReply(k.t, k.call(id, n), got)
}

// took checks whether a direct commit was tried since warm, and whether anything went through the inbox.
func (k *desk) took(direct, inbox bool) {
	k.t.Helper()
	if harness.HasFaults(k.t) {
		return // A repeated write takes time, in which the desk may poll. Either path is correct then.
	}
	if tried, sent := k.tried.Load(), k.sent.Load(); (tried > 0) != direct || (sent > 0) != inbox {
		k.t.Fatalf("%d direct commits and %d sends", tried, sent)
	}
}

// stall holds the next run of the handler until the function that it returns is called.
func (k *desk) stall(then error) (goOn func()) {
	gate := make(chan struct{})
	k.during(func(context.Context, *tallyStep) error { <-gate; return then })
	return func() { close(gate) }
}

func adder(f *fleet.Fleet) *fleet.Method[int, []int] {
	return fleet.NewMethod[int, []int](f, "desk", "add")
}

func stored(t *testing.T, sent *actor.DoneFuture) {
	t.Helper()
	_, err := sent.Await(t.Context())
	must(t, err)
}

func TestDirectCallTakesOneCommit(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		ctx, k := t.Context(), openDesk(t, eng)
		id := k.warm()
		replies := count(t, k.Fleet, "quorate_replies")
		k.want(id, 1, 1)
		k.during(func(context.Context, *tallyStep) error { return fleet.Reject("no", "") })
		if _, err := harness.AwaitReply(t, k.call(id, 2)); !errors.As(err, new(*fleet.RejectedError)) {
			t.Fatalf("error %v, want a rejection", err)
		}
		if k.took(true, false); count(t, k.Fleet, "quorate_replies") != replies {
			t.Error("a reply was stored")
		}

		// The step has all its effects, and a timer that is not due is no obstacle.
		id = k.warm()
		k.during(func(_ context.Context, s *tallyStep) error {
			s.After("bell", time.Second)
			s.Send("desk", "desk/other", "add", map[string]int{"$value": 7})
			s.Exec(`INSERT INTO outbox(event) VALUES('{}')`)
			return nil
		})
		k.want(id, 1, 1)
		k.sent.Store(0)
		k.want(id, 2, 1, 2)
		k.took(true, false)
		time.Sleep(2 * time.Second)
		k.want(id, 3, 1, 2, -1, 3)
		if k.want("desk/other", 0, 7); count(t, k.Fleet, "outbox") != 1 {
			t.Error("the step's statement has not run once")
		}

		// A rejection on a cached state that is old does not count.
		id = k.warm()
		_, err := k.Store().Update(ctx, id, func(c *store.Commit) error { return c.Execution.Context.Set("Got", []int{9}) }).Await(ctx)
		must(t, err)
		k.during(func(context.Context, *tallyStep) error { return fleet.Reject("no", "") })
		k.want(id, 1, 9, 1)
	})
}

func TestDirectCallIsOnlyForThePlainCase(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		ctx, k := t.Context(), openDesk(t, eng)
		for _, kind := range []string{"plain", "limited"} {
			harness.WantReply(t, fleet.NewMethod[int, []int](k.Fleet, "desk", kind).Call(ctx, k.warm(), 1), []int{1})
			k.took(false, true)
		}
		for _, opt := range []fleet.SendOption{fleet.Once("key"), fleet.At(time.Now().Add(time.Minute / 2))} {
			harness.WantReply(t, k.call(k.warm(), 1, opt), []int{1})
			k.took(false, true)
		}

		id := k.warm()
		must(t, k.Pause(ctx, "desk"))
		time.Sleep(6 * time.Second)
		paused := k.call(id, 1)
		time.Sleep(time.Second)
		k.took(false, true)
		must(t, k.Unpause(ctx, "desk"))
		harness.WantReply(t, paused, []int{1})

		ended, cancel := context.WithCancel(ctx)
		cancel()
		id = k.warm()
		harness.WantCallError(t, k.add.Call(ended, id, 1), context.Canceled, engine.NotApplied)
		k.want(id, 0)
	})
}

func TestDirectCallKeepsItsOrder(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		ctx, k, other := t.Context(), openDesk(t, eng), open(t, eng)

		// Behind a send that is not acknowledged yet.
		id := k.warm()
		k.add.Send(ctx, id, 1)
		k.want(id, 2, 1, 2)

		// Behind another process's event of which the owner knows nothing, also beside a call that is not.
		id, beside := k.warm(), k.warm()
		stored(t, adder(other).Send(ctx, id, 1))
		calls := []*fleet.CallFuture[[]int]{k.call(beside, 5), k.call(id, 2), k.call("desk/1", 3)}
		harness.WantReply(t, calls[0], []int{5})
		harness.WantReply(t, calls[1], []int{1, 2})
		harness.WantReply(t, calls[2], []int{1, 2, 3})
		k.took(true, true)

		// Behind an event that waits for another attempt.
		id = k.warm()
		k.during(func(context.Context, *tallyStep) error { return fleet.Again(time.Second) })
		stored(t, k.add.Send(ctx, id, 1))
		time.Sleep(time.Second * 2 / 3)
		k.want(id, 2, 1, 2)

		// Behind an event that waits for a permit.
		id = k.warm()
		limited, goOn := fleet.NewMethod[int, []int](k.Fleet, "desk", "limited"), k.stall(nil)
		stored(t, limited.Send(ctx, "desk/first", 1))
		until(t, "the permit is taken", func() bool { return k.next.Load() == nil })
		stored(t, limited.Send(ctx, id, 1))
		time.Sleep(time.Second * 2 / 3)
		call := k.call(id, 2)
		time.AfterFunc(10*time.Millisecond, goOn)
		harness.WantReply(t, call, []int{1, 2})

		// Before later sends and calls, whether it succeeds or goes through the inbox after all.
		for _, err := range []error{nil, fleet.Permanent(errors.New("only this once"))} {
			id = k.warm()
			goOn := k.stall(err)
			first := k.call(id, 1)
			k.add.Send(ctx, id, 2)
			last := k.call(id, 3)
			time.Sleep(10 * time.Millisecond)
			goOn()
			harness.WantReply(t, first, []int{1})
			harness.WantReply(t, last, []int{1, 2, 3})
		}
	})
}

func TestDirectCallMeetsAnOperator(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		ctx, k, other := t.Context(), openDesk(t, eng), open(t, eng)
		id := k.warm()
		stored(t, other.Cancel(ctx, "desk", id))
		harness.WantCallError(t, k.call(id, 1), fleet.ErrStray, engine.NotApplied)
		k.took(true, true)

		race := func(act func(id string) error) (string, *fleet.CallFuture[[]int]) {
			id := k.warm()
			k.want(id, 1, 1)
			goOn := k.stall(nil)
			call := k.call(id, 2)
			synctest.Wait()
			surely(t, func() error { return act(id) })
			goOn()
			return id, call
		}
		_, call := race(func(id string) error { return other.Terminate(ctx, id) })
		harness.WantCallError(t, call, fleet.ErrStray, engine.NotApplied)

		// The erasure waits for the handler. The call goes to the inbox meanwhile, and is erased like any other.
		id, call = race(func(id string) error { _, err := other.Erase(ctx, id); return err })
		harness.WantCallError(t, call, fleet.ErrNoReply, engine.Unknown)
		k.want(id, 3, 3) // nothing of the erased state comes back

		id, call = race(func(id string) error { return other.Suspend(ctx, id) })
		time.Sleep(time.Second)
		if state, _, err := k.d.Load(ctx, id); err != nil || !slices.Equal(state.Got, []int{1}) {
			t.Fatalf("while it is suspended: %v, %v", state, err)
		}
		must(t, other.Resume(ctx, id))
		harness.WantReply(t, call, []int{1, 2})
	})
}

func TestDirectCallLosesItsResponse(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		ctx, k, other := t.Context(), openDesk(t, eng), open(t, eng)
		id := k.warm()
		k.once(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
			_, _ = send()
			return nil, wire.ErrLost
		})
		k.want(id, 1, 1)
		k.want(id, 0, 1)

		// The first copy of the request is delayed, and the second loses to an event. That goes without a step, so
		// the first could win after all.
		id = k.warm()
		var late wire.Request
		k.once(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
			late = send
			_, err := other.Send(ctx, "desk", id, "unknown", nil).Await(ctx)
			return nil, errors.Join(wire.ErrLost, err)
		})
		call := k.call(id, 1)
		until(t, "the call in the inbox", func() bool { return count(t, other, "quorate_inbox") == 2 })
		surely(t, func() error {
			waiting, err := other.Store().Inbox(ctx, store.InboxQuery{}).Await(ctx)
			if err == nil {
				_, err = hidden.Of(other.Store()).Drop(ctx, &waiting[0], &waiting[1]).Await(ctx)
			}
			return err
		})
		_, _ = late()
		if state, _, err := k.d.Load(ctx, id); err != nil || len(state.Got) > 0 {
			t.Fatalf("the commit was applied although the call went through the inbox: %v, %v", state, err)
		}
		harness.WantCallError(t, call, fleet.ErrNoReply, engine.Unknown)
	})
}

// A proxy before rqlite repeats the request, and answers with what became of the second copy.
func TestDirectCallIsSentTwice(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		ctx := t.Context()
		eng, err := bubble.Troubled(ctx)
		must(t, err)
		t.Cleanup(func() { must(t, eng.Close()) })
		k, other := openDesk(t, eng), open(t, eng)
		for _, between := range []int{0, 2} { // commits of others
			id := k.warm()
			k.once(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
				answer := func() (results []engine.Result, err error) {
					until(t, "an answer", func() bool { results, err = send(); return !errors.Is(err, engine.ErrUnavailable) })
					return results, err
				}
				_, _ = answer()
				for range between {
					surely(t, func() error {
						_, err := other.Store().Update(ctx, id, func(*store.Commit) error { return nil }).Await(ctx)
						return err
					})
				}
				return answer()
			})
			if _, err := harness.AwaitReply(t, k.call(id, 1)); err != nil && (between == 0 || !errors.Is(err, store.ErrOutcomeUnknown)) {
				t.Errorf("with %d commits between: %v", between, err)
			}
			k.want(id, 0, 1)
		}
	})
}

// The process hears nothing more of its commit, as if it had crashed, and another one goes on.
func TestDirectCallOfACrashedProcess(t *testing.T) {
	for _, applied := range []bool{false, true} {
		t.Run(fmt.Sprint(applied), func(t *testing.T) {
			everywhere(t, func(t *testing.T, eng engine.Engine) {
				k := openDesk(t, eng, fleet.WithStore(actor.WithStore(store.WithTimeLimit(3*time.Second))))
				id := k.warm()
				k.ahead.Store(new(wire.Hook(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
					if applied {
						_, _ = send()
					}
					return nil, wire.ErrLost
				})))
				harness.WantCallError(t, k.call(id, 1), store.ErrOutcomeUnknown, engine.Unknown)
				k.took(true, false)
				k.stop()
				if next := openDesk(t, eng); applied {
					next.want(id, 2, 1, 2)
				} else {
					next.want(id, 2, 2)
				}
			})
		})
	}
}

func TestDirectCallLosesItsLease(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		k := openDesk(t, eng, fleet.WithLease(2*time.Second))
		id, stalled := k.warm(), make(chan struct{})
		k.link.OnWrite(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
			<-stalled
			return send()
		})
		call := k.call(id, 1)
		openDesk(t, eng, fleet.WithLease(2*time.Second)).want(id, 2, 2)
		close(stalled)
		harness.WantReply(t, call, []int{2, 1})
		k.want(id, 0, 2, 1)
	})
}

func TestDirectCallGivesWay(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		ctx, k := t.Context(), openDesk(t, eng, fleet.WithStore(actor.WithMaxPending(8, 0)))

		// A handler that hangs holds up no send, and its late step is not stored.
		id := k.warm()
		goOn := k.stall(nil)
		call, began := k.call(id, 1), time.Now()
		if stored(t, k.add.Send(ctx, id, 2)); time.Since(began) > time.Second {
			t.Errorf("a send has waited for %v", time.Since(began))
		}
		goOn()
		harness.WantReply(t, call, []int{1})
		k.want(id, 0, 1, 2)

		id = k.warm()
		k.during(func(context.Context, *tallyStep) error { runtime.Goexit(); return nil })
		k.want(id, 1, 1)

		// The sends behind the call have taken all room.
		id = k.warm()
		goOn = k.stall(nil)
		call, began = k.call(id, 1), time.Now()
		for range 20 {
			k.add.Send(ctx, id, 0, fleet.Try())
		}
		goOn()
		if harness.WantReply(t, call, []int{1}); time.Since(began) >= time.Second {
			t.Errorf("the call has waited for %v", time.Since(began))
		}

		// Neither the end of the caller's context nor Close takes a call back.
		id = k.warm()
		goOn = k.stall(errors.New("only this once"))
		waiting, cancel := context.WithCancel(ctx)
		call = k.add.Call(waiting, id, 1)
		cancel()
		harness.WantCallError(t, call, context.Canceled, engine.Unknown)
		time.AfterFunc(time.Millisecond, goOn)
		must(t, k.Close(ctx))
		openDesk(t, eng).want(id, 0, 1)
	})
}

func TestDirectCallNeedsItsRow(t *testing.T) {
	for name, use := range map[string]func(context.Context) error{
		"Progress": func(ctx context.Context) error { return fleet.Progress(ctx, "page", 1) },
		"Emit":     func(ctx context.Context) error { return fleet.Emit(ctx, 1) },
	} {
		t.Run(name, func(t *testing.T) {
			inMemory(t, func(t *testing.T, eng engine.Engine) {
				k := openDesk(t, eng)
				id := k.warm()
				k.during(func(ctx context.Context, _ *tallyStep) error {
					k.during(func(ctx context.Context, _ *tallyStep) error { return use(ctx) })
					_ = use(ctx) // the run does not count even so
					return nil
				})
				k.want(id, 1, 1)
				k.want(id, 2, 1, 2)
				k.took(false, true)
			})
		})
	}
}
