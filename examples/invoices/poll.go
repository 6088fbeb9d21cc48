package main

import (
	"context"
	"errors"
	"log"
	"time"

	"github.com/quorate/quorate/store"
)

// poll fires timers and delivers the outbox until ctx ends. Every process may run it. Each round handles up to 100 timers
// and 100 messages. Whatever fails stays in the database for the next round.
func (s *service) poll(ctx context.Context, interval time.Duration) {
	for {
		err := errors.Join(s.fireTimers(ctx), s.deliverOutbox(ctx))
		if err != nil && ctx.Err() == nil {
			log.Print(err)
		}
		select {
		case <-time.After(interval):
		case <-ctx.Done():
			return
		}
	}
}

// fireTimers marks the invoices whose timers are due as overdue, and puts a reminder for each into the outbox.
func (s *service) fireTimers(ctx context.Context) error {
	due, err := s.store.DueTimers(ctx, store.TimerQuery{}).Await(ctx)
	for _, timer := range due {
		_, fireErr := s.invoices.Update(ctx, timer.ExecutionID, func(invoice *Invoice, c *store.Commit) error {
			invoice.State = "overdue"
			reminder, err := store.NewEvent("reminder", invoice)
			c.Fires = []store.Timer{timer} // removes the timer
			c.Emits = []store.Emit{{Event: reminder}}
			return err
		}).Await(ctx)
		if !errors.Is(fireErr, store.ErrGone) { // paid in the meantime, or fired by another process
			err = errors.Join(err, fireErr)
		}
	}
	return err
}

// deliverOutbox delivers the oldest messages of the outbox in order, each at least once.
func (s *service) deliverOutbox(ctx context.Context) error {
	entries, err := s.store.PendingOutbox(ctx, store.OutboxQuery{}).Await(ctx)
	for _, entry := range entries {
		if err := s.deliver(ctx, entry.Event); err != nil {
			return err
		}
		if _, err := s.store.AckOutbox(ctx, entry.Seq).Await(ctx); err != nil {
			return err
		}
	}
	return err
}
