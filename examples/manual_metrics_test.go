//go:build extra

package examples

import (
	"context"
	"log"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/telemetry"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/sqlite"
)

func Example_storeMetrics() {
	ctx := context.Background()
	observer := telemetry.New()
	s, err := actor.Open(ctx, sqlite.File(":memory:"), actor.WithStore(store.WithOnRequest(observer.Request)))
	if err != nil {
		log.Fatal(err)
	}
	defer s.Close(ctx)
	observer.ObserveQueues(s)
	// Output:
}
