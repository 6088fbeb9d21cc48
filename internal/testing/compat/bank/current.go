package main

import (
	"context"
	"errors"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/store"
)

func init() {
	transfer = func(s *actor.Store, from, to string) error {
		add := func(amount int) func(*account, *store.Commit) error {
			return func(a *account, _ *store.Commit) error {
				a.Balance += amount
				return nil
			}
		}
		ctx := context.Background()
		_, err := s.Transact(ctx, func(tx *actor.Tx) error {
			in := actor.RecordsOf[account](s, "account").In(tx)
			return errors.Join(in.Upsert(from, add(-7)), in.Upsert(to, add(7)))
		}, from, to).Await(ctx)
		time.Sleep(5 * time.Millisecond) // The other process should not spend the test waiting for its turn.
		return err
	}
	openFor = func(s *actor.Store, hours int) error {
		ctx := context.Background()
		record := actor.Record[account]{ID: expiring, ExpiresAt: time.Now().Add(time.Duration(hours) * time.Hour)}
		_, err := actor.RecordsOf[account](s, "account").Save(ctx, record).Await(ctx)
		return err
	}
	hoursLeft = func(s *actor.Store) float64 {
		ctx := context.Background()
		record := must(actor.RecordsOf[account](s, "account").Load(ctx, expiring).Await(ctx))
		return time.Until(record.ExpiresAt).Round(time.Hour).Hours()
	}
	position, watched := actor.Position(""), make(map[string]account)
	watch = func(s *actor.Store) (accounts, audits int) {
		for changes, err := range actor.RecordsOf[account](s, "account").Watch(context.Background(), position) {
			position = must(changes, err).Position
			for _, record := range changes.Records {
				watched[record.ID] = record.Value
			}
			for _, id := range changes.Deleted {
				delete(watched, id)
			}
			if changes.Complete {
				break
			}
		}
		for _, a := range watched {
			audits += a.Audits
		}
		return len(watched), audits
	}
}
