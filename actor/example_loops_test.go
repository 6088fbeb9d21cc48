package actor_test

import (
	"context"
	"errors"
	"fmt"
	"log"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/store"
)

// An open invoice becomes overdue when its timer fires.
func ExampleRecords_RunTimers() {
	ctx := context.Background()
	s, closeStore := open(ctx)
	defer closeStore()

	type Invoice struct{ State string }
	invoices := actor.RecordsOf[Invoice](s, "invoice")
	_, err := invoices.Upsert(ctx, "invoice/1", func(invoice *Invoice, c *store.Commit) error {
		invoice.State = "open"
		c.Timers = []store.TimerOp{store.Schedule("due", time.Now())} // a real invoice would get 30 days
		return nil
	}).Await(ctx)
	if err != nil {
		log.Fatal(err)
	}

	// Any number of processes may run this. It returns when ctx ends or the store closes.
	go invoices.RunTimers(ctx, "due", func(invoice *Invoice, _ *store.Commit) error {
		invoice.State = "overdue"
		return nil
	})

	for changes, err := range invoices.Watch(ctx, "") { // waits for the effect
		if err != nil {
			log.Fatal(err)
		}
		for _, invoice := range changes.Records {
			if invoice.Value.State != "open" {
				fmt.Println(invoice.ID, "is", invoice.Value.State)
				return
			}
		}
	}
	// Output: invoice/1 is overdue
}

// A receipt is sent if and only if the payment is stored.
func ExampleStore_Relay() {
	ctx := context.Background()
	s, closeStore := open(ctx)
	defer closeStore()

	type Invoice struct{ State string }
	invoices := actor.RecordsOf[Invoice](s, "invoice")
	_, err := invoices.Upsert(ctx, "invoice/1", func(invoice *Invoice, c *store.Commit) error {
		invoice.State = "paid"
		receipt, err := store.NewEvent("receipt", invoice)
		c.Emits = []store.Emit{{Target: "mail", Event: receipt}}
		return err
	}).Await(ctx)
	if err != nil {
		log.Fatal(err)
	}

	relaying, stop := context.WithCancel(ctx)
	defer stop()
	err = s.Relay(relaying, "mail", func(_ context.Context, page []store.OutboxEntry) error {
		for _, entry := range page {
			fmt.Println(entry.Event.Kind, entry.Event.Data.Raw()) // A real recipient deduplicates by entry.Event.ID.
		}
		stop() // one page is enough here; a service would go on
		return nil
	})
	fmt.Println(err)
	// Output:
	// receipt {"State":"paid"}
	// context canceled
}

// A map follows the records: first those that exist, and then their changes.
func ExampleRecords_Watch() {
	ctx := context.Background()
	s, closeStore := open(ctx)
	defer closeStore()

	type Flag struct{ On bool }
	flags := actor.RecordsOf[Flag](s, "flag")
	if _, err := flags.Save(ctx, actor.Record[Flag]{ID: "dark-mode", Value: Flag{On: true}}).Await(ctx); err != nil {
		log.Fatal(err)
	}

	cache := map[string]Flag{}
	for changes, err := range flags.Watch(ctx, "") {
		if errors.Is(err, store.ErrInvalidData) { // Only this record does not fit the type.
			delete(cache, changes.Records[0].ID)
			continue
		} else if err != nil {
			log.Fatal(err) // After store.ErrPositionLost, a service starts again with an empty map.
		}
		for _, record := range changes.Records {
			cache[record.ID] = record.Value
		}
		for _, id := range changes.Deleted {
			delete(cache, id)
		}
		if !changes.Complete {
			continue
		}
		fmt.Println(cache)
		if len(cache) == 0 {
			break
		}
		if _, err := flags.Remove(ctx, "dark-mode").Await(ctx); err != nil { // Any process could do this.
			log.Fatal(err)
		}
	}
	// Output:
	// map[dark-mode:{true}]
	// map[]
}
