package actor_test

import (
	"context"
	"errors"
	"fmt"
	"log"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/store"
)

func ExampleRecordsOf() {
	ctx := context.Background()
	s, closeStore := open(ctx)
	defer closeStore()

	type Order struct{ Quantity int }
	orders := actor.RecordsOf[Order](s, "order")
	saved, err := orders.Save(ctx, actor.Record[Order]{Value: Order{Quantity: 3}}).Await(ctx)
	if err != nil {
		log.Fatal(err)
	}
	order, err := orders.Load(ctx, saved.ID).Await(ctx)
	fmt.Println(order.Value.Quantity, err)
	// Output: 3 <nil>
}

// A webhook that is delivered twice takes effect once.
func ExampleRecords_Upsert_webhook() {
	ctx := context.Background()
	s, closeStore := open(ctx)
	defer closeStore()

	type Wallet struct{ Balance int }
	type Payment struct {
		ID, Wallet string
		Amount     int
	}
	wallets := actor.RecordsOf[Wallet](s, "wallet")
	credit := func(payment Payment) error {
		_, err := wallets.Upsert(ctx, payment.Wallet, func(wallet *Wallet, c *store.Commit) error {
			c.ProcessedEvent = payment.ID
			wallet.Balance += payment.Amount
			return nil
		}).Await(ctx)
		if errors.Is(err, store.ErrGone) { // a repeat
			return nil
		}
		return err
	}

	payment := Payment{ID: "payment-1", Wallet: "wallet/ann", Amount: 500}
	fmt.Println(credit(payment), credit(payment))
	wallet, err := wallets.Load(ctx, "wallet/ann").Await(ctx)
	fmt.Println(wallet.Value.Balance, err)
	// Output:
	// <nil> <nil>
	// 500 <nil>
}

// Only one of the callers that have loaded a one-time token can delete it.
func ExampleRecords_Delete() {
	ctx := context.Background()
	s, closeStore := open(ctx)
	defer closeStore()

	type Token struct{ User string }
	tokens := actor.RecordsOf[Token](s, "token")
	saved, err := tokens.Save(ctx, actor.Record[Token]{Value: Token{User: "ann"}}).Await(ctx)
	if err != nil {
		log.Fatal(err)
	}
	token, err := tokens.Load(ctx, saved.ID).Await(ctx)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(tokens.Delete(ctx, token))
	fmt.Println(errors.Is(tokens.Delete(ctx, token), store.ErrNotFound))
	// Output:
	// <nil>
	// true
}
