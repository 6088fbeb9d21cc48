// Members is a program for a test, which builds it with this tree and with the newest release. It takes an engine and an
// address, and knows of no key. Each line of its input has a seed, a number of writes and a number of addresses. Four
// writers each make that many writes, and the answer tells how many were stored, and how many were refused as duplicates.
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"math/rand/v2"
	"os"
	"sync"
	"sync/atomic"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/sqlite"
)

// ids is the number of records that the writers choose from.
const ids = 1000

type member struct{ Email, Team string }

func main() {
	ctx := context.Background()
	source := map[string]engine.Source{
		"sqlite": sqlite.File(os.Args[2]), "rqlite": client.Cluster([]string{os.Args[2]}), "postgres": postgres.Server(os.Args[2]),
	}[os.Args[1]]
	s, err := actor.Open(ctx, source)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println("open")
	for {
		var seed, writes, addresses uint64
		if _, err := fmt.Scanln(&seed, &writes, &addresses); err != nil {
			return
		}
		var stored, refused atomic.Int64
		var writers sync.WaitGroup
		for writer := range uint64(4) {
			random := rand.New(rand.NewPCG(seed, writer))
			writers.Go(func() {
				for range writes {
					switch err := write(ctx, s, random, addresses); {
					case err == nil:
						stored.Add(1)
					case errors.Is(err, store.ErrTaken):
						refused.Add(1)
					case errors.Is(err, store.ErrNotFound), errors.Is(err, store.ErrConflict):
					default:
						log.Fatal(err)
					}
				}
			})
		}
		writers.Wait()
		fmt.Println(stored.Load(), refused.Load())
	}
}

func write(ctx context.Context, s *actor.Store, random *rand.Rand, addresses uint64) error {
	members, id := actor.RecordsOf[member](s, "member"), fmt.Sprint("member/", random.IntN(ids))
	m := member{Email: fmt.Sprint(random.Uint64N(addresses), "@x"), Team: []string{"", "1", "2", "é"}[random.IntN(4)]}
	record, err := members.Load(ctx, id).Await(ctx)
	switch kind := random.IntN(6); {
	case kind < 2:
		_, err = members.Upsert(ctx, id, func(stored *member, _ *store.Commit) error {
			*stored = m
			return nil
		}).Await(ctx)
	case kind < 4:
		record.ID, record.Value = id, m
		_, err = members.Save(ctx, record).Await(ctx)
	case kind == 4:
		_, err = s.Update(ctx, id, func(c *store.Commit) (err error) {
			c.Execution.Status = store.StatusDone // which moves the record in the order of a backfill
			c.Execution.Context, err = store.NewObject(m)
			return err
		}).Await(ctx)
	case err == nil:
		err = members.Delete(ctx, record)
	}
	return err
}
