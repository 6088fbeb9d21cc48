// Order is a shop's order service: an order is placed, expires if it is not paid in time, and
// gets a receipt by mail if it is. The fleet does the rest: it keeps what was sent, hands each
// event to its handler, and carries on after a crash where it was.
//
//	go run ./examples/order
//	curl -X POST localhost:8080/orders/o-17 -d '{"item":"teapot","to":"ann@example.com"}'
//	curl -X POST localhost:8080/orders/o-17/payment
//	curl localhost:8080/orders/o-17
package main

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"log"
	"net"
	"net/http"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/sqlite"
)

// Order is the state of an order.
type Order struct {
	Item string    `json:"item"`
	To   string    `json:"to"`
	Paid time.Time `json:"paid,omitzero"`
}

// Payment is what the bank tells.
type Payment struct{ At time.Time }

// Receipt is a mail.
type Receipt struct{ Order, To string }

func main() {
	address := flag.String("listen", "127.0.0.1:8080", "the address to serve; :8080 in a container")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	listener, err := net.Listen("tcp", *address)
	if err != nil {
		log.Fatal(err)
	}
	log.Print("listening on ", listener.Addr())
	f, err := fleet.Open(ctx, sqlite.File("orders.db"))
	if err != nil {
		log.Fatal(err)
	}
	defer f.Close(context.Background())
	define(f, 2*time.Hour, func(_ context.Context, mails []fleet.Message) error {
		for _, m := range mails {
			log.Printf("mail %s: %s", m.ID, m.Data.Raw()) // a mail server takes the id, to drop repeats
		}
		return nil
	})
	server := http.Server{Handler: routes(f)}
	go func() {
		log.Print(server.Serve(listener))
		stop()
	}()
	log.Print(f.Run(ctx))
	server.Close()
}

// define says what an order does.
func define(f *fleet.Fleet, patience time.Duration, mail fleet.Publisher) {
	orders := fleet.Define[Order](f, "order")
	fleet.On(orders, "placed", func(_ context.Context, s *fleet.Step[Order], placed Order) error {
		s.State = placed
		s.After("expire", patience)
		return nil
	})
	fleet.On(orders, "paid", func(_ context.Context, s *fleet.Step[Order], p Payment) error {
		s.State.Paid = p.At
		s.Stop("expire")
		s.Publish("mail", Receipt{Order: s.ID, To: s.State.To})
		s.Finish("paid")
		return nil
	})
	fleet.OnTimer(orders, "expire", func(_ context.Context, s *fleet.Step[Order]) error {
		s.Finish("expired")
		return nil
	})
	f.Publisher("mail", mail)
}

func routes(f *fleet.Fleet) http.Handler {
	mux := http.NewServeMux()
	send := func(w http.ResponseWriter, r *http.Request, kind string, data any) {
		if _, err := f.Send(r.Context(), "order", r.PathValue("id"), kind, data).Await(r.Context()); err != nil {
			http.Error(w, "not confirmed, try again", http.StatusServiceUnavailable)
			return
		}
		w.WriteHeader(http.StatusAccepted) // it is stored, and will happen
	}
	mux.HandleFunc("POST /orders/{id}", func(w http.ResponseWriter, r *http.Request) {
		var placed Order
		if err := json.NewDecoder(r.Body).Decode(&placed); err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		send(w, r, "placed", placed)
	})
	mux.HandleFunc("POST /orders/{id}/payment", func(w http.ResponseWriter, r *http.Request) {
		send(w, r, "paid", Payment{At: time.Now()})
	})
	mux.HandleFunc("GET /orders/{id}", func(w http.ResponseWriter, r *http.Request) {
		order, err := f.Store().Load(r.Context(), r.PathValue("id")).Await(r.Context())
		switch {
		case errors.Is(err, store.ErrNotFound):
			http.NotFound(w, r)
		case err != nil:
			http.Error(w, "try again", http.StatusServiceUnavailable)
		default:
			json.NewEncoder(w).Encode(map[string]any{"status": order.Status, "outcome": order.Outcome, "order": order.Context})
		}
	})
	return mux
}
