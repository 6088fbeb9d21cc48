package fleettest_test

import (
	"context"
	"errors"
	"net"
	"os"
	"os/exec"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/internal/testing/testkit"
)

// on runs a test whose only handler is for the event "go".
func on(handle func(t *testing.T, s *fleet.Step[order]) error, test func(t *testing.T, f *fleettest.Fleet)) func(t *testing.T) {
	return func(t *testing.T) {
		fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
			fleet.On(fleet.Define[order](f.Fleet, "order"), "go", func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
				return handle(t, s)
			})
			test(t, f)
		})
	}
}

func sendGo(_ *testing.T, f *fleettest.Fleet) { f.Send("order", "a", "go", nil) }

func forget(_ *testing.T, f *fleettest.Fleet) {
	f.Fleet.Send(context.Background(), "order", "a", "go", nil)
}

func fine(*testing.T, *fleet.Step[order]) error { return nil }

func blocksForever(*testing.T, *fleet.Step[order]) error { select {} }

func sleepsAnHour(*testing.T, *fleet.Step[order]) error { time.Sleep(time.Hour); return nil }

// wrong are tests that must fail, with parts of their output.
var wrong = map[string]struct {
	test func(t *testing.T)
	want []string
}{
	"handler panics": {
		on(func(*testing.T, *fleet.Step[order]) error { panic("boom") }, sendGo),
		[]string{`the event "go" of a has failed`, "boom", "wrong_test.go"},
	},
	"handler fails": {
		on(func(*testing.T, *fleet.Step[order]) error { return errors.New("boom") }, sendGo),
		[]string{`the event "go" of a has failed, the last time with: boom`},
	},
	"handler fails after the test": {
		on(func(*testing.T, *fleet.Step[order]) error { return errors.New("boom") }, forget),
		[]string{`the event "go" of a has failed, the last time with: boom`},
	},
	"handler sleeps": {on(sleepsAnHour, sendGo), []string{`the event "go" of a`, "does not return", "sleepsAnHour"}},
	"handler blocks": {on(blocksForever, sendGo), []string{`the event "go" of a`, "does not return", "blocksForever"}},
	"handler blocks after the test": {
		on(blocksForever, forget),
		[]string{`the event "go" of a`, "does not return", "blocksForever"},
	},
	"never idle": {
		on(func(_ *testing.T, s *fleet.Step[order]) error {
			time.Sleep(time.Second)
			s.SendAt(time.Now().Add(time.Millisecond), "order", s.ID, "go", nil)
			return nil
		}, sendGo),
		[]string{`always something to do`, `the event "go" of a`},
	},
	"no handler": {
		on(fine, func(_ *testing.T, f *fleettest.Fleet) { f.Send("order", "a", "come", nil) }),
		[]string{`nothing handles the event "come" of a`},
	},
	"no handler, and time passes": {
		on(fine, func(t *testing.T, f *fleettest.Fleet) {
			f.Fleet.Send(t.Context(), "order", "a", "come", nil)
			f.Advance(365 * 24 * time.Hour)
		}),
		[]string{`nothing handles the event "come" of a`},
	},
	"no publisher": {
		on(func(_ *testing.T, s *fleet.Step[order]) error { s.Publish("mial", nil); return nil }, sendGo),
		[]string{`nothing handles the message for "mial" of a`},
	},
	"no definition": {
		on(fine, func(_ *testing.T, f *fleettest.Fleet) { f.Send("ordr", "a", "go", nil) }),
		[]string{`nothing handles the event "go" of a`},
	},
	"Fatal in the handler": {
		on(func(t *testing.T, _ *fleet.Step[order]) error { t.Fatal("wrong state"); return nil }, sendGo),
		[]string{"wrong state", "the handler has ended its goroutine"},
	},
	"Fatal in the publisher": {
		func(t *testing.T) {
			on(func(_ *testing.T, s *fleet.Step[order]) error { s.Publish("mail", nil); return nil }, func(t *testing.T, f *fleettest.Fleet) {
				f.Publisher("mail", func(context.Context, []fleet.Message) error { t.Fatal("wrong mail"); return nil })
				f.Send("order", "a", "go", nil)
			})(t)
		},
		[]string{"wrong mail", "the handler has ended its goroutine"},
	},
	"Fatal of the outer test": {
		func(outer *testing.T) {
			on(fine, func(*testing.T, *fleettest.Fleet) { outer.Fatal("wrong state") })(outer)
		},
		[]string{"wrong state"},
	},
	"panic in the test": {
		on(fine, func(*testing.T, *fleettest.Fleet) { panic("boom") }),
		[]string{"panic: boom", "wrong_test.go"},
	},
	"the test's Send in a handler": {
		func(t *testing.T) {
			var f *fleettest.Fleet
			on(func(*testing.T, *fleet.Step[order]) error { f.Send("order", "b", "go", nil); return nil },
				func(t *testing.T, it *fleettest.Fleet) { f = it; sendGo(t, f) })(t)
		},
		[]string{"Step.Send"},
	},
	"no execution": {
		on(fine, func(_ *testing.T, f *fleettest.Fleet) { f.Execution("b") }),
		[]string{`execution "b": `},
	},
	"publisher blocks": {
		on(func(_ *testing.T, s *fleet.Step[order]) error { s.Publish("mail", nil); return nil }, func(_ *testing.T, f *fleettest.Fleet) {
			f.Publisher("mail", func(context.Context, []fleet.Message) error { select {} })
			f.Send("order", "a", "go", nil)
		}),
		[]string{"a handler or publisher does not return", "wrong_test.go"},
	},
	"Run inside of Run": {
		on(fine, func(t *testing.T, _ *fleettest.Fleet) { on(fine, sendGo)(t) }),
		[]string{"Run is called inside of Run"},
	},
	"goroutine left": {
		on(fine, func(*testing.T, *fleettest.Fleet) { go func() { select {} }() }),
		[]string{"blocked goroutines remain", "wrong_test.go"},
	},
	"waits for a connection": {
		on(func(*testing.T, *fleet.Step[order]) error {
			l, err := net.Listen("tcp", "127.0.0.1:0")
			if err != nil {
				return err
			}
			_, err = l.Accept()
			return err
		}, sendGo),
		[]string{"the test stands still", "Accept", "wrong_test.go"},
	},
	"waits for a mutex": {
		on(func(*testing.T, *fleet.Step[order]) error {
			var mu sync.Mutex
			mu.Lock()
			mu.Lock()
			return nil
		}, sendGo),
		[]string{"the test stands still", "Mutex", "wrong_test.go"},
	},
}

func TestWrongTestsEndWithAClearMessage(t *testing.T) {
	testkit.Slow(t)
	if name := os.Getenv("FLEETTEST_WRONG"); name != "" {
		wrong[name].test(t)
		return
	}
	for name, c := range wrong {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			cmd := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^TestWrongTestsEndWithAClearMessage$", "-test.timeout=2m")
			cmd.Env = append(os.Environ(), "FLEETTEST_WRONG="+name)
			out, err := cmd.CombinedOutput()
			if err == nil {
				t.Errorf("the test has passed:\n%s", out)
			}
			for _, want := range c.want {
				if !strings.Contains(string(out), want) {
					t.Errorf("it does not say %q:\n%s", want, out)
				}
			}
		})
	}
}
