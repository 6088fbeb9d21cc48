// Shutdown stops without losing track of anything: on a signal it takes no more
// work, gives what it has accepted some time, and says what is left.
//
//	go run ./examples/shutdown [-db URL]     and then Ctrl-C
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"os/signal"
	"syscall"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/examples/internal/database"
	"github.com/quorate/quorate/store"
)

func main() {
	stop, restore := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	context.AfterFunc(stop, restore) // a second signal ends the program at once
	// What may be pending is what a shutdown may have to wait for.
	s, err := actor.Open(stop, database.FromFlags(":memory:"), actor.WithMaxPending(1000, 0))
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println("working; Ctrl-C to stop")
	accepted, err := serve(stop, s)
	fmt.Println("accepted", accepted)
	if err != nil {
		log.Fatal(err) // says how much was not sent, and how much was cut short
	}
}

// serve commits until stop ends, and then closes the store, which waits for what
// was accepted for up to 10 s.
func serve(stop context.Context, s *actor.Store) (accepted int, err error) {
	for stop.Err() == nil {
		future := s.Save(stop, store.NewExecution("work")) // waits while the store is full
		if _, _, err := future.Poll(); err == nil {
			accepted++ // it goes on, although stop ends
		}
	}
	return accepted, s.Close(stop)
}
