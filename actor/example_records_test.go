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
	_, err := orders.Save(ctx, actor.Record[Order]{ID: "order/1", Value: Order{Quantity: 3}}).Await(ctx)
	if err != nil {
		log.Fatal(err)
	}
	order, err := orders.Load(ctx, "order/1").Await(ctx)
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

// A transfer changes both accounts or neither, and takes effect once however often it is requested.
func ExampleStore_Transact() {
	ctx := context.Background()
	s, closeStore := open(ctx)
	defer closeStore()

	type Account struct{ Balance int }
	accounts := actor.RecordsOf[Account](s, "account")
	accounts.Save(ctx, actor.Record[Account]{ID: "ann", Value: Account{Balance: 100}})
	errNoFunds := errors.New("insufficient funds")

	transfer := func(request, from, to string, amount int) error {
		_, err := s.Transact(ctx, func(tx *actor.Tx) error {
			in := accounts.In(tx)
			err := in.Update(from, func(a *Account, c *store.Commit) error {
				c.ProcessedEvent = request // a repeat fails with store.ErrGone
				if a.Balance < amount {
					return errNoFunds
				}
				a.Balance -= amount
				return nil
			})
			if err != nil {
				return err
			}
			return in.Upsert(to, func(a *Account, _ *store.Commit) error {
				a.Balance += amount
				return nil
			})
		}, from, to).Await(ctx)
		return err
	}
	fmt.Println(transfer("first", "ann", "bob", 70))
	fmt.Println(errors.Is(transfer("first", "ann", "bob", 70), store.ErrGone))
	fmt.Println(transfer("second", "ann", "bob", 70))
	bob, err := accounts.Load(ctx, "bob").Await(ctx)
	fmt.Println(bob.Value.Balance, err)
	// Output:
	// <nil>
	// true
	// insufficient funds
	// 70 <nil>
}

func ExampleRecords_In() {
	ctx := context.Background()
	s, closeStore := open(ctx)
	defer closeStore()

	type Account struct{ Balance int }
	accounts := actor.RecordsOf[Account](s, "account")
	const from, to = "ann", "bob"
	accounts.Save(ctx, actor.Record[Account]{ID: from, Value: Account{Balance: 100}})
	debit := func(a *Account, _ *store.Commit) error { a.Balance -= 30; return nil }
	credit := func(a *Account, _ *store.Commit) error { a.Balance += 30; return nil }

	_, err := s.Transact(ctx, func(tx *actor.Tx) error {
		in := accounts.In(tx)
		if err := in.Update(from, debit); err != nil {
			return err
		}
		return in.Update(to, credit)
	}, from, to).Await(ctx)
	fmt.Println(err)

	ann, _ := accounts.Load(ctx, from).Await(ctx)
	fmt.Println(ann.Value.Balance) // The debit was not stored either.
	// Output:
	// execution "bob": not found
	// 100
}
