package flow_test

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// onceMended returns a step that fails for good until a flag is set.
func (s *service) onceMended(mended *atomic.Bool) func(context.Context, string) (string, error) {
	return func(ctx context.Context, key string) (string, error) {
		if !mended.Load() {
			return "", fleet.Permanent(errSoldOut)
		}
		return s.do(ctx, key)
	}
}

// logTo returns an option that keeps the log among the keys of a service.
func (s *service) logTo() fleet.Option {
	return fleet.WithLogger(slog.New(slog.NewTextHandler(s, nil)))
}

func (s *service) Write(line []byte) (int, error) {
	return len(line), s.undo(context.Background(), strings.Repeat(" ", 33)+string(line))
}

func (s *service) hasLogged(text string) bool {
	return strings.Contains(strings.Join(s.calls(), ""), text)
}

func TestMessageThatDoesNotDecodeIsParkedAlthoughTheRunEnds(t *testing.T) {
	for _, failure := range []error{nil, errSoldOut} {
		fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
			w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
				_ = flow.Sleep(r, "nap", time.Minute)
				text, _ := flow.Receive(r, note, time.Hour)
				return text, failure
			})
			startRun(t, w, "x", "")
			f.Send("w", "x", string(note), map[string]int{"number": 5})
			sendNote(t, w, "x", "good")
			f.Advance(2 * time.Minute)
			if _, err := resultOfRun(t, w, "x"); !errors.Is(err, failure) {
				t.Error(err)
			}
			if left := f.Waiting("x"); len(left) != 1 || !left[0].Parked || !strings.Contains(left[0].Error, "does not fit") {
				t.Errorf("the inbox has %v", left)
			}
		})
	}
}

func TestMessageWithARenamedFieldIsLogged(t *testing.T) {
	var log service
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			_, err := flow.Receive(r, flow.Message[struct{ Order, Amount int }]("paid"), time.Hour)
			return "", err
		})
		for _, field := range []string{"Amount", "Cents"} {
			startRun(t, w, field, "")
			f.Send("w", field, "paid", map[string]int{"Order": 1, field: 500})
			if wantResult(t, w, field, ""); log.hasLogged("it has Cents but no Amount") != (field == "Cents") {
				t.Errorf("with %s, the log has %q", field, log.calls())
			}
		}
	}, log.logTo())
}

func TestRetryRunsALoserThatIsWaitedForAgain(t *testing.T) {
	for _, racesAgain := range []bool{false, true} {
		fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
			var s service
			var mended atomic.Bool
			w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
				export := flow.Go(r, "export", func(ctx context.Context, key string) (string, error) {
					if !mended.Load() {
						return "", fleet.Again(time.Hour)
					}
					time.Sleep(time.Second)
					return s.do(ctx, key)
				})
				_, _ = flow.First(r, "slow", export, flow.After(r, "patience", time.Minute))
				if _, err := flow.Do(r, "apologize", s.onceMended(&mended)); err != nil {
					return "", err
				}
				if racesAgain {
					if i, err := flow.First(r, "late", export, flow.After(r, "at once", 0)); i != 1 {
						return "a step wins that has not ended", err
					}
				}
				return export.Await()
			})
			startRun(t, w, "x", "")
			f.Advance(2 * time.Minute)
			wantRunError(t, w, "x", errSoldOut, "")
			mended.Store(true)
			retryRun(t, f.Fleet, "x")
			f.Wait()
			wantResult(t, w, "x", "export")
			s.want(t, "apologize export")
		})
	}
}

func TestCodeWithoutAFinallyLeavesTheRunToOthers(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var s service
		older := func(r *flow.Run, _ string) (string, error) { return flow.Expect(r, note).Await() }
		newer := func(r *flow.Run, in string) (string, error) {
			r.Finally("unlock", s.undo)
			_, _ = flow.Do(r, "lock", s.do)
			return older(r, in)
		}
		_, w, stop := deploy(t, eng, newer)
		startRun(t, w, "x", "")
		until(t, "the lock", func() bool { return len(s.calls()) == 1 })
		stop()
		deploy(t, eng, older)
		sendNote(t, w, "x", "hello")
		time.Sleep(5 * time.Second)
		deploy(t, eng, newer)
		wantResult(t, w, "x", "hello")
		s.want(t, "lock unlock#undo")
	})
}

func TestMarkerIsFalseOnceTheFunctionHasReturned(t *testing.T) {
	for _, failure := range []error{nil, errSoldOut} {
		inMemory(t, func(t *testing.T, eng engine.Engine) {
			var s service
			var mended atomic.Bool
			code := func(isNew bool) func(*flow.Run, string) (string, error) {
				return func(r *flow.Run, _ string) (string, error) {
					r.Finally("report", func(ctx context.Context, key string) error {
						_, err := s.onceMended(&mended)(ctx, key)
						return err
					})
					r.Finally("unlock", s.undo)
					if isNew && r.Changed("write") {
						r.Undo("write", s.undo)
						_, _ = flow.Do(r, "write", s.do)
					}
					return "", failure
				}
			}
			f, w, stop := deploy(t, eng, code(false))
			startRun(t, w, "x", "")
			wantRunError(t, w, "x", fleet.ErrParked, "")
			stop()
			mended.Store(true)
			deploy(t, eng, code(true))
			retryRun(t, f, "x")
			if _, err := resultOfRun(t, w, "x"); !errors.Is(err, failure) {
				t.Error(err)
			}
			s.want(t, "unlock#undo report#undo")
		})
	}
}

type statusError struct{ Body string }

func (e *statusError) Error() string { return "bad status" }

// anyOfItsType has no text without its cause.
type anyOfItsType struct{ Err error }

func (e *anyOfItsType) Error() string { return e.Err.Error() }

func (e *anyOfItsType) Is(target error) bool {
	_, ok := target.(*anyOfItsType)
	return ok
}

type privateError struct{ code int }

func (e privateError) Error() string { return fmt.Sprint(e.code) }

func isA[E error](err error) bool {
	_, ok := errors.AsType[E](err)
	return ok
}

func TestErrorIsFoundOrItsLossIsLogged(t *testing.T) {
	testkit.Slow(t)
	remote := &url.Error{Op: "Get", Err: errSoldOut}
	for name, c := range map[string]struct {
		err    error
		ask    func(error) bool
		depth  int // of children
		isLost bool
	}{
		"in a grandparent":        {err: &url.Error{Err: &statusError{}}, ask: isA[*statusError], depth: 3},
		"behind many others":      {err: errors.Join(remote, remote, remote, remote, &statusError{}), ask: isA[*statusError]},
		"with a page of text":     {err: &statusError{strings.Repeat(bulky, 4)}, ask: isA[*statusError]},
		"by a target without one": {err: &anyOfItsType{errSoldOut}, ask: func(err error) bool { return errors.Is(err, &anyOfItsType{}) }},
		"no other type":           {err: remote, ask: func(err error) bool { return !isA[*statusError](err) }},
		"too large":               {err: &statusError{strings.Repeat(bulky, 9)}, ask: isA[*statusError], isLost: true},
		"with unexported data":    {err: privateError{1}, ask: isA[privateError], isLost: true},
		"an interface":            {err: remote, ask: isA[net.Error], isLost: true},
	} {
		t.Run(name, func(t *testing.T) {
			var log service
			fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
				child := fleet.NewMethod[int, bool](f.Fleet, "w", fleet.Start)
				w := flow.Define(f.Fleet, "w", func(r *flow.Run, depth int) (_ bool, err error) {
					if depth < c.depth {
						_, err = flow.Spawn(r, "child", child, depth+1).Await()
					} else {
						_, err = flow.Do(r, "a", func(context.Context, string) (bool, error) { return false, fleet.Permanent(c.err) })
					}
					if depth > 0 {
						return false, err
					}
					return c.ask(err), nil
				})
				f.Wait()
				found, err := w.Call(t.Context(), "x", 0).Await(t.Context())
				if must(t, err); found == c.isLost || log.hasLogged("errors.As") != c.isLost {
					t.Errorf("found: %t; the log has %q", found, log.calls())
				}
			}, log.logTo())
		})
	}
}
