package fleet_test

import (
	"context"
	"fmt"
	"log"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store/sqlite"
)

// For keeps the syncs of an account from piling up. No worker runs here, so the first job stays queued.
func ExampleFor() {
	ctx := context.Background()
	f, err := fleet.Open(ctx, sqlite.File(":memory:"))
	if err != nil {
		log.Fatal(err)
	}
	defer f.Close(ctx)
	sync := fleet.NewMethod[int, struct{}](f, "sync", fleet.Start)
	const account = 17

	receipt, err := sync.Enqueue(ctx, account, fleet.Under("acme/"), fleet.For("17")).Await(ctx)
	fmt.Println("first:", receipt, err)

	receipt, err = sync.Enqueue(ctx, account, fleet.Under("acme/"), fleet.For("17")).Await(ctx)
	fmt.Println("while it is queued:", receipt, err)

	id := sync.IDFor("acme/", "17") // "acme/sync:17"
	if _, err := f.Cancel(ctx, "sync", id).Await(ctx); err != nil {
		log.Fatal(err)
	}
	receipt, err = sync.Enqueue(ctx, account, fleet.Under("acme/"), fleet.For("17")).Await(ctx)
	fmt.Println("after a cancel:", receipt, err)

	receipt, err = sync.Enqueue(ctx, account, fleet.Under("acme/"), fleet.For("17"), fleet.Unique()).Await(ctx)
	fmt.Println("with Unique:", receipt, err)
	// Output:
	// first: {acme/sync:17 false} <nil>
	// while it is queued: {acme/sync:17 true} <nil>
	// after a cancel: {acme/sync:17 false} <nil>
	// with Unique: {acme/sync:17 false} <nil>
}
