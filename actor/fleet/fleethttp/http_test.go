package fleethttp_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleethttp"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

type till struct{ Sum int }

// defineTill replies with the new sum. It rejects a negative one, and finishes at 100.
func defineTill(f *fleet.Fleet) (*fleet.Definition[till], *fleet.Method[int, int]) {
	d := fleet.Define[till](f, "till")
	return d, fleet.OnCall(d, "add", func(_ context.Context, s *fleet.Step[till], n int) (int, error) {
		switch s.State.Sum += n; {
		case s.State.Sum < 0:
			s.After("never", time.Hour)
			return 0, fmt.Errorf("add: %w", fleet.Reject("overdrawn", "too little"))
		case s.State.Sum == 100:
			s.Finish("full")
		}
		return s.State.Sum, nil
	})
}

func serveJSON(h http.Handler, request, header, body string) *httptest.ResponseRecorder {
	method, path, _ := strings.Cut(request, " ")
	r, w := httptest.NewRequest(method, path, strings.NewReader(body)), httptest.NewRecorder()
	r.Header.Set("Content-Type", "application/json; charset=utf-8")
	if name, value, ok := strings.Cut(header, ":"); ok {
		r.Header.Set(name, value)
	}
	h.ServeHTTP(w, r)
	return w
}

func allowAll(*http.Request, string) bool { return true }

func TestHTTP(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		eng, err := sqlite.File(":memory:")(t.Context())
		must(t, err)
		t.Cleanup(func() { must(t, eng.Close()) })
		f := open(t, eng)
		d, add := defineTill(f)
		slow := fleet.Job(f, "slow", func(_ context.Context, in till) (till, error) {
			if in.Sum == 0 {
				return in, fleet.Permanent(errors.New("a secret"))
			}
			time.Sleep(3 * time.Second)
			return in, nil
		})
		stop := run(t, f)
		h := fleethttp.New(fleethttp.Config{
			MaxBody: 64, Timeout: 2 * time.Second, Logger: slog.New(slog.DiscardHandler),
			Authorize: func(r *http.Request, id string) bool {
				body, _ := io.ReadAll(r.Body)
				return id != "till/private" && string(body) != "13"
			},
		},
			fleethttp.Call("/tills/{n}", "till/{n}", add), fleethttp.Read("/tills/{n}", "till/{n}", d.Load),
			fleethttp.Send("/tills/{n}/later", "till/{n}", add), fleethttp.Call("/slow", "slow", slow))
		for _, c := range []struct {
			request, header, body string
			status                int
			want                  string
		}{
			{"GET /tills/1", "", "", 404, "no such execution"},
			{"POST /tills/1/later", "Idempotency-Key:a", "2", 202, `{"id":"till/1"}`},
			{"POST /tills/1/later", "Idempotency-Key:a", "2", 202, `{"id":"till/1"}`},
			{"POST /tills/1", "Idempotency-Key:b", "3", 200, "5"},
			{"POST /tills/1", `Idempotency-Key:"b"`, "3", 200, "5"},
			{"POST /tills/1", "Idempotency-Key:a", "2", 410, "no_reply"},
			{"POST /tills/1", "Idempotency-Key:a", "3", 422, "key_reused"},
			{"POST /tills/1", "Idempotency-Key:", "3", 400, "Idempotency-Key"},
			{"POST /tills/1", "", "-9", 422, `"detail":"too little","code":"overdrawn","outcome":"not_applied"`},
			{"POST /tills/1", "", "13", 403, "denied"},
			{"GET /tills/private", "", "", 403, "denied"},
			{"POST /tills/1", "", "1 2", 400, "JSON"},
			{"POST /tills/1", "", `"1"`, 400, "does not fit"},
			{"POST /tills/1", "", strings.Repeat(" ", 64) + "1", 413, "64 bytes"},
			{"POST /tills/1", "Content-Type:text/plain", "1", 415, "Content-Type"},
			{"POST /tills/1%2F2", "", "1", 400, "slash"},
			{"POST /tills/%FF", "", "1", 400, "UTF-8"},
			{"DELETE /tills/1", "", "", 405, "method"},
			{"POST /other", "", "1", 404, "route"},
			{"POST /tills/1", "", "95", 200, "100"},
			{"GET /tills/1", "", "", 200, `{"id":"till/1","status":"DONE","outcome":"full","state":{"Sum":100}}`},
			{"POST /tills/1", "", "1", 409, "stray"},
			{"POST /slow", "", `{"Summ":1}`, 400, "Summ"},
			{"POST /slow", "", `{}`, 500, `"code":"parked","outcome":"unknown"`},
			{"POST /slow", "Idempotency-Key:c", `{"Sum":1}`, 504, `"outcome":"unknown"`},
			{"POST /slow", "Idempotency-Key:c", `{"Sum":1}`, 200, `{"Sum":1}`},
		} {
			w := serveJSON(h, c.request, c.header, c.body)
			isProblem := w.Header().Get("Content-Type") == "application/problem+json"
			if body := w.Body.String(); w.Code != c.status || !strings.Contains(body, c.want) || strings.Contains(body, "secret") || isProblem != (c.status >= 400) {
				t.Errorf("%+v: %d %s", c, w.Code, body)
			}
		}
		stop()
		must(t, f.Close(t.Context()))
		if w := serveJSON(h, "POST /tills/2", "", "1"); w.Code != 503 || w.Header().Get("Retry-After") == "" {
			t.Errorf("after Close: %d %s", w.Code, w.Body)
		}
	})
}

func TestHTTPRefusesWrongRoutes(t *testing.T) {
	m, c := fleet.NewMethod[int, int](nil, "d", "k"), fleethttp.Config{Authorize: allowAll}
	for want, define := range map[string]func(){
		"Authorize": func() { fleethttp.New(fleethttp.Config{}) },
		"{b}":       func() { fleethttp.New(c, fleethttp.Send("/{a}", "{b}", m)) },
		"slash":     func() { fleethttp.New(c, fleethttp.Send("POST /a", "a", m)) },
		"twice":     func() { fleethttp.New(c, fleethttp.Send("/a", "a", m), fleethttp.Call("/a", "a", m)) },
	} {
		func() {
			defer func() {
				if got := fmt.Sprint(recover()); !strings.Contains(got, want) {
					t.Errorf("panic %s, want one about %s", got, want)
				}
			}()
			define()
		}()
	}
}

// Any JSON value comes back as it was sent, and anything else is refused.
func FuzzHTTPEcho(fuzz *testing.F) {
	f, err := fleet.Open(fuzz.Context(), sqlite.File(":memory:"), fleet.WithLogger(slog.New(slog.DiscardHandler)))
	if err != nil {
		fuzz.Fatal(err)
	}
	defer f.Close(context.Background())
	echo := fleet.Job(f, "echo", func(_ context.Context, v json.RawMessage) (json.RawMessage, error) { return v, nil })
	go f.Run(fuzz.Context())
	h := fleethttp.New(fleethttp.Config{Authorize: allowAll}, fleethttp.Call("/echo", "echo", echo))
	for _, seed := range []string{``, `null`, `{"$value":1}`, `{"\u0024value":{}}`, `[1e999, 12345678901234567890]`, "\"\xff\"", `{"a":1,"a":2}`} {
		fuzz.Add(seed)
	}
	fuzz.Fuzz(func(t *testing.T, body string) {
		w := serveJSON(h, "POST /echo", "", body)
		want, err := json.Marshal(json.RawMessage(strings.TrimPrefix(body, "\ufeff")))
		got, _ := json.Marshal(json.RawMessage(w.Body.Bytes()))
		if w.Code != 400 && (err != nil || w.Code != 200 || string(got) != string(want)) {
			t.Errorf("%q: %d %s", body, w.Code, w.Body)
		}
	})
}

func TestHTTPDoesNotTakeNullForZero(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		h := fleethttp.New(fleethttp.Config{Authorize: allowAll},
			fleethttp.Send("/number", "a", fleet.NewMethod[float64, struct{}](f, "item", "price")),
			fleethttp.Send("/text", "a", fleet.NewMethod[string, struct{}](f, "item", "name")),
			fleethttp.Send("/flag", "a", fleet.NewMethod[bool, struct{}](f, "item", "listed")),
			fleethttp.Send("/optional", "a", fleet.NewMethod[*int, struct{}](f, "item", "discount")),
			fleethttp.Send("/nothing", "a", fleet.NewMethod[struct{}, struct{}](f, "item", "touch")))
		for path, want := range map[string]int{"/number": 400, "/text": 400, "/flag": 400, "/optional": 202, "/nothing": 202} {
			if w := serveJSON(h, "POST "+path, "", " null\n"); w.Code != want {
				t.Errorf("%s: %d %s", path, w.Code, w.Body)
			}
		}
	})
}
