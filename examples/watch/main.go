// Watch reads feature flags from a cache, which follows their changes.
//
//	go run ./examples/watch [-db URL]
//
// Any process may change the flags.
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/examples/internal/database"
	"github.com/quorate/quorate/store"
)

// Flag is a feature flag.
type Flag struct{ On bool }

func isOn(ctx context.Context, cache *actor.Cache[Flag], name string) (bool, error) {
	flag, err := cache.Load(ctx, name)
	if errors.Is(err, store.ErrNotFound) {
		return false, nil
	}
	return flag.Value.On, err
}

func main() {
	ctx := context.Background()
	s := must(actor.Open(ctx, database.FromFlags(":memory:")))
	defer s.Close(ctx)
	flags := actor.RecordsOf[Flag](s, "flag")
	cache, err := flags.Cache(ctx, actor.CacheConfig{MaxAge: time.Second})
	if err != nil {
		log.Fatal(err)
	}
	defer cache.Close()

	fmt.Println("at first:", must(isOn(ctx, cache, "new-checkout")))
	must(flags.Upsert(ctx, "new-checkout", func(f *Flag, _ *store.Commit) error {
		f.On = true
		return nil
	}).Await(ctx))
	fmt.Println("after the switch:", must(isOn(ctx, cache, "new-checkout")))
}

// must ends the program on an error.
func must[T any](v T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return v
}
