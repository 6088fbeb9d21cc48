//go:build extra

package main

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/store"
)

// These tests commit a record together with a job, as docs/outbox.md does.

const retention = time.Hour

// defineMail defines the job. Its counter adds up the totals of the invoices that were mailed.
func defineMail(f *fleettest.Fleet) (*fleet.Method[Invoice, struct{}], *atomic.Int64) {
	mailed := new(atomic.Int64)
	return fleet.Job(f.Fleet, "mail", func(_ context.Context, invoice Invoice) (struct{}, error) {
		mailed.Add(int64(invoice.Total))
		return struct{}{}, nil
	}, fleet.WithRetention(retention, retention)), mailed
}

// mailJob is the untyped start of a job, whose id the caller chooses.
func mailJob(id string) []store.Send {
	return []store.Send{{DefinitionID: "mail", ExecutionID: id, Event: must(store.NewEvent(fleet.Start, Invoice{Total: 1}))}}
}

func TestRetentionDeletesTheJobAndKeepsTheRecord(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		_, mailed := defineMail(f)
		ctx := t.Context()
		// Like another process, this store cannot tell the fleet of its commits.
		other := must(actor.New(f.Store().Sync()))
		defer other.Close(ctx)
		f.Wait()
		s := newService(must(fleet.New(other)))
		id := must(s.create(ctx, "ann", 1200))
		f.Advance(time.Minute)
		jobs := store.ListQuery{DefinitionID: "mail"}
		if page := must(other.List(ctx, jobs).Await(ctx)); mailed.Load() != 1200 || len(page.Items) != 1 || page.Items[0].Status != store.StatusDone {
			t.Fatalf("mailed %d, with the jobs %+v", mailed.Load(), page.Items)
		}
		f.Advance(3 * retention)
		if page := must(other.List(ctx, jobs).Await(ctx)); len(page.Items) != 0 {
			t.Errorf("retention has kept %+v", page.Items)
		}
		must(s.invoices.Load(ctx, id).Await(ctx))
	})
}

func TestTheRecordDeduplicatesItsJob(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		_, mailed := defineMail(f)
		ctx, s := t.Context(), newService(f.Fleet)
		for attempt := range 3 {
			commit := must(s.invoices.NewCommit(actor.Record[Invoice]{ID: "request-7"}))
			must(s.mail.EnqueueIn(commit, Invoice{Total: 1}))
			_, err := f.Store().Commit(ctx, commit).Await(ctx)
			if attempt == 0 && err != nil || attempt > 0 && !errors.Is(err, store.ErrConflict) {
				t.Errorf("attempt %d: %v", attempt, err)
			}
			f.Advance(3 * retention)
		}
		if n := mailed.Load(); n != 1 {
			t.Errorf("the job ran %d times", n)
		}
	})
}

func TestNeitherOnceNorTheIDDeduplicatesTheJob(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		mail, mailed := defineMail(f)
		ctx, s := t.Context(), newService(f.Fleet)
		const job = "mail-7"
		for range 2 {
			must(s.invoices.Upsert(ctx, "invoice-7", func(_ *Invoice, c *store.Commit) error {
				c.Sends = mailJob(job)
				return nil
			}).Await(ctx))
			f.Wait()
		}
		if n := mailed.Load(); n != 2 {
			t.Errorf("two commits with one job id ran %d jobs", n)
		}
		for range 2 { // The key drops only the second of these.
			must(mail.Send(ctx, job, Invoice{Total: 1}, fleet.Once(job)).Await(ctx))
			f.Wait()
		}
		if n := mailed.Load(); n != 3 {
			t.Errorf("after two sends with Once, %d jobs have run", n)
		}
	})
}

func TestAJobWithTheIDOfItsRecordIsParked(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		_, mailed := defineMail(f)
		ctx, s := t.Context(), newService(f.Fleet)
		const id = "invoice-7"
		must(s.invoices.Upsert(ctx, id, func(_ *Invoice, c *store.Commit) error {
			c.Sends = mailJob(id)
			return nil
		}).Await(ctx))
		f.Wait()
		waiting, record := f.Waiting(id), must(s.invoices.Load(ctx, id).Await(ctx))
		if mailed.Load() != 0 || len(waiting) != 1 || !waiting[0].Parked || record.Value != (Invoice{}) {
			t.Errorf("mailed %d, with the events %v and the record %+v", mailed.Load(), waiting, record)
		}
	})
}

func TestAJobWaitsUntilItsTime(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		_, mailed := defineMail(f)
		ctx, s := t.Context(), newService(f.Fleet)
		must(s.invoices.Upsert(ctx, "invoice-7", func(_ *Invoice, c *store.Commit) error {
			_, err := s.mail.EnqueueIn(c, Invoice{Total: 1}, fleet.At(time.Now().Add(time.Hour)))
			return err
		}).Await(ctx))
		f.Advance(59 * time.Minute)
		early := mailed.Load()
		f.Advance(2 * time.Minute)
		if early != 0 || mailed.Load() != 1 {
			t.Errorf("%d jobs ran early, and %d in all", early, mailed.Load())
		}
	})
}
