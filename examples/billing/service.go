package main

import (
	"context"
	"errors"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/quorate/quorate/actor/fleet"
)

// Payments is the payment provider.
type Payments interface {
	// Charge takes money from a customer once for each key, and returns the id of the payment.
	Charge(ctx context.Context, key string, customer int64, cents int) (payment string, err error)
}

// ErrDeclined is the provider's answer for a card that it will not charge. Any other error is an outage.
var ErrDeclined = errors.New("the card was declined")

// Service has customers and their invoices, in its own tables.
type Service struct {
	db       *pgxpool.Pool
	payments Payments
	renewals *fleet.Method[Renewal, struct{}]
}

// NewService defines the service's jobs in f, which must not run yet.
func NewService(db *pgxpool.Pool, f *fleet.Fleet, payments Payments) *Service {
	s := &Service{db: db, payments: payments}
	s.defineRenewals(f)
	fleet.Job(f, "statement", s.statement)
	return s
}

// SignUp adds a customer who pays so many cents a month, and returns the customer's id.
func (s *Service) SignUp(ctx context.Context, email string, cents int) (customer int64, err error) {
	err = pgx.BeginFunc(ctx, s.db, func(tx pgx.Tx) error {
		err := tx.QueryRow(ctx, "INSERT INTO customers(email) VALUES($1) RETURNING id", email).Scan(&customer)
		if err != nil {
			return err
		}
		return s.subscribe(ctx, tx, customer, cents)
	})
	return customer, err
}

// Invoice is a month that a customer has paid for.
type Invoice struct {
	Period  time.Time
	Cents   int
	Payment string
	PaidAt  time.Time
}

// Invoices returns those of a customer, oldest first.
func (s *Service) Invoices(ctx context.Context, customer int64) ([]Invoice, error) {
	rows, err := s.db.Query(ctx, "SELECT period, cents, payment, paid_at FROM invoices WHERE customer_id=$1 ORDER BY period", customer)
	if err != nil {
		return nil, err
	}
	return pgx.CollectRows(rows, pgx.RowToStructByPos[Invoice])
}
