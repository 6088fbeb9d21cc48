package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"sync"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store"
)

// Tellers move money between a few accounts, and store a record of each transfer in the same transaction.

const (
	accountCount     = 8
	tellersOfProcess = 2
	minTellerPause   = 5 * time.Millisecond
)

type account struct{ Balance int64 }

// transfer counts how often it was applied.
type transfer struct{ From, To, Amount, Applied int64 }

func accountID(n int64) string { return fmt.Sprint("account/", n) }

// ledger holds what the tellers were told, by the id of the transfer.
type ledger struct {
	mu      sync.Mutex
	results map[string]error
}

// tell makes transfers, and now and then checks that the balances add up to zero.
func (r *run) tell(ctx context.Context, p *process, rng *rand.Rand) {
	for retry.Sleep(ctx, max(r.cfg.think, minTellerPause)) {
		if rng.IntN(5) == 0 {
			r.audit(p)
		} else {
			r.transfer(p, transfer{From: rng.Int64N(accountCount), To: rng.Int64N(accountCount), Amount: 1 + rng.Int64N(100)})
		}
	}
}

func (r *run) transfer(p *process, t transfer) {
	ctx, id, began := context.Background(), "transfer/"+store.NewID(), time.Now()
	add := func(amount int64) func(*account, *store.Commit) error {
		return func(a *account, _ *store.Commit) error {
			a.Balance += amount
			return nil
		}
	}
	note := func(stored *transfer, _ *store.Commit) error {
		t.Applied = stored.Applied + 1
		*stored = t
		return nil
	}
	_, err := p.async.Transact(ctx, func(tx *actor.Tx) error {
		accounts, transfers := actor.RecordsOf[account](p.async, "account").In(tx), actor.RecordsOf[transfer](p.async, "transfer").In(tx)
		return errors.Join(accounts.Upsert(accountID(t.From), add(-t.Amount)), accounts.Upsert(accountID(t.To), add(t.Amount)), transfers.Upsert(id, note))
	}, accountID(t.From), accountID(t.To), id).Await(ctx)

	switch took := time.Since(began); {
	case err == nil:
		r.report.Count("transfers: acknowledged", 1)
	case !errors.Is(err, store.ErrOutcomeUnknown):
		r.report.Count("transfers: not applied", 1)
	case took < r.cfg.limit:
		r.report.Violated(wrongAnswer+": %s is unknown after only %v: %v", id, took, err)
	default:
		r.report.Count("transfers: unknown", 1)
	}
	r.ledger.mu.Lock()
	defer r.ledger.mu.Unlock()
	r.ledger.results[id] = err
}

func (r *run) audit(p *process) {
	var ids []string
	for n := range int64(accountCount) {
		ids = append(ids, accountID(n))
	}
	ctx := context.Background()
	_, err := p.async.Transact(ctx, func(tx *actor.Tx) error {
		var total int64
		for _, id := range ids {
			record, err := actor.RecordsOf[account](p.async, "account").In(tx).Load(id)
			if err != nil && !errors.Is(err, store.ErrNotFound) {
				return err
			}
			total += record.Value.Balance
		}
		if total != 0 { // Even a run that is discarded must see a consistent state.
			r.report.Violated(torn+": the balances add up to %d", total)
		}
		return nil
	}, ids...).Await(ctx)
	if err == nil {
		r.report.Count("audits", 1)
	}
}

// judgeTransfers compares the stored transfers with the balances, and with what the tellers were told.
func (r *run) judgeTransfers(ctx context.Context, cl cluster) error {
	const fields = `json_extract(data,'$.context.From'),json_extract(data,'$.context.To'),json_extract(data,'$.context.Amount'),json_extract(data,'$.context.Applied')`
	balances, isStored := make(map[string]int64), make(map[string]bool)
	err := each(ctx, cl, `SELECT id,`+fields+` FROM executions WHERE definition_id='transfer' ORDER BY id`, func(row []any) {
		id := fmt.Sprint(row[0])
		isStored[id] = true
		balances[accountID(integer(row[1]))] -= integer(row[3])
		balances[accountID(integer(row[2]))] += integer(row[3])
		if times := integer(row[4]); times != 1 {
			r.report.Violated(doubled+": %s was applied %d times", id, times)
		}
	})
	if err != nil {
		return err
	}
	err = each(ctx, cl, `SELECT id,json_extract(data,'$.context.Balance') FROM executions WHERE definition_id='account' ORDER BY id`, func(row []any) {
		balances[fmt.Sprint(row[0])] -= integer(row[1])
	})
	for id, missing := range balances {
		if missing != 0 {
			r.report.Violated(torn+": %s differs from its transfers by %d", id, missing)
		}
	}
	for id, result := range r.ledger.results {
		switch {
		case result == nil && !isStored[id]:
			r.report.Violated(lost+": %s", id)
		case result != nil && !errors.Is(result, store.ErrOutcomeUnknown) && isStored[id]:
			r.report.Violated(leftovers+": %s: %v", id, result)
		}
	}
	return err
}
