package fleethttp_test

import (
	"context"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleethttp"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

type guest struct{ Name string }

// serveShow serves a call that replies with a ticket for its guest.
func serveShow(t *testing.T, eng engine.Engine) (f *fleet.Fleet, h http.Handler, handled *harness.Lines) {
	f, handled = open(t, eng), new(harness.Lines)
	book := fleet.OnCall(fleet.Define[struct{}](f, "show"), "book", func(_ context.Context, _ *fleet.Step[struct{}], g guest) (string, error) {
		handled.Add(g.Name)
		return "ticket of " + g.Name, nil
	})
	type laterGuest struct {
		Name string
		Age  int
	}
	return f, fleethttp.New(fleethttp.Config{Authorize: allowAll, AllowUnknownFields: true},
		fleethttp.Call("/call/{id}", "{id}", book), fleethttp.Send("/send/{id}", "{id}", book),
		fleethttp.Call("/later/{id}", "{id}", fleet.NewMethod[laterGuest, string](f, "show", "book"))), handled
}

func isRefusedForItsKey(w *httptest.ResponseRecorder) bool {
	return w.Code == http.StatusUnprocessableEntity && strings.Contains(w.Body.String(), `"code":"key_reused","outcome":"not_applied"`)
}

func TestAKeyWithAnotherBodyIsRefused(t *testing.T) {
	testkit.Slow(t)
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		f, h, handled := serveShow(t, eng)
		stop := run(t, f)
		const key, ann, bob, ticket = "Idempotency-Key:1", `{"Name":"Ann"}`, `{"Name":"Bob"}`, `"ticket of Ann"`
		for _, c := range []struct{ request, body, want string }{ // Without want it is refused.
			{"POST /call/a", ann, ticket},
			{"POST /call/a", bob, ""},
			{"POST /call/a", ann, ticket},
			{"POST /call/a", `{ "Name": "Ann", "delivery": 2 }`, ticket},
			{"POST /later/a", ann, ticket},
			{"POST /later/a", bob, ""},
			{"POST /send/b", ann, `{"id":"b"}`},
			{"POST /send/b", bob, ""},
			{"POST /send/b", ann, `{"id":"b"}`},
		} {
			w := serveJSON(h, c.request, key, c.body)
			if got := strings.TrimSpace(w.Body.String()); got != c.want && (c.want != "" || !isRefusedForItsKey(w)) {
				t.Errorf("%s %s: %d %s", c.request, c.body, w.Code, got)
			}
		}
		harness.AwaitEmptyInbox(t, f)
		stop()
		for range 3 { // Repetitions keep the key alive, and so its first request.
			time.Sleep(23 * time.Hour)
			if w := serveJSON(h, "POST /send/b", key, bob); !isRefusedForItsKey(w) {
				t.Errorf("later: %d %s", w.Code, w.Body)
			}
		}
		handled.Want(t, "Ann", "Ann")
	})
}

func TestOfConcurrentRequestsWithOneKeyOnlyTheFirstBodyGetsTheReply(t *testing.T) {
	testkit.SlowConcurrent(t)
	harness.Everywhere(t, func(t *testing.T, eng engine.Engine) {
		f, h, _ := serveShow(t, eng)
		_, otherProcess, _ := serveShow(t, eng)
		run(t, f)
		var requests sync.WaitGroup
		var served harness.Lines
		for _, name := range []string{"Ann", "Bob", "Eve", "Joe"} {
			for _, h := range []http.Handler{h, otherProcess} {
				requests.Go(func() {
					w := serveJSON(h, "POST /call/a", "Idempotency-Key:1", `{"Name":"`+name+`"}`)
					if strings.Contains(w.Body.String(), "ticket of "+name) {
						served.Add(name)
					} else if !isRefusedForItsKey(w) {
						t.Errorf("%s: %d %s", name, w.Code, w.Body)
					}
				})
			}
		}
		requests.Wait()
		if got := served.All(); len(got) != 2 || got[0] != got[1] {
			t.Errorf("served were %q, want one guest twice", got)
		}
	})
}
