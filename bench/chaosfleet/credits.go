package main

import (
	"context"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/bench/internal/trouble"
	"github.com/quorate/quorate/store/engine"
)

const (
	accountsTable = "CREATE TABLE IF NOT EXISTS chaos_accounts (id TEXT NOT NULL PRIMARY KEY, balance BIGINT NOT NULL)"
	creditsMade   = "credits to the application's table"
)

// creditedBy returns the accounts to which event n of a chain adds n. All chains compete for the second.
func creditedBy(id string, n int) []string {
	switch n % 16 {
	case 3:
		return []string{id, "north"}
	case 9:
		return []string{id, "south"}
	}
	return nil
}

func credit(s *fleet.Step[state], n int) {
	for _, account := range creditedBy(s.ID, n) {
		s.Exec("INSERT INTO chaos_accounts(id,balance) VALUES($1,$2) ON CONFLICT(id) DO UPDATE SET balance=chaos_accounts.balance+$2", account, n)
	}
}

func (r *run) balances(ctx context.Context) (map[string]int64, error) {
	balances := make(map[string]int64)
	return balances, r.each(ctx, "chaos_accounts", "id,balance", engine.Text(""), func(v []engine.Value) error {
		balances[text(v[0])], _ = v[1].Int()
		return nil
	})
}

// judgeCredits holds the balances against the events in effect.
func judgeCredits(left *remains, report *trouble.Report) {
	want := make(map[string]int64)
	for account := range left.balances {
		want[account] = 0
	}
	for _, r := range left.rows {
		if r.definition != chain {
			continue
		}
		for _, n := range r.state.Got {
			for _, account := range creditedBy(r.id, n) {
				want[account] += int64(n)
				report.Count(creditsMade, 1)
			}
		}
	}
	for account, sum := range want {
		if got := left.balances[account]; got != sum {
			report.Violated("account %s was credited %d for events worth %d", account, got, sum)
		}
	}
}
