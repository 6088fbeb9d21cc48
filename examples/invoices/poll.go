package main

import (
	"cmp"
	"context"
	"errors"
	"log"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/store"
)

// poll fires timers and delivers the outbox until ctx ends. Every process may run it. Each round handles all due timers
// and up to 100 messages. Whatever fails stays in the database for the next round.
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

// fireTimers handles all due timers, a page at a time. A timer that fails does not hold up the later ones.
func (s *service) fireTimers(ctx context.Context) (failed error) {
	var query store.TimerQuery
	for {
		due, err := s.store.DueTimers(ctx, query).Await(ctx)
		if len(due) == 0 {
			return cmp.Or(err, failed)
		}
		var updates []*actor.Future[Invoice]
		for _, timer := range due {
			updates = append(updates, s.remind(ctx, timer))
			query.After = timer
		}
		for _, update := range updates {
			if _, err := update.Await(ctx); !errors.Is(err, store.ErrGone) { // cancelled, or fired by another process
				failed = cmp.Or(failed, err)
			}
		}
	}
}

// remind marks the invoice of a due timer as overdue, and puts a reminder into the outbox.
func (s *service) remind(ctx context.Context, timer store.Timer) *actor.Future[Invoice] {
	return s.invoices.Update(ctx, timer.ExecutionID, func(invoice *Invoice, c *store.Commit) error {
		c.Fires = []store.Timer{timer} // removes the timer, even after ErrSkip
		if invoice.State != "open" {
			return store.ErrSkip
		}
		invoice.State = "overdue"
		reminder, err := store.NewEvent("reminder", invoice)
		c.Emits = []store.Emit{{Event: reminder}}
		return err
	})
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
