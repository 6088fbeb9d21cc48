// Tutorial is the service that docs/tutorial.md builds. It runs until Ctrl-C.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"net"
	"net/http"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store/sqlite"
)

const day = 24 * time.Hour

var options = []fleet.Option{fleet.WithMaxAttempts(1000), fleet.WithoutParking(), fleet.WithRetention(30*day, 90*day)}

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	f, err := fleet.Open(ctx, sqlite.File("shop.db"), options...)
	if err != nil {
		log.Fatal(err)
	}
	defer f.Close(ctx)

	mail := defineMail(f, printMail)
	defineReports(f, mail)
	refunds, decide := defineRefund(f, mail, printMail, printRefund)

	post("/payments", func(ctx context.Context, p Payment) (fleet.Receipt, error) {
		return thank(ctx, mail, p)
	})
	post("/refunds", func(ctx context.Context, r Refund) (fleet.Receipt, error) {
		return refunds.Enqueue(ctx, r, fleet.Under(r.Tenant+"/"), fleet.For(r.Number)).Await(ctx)
	})
	post("/decisions", func(ctx context.Context, d Decision) (string, error) {
		return decide.Call(ctx, d.ID, d).Await(ctx)
	})
	post("/retries", func(ctx context.Context, tenant string) (fleet.JobsChanged, error) {
		return f.RetryJobs(ctx, fleet.JobQuery{Prefix: tenant + "/", States: []fleet.JobState{fleet.JobParked, fleet.JobFailed}})
	})
	listener, err := net.Listen("tcp", "127.0.0.1:8081")
	if err != nil {
		log.Fatal(err)
	}
	go func() { log.Fatal(http.Serve(listener, nil)) }()

	fmt.Println("the shop is open")
	err = f.Run(ctx)
	if ctx.Err() == nil {
		log.Fatal(err)
	}
}

// post serves a function as JSON over HTTP.
func post[In, Out any](path string, serve func(context.Context, In) (Out, error)) {
	http.HandleFunc("POST "+path, func(w http.ResponseWriter, r *http.Request) {
		var in In
		if err := json.NewDecoder(r.Body).Decode(&in); err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		out, err := serve(r.Context(), in)
		var rejected *fleet.RejectedError
		switch {
		case errors.As(err, &rejected):
			http.Error(w, rejected.Code, http.StatusUnprocessableEntity)
		case err != nil:
			log.Print(err)
			http.Error(w, "that has failed", http.StatusInternalServerError)
		default:
			_ = json.NewEncoder(w).Encode(out)
		}
	})
}

func printMail(_ context.Context, _ string, m Mail) error {
	fmt.Printf("mail to %s: %s\n", m.To, m.Text)
	return nil
}

func printRefund(_ context.Context, _ string, r Refund) error {
	fmt.Printf("%d cents to %s\n", r.Cents, r.Customer)
	return nil
}
