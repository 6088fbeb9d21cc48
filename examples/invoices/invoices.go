package main

import (
	"context"
	"errors"
	"log"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store"
)

// Invoice is the value of a record. State is "open", "overdue" or "paid".
type Invoice struct {
	Number, Total         int
	Customer, State, Note string
}

// Counter holds the last number that was given out.
type Counter struct{ Last int }

const paymentTerm = 30 * 24 * time.Hour

// byCustomer is the key for a customer's invoices, the latest first.
const byCustomer = "Customer, Number desc"

type service struct {
	store    *actor.Store
	invoices *actor.Records[Invoice]
	counters *actor.Records[Counter]
	mail     *fleet.Method[Invoice, struct{}]
}

func newService(f *fleet.Fleet) *service {
	return &service{
		store:    f.Store(),
		invoices: actor.RecordsOf[Invoice](f.Store(), "invoice"),
		counters: actor.RecordsOf[Counter](f.Store(), "counter"),
		mail:     fleet.NewMethod[Invoice, struct{}](f, "mail", fleet.Start),
	}
}

func (s *service) declareKeys(ctx context.Context) error {
	return s.invoices.EnsureIndex(ctx, byCustomer)
}

// create stores an invoice together with its timer and the job that mails it. It returns the invoice's id.
func (s *service) create(ctx context.Context, customer string, total int) (string, error) {
	// The counter is another record, so a failure after this commit leaves a gap in the numbers.
	counter, err := s.counters.Upsert(ctx, "invoice-numbers", func(c *Counter, _ *store.Commit) error {
		c.Last++
		return nil
	}).Await(ctx)
	if err != nil {
		return "", err
	}

	invoice := Invoice{Number: counter.Last, Total: total, Customer: customer, State: "open"}
	commit, err := s.invoices.NewCommit(actor.Record[Invoice]{Value: invoice})
	if err != nil {
		return "", err
	}
	commit.Timers = []store.TimerOp{store.Schedule("due", time.Now().Add(paymentTerm))}

	if _, err := s.mail.EnqueueIn(commit, invoice); err != nil {
		return "", err
	}
	done, err := s.store.Commit(ctx, commit).Await(ctx)
	return done.ID, err
}

// setNote changes an invoice's note if the invoice is still at the version that the client has seen. It returns the new
// version.
func (s *service) setNote(ctx context.Context, id string, ifMatch int64, note string) (int64, error) {
	record, err := s.invoices.Load(ctx, id).Await(ctx)
	if err != nil {
		return 0, err
	}
	record.Version = ifMatch
	record.Value.Note = note
	done, err := s.invoices.Save(ctx, record).Await(ctx) // store.ErrConflict means 412 Precondition Failed
	return done.Version, err
}

// pay marks an invoice as paid, and removes its timer.
func (s *service) pay(ctx context.Context, id string) (Invoice, error) {
	return s.invoices.Update(ctx, id, func(invoice *Invoice, c *store.Commit) error {
		if invoice.State == "paid" {
			return store.ErrSkip // no commit, and no error
		}
		invoice.State = "paid"
		c.Timers = []store.TimerOp{store.CancelTimer("due")}
		return nil
	}).Await(ctx)
}

// markOverdue runs until ctx ends. When an invoice falls due, it puts a reminder into the outbox.
func (s *service) markOverdue(ctx context.Context) error {
	return s.invoices.RunTimers(ctx, "due", func(invoice *Invoice, c *store.Commit) error {
		if invoice.State != "open" {
			return store.ErrSkip // only removes the timer
		}
		invoice.State = "overdue"
		reminder, err := store.NewEvent("reminder", invoice)
		c.Emits = []store.Emit{{Target: "reminders", Event: reminder}}
		return err
	})
}

// sendReminders runs until ctx ends, and passes each reminder to send at least once.
func (s *service) sendReminders(ctx context.Context, send func(context.Context, store.Event) error) error {
	return s.store.Relay(ctx, "reminders", func(ctx context.Context, page []store.OutboxEntry) error {
		for _, entry := range page {
			if err := send(ctx, entry.Event); err != nil {
				return err
			}
		}
		return nil
	})
}

// invoicesOf returns all invoices of a customer.
func (s *service) invoicesOf(ctx context.Context, customer string) ([]actor.Record[Invoice], error) {
	found := []actor.Record[Invoice]{}
	for record, err := range s.invoices.All(ctx, s.invoices.Where(byCustomer, customer)) {
		if errors.Is(err, store.ErrInvalidData) { // Only this record does not fit the type.
			log.Print(err)
			continue
		} else if err != nil {
			return nil, err
		}
		found = append(found, record)
	}
	return found, nil
}
