//go:build extra

package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgxpool"
	"go.uber.org/goleak"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

const day = 24 * time.Hour

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// provider is a payment provider that can be made to fail.
type provider struct {
	mu       sync.Mutex
	payments map[string]string // by their keys
	failure  error
}

func (p *provider) fail(err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.failure = err
}

// Charge takes the money also in an outage, as if only its answer was lost.
func (p *provider) Charge(_ context.Context, key string, _ int64, _ int) (string, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.payments[key] == "" && !errors.Is(p.failure, ErrDeclined) {
		p.payments[key] = fmt.Sprint("payment-", len(p.payments)+1)
	}
	return p.payments[key], p.failure
}

// withService runs a test on PostgreSQL in fake time, which begins on 1 January 2000.
func withService(t *testing.T, test func(t *testing.T, f *fleettest.Fleet, s *Service, p *provider)) {
	url := postgrestest.Database(t)
	fleettest.RunOn(t, postgres.Server(url), func(t *testing.T, f *fleettest.Fleet) {
		pool, err := pgxpool.New(t.Context(), url)
		must(t, err)
		t.Cleanup(pool.Close)
		_, err = pool.Exec(t.Context(), schema)
		must(t, err)
		p := &provider{payments: make(map[string]string)}
		test(t, f, NewService(pool, f.Fleet, p), p)
	})
}

func wantInvoices(t *testing.T, s *Service, customer int64, want ...string) {
	t.Helper()
	invoices, err := s.Invoices(t.Context(), customer)
	must(t, err)
	var got []string
	for _, in := range invoices {
		got = append(got, fmt.Sprintf("%s: %s on %s", in.Period.Format("Jan 2"), in.Payment, in.PaidAt.UTC().Format("Jan 2")))
	}
	if !slices.Equal(got, want) {
		t.Errorf("the invoices are %q, want %q", got, want)
	}
}

func TestEachMonthIsChargedUntilTheCustomerCancels(t *testing.T) {
	withService(t, func(t *testing.T, f *fleettest.Fleet, s *Service, _ *provider) {
		f.Advance(30 * day)
		ann, err := s.SignUp(t.Context(), "ann@example.com", 900)
		must(t, err)
		f.Advance(70 * day)
		must(t, s.Cancel(t.Context(), ann))
		f.Advance(70 * day)

		wantInvoices(t, s, ann, "Jan 31: payment-1 on Jan 31", "Feb 29: payment-2 on Feb 29", "Mar 31: payment-3 on Mar 31")
		if left := openRenewals(t, f, ann); len(left) != 0 {
			t.Errorf("still waiting: %v", left)
		}
	})
}

func TestARenewalOutlastsAnOutage(t *testing.T) {
	withService(t, func(t *testing.T, f *fleettest.Fleet, s *Service, p *provider) {
		ann, err := s.SignUp(t.Context(), "ann@example.com", 900)
		must(t, err)
		f.Advance(30 * day)
		p.fail(errors.New("gateway timeout"))
		f.Advance(3 * day)
		wantInvoices(t, s, ann, "Jan 1: payment-1 on Jan 1")

		p.fail(nil)
		f.Advance(30 * day)
		wantInvoices(t, s, ann, "Jan 1: payment-1 on Jan 1", "Feb 1: payment-2 on Feb 3", "Mar 1: payment-3 on Mar 1")
	})
}

func TestADeclinedCardEndsTheSubscription(t *testing.T) {
	withService(t, func(t *testing.T, f *fleettest.Fleet, s *Service, p *provider) {
		p.fail(ErrDeclined)
		ann, err := s.SignUp(t.Context(), "ann@example.com", 900)
		must(t, err)
		f.Wait()

		wantInvoices(t, s, ann)
		var status string
		must(t, s.db.QueryRow(t.Context(), "SELECT status FROM subscriptions").Scan(&status))
		if status != "unpaid" {
			t.Errorf("the subscription is %s", status)
		}
	})
}

func TestASubscriptionThatIsRolledBackSendsNoJob(t *testing.T) {
	withService(t, func(t *testing.T, f *fleettest.Fleet, s *Service, _ *provider) {
		var ann int64
		must(t, s.db.QueryRow(t.Context(), "INSERT INTO customers(email) VALUES('ann@example.com') RETURNING id").Scan(&ann))
		tx, err := s.db.Begin(t.Context())
		must(t, err)
		must(t, errors.Join(s.subscribe(t.Context(), tx, ann, 900), tx.Rollback(t.Context())))

		if sent := openRenewals(t, f, ann); len(sent) != 0 {
			t.Errorf("sent: %v", sent)
		}
	})
}

// stopper is a payment provider that ends the program.
type stopper struct{ stop context.CancelCauseFunc }

var errCharged = errors.New("a customer was charged")

func (s stopper) Charge(context.Context, string, int64, int) (string, error) {
	s.stop(errCharged)
	return "payment-1", nil
}

func TestTheProgramChargesANewCustomer(t *testing.T) {
	url := postgrestest.Database(t)
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	defer cancel()
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	err := run(ctx, url, []string{"ann@example.com"}, stopper{stop})
	if cause := context.Cause(ctx); !errors.Is(cause, errCharged) {
		t.Errorf("the program has ended with %v, because of %v", err, cause)
	}
}

// openRenewals returns the renewals of a customer that are not done.
func openRenewals(t *testing.T, f *fleettest.Fleet, customer int64) []fleet.ListedJob {
	t.Helper()
	page, err := f.Jobs(t.Context(), fleet.JobQuery{Prefix: prefixOf(customer)})
	must(t, err)
	return slices.DeleteFunc(page.Jobs, func(job fleet.ListedJob) bool { return job.State == fleet.JobDone })
}
