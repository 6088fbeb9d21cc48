//go:build extra

package datatest

import (
	"context"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleethttp"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

func stumble(ctx context.Context, _ none) (none, error) {
	return none{}, errors.Join(fleet.Emit(ctx, "Hel"), fleet.Permanent(errors.New("secret")))
}

func stumblingStep(r *flow.Run, opts ...fleet.Option) (none, error) {
	return flow.Do(r, "say", func(ctx context.Context, _ string) (none, error) {
		return none{}, errors.Join(fleet.Emit(ctx, "Hel"), errors.New("secret"))
	}, append(opts, fleet.WithMaxAttempts(1))...)
}

func followOverHTTP(f *fleet.Fleet) http.Handler {
	return fleethttp.New(fleethttp.Config{Authorize: func(*http.Request, string) bool { return true }}, fleethttp.Follow("/{id}", "{id}", f))
}

func TestFollowerLearnsWhatACallerLearns(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		parks := fleet.Job(f, "parks", stumble)
		fails := fleet.Job(f, "fails", stumble)
		fleet.OnJobFailure(fails, func(context.Context, none, fleet.Failure) error { return nil })
		waits := fleet.Job(f, "waits", func(ctx context.Context, _ none) (none, error) {
			<-ctx.Done()
			return none{}, ctx.Err()
		})
		sleeps := flow.Define(f, "sleeps", func(r *flow.Run, _ none) (none, error) { return none{}, flow.Sleep(r, "nap", time.Hour) })
		halts := flow.Define(f, "halts", func(r *flow.Run, _ none) (none, error) { return stumblingStep(r, fleet.WithHalt()) })
		parent := flow.Define(f, "parent", func(r *flow.Run, _ none) (none, error) { return flow.Spawn(r, "child", halts, none{}).Await() })
		cancel := func(ctx context.Context, id string) error {
			_, err := f.Cancel(ctx, "waits", id).Await(ctx)
			return err
		}
		run(t, f)
		for _, c := range []struct {
			id     string
			method *fleet.Method[none, none]
			act    func(context.Context, string) error
			want   error
			event  string
		}{
			{"parked", parks, nil, fleet.ErrParked, "event: parked"},
			{"halted", halts, nil, fleet.ErrParked, "event: parked"},
			{"parent", parent, nil, fleet.ErrParked, "event: parked"},
			{"failed", fails, nil, fleet.ErrFailed, "event: end\ndata: {\"code\":\"failed\"}"},
			{"terminated", sleeps, f.Terminate, fleet.ErrFailed, "event: end\ndata: {\"code\":\"failed\"}"},
			{"cancelled", waits, cancel, fleet.ErrDiscarded, "event: end\ndata: {\"code\":\"discarded\"}"},
		} {
			follower := follow(t, f, c.id, "")
			call := c.method.Call(t.Context(), c.id, none{})
			time.Sleep(2 * time.Second)
			if c.act != nil {
				surely(t, func() error { return c.act(t.Context(), c.id) })
			}
			err := follower.end(t)
			if !errors.Is(err, c.want) {
				t.Errorf("%s: Follow ends with %v", c.id, err)
			}
			_, called := call.Await(t.Context())
			var watched error
			for _, err := range fleet.Follow[string](t.Context(), f, c.id, "") {
				watched = err
			}
			if !errors.Is(called, c.want) || !errors.Is(watched, c.want) {
				t.Errorf("%s: the caller gets %v, and a late follower %v", c.id, called, watched)
			}
			w := httptest.NewRecorder()
			followOverHTTP(f).ServeHTTP(w, httptest.NewRequest(http.MethodGet, "/"+c.id, nil))
			if body := w.Body.String(); !strings.Contains(body, c.event) || strings.Contains(body, "secret") {
				t.Errorf("%s: a browser gets %q", c.id, body)
			}
		}
	})
}

func textOf(entries []fleet.Entry[string]) (text string) {
	for _, e := range latest(entries) {
		text += e.Data
	}
	return text
}

func sayHello(r *flow.Run) (none, error) {
	return flow.Do(r, "hello", func(ctx context.Context, _ string) (none, error) { return none{}, fleet.Emit(ctx, "Hello") })
}

func TestReaderDropsAStepThatHasFailedForGood(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		w := flow.Define(f, "w", func(r *flow.Run, _ none) (none, error) {
			_, _ = stumblingStep(r) // the fallback follows
			return sayHello(r)
		})
		run(t, f)
		send(t, w, "x", none{})
		if entries := follow(t, f, "x", "").all(t); textOf(entries) != "Hello" || !entries[1].Void {
			t.Errorf("a reader gets %+v", entries)
		}
	})
}

func TestFollowerHoldsUpNoShutdown(t *testing.T) {
	f, err := fleet.Open(t.Context(), sqlite.File(":memory:"))
	must(t, err)
	defer f.Close(context.Background())
	server := httptest.NewServer(followOverHTTP(f))
	defer server.Close()
	response, err := server.Client().Get(server.URL + "/x")
	must(t, err)
	defer response.Body.Close()
	ctx, cancel := context.WithTimeout(t.Context(), 15*time.Second)
	defer cancel()
	must(t, server.Config.Shutdown(ctx))
	if body, err := io.ReadAll(response.Body); err != nil || strings.Contains(string(body), "event:") {
		t.Errorf("the browser gets %q, %v", body, err)
	}
}
