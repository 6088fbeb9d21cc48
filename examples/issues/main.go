// Issues is an issue tracker for several tenants. Each of its lists is one page of one key: see docs/keys.md.
//
//	go run ./examples/issues [-db URL]
//	curl -i -d '{"title":"Crash on start","open":true,"priority":2,"tags":["bug"]}' localhost:8080/acme/web/issues
//	curl -i 'localhost:8080/acme/web/issues?tag=bug'
//	curl -i 'localhost:8080/acme/web/issues?sort=priority&cursor=NEXT'
//	curl -i localhost:8080/acme/web/counts
//	curl -i -X PATCH -H 'If-Match: ETAG' -d '{"open":false}' localhost:8080/acme/web/issues/ID
//	curl -i -X DELETE localhost:8080/acme/web
//
// A real service would take the tenant from the caller's credentials. Any number of processes can share the database.
package main

import (
	"context"
	"log"
	"net/http"
	"os"
	"os/signal"

	"golang.org/x/sync/errgroup"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/examples/internal/database"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	err := run(ctx)
	if wasInterrupted := ctx.Err() != nil; !wasInterrupted {
		log.Fatal(err)
	}
}

// run serves until ctx ends or something fails.
func run(ctx context.Context) error {
	s, err := actor.Open(ctx, database.FromFlags("issues.db"))
	if err != nil {
		return err
	}
	defer s.Close(ctx)
	t, err := openTracker(ctx, s)
	if err != nil {
		return err
	}

	server := &http.Server{Addr: "localhost:8080", Handler: t.routes()}
	group, ctx := errgroup.WithContext(ctx)
	group.Go(server.ListenAndServe)
	group.Go(func() error {
		<-ctx.Done()
		return server.Shutdown(context.WithoutCancel(ctx))
	})
	return group.Wait()
}
