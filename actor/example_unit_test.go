package actor_test

import (
	"context"
	"errors"
	"testing"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/sqlite"
)

// docs/testing.md shows this test.

type Wallet struct{ Balance int }

func credit(ctx context.Context, wallets *actor.Records[Wallet], payment string, amount int) (Wallet, error) {
	return wallets.Upsert(ctx, "wallet/ann", func(wallet *Wallet, c *store.Commit) error {
		c.ProcessedEvent = payment
		wallet.Balance += amount
		return nil
	}).Await(ctx)
}

func TestAPaymentCountsOnce(t *testing.T) {
	ctx := t.Context()
	s, err := actor.Open(ctx, sqlite.File(":memory:"))
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close(ctx)
	wallets := actor.RecordsOf[Wallet](s, "wallet")
	if wallet, err := credit(ctx, wallets, "payment-1", 500); wallet.Balance != 500 {
		t.Errorf("%+v, %v", wallet, err)
	}
	if _, err := credit(ctx, wallets, "payment-1", 500); !errors.Is(err, store.ErrGone) {
		t.Errorf("the repeat gave %v", err)
	}
}
