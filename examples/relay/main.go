// Relay hands messages to the world outside, at least once: a handler publishes them in the
// same commit that stores its state, and the fleet delivers them, again if need be.
//
//	go run -C examples/relay .                                # to a receiver in this program
//	go run -C examples/relay . -nats nats://localhost:4222    # to NATS JetStream
//
// A delivery may fail, and the fleet may be stopped between a delivery and its
// acknowledgement; then the message comes again. Its id stays the same, by which the receiver
// drops it.
//
// It is a module of its own, so that users of Quorate do not depend on NATS.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"log"
	"sync"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/sqlite"
)

func main() {
	url := flag.String("nats", "", "deliver to the NATS server at this `URL`, which needs JetStream")
	flag.Parse()
	ctx := context.Background()
	const orders = 300
	if *url != "" {
		conn, err := nats.Connect(*url)
		if err != nil {
			log.Fatal(err)
		}
		defer conn.Close()
		publish, err := jetStream(ctx, conn)
		if err == nil {
			err = pay(ctx, orders, publish)
		}
		if err != nil {
			log.Fatal(err)
		}
		fmt.Printf("%d orders, their receipts are in the stream RECEIPTS\n", orders)
		return
	}
	r := receiver{got: make(map[string]bool)}
	if err := pay(ctx, orders, r.receive); err != nil {
		log.Fatal(err)
	}
	fmt.Printf("%d orders, %d receipts in %d deliveries\n", orders, len(r.got), r.deliveries)
}

// Receipt is what the world is told of a paid order.
type Receipt struct{ Order string }

// pay pays orders and returns when all receipts are delivered.
func pay(ctx context.Context, orders int, publish fleet.Publisher) error {
	f, err := fleet.Open(ctx, sqlite.File(":memory:"))
	if err != nil {
		return err
	}
	defer f.Close(ctx)
	fleet.On(fleet.Define[struct{}](f, "order"), "paid", func(_ context.Context, s *fleet.Step[struct{}], _ struct{}) error {
		s.Publish("receipts", Receipt{Order: s.ID})
		s.Finish("paid")
		return nil
	})
	f.Publisher("receipts", publish)
	sent := make([]*actor.DoneFuture, orders)
	for i := range sent {
		sent[i] = f.Send(ctx, "order", fmt.Sprint("o-", i), "paid", nil)
	}
	if _, err := actor.AwaitAll(ctx, sent...); err != nil {
		return err
	}
	running, stop := context.WithCancel(ctx)
	ended := make(chan error, 1)
	go func() { ended <- f.Run(running) }()
	for left := 1; left > 0 && err == nil; time.Sleep(10 * time.Millisecond) {
		var waiting []store.InboxEntry // events and messages
		waiting, err = f.Store().Inbox(ctx, store.InboxQuery{Limit: 1}).Await(ctx)
		left = len(waiting)
	}
	stop()
	<-ended
	return err
}

// jetStream returns a publisher that puts messages into a stream. JetStream drops one whose id
// it has seen within the time of Duplicates.
func jetStream(ctx context.Context, conn *nats.Conn) (fleet.Publisher, error) {
	js, err := jetstream.New(conn)
	if err != nil {
		return nil, err
	}
	_, err = js.CreateOrUpdateStream(ctx, jetstream.StreamConfig{Name: "RECEIPTS", Subjects: []string{"receipts"}, Duplicates: time.Hour})
	return func(ctx context.Context, messages []fleet.Message) error {
		for i, m := range messages { // one after the other, which keeps their order
			if _, err := js.Publish(ctx, "receipts", []byte(m.Data.Raw()), jetstream.WithMsgID(m.ID)); err != nil {
				return fleet.Delivered(i, err)
			}
		}
		return nil
	}, err
}

// receiver keeps each receipt once, however often it comes.
type receiver struct {
	mu                sync.Mutex // after a failure the fleet delivers several at once
	got               map[string]bool
	calls, deliveries int
}

func (r *receiver) receive(_ context.Context, messages []fleet.Message) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, m := range messages {
		r.deliveries++
		r.got[m.ID] = true
	}
	r.calls++
	if r.calls%3 == 1 {
		return errors.New("the answer is lost") // so the fleet delivers them again
	}
	return nil
}
