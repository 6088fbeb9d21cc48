package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store/postgres"
)

// Renewal is the job that charges for one month of a subscription. The first month is 0.
type Renewal struct {
	Customer int64
	Month    int
}

// prefixOf begins the ids of all renewals of a customer.
func prefixOf(customer int64) string { return fmt.Sprintf("customer/%d/", customer) }

// defineRenewals gives a renewal 25 attempts, with pauses of 1, 4, 9 minutes and so on: over three days in all.
// After a longer outage it is parked until somebody mends it.
func (s *Service) defineRenewals(f *fleet.Fleet) {
	squares := func(attempt int, _ error) time.Duration { return time.Duration(attempt*attempt) * time.Minute }
	s.renewals = fleet.Job(f, "renewal", s.renew, fleet.WithBackoff(squares), fleet.WithMaxAttempts(25))
}

// subscribe starts a subscription. The first renewal is sent if, and only if, tx commits.
func (s *Service) subscribe(ctx context.Context, tx pgx.Tx, customer int64, cents int) error {
	_, err := tx.Exec(ctx, "INSERT INTO subscriptions(customer_id, cents, started_on) VALUES($1, $2, $3)", customer, cents, time.Now().UTC())
	if err != nil {
		return err
	}
	first := Renewal{Customer: customer}
	_, err = s.renewals.EnqueueTx(ctx, postgres.Pgx(tx), first, fleet.Under(prefixOf(customer)))
	return err
}

// Cancel ends a subscription. The renewal that waits finds that out, and sends no other.
func (s *Service) Cancel(ctx context.Context, customer int64) error {
	_, err := s.db.Exec(ctx, "UPDATE subscriptions SET status='cancelled' WHERE customer_id=$1", customer)
	return err
}

// renew charges for a month. The invoice and the next renewal are committed with the job's end, so each exists once.
func (s *Service) renew(ctx context.Context, r Renewal) (none struct{}, _ error) {
	month, err := s.monthOf(ctx, r)
	if err != nil {
		return none, err
	}
	if !month.isActive {
		return none, nil
	}

	// The key is the same in each attempt, so an answer that is lost does not cost the customer twice.
	payment, err := s.payments.Charge(ctx, fleet.Current(ctx).Key, r.Customer, month.cents)
	if errors.Is(err, ErrDeclined) {
		return none, fleet.Exec(ctx, "UPDATE subscriptions SET status='unpaid' WHERE customer_id=$1 AND status='active'", r.Customer)
	}
	if err != nil {
		return none, err
	}

	err = fleet.Exec(ctx, "INSERT INTO invoices(customer_id, period, cents, payment, paid_at) VALUES($1, $2, $3, $4, $5)",
		r.Customer, month.begins, month.cents, payment, time.Now())
	if err != nil {
		return none, err
	}
	next := Renewal{Customer: r.Customer, Month: r.Month + 1}
	_, err = fleet.EnqueueTo(ctx, s.renewals, next, fleet.At(month.ends))
	return none, err
}

// month is one month of a subscription, at its present price.
type month struct {
	isActive     bool
	cents        int
	begins, ends time.Time
}

// monthOf counts from the subscription's first day, so that neither a late payment nor February moves later months.
func (s *Service) monthOf(ctx context.Context, r Renewal) (m month, err error) {
	const query = `SELECT status='active', cents, started_on+make_interval(months=>$2), started_on+make_interval(months=>$2+1)
		FROM subscriptions WHERE customer_id=$1`
	err = s.db.QueryRow(ctx, query, r.Customer, r.Month).Scan(&m.isActive, &m.cents, &m.begins, &m.ends)
	return m, err
}
