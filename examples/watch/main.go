// Watch keeps feature flags in memory, and follows their changes.
//
//	go run ./examples/watch [-db URL]
//
// Any process may change the flags. The cache never shows half of a transaction.
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"maps"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/examples/internal/database"
	"github.com/quorate/quorate/store"
)

// Flag is a feature flag.
type Flag struct{ On bool }

// follow calls publish with all flags whenever they have changed.
func follow(ctx context.Context, flags *actor.Records[Flag], publish func(map[string]Flag)) error {
	all := map[string]Flag{}
	for changes, err := range flags.Watch(ctx, "") {
		switch {
		case errors.Is(err, store.ErrPositionLost):
			return follow(ctx, flags, publish) // Changes may be missing, so start again.
		case errors.Is(err, store.ErrInvalidData):
			log.Print(err)
			changes = actor.Changes[Flag]{Deleted: []string{changes.Records[0].ID}}
		case err != nil:
			return err
		}
		for _, record := range changes.Records {
			all[record.ID] = record.Value
		}
		for _, id := range changes.Deleted {
			delete(all, id)
		}
		if changes.Complete {
			publish(maps.Clone(all))
		}
	}
	return nil
}

func main() {
	ctx := context.Background()
	s := must(actor.Open(ctx, database.FromFlags(":memory:")))
	defer s.Close(ctx)
	flags := actor.RecordsOf[Flag](s, "flag")
	turnOn := func(f *Flag, _ *store.Commit) error {
		f.On = true
		return nil
	}
	must(flags.Upsert(ctx, "old-checkout", turnOn).Await(ctx))

	// A service would keep the latest map in an atomic.Pointer.
	published := make(chan map[string]Flag, 1)
	go func() {
		err := follow(ctx, flags, func(all map[string]Flag) { published <- all })
		if !errors.Is(err, store.ErrClosed) {
			log.Fatal(err)
		}
	}()
	fmt.Println("at first:", <-published)

	must(s.Transact(ctx, func(tx *actor.Tx) error {
		return errors.Join(flags.In(tx).Remove("old-checkout"), flags.In(tx).Upsert("new-checkout", turnOn))
	}).Await(ctx))
	fmt.Println("after the switch:", <-published)
}

// must ends the program on an error.
func must[T any](v T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return v
}
