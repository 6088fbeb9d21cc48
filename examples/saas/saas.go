package main

import (
	"context"
	"database/sql"
	"errors"
	"log/slog"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet"
)

// Invoice is the payload of a job. The tenant travels beside it.
type Invoice struct{ Email, Month string }

type none = struct{}

// service bills the users of its tenants. It enqueues each job under its tenant.
type service struct {
	outside
	db      *sql.DB
	fleet   *fleet.Fleet
	invoice *fleet.Method[Invoice, none]
	booking *fleet.Method[Invoice, none]
}

func newService(f *fleet.Fleet, db *sql.DB, o outside) *service {
	s := &service{outside: o, db: db, fleet: f}
	// No tenant sends more than twenty invoices at a time, so none has to wait for another's backlog.
	perTenant := fleet.WithLimit(fleet.Limit{Running: 20, By: tenantOf})
	hold := fleet.WithMiddleware(s.holdIfClosed)
	s.invoice = fleet.Job(f, "invoice", s.sendInvoice, perTenant, fleet.WithMiddleware(s.reportErrors), hold)
	s.booking = fleet.Job(f, "booking", s.bookInvoice, fleet.WithMiddleware(s.reportErrors), hold)
	return s
}

// forRequest is what the service's HTTP middleware would call.
func forRequest(ctx context.Context, tenant, request string) context.Context {
	return fleet.Carry(fleet.Carry(ctx, "tenant", tenant), "request", request)
}

// log names the tenant and the request, also in a job that runs hours later in another process.
func (s *service) log(ctx context.Context) *slog.Logger {
	log := s.logger.With("tenant", fleet.Carried(ctx, "tenant"), "request", fleet.Carried(ctx, "request"))
	if w := fleet.Current(ctx); w.ID != "" {
		return log.With("job", w.ID, "attempt", w.Attempt)
	}
	return log
}

// reportErrors also sees panics.
func (s *service) reportErrors(ctx context.Context, next func(context.Context) error) error {
	err := next(ctx)
	if err != nil && !errors.Is(err, fleet.Again(0)) {
		s.log(ctx).Error("a job has failed", "error", err)
	}
	return err
}

// bill writes a month's invoices and enqueues a job for each: all or nothing.
func (s *service) bill(ctx context.Context, month string) error {
	tenant := fleet.Carried(ctx, "tenant")
	tx, err := s.db.BeginTx(ctx, nil)
	if err != nil {
		return err
	}
	defer tx.Rollback()
	invoices, err := writeInvoices(ctx, tx, tenant, month)
	if err != nil {
		return err
	}
	for _, in := range invoices {
		if _, err := s.invoice.EnqueueTx(ctx, tx, in, fleet.Under(tenant+"/")); err != nil {
			return err
		}
	}
	s.log(ctx).Info("billing", "invoices", len(invoices))
	return tx.Commit()
}

// sendInvoice enqueues the booking with its own end, so that happens once. The booking is under the same tenant.
func (s *service) sendInvoice(ctx context.Context, in Invoice) (none, error) {
	if err := s.mail(ctx, fleet.Current(ctx).Key, in); err != nil {
		return none{}, err
	}
	if err := markSent(ctx, fleet.Carried(ctx, "tenant"), in); err != nil {
		return none{}, err
	}
	_, err := fleet.EnqueueTo(ctx, s.booking, in)
	return none{}, err
}

func (s *service) bookInvoice(ctx context.Context, in Invoice) (none, error) {
	return none{}, s.book(ctx, in)
}

// inTrouble selects the jobs of a tenant that have run out of attempts.
func inTrouble(tenant string) fleet.JobQuery {
	return fleet.JobQuery{Prefix: tenant + "/", States: []fleet.JobState{fleet.JobParked, fleet.JobFailed}}
}

// troubles returns a page of those, for the tenant's dashboard.
func (s *service) troubles(ctx context.Context, tenant, cursor string) (fleet.JobPage, error) {
	q := inTrouble(tenant)
	q.Cursor = cursor // "" at first, and then the Next of the page before
	return s.fleet.Jobs(ctx, q)
}

// retry is the button under that list.
func (s *service) retry(ctx context.Context, tenant string) error {
	done, err := s.fleet.RetryJobs(ctx, inTrouble(tenant))
	s.log(ctx).Info("retried", "jobs", done.Count, "left_out", done.LeftOut)
	return err
}

// holdIfClosed keeps the jobs of a closed tenant from running, and so from enqueuing further jobs.
func (s *service) holdIfClosed(ctx context.Context, next func(context.Context) error) error {
	closed, err := isClosed(ctx, s.db, tenantOf(fleet.Current(ctx).ID))
	if err != nil {
		return err
	}
	if closed {
		return fleet.Again(time.Hour)
	}
	return next(ctx)
}

// cancel stops all work for a tenant that has given notice. One call of CancelJobs is not enough, because a running job may
// still succeed and enqueue a job of another kind.
func (s *service) cancel(ctx context.Context, tenant string) error {
	if err := closeTenant(ctx, s.db, tenant); err != nil {
		return err
	}
	// A call can miss a job that is enqueued meanwhile, so the loop ends only when two calls in a row have found nothing.
	for quiet := 0; quiet < 2; time.Sleep(100 * time.Millisecond) {
		done, err := s.fleet.CancelJobs(ctx, fleet.JobQuery{Prefix: tenant + "/"})
		if err != nil {
			return err
		}
		quiet++
		if done.Count > 0 {
			quiet = 0
			s.log(ctx).Info("cancelled", "jobs", done.Count)
		}
	}
	return nil
}

// erase removes a customer: first its jobs with all that they have stored, so that none writes a row again.
func (s *service) erase(ctx context.Context, tenant string) error {
	erased, err := s.fleet.ErasePrefix(ctx, tenant+"/")
	if err != nil {
		return err
	}
	s.log(ctx).Info("erased", "executions", erased.Executions, "events", erased.Events)
	return deleteUsers(ctx, s.db, tenant)
}

// tenantOf returns "acme" for every id that begins with "acme/".
func tenantOf(id string) string {
	tenant, _, _ := strings.Cut(id, "/")
	return tenant
}
