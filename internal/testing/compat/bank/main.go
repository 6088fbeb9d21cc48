// Bank is a program for a test, which builds it with this tree and with the newest release.
// It takes an engine and an address, and answers each line of its input:
//
//	transfer  begins to move money between the accounts; only in this tree
//	audit N   N times updates an account and reads all from one snapshot, and prints the totals that it has seen
//	open N    creates an account that expires in N hours, and prints whether it could; only in this tree
//	edit      changes that account with each kind of write
//	expiry    prints in how many hours it expires; only in this tree
//	watch     catches up with the changes, and prints how many accounts and audits it knows; only in this tree
//	delete    deletes the first account, and prints whether it could
//	stop      ends the transfers, and prints whether there were any
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"slices"
	"sync"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/sqlite"
)

type account struct{ Balance, Audits int }

var ids = []string{"a", "b", "c", "d"}

// These are set by current.go.
var (
	transfer  func(s *actor.Store, from, to string) error
	openFor   func(s *actor.Store, hours int) error
	hoursLeft func(s *actor.Store) float64
	watch     func(s *actor.Store) (accounts, audits int)
)

const expiring = "expiring"

func main() {
	ctx := context.Background()
	source := map[string]engine.Source{
		"sqlite": sqlite.File(os.Args[2]), "rqlite": client.Cluster([]string{os.Args[2]}), "postgres": postgres.Server(os.Args[2]),
	}[os.Args[1]]
	s := must(actor.Open(ctx, source))
	fmt.Println("open")

	transferring, stop := context.WithCancel(ctx)
	defer stop()
	var teller sync.WaitGroup
	transfers := 0
	for {
		var command string
		var number int
		if n, _ := fmt.Scanln(&command, &number); n == 0 {
			return
		}
		switch command {
		case "transfer":
			teller.Go(func() {
				for ; transferring.Err() == nil; transfers++ {
					must(0, transfer(s, ids[transfers%3], ids[3-transfers%2]))
				}
			})
			fmt.Println("begun")
		case "audit":
			fmt.Println(audit(ctx, s, number))
		case "open":
			fmt.Println(openFor(s, number) == nil)
		case "edit":
			fmt.Println(edit(ctx, s))
		case "expiry":
			fmt.Println(hoursLeft(s))
		case "watch":
			fmt.Println(watch(s))
		case "delete":
			accounts := actor.RecordsOf[account](s, "account")
			fmt.Println(accounts.Delete(ctx, must(accounts.Load(ctx, ids[0]).Await(ctx))) == nil)
		case "stop":
			stop()
			teller.Wait()
			fmt.Println(transfers > 0)
		}
	}
}

// audit returns the different totals of the balances, and the last total of the audits.
func audit(ctx context.Context, s *actor.Store, times int) (totals []int, audits int) {
	for i := range times {
		must(actor.RecordsOf[account](s, "account").Upsert(ctx, ids[i%len(ids)], func(a *account, _ *store.Commit) error {
			a.Audits++
			return nil
		}).Await(ctx))
		var sum account
		for _, e := range must(s.Sync().LoadMany(ctx, ids...)) {
			var a account
			if e != nil {
				must(0, e.Context.Decode(&a))
			}
			sum = account{sum.Balance + a.Balance, sum.Audits + a.Audits}
		}
		totals, audits = append(totals, sum.Balance), sum.Audits
	}
	return slices.Compact(totals), audits
}

// edit returns the number of audits that the expiring account has afterwards.
func edit(ctx context.Context, s *actor.Store) int {
	accounts := actor.RecordsOf[account](s, "account")
	must(s.Save(ctx, must(s.Load(ctx, expiring).Await(ctx))).Await(ctx))
	must(accounts.Save(ctx, must(accounts.Load(ctx, expiring).Await(ctx))).Await(ctx))
	return must(accounts.Update(ctx, expiring, func(a *account, _ *store.Commit) error {
		a.Audits++
		return nil
	}).Await(ctx)).Audits
}

func must[T any](v T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return v
}
