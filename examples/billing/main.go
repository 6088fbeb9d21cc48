// Billing adds subscriptions to a service that has a pgxpool and its own tables. It signs up the customers that
// its arguments name, and charges all customers each month, until Ctrl-C. It creates tables in the database:
//
//	DATABASE_URL=postgres://localhost/billing go run ./examples/billing ann@example.com
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"os/signal"
	"syscall"

	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store/postgres"
)

func main() {
	url := os.Getenv("DATABASE_URL")
	if url == "" {
		log.Fatal("set DATABASE_URL to the URL of a PostgreSQL database")
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	err := run(ctx, url, os.Args[1:], printer{})
	if err != nil && !errors.Is(err, context.Canceled) {
		log.Fatal(err)
	}
}

func run(ctx context.Context, url string, emails []string, payments Payments) error {
	pool, err := pgxpool.New(ctx, url)
	if err != nil {
		return err
	}
	defer pool.Close()
	if _, err := pool.Exec(ctx, schema); err != nil {
		return err
	}

	f, err := fleet.Open(ctx, postgres.Like(pool), fleet.WithoutMigration())
	if err != nil {
		return err
	}
	defer f.Close(context.Background())
	s := NewService(pool, f, payments)

	for _, email := range emails {
		if _, err := s.SignUp(ctx, email, 900); err != nil {
			return fmt.Errorf("sign up %s: %w", email, err)
		}
	}
	return f.Run(ctx)
}

// printer stands in for a payment provider.
type printer struct{}

func (printer) Charge(_ context.Context, key string, customer int64, cents int) (string, error) {
	fmt.Printf("customer %d pays %d cents\n", customer, cents)
	return "payment/" + key, nil
}
