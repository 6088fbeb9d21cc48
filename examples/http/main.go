// Http is a web service with two kinds of answers: 202 for what is accepted, and 201
// for what is stored.
//
//	go run ./examples/http [-db URL]
//	curl -i -X POST localhost:8080/clicks
//	curl -i -X POST localhost:8080/payments
//
// Both handlers commit with the context of their request, which ends when they
// return. That takes nothing back: what was accepted is still stored. Only a
// crash of the process loses what is still on its way, so a payment is answered when
// it is stored.
//
// The service sheds load. Its queue holds half a second's work, and Try refuses what does
// not fit. Under overload, some clients get a 503 at once and the others are answered in time.
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"net/http"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/examples/internal/database"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func main() {
	ctx := context.Background()
	s, err := open(ctx, database.FromFlags("shop.db"))
	if err != nil {
		log.Fatal(err)
	}
	defer s.Close(ctx)
	log.Print(http.ListenAndServe("localhost:8080", routes(s)))
}

// commitsPerSecond is the capacity that this process can count on. Measure it with your database and records.
const commitsPerSecond = 2000

func open(ctx context.Context, source engine.Source) (*actor.Store, error) {
	return actor.Open(ctx, source, actor.WithMaxPending(commitsPerSecond/2, 0), actor.WithOnFailure(logFailure))
}

func logFailure(_ context.Context, f actor.Failure) {
	if !errors.Is(f.Err, store.ErrOverloaded) { // A line for each refusal would add to the overload.
		log.Printf("%s of %s: %v", f.Op, f.ID, f.Err)
	}
}

func routes(s *actor.Store) http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("POST /clicks", func(w http.ResponseWriter, r *http.Request) {
		future := s.Try().Save(r.Context(), store.NewExecution("click"))
		if _, _, err := future.Poll(); err != nil { // refused: the store is full, or closed
			http.Error(w, "try again later", http.StatusServiceUnavailable)
			return
		}
		w.WriteHeader(http.StatusAccepted)
	})
	mux.HandleFunc("POST /payments", func(w http.ResponseWriter, r *http.Request) {
		payment := store.NewExecution("payment")
		_, err := s.Try().Save(r.Context(), payment).Await(r.Context())
		if errors.Is(err, store.ErrOverloaded) {
			http.Error(w, "try again later", http.StatusServiceUnavailable)
			return
		}
		if err != nil {
			http.Error(w, "not confirmed, ask for "+payment.ID, http.StatusServiceUnavailable)
			return
		}
		w.WriteHeader(http.StatusCreated)
		fmt.Fprintln(w, payment.ID)
	})
	return mux
}
