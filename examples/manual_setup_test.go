//go:build extra

package examples

import (
	"context"
	"log"
	"net/http"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/monitor"
	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/store/sqlite"
)

// Code of the manual that is compiled but not run, since it needs a server or is one.

func Example_rateLimit() {
	ctx, urls := context.Background(), []string{"http://localhost:4001"}
	s, err := actor.Open(ctx, client.Cluster(urls, client.WithRateLimit(50, 10)))
	if err != nil {
		log.Fatal(err)
	}
	defer s.Close(ctx)
}

func Example_webUI() {
	f, err := fleet.Open(context.Background(), sqlite.File("fleet.db"))
	if err != nil {
		log.Fatal(err)
	}
	defer f.Close(context.Background())
	log.Print(serveWebUI(f, monitor.OnLoopback))
}

func serveWebUI(f *fleet.Fleet, isOnCall func(*http.Request) bool) error {
	page, err := monitor.New(f, monitor.WithAccess(func(r *http.Request) monitor.Access {
		if isOnCall(r) { // by your session, or a header of your proxy
			return monitor.Change
		}
		return monitor.None
	}))
	if err != nil {
		return err
	}
	defer page.Close()
	http.Handle("/ops/fleet", page)
	return http.ListenAndServe("localhost:8080", nil)
}
