package flow_test

import (
	"context"
	"errors"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// till records charges and refunds in the order in which they take effect.
type till struct {
	mu      sync.Mutex
	entries []string
	mended  bool
}

func (b *till) note(what string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.entries = append(b.entries, what)
}

func (b *till) String() string {
	b.mu.Lock()
	defer b.mu.Unlock()
	return strings.Join(b.entries, " ")
}

func (b *till) mend() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.mended = true
}

func (b *till) isMended() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.mended
}

func (b *till) refund(context.Context, string) error {
	b.note("refund")
	return nil
}

// charge behaves as its input says.
func (b *till) charge(_ context.Context, how string) (string, error) {
	switch {
	case how == "another's":
		time.Sleep(20 * time.Second)
		return "", nil
	case how == "slow":
		time.Sleep(20 * time.Second)
	case how == "backoff" && !b.isMended():
		return "", fleet.Again(20 * time.Second)
	case how == "parked" && !b.isMended():
		return "", fleet.Permanent(errSoldOut)
	}
	b.note("charge")
	return "receipt", nil
}

// defineCallees returns a method of each sort that charges, by the name of its definition.
func (b *till) defineCallees(f *fleet.Fleet) map[string]*textFlow {
	one := fleet.WithLimit(fleet.Limit{Running: 1})
	handler := func(name string, opts ...fleet.Option) *textFlow {
		return fleet.OnCall(fleet.Define[struct{}](f, name, opts...), "charge", func(ctx context.Context, _ *fleet.Step[struct{}], how string) (string, error) {
			return b.charge(ctx, how)
		})
	}
	return map[string]*textFlow{
		"job":     fleet.Job(f, "job", b.charge, one),
		"handler": handler("handler", one),
		"halting": handler("halting", fleet.WithHalt()),
		"run": flow.Define(f, "run", func(r *flow.Run, how string) (string, error) {
			if how == "asleep" {
				if err := flow.Sleep(r, "nap", 20*time.Second); err != nil {
					return "", err
				}
			}
			return flow.Do(r, "charge", func(ctx context.Context, _ string) (string, error) { return b.charge(ctx, how) })
		}, one),
	}
}

func statusOf(t *testing.T, f *fleet.Fleet, id string) (status store.Status) {
	t.Helper()
	harness.Surely(t, func() error {
		x, err := f.Store().Sync().Load(t.Context(), id)
		if err == nil {
			status = x.Status
		} else if errors.Is(err, store.ErrNotFound) {
			return nil
		}
		return err
	})
	return status
}

// replayParked replays all that is parked.
func replayParked(t *testing.T, f *fleet.Fleet) {
	t.Helper()
	harness.Surely(t, func() error {
		parked, err := f.Parked(t.Context(), 0, 0)
		for _, e := range parked {
			err = errors.Join(err, f.Replay(t.Context(), e.Seq))
		}
		return err
	})
}

const giveUp = flow.Message[string]("give up")

// endRun cancels the run "x", or lets it fail.
func endRun(t *testing.T, f *fleet.Fleet, w *textFlow, how string) {
	t.Helper()
	if how == "cancel" {
		cancelRun(t, f, "x")
		return
	}
	_, err := flow.Send(t.Context(), w, "x", giveUp, "").Await(t.Context())
	must(t, err)
}

// awaitUnlessGivenUp returns an error if the run is cancelled or told to give up before a future has ended.
func awaitUnlessGivenUp(r *flow.Run, future flow.Awaitable) error {
	winner, err := flow.First(r, "race", future, flow.Expect(r, giveUp))
	if winner == 1 {
		return errSoldOut
	}
	return err
}

func TestCompensationFollowsEachCall(t *testing.T) {
	testkit.LongOnly(t)
	for _, c := range []struct{ callee, state, want string }{
		{"job", "queued", "refund"},
		{"job", "backoff", "refund"},
		{"job", "slow", "charge refund"},
		{"job", "paused", "refund"},
		{"job", "shared", "refund"},
		{"handler", "queued", "refund"},
		{"handler", "parked", "refund"},
		{"handler", "suspended", "refund"},
		{"handler", "slow", "charge refund"},
		{"halting", "parked", "refund"},
		{"run", "queued", "refund"},
		{"run", "paused", "refund"},
		{"run", "asleep", "refund"},
		{"run", "backoff", "refund"},
		{"run", "joined", "charge refund"},
	} {
		for _, how := range []string{"cancel", "fail"} {
			t.Run(c.callee+" "+c.state+" "+how, func(t *testing.T) {
				engines := inMemory
				if c.callee == "job" && how == "cancel" && (c.state == "queued" || c.state == "paused") {
					engines = everywhere
				}
				engines(t, func(t *testing.T, eng engine.Engine) {
					var b till
					ctx, f := t.Context(), open(t, eng)
					callee := b.defineCallees(f)[c.callee]
					w := flow.Define(f, "w", func(r *flow.Run, input string) (string, error) {
						r.Undo("charge", b.refund)
						return "", awaitUnlessGivenUp(r, flow.Call(r, "charge", callee, "callee", input))
					})
					if c.state == "paused" {
						harness.Surely(t, func() error { return f.Pause(ctx, c.callee) })
					}
					run(t, f)
					input := c.state
					switch c.state {
					case "queued":
						startRun(t, callee, "other", "another's")
					case "shared":
						startRun(t, callee, "callee", "another's")
					case "suspended":
						startRun(t, callee, "callee", "another's")
						must(t, f.Suspend(ctx, "callee"))
					case "joined":
						input = "asleep"
					}
					time.Sleep(2 * time.Second)
					startRun(t, w, "x", input)
					time.Sleep(3 * time.Second)
					if c.state == "joined" {
						startRun(t, callee, "callee", "")
						time.Sleep(time.Second)
					}
					endRun(t, f, w, how)
					time.Sleep(25 * time.Second)
					want(t, "the run has ended", statusOf(t, f, "x").Finished(), true)
					if c.state == "shared" {
						want(t, "the other job of the id", statusOf(t, f, "callee"), store.StatusDone)
					}
					if c.callee == "halting" && statusOf(t, f, "callee") == store.StatusSuspended {
						t.Error("the callee is halted by a call that is gone")
					}

					// Nothing that an operator does later lets the call take effect.
					b.mend()
					replayParked(t, f)
					harness.Surely(t, func() error { return f.Unpause(ctx, c.callee) })
					if c.state == "suspended" {
						must(t, f.Resume(ctx, "callee"))
					}
					time.Sleep(25 * time.Second)
					want(t, "effects", b.String(), c.want)
					want(t, "events that are left", count(t, f, "quorate_inbox"), 0)
				})
			})
		}
	}
}

func TestCompensationFollowsCallsInOtherShapes(t *testing.T) {
	testkit.LongOnly(t)
	for shape, effects := range map[string]string{
		"undo behind the call":         "charge refund",
		"cancelled future":             "charge refund",
		"cancelled future, answered":   "charge refund",
		"call of a child":              "charge refund",
		"call of a called run":         "charge refund",
		"child of an earlier round":    "charge refund",
		"question to a suspended run":  "refund",
		"call without a worker":        "refund",
		"child without a worker":       "refund",
		"chosen child that was paused": "refund",
	} {
		t.Run(shape, func(t *testing.T) {
			inMemory(t, func(t *testing.T, eng engine.Engine) {
				var b till
				ctx, f := t.Context(), open(t, eng)
				job := b.defineCallees(f)["job"]
				nobody := fleet.NewMethod[string, string](f, "nobody", fleet.Start)
				middle := flow.Define(f, "middle", func(r *flow.Run, _ string) (string, error) {
					return flow.Call(r, "charge", job, "callee", "slow").Await()
				})
				question := flow.Question[string, string](f, "desk", "charge")
				desk := flow.Define(f, "desk", func(r *flow.Run, _ string) (string, error) {
					if _, err := flow.Answer(r, question, time.Hour, func(in string) (string, error) { return in, nil }); err != nil {
						return "", err
					}
					return flow.Do(r, "charge", b.charge)
				})
				w := flow.Define(f, "w", func(r *flow.Run, round string) (string, error) {
					if shape != "undo behind the call" {
						r.Undo("charge", b.refund)
					}
					switch shape {
					case "undo behind the call":
						if _, err := flow.Call(r, "charge", job, "callee", "slow").Await(); err != nil {
							return "", err
						}
						r.Undo("charge", b.refund)
					case "cancelled future", "cancelled future, answered":
						call := flow.Call(r, "charge", job, "callee", "slow")
						_ = flow.Sleep(r, "patience", time.Second)
						call.Cancel()
					case "call of a child":
						flow.Spawn(r, "child", middle, "")
					case "call of a called run":
						flow.Call(r, "call", middle, "middle", "")
					case "child of an earlier round":
						if round == "" {
							flow.Spawn(r, "child", job, "slow")
							return "", r.ContinueAsNew("second")
						}
					case "question to a suspended run":
						flow.Call(r, "charge", question, "desk", "")
					case "call without a worker":
						flow.Call(r, "charge", nobody, "callee", "")
					case "child without a worker":
						flow.Spawn(r, "child", nobody, "")
					case "chosen child that was paused":
						flow.SpawnAs(r, "child", job, "callee", "")
					}
					return flow.Expect(r, note).Await()
				})
				if shape == "chosen child that was paused" {
					must(t, f.Pause(ctx, "job"))
				}
				run(t, f)
				startRun(t, desk, "desk", "")
				time.Sleep(2 * time.Second)
				must(t, f.Suspend(ctx, "desk"))
				startRun(t, w, "x", "")
				time.Sleep(4 * time.Second)
				if shape == "cancelled future, answered" {
					time.Sleep(20 * time.Second)
				}
				cancelRun(t, f, "x")
				time.Sleep(25 * time.Second)
				want(t, "status", statusOf(t, f, "x"), store.StatusCancelled)
				must(t, errors.Join(f.Resume(ctx, "desk"), f.Unpause(ctx, "job")))
				time.Sleep(10 * time.Second)
				want(t, "effects", b.String(), effects)
				want(t, "work without a worker", count(t, f, "quorate_inbox WHERE definition_id='nobody' AND due=0"), 0)
			})
		})
	}
}

// This is the recipe of docs/workflows.md for a deadline.
func TestDelayedCancellationIsADeadline(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var b till
		ctx, f := t.Context(), open(t, eng)
		w := flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) {
			r.Undo("charge", b.refund)
			return flow.Spawn(r, "child", fleet.NewMethod[string, string](f, "nobody", fleet.Start), "").Await()
		})
		run(t, f)
		startRun(t, w, "x", "")
		_, err := f.Send(ctx, "w", "x", "fleet:cancel", nil, fleet.At(time.Now().Add(20*time.Second))).Await(ctx)
		must(t, err)
		time.Sleep(19 * time.Second)
		want(t, "effects before the deadline", b.String(), "")
		time.Sleep(10 * time.Second)
		want(t, "status", statusOf(t, f, "x"), store.StatusCancelled)
		want(t, "effects", b.String(), "refund")
	})
}

// A call in backoff takes effect unless a compensation may be about it.
func TestWhichCallsALenientRunWithdraws(t *testing.T) {
	testkit.LongOnly(t)
	// The words of a program: "call" sends a call and "await" waits for the oldest, "cancel" cancels the latest, "all" and
	// "each" wait for all, "race" for the latest or the end, and "end" is where the run fails or is cancelled.
	// At "check" the result of a step makes it fail. The run is a "child" or is "called" by a run with an Undo.
	for _, c := range []struct{ words, want, only string }{
		{words: "finally call end", want: "finally charge"},
		{words: "finally call cancel end", want: "finally charge"},
		{words: "call undo end", want: "refund charge"},
		{words: "call end undo", want: "charge"},
		{words: "child call end", want: "refund charge"},
		{words: "called call end", want: "refund charge"},
		{words: "call undo call end", want: "refund charge"},
		{words: "call cancel undo call end", want: "refund charge"},
		{words: "finally call call race", want: "finally charge"},
		{words: "call race", want: "charge"},

		{words: "undo call end", want: "refund"},
		{words: "finally call race", want: "finally"},
		{words: "finally call await", want: "finally", only: "cancel"},
		{words: "finally call call all", want: "finally", only: "cancel"},
		{words: "finally call call each", want: "finally", only: "cancel"},
		{words: "finally call end await", want: "finally"},
		{words: "finally call call await await", want: "finally", only: "cancel"},
		{words: "child call check await", want: "refund", only: "fail"},
		{words: "child call cancel end", want: "refund"},
		{words: "call undo end await", want: "refund"},
		{words: "call call await await undo", want: "", only: "cancel"},
		{words: "child call call end await await", want: "refund"},
		{words: "called call end await", want: "refund"},
		{words: "child call call race await", want: "refund", only: "cancel"},
	} {
		for _, how := range []string{"cancel", "fail"} {
			if c.only != "" && c.only != how {
				continue
			}
			t.Run(c.words+" "+how, func(t *testing.T) {
				inMemory(t, func(t *testing.T, eng engine.Engine) {
					var b till
					f := open(t, eng, lenient)
					code := b.program(fleet.Job(f, "job", b.charge), c.words, how)
					if role, _, _ := strings.Cut(c.words, " "); role == "child" || role == "called" {
						inner := flow.Define(f, "inner", code)
						code = func(r *flow.Run, _ string) (string, error) {
							r.Undo("inner", b.refund)
							if role == "child" {
								return flow.Spawn(r, "inner", inner, "").Await()
							}
							return flow.Call(r, "inner", inner, "inner", "").Await()
						}
					}
					w := flow.Define(f, "w", code)
					run(t, f)
					startRun(t, w, "x", "")
					time.Sleep(4 * time.Second)
					if how == "cancel" {
						cancelRun(t, f, "x")
					}
					time.Sleep(8 * time.Second)
					want(t, "the run has ended", statusOf(t, f, "x").Finished(), true)
					b.mend()
					time.Sleep(20 * time.Second)
					want(t, "effects", b.String(), c.want)
					want(t, "events that are left", count(t, f, "quorate_inbox"), 0)
				})
			})
		}
	}
}

// program returns the function for some words of TestWhichCallsAreWithdrawn.
func (b *till) program(job *textFlow, words, how string) func(*flow.Run, string) (string, error) {
	patience := map[string]time.Duration{"fail": 5 * time.Second, "cancel": time.Hour}[how]
	return func(r *flow.Run, _ string) (_ string, err error) {
		var calls []*flow.Future[string]
		for i, word := range strings.Fields(words) {
			switch word {
			case "undo":
				r.Undo("charge", b.refund)
			case "finally":
				r.Finally("unlock", func(context.Context, string) error { b.note("finally"); return nil })
			case "call":
				calls = append(calls, flow.Call(r, "charge", job, "callee"+strconv.Itoa(i), "backoff"))
			case "cancel":
				err = flow.Sleep(r, "until it is sent", time.Second)
				calls[len(calls)-1].Cancel()
			case "await":
				_, err = calls[0].Await()
				calls = calls[1:]
			case "all":
				_, err = flow.All(calls...)
			case "each":
				for _, call := range flow.AsTheyEnd(r, "next", calls...) {
					_, err = call.Await()
				}
			case "race":
				var winner int
				if winner, err = flow.First(r, "race", calls[len(calls)-1], flow.After(r, "deadline", patience)); winner == 1 {
					err = errSoldOut
				}
			case "check":
				if verdict, _ := flow.Do(r, "check", func(context.Context, string) (string, error) { return "no", nil }); verdict != "yes" {
					err = errSoldOut
				}
			case "end":
				_, err = flow.Receive(r, note, patience)
			}
			if err != nil {
				return "", err
			}
		}
		return "", nil
	}
}
