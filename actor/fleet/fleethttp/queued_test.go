package fleethttp_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleethttp"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func TestReadTellsOfWhatWasAcceptedLast(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		f, web := harness.Open(t, eng), harness.Open(t, eng)
		d, add := defineTill(f)
		job := fleet.Job(f, "double", func(_ context.Context, n int) (int, error) {
			if n == 0 {
				return 0, fleet.Permanent(errors.New("nothing to double"))
			}
			return 2 * n, nil
		})
		double := fleet.NewMethod[int, int](web, "double", fleet.Start)
		sum := func(ctx context.Context, id string) (int, *store.Execution, error) {
			state, x, err := d.Load(ctx, id)
			return state.Sum, x, err
		}
		h := fleethttp.New(fleethttp.Config{Authorize: allowAll},
			fleethttp.Send("/tills/{n}", "till/{n}", add), fleethttp.Read("/tills/{n}", "till/{n}", sum),
			fleethttp.Send("/jobs/{n}", "job/{n}", double), fleethttp.Read("/jobs/{n}", "job/{n}", double.Load))
		want := func(request, body, want string) {
			t.Helper()
			w := serveJSON(h, request, "", body)
			if got := fmt.Sprint(w.Code, " ", w.Body); !strings.HasPrefix(got, want) {
				t.Errorf("%s: %s, want %s", request, got, want)
			}
		}
		work := func() {
			defer harness.Run(t, f)()
			time.Sleep(5 * time.Second)
		}
		const queued = `200 {"id":"job/1","status":"QUEUED","state":null}`

		want("GET /tills/1", "", "404")
		want("GET /jobs/1", "", "404")
		want("POST /tills/1", "5", "202")
		want("GET /tills/1", "", `200 {"id":"till/1","status":"QUEUED","state":null}`)
		if _, _, err := d.Load(t.Context(), "till/1"); !errors.Is(err, store.ErrNotFound) {
			t.Errorf("Load by itself: %v", err)
		}
		for _, n := range []int{1, 2, 0, 3} {
			want("POST /jobs/1", fmt.Sprint(n), "202")
			want("GET /jobs/1", "", queued)
			work()
			got, err := flow.Result(t.Context(), job, "job/1")
			if n == 0 {
				if want("GET /jobs/1", "", queued); !errors.Is(err, fleet.ErrParked) {
					t.Errorf("the result of a parked job is %d, %v", got, err)
				}
			} else if want("GET /jobs/1", "", fmt.Sprintf(`200 {"id":"job/1","status":"DONE","outcome":"done","state":%d}`, 2*n)); got != 2*n {
				t.Errorf("the result for %d is %d, %v", n, got, err)
			}
		}
		want("GET /tills/1", "", `200 {"id":"till/1","status":"RUNNING","state":5}`)
		if _, _, err := add.Load(t.Context(), "till/1"); !errors.Is(err, store.ErrInvalid) {
			t.Errorf("Load of a method that is no job: %v", err)
		}
	})
}
