package main

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"time"

	"github.com/quorate/quorate/actor/fleet"
)

// Invoice is the payload of a job. The tenant travels beside it.
type Invoice struct{ Email, Month string }

type none = struct{}

// service bills the users of its tenants. The id of each job begins with its tenant.
type service struct {
	outside
	db      *sql.DB
	fleet   *fleet.Fleet
	invoice *fleet.Method[Invoice, none]
	sync    *fleet.Method[none, none]
}

func newService(f *fleet.Fleet, db *sql.DB, o outside) *service {
	s := &service{outside: o, db: db, fleet: f}
	s.invoice = fleet.Job(f, "invoice", s.sendInvoice, fleet.WithMiddleware(s.reportErrors))
	s.sync = fleet.Job(f, "sync", s.syncBooks, fleet.WithMiddleware(s.reportErrors))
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
	rows, err := tx.QueryContext(ctx, "INSERT INTO invoices(tenant,id,email,month) SELECT tenant,id,email,$1 FROM users WHERE tenant=$2 RETURNING id,email", month, tenant)
	if err != nil {
		return err
	}
	defer rows.Close()
	jobs := make(map[string]Invoice)
	for rows.Next() {
		id, in := 0, Invoice{Month: month}
		if err := rows.Scan(&id, &in.Email); err != nil {
			return err
		}
		jobs[fmt.Sprintf("%s/invoice/%s/%d", tenant, month, id)] = in
	}
	if err := rows.Err(); err != nil {
		return err
	}
	if err := s.invoice.SendAllTx(ctx, tx, maps.All(jobs)); err != nil {
		return err
	}
	s.log(ctx).Info("billing", "invoices", len(jobs))
	return tx.Commit()
}

// erase removes a customer: first its jobs with all that they have stored, so that none writes a row again.
func (s *service) erase(ctx context.Context, tenant string) error {
	erased, err := s.fleet.ErasePrefix(ctx, tenant+"/")
	if err != nil {
		return err
	}
	s.log(ctx).Info("erased", "executions", erased.Executions, "events", erased.Events)
	_, err = s.db.ExecContext(ctx, "DELETE FROM users WHERE tenant=$1", tenant) // and their invoices
	return err
}

// sendInvoice marks the invoice and asks for a sync with the job's end, so both happen once.
func (s *service) sendInvoice(ctx context.Context, in Invoice) (none, error) {
	tenant := fleet.Carried(ctx, "tenant")
	if err := s.mail(ctx, fleet.Current(ctx).Key, in); err != nil {
		return none{}, err
	}
	if err := fleet.Exec(ctx, "UPDATE invoices SET sent=sent+1 WHERE tenant=$1 AND email=$2 AND month=$3", tenant, in.Email, in.Month); err != nil {
		return none{}, err
	}
	return none{}, fleet.SendTo(ctx, s.sync, tenant+"/sync", none{}, fleet.Unique(), fleet.At(time.Now().Add(time.Second)))
}

// syncBooks runs at most once a second, and always after the last invoice.
func (s *service) syncBooks(ctx context.Context, _ none) (none, error) {
	tenant, sent := fleet.Carried(ctx, "tenant"), 0
	if err := s.db.QueryRowContext(ctx, "SELECT count(*) FROM invoices WHERE tenant=$1 AND sent>0", tenant).Scan(&sent); err != nil {
		return none{}, err
	}
	s.log(ctx).Info("syncing the books", "sent", sent)
	return none{}, s.book(ctx, tenant, sent)
}
