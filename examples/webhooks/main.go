// Webhooks delivers events to customers' endpoints: in order, at the rate of each customer's plan, and with retries
// over three days that follow Retry-After. An endpoint that stays dead is disabled, and gets all that it has missed
// once its URL is corrected. Each customer has a log of its deliveries, and can try out a URL with a ping.
//
//	go run ./examples/webhooks
package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/sqlite"
)

func main() {
	ctx := context.Background()
	customer := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/new" {
			w.WriteHeader(http.StatusGone)
			return
		}
		event, _ := io.ReadAll(r.Body)
		fmt.Println("the customer gets", string(event))
	}))
	defer customer.Close()

	f, err := fleet.Open(ctx, sqlite.File(":memory:"), fleet.WithLogger(slog.New(slog.DiscardHandler)))
	check(err)
	defer f.Close(ctx)
	s := NewService(f, customer.Client())
	go func() {
		if err := f.Run(ctx); !errors.Is(err, store.ErrClosed) {
			log.Fatal(err)
		}
	}()

	check(s.SetURL(ctx, "acme", customer.URL+"/old"))
	check(s.SetPlan(ctx, "acme", "enterprise"))
	for _, event := range []string{"order.created", "order.paid", "order.shipped"} {
		check(s.Send(ctx, "acme", event))
	}
	fmt.Println("acme is disabled:", await(ctx, s.Status, "acme", fleet.JobParked).Error)

	ping, err := s.Ping(ctx, customer.URL+"/new")
	check(err)
	await(ctx, s.PingStatus, ping, fleet.JobDone)

	check(s.SetURL(ctx, "acme", customer.URL+"/new"))
	await(ctx, s.Status, "acme", fleet.JobDone)
	deliveries, err := s.Log(ctx, "acme")
	check(err)
	for _, d := range deliveries {
		fmt.Printf("log: %s was answered with %s, last error %q\n", string(d.Input), string(d.Result), d.Error)
	}
}

// await looks at a job, as a dashboard would, until it is in a state.
func await(ctx context.Context, status func(context.Context, string) (fleet.JobInfo, error), of string, state fleet.JobState) fleet.JobInfo {
	for {
		info, err := status(ctx, of)
		check(err)
		if info.State == state {
			return info
		}
		time.Sleep(10 * time.Millisecond)
	}
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
