package fleet_test

import (
	"context"
	"errors"
	"fmt"
	"log"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/sqlite"
)

// The job reports its progress, and any process can follow it.
func ExampleFollow_showProgress() {
	ctx := context.Background()
	f, err := fleet.Open(ctx, sqlite.File(":memory:"))
	if err != nil {
		log.Fatal(err)
	}
	defer f.Close(ctx)
	export := fleet.Job(f, "export", func(ctx context.Context, tables []string) (struct{}, error) {
		for _, table := range tables {
			if err := fleet.Emit(ctx, "exporting "+table); err != nil {
				return struct{}{}, err
			}
		}
		return struct{}{}, nil
	})
	go func() {
		if err := f.Run(ctx); !errors.Is(err, store.ErrClosed) {
			log.Fatal(err)
		}
	}()

	receipt, err := export.Enqueue(ctx, []string{"orders", "invoices"}).Await(ctx)
	if err != nil {
		log.Fatal(err)
	}
	for entry, err := range fleet.Follow[string](ctx, f, receipt.ID, "") {
		if err != nil {
			log.Fatal(err)
		}
		fmt.Println(entry.Data)
	}
	// Output:
	// exporting orders
	// exporting invoices
}
