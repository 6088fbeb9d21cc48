package actor_test

import (
	"context"
	"fmt"
	"log"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/store"
)

// The field Euros is replaced by Cents in all records.
func ExampleRecords_All_convert() {
	ctx := context.Background()
	s, closeStore := open(ctx)
	defer closeStore()

	type OldWallet struct{ Euros int }
	old := actor.Record[OldWallet]{ID: "wallet/ann", Value: OldWallet{Euros: 9}}
	if _, err := actor.RecordsOf[OldWallet](s, "wallet").Save(ctx, old).Await(ctx); err != nil {
		log.Fatal(err)
	}

	type Wallet struct {
		Euros int `json:",omitzero"` // the old field, which is not stored once it is zero
		Cents int
	}
	convert := func(w *Wallet, _ *store.Commit) error {
		if w.Euros == 0 {
			return store.ErrSkip
		}
		w.Cents, w.Euros = w.Cents+100*w.Euros, 0
		return nil
	}
	wallets := actor.RecordsOf[Wallet](s, "wallet")
	for record, err := range wallets.All(ctx, store.ListQuery{}) {
		if err == nil {
			_, err = wallets.Update(ctx, record.ID, convert).Await(ctx)
		}
		if err != nil {
			log.Printf("not converted: %q: %v", record.ID, err)
		}
	}

	stored, err := s.Load(ctx, "wallet/ann").Await(ctx)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(stored.Context.Raw())
	// Output: {"Cents":900}
}
