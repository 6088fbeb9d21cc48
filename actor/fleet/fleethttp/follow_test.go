package fleethttp_test

import (
	"context"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleethttp"
	"github.com/quorate/quorate/store/engine"
)

// eventsIn returns the data of a response's messages and the names of its other events, and the last id.
func eventsIn(t *testing.T, w *httptest.ResponseRecorder) (events []string, last string) {
	t.Helper()
	if w.Code != http.StatusOK || w.Header().Get("Content-Type") != "text/event-stream" || !w.Flushed {
		t.Fatalf("%d %v: %s", w.Code, w.Header(), w.Body)
	}
	for event := range strings.SplitSeq(strings.TrimSuffix(w.Body.String(), "\n\n"), "\n\n") {
		first, data, _ := strings.Cut(event, "\ndata: ")
		switch field, value, _ := strings.Cut(first, ": "); field {
		case "event":
			events = append(events, value)
		case "id":
			var e fleet.Entry[string]
			if err := json.Unmarshal([]byte(data), &e); err != nil || strings.Contains(data, "\n") || e.Cursor != value || e.Key == "" || e.Attempt == "" {
				t.Fatalf("%q: %v", event, err)
			}
			events, last = append(events, e.Data), value
		}
	}
	return events, last
}

func TestFollow(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		say := fleet.Job(f, "say", func(ctx context.Context, words []string) (_ struct{}, err error) {
			for i := 0; i < len(words) && err == nil; i++ {
				err = fleet.Emit(ctx, words[i])
				time.Sleep(2 * time.Second)
			}
			return struct{}{}, err
		})
		run(t, f)
		time.Sleep(time.Second)
		h := fleethttp.New(fleethttp.Config{Timeout: 3 * time.Second, Authorize: func(_ *http.Request, id string) bool { return id == "say/1" }},
			fleethttp.Follow("/say/{n}", "say/{n}", f))
		want := func(request, header string, want ...string) string {
			t.Helper()
			got, last := eventsIn(t, serveJSON(h, request, header, ""))
			if !slices.Equal(got, want) {
				t.Errorf("%s with %q: %q, want %q", request, header, got, want)
			}
			return last
		}
		say.Send(t.Context(), "say/1", []string{"a", "b\n\ndata: forged", "c"})
		second := want("GET /say/1", "", "a", "b\n\ndata: forged") // until the timeout
		time.Sleep(time.Second)
		third := want("GET /say/1", "Last-Event-ID:"+second, "c", "end")
		want("GET /say/1?after="+second, "", "c", "end")
		want("GET /say/1?after="+second, "Last-Event-ID:"+third, "end") // a browser keeps the address

		_, err := f.Erase(t.Context(), "say/1")
		must(t, err)
		want("GET /say/1", "Last-Event-ID:"+third, "gap")
		for request, status := range map[string]int{"GET /say/2": 403, "GET /say/1?after=7": 400, "GET /say/1?after=%zz": 400, "POST /say/1": 405, "HEAD /say/1": 200} {
			if w := serveJSON(h, request, "", ""); w.Code != status || w.Flushed {
				t.Errorf("%s: %d %s", request, w.Code, w.Body)
			}
		}
	})
}

func TestTheStreamOfAnIDWithoutWorkEnds(t *testing.T) {
	for name, timeout := range map[string]time.Duration{"default": 0, "short": 3 * time.Second, "long": 2 * time.Minute} {
		t.Run(name, func(t *testing.T) {
			inMemory(t, func(t *testing.T, eng engine.Engine) {
				f := open(t, eng)
				config := fleethttp.Config{Timeout: timeout, Authorize: func(*http.Request, string) bool { return true }}
				h := fleethttp.New(config, fleethttp.Follow("/{id}", "{id}", f))
				if body := serveJSON(h, "GET /removed", "", "").Body.String(); !strings.HasSuffix(body, "event: end\ndata: {\"code\":\"not_found\"}\n\n") {
					t.Errorf("the stream of no work: %q", body)
				}
				_, err := f.Send(t.Context(), "say", "queued", "go", nil).Await(t.Context())
				must(t, err)
				if events, _ := eventsIn(t, serveJSON(h, "GET /queued", "", "")); len(events) > 0 {
					t.Errorf("the stream of work that waits: %q", events)
				}
			})
		})
	}
}
