// Invoices is a small web service on typed records. docs/store.md walks through it.
//
//	go run ./examples/invoices [-db URL]
//	curl -i -d '{"Customer":"ann","Total":1200}' localhost:8080/invoices
//	curl -i localhost:8080/invoices/ID
//	curl -i -X PUT -H 'If-Match: ETAG' -d '"second floor"' localhost:8080/invoices/ID/note
//	curl -i -X POST localhost:8080/invoices/ID/payment
//	curl -i localhost:8080/customers/ann/invoices
//
// Each invoice gets a number, and a job mails it to the customer. If it is not paid within 30 days, a timer marks it as
// overdue, and a reminder goes out through the outbox. Any number of processes can share the database.
package main

import (
	"context"
	"log"
	"net/http"
	"os"
	"os/signal"

	"golang.org/x/sync/errgroup"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/examples/internal/database"
	"github.com/quorate/quorate/store"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	err := run(ctx)
	if wasInterrupted := ctx.Err() != nil; !wasInterrupted {
		log.Fatal(err)
	}
}

// run serves until ctx ends or something fails.
func run(ctx context.Context) error {
	// Only the job needs a fleet. A service without jobs would call actor.Open.
	f, err := fleet.Open(ctx, database.FromFlags("invoices.db"))
	if err != nil {
		return err
	}
	defer f.Close(ctx)
	fleet.Job(f, "mail", func(_ context.Context, invoice Invoice) (struct{}, error) {
		log.Printf("mailed invoice %d to %s", invoice.Number, invoice.Customer)
		return struct{}{}, nil
	})
	s := newService(f)
	if err := s.declareKeys(ctx); err != nil {
		return err
	}

	server := &http.Server{Addr: "localhost:8080", Handler: s.routes()}
	group, ctx := errgroup.WithContext(ctx)
	group.Go(server.ListenAndServe)
	group.Go(func() error { return f.Run(ctx) })
	group.Go(func() error { return s.markOverdue(ctx) })
	group.Go(func() error { return s.sendReminders(ctx, logReminder) })
	group.Go(func() error {
		<-ctx.Done()
		return server.Shutdown(context.WithoutCancel(ctx))
	})
	return group.Wait()
}

func logReminder(_ context.Context, reminder store.Event) error {
	log.Printf("sent a reminder of %s", reminder.Data.Raw())
	return nil
}
