package client_test

import (
	"context"
	"errors"
	"fmt"
	"log"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/store/engine"
)

// Open connects to a cluster, here one inside the process.
func ExampleOpen() {
	cluster, err := rqlitetest.New()
	if err != nil {
		log.Fatal(err)
	}
	defer cluster.Close()

	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
	defer cancel()
	e, err := client.Open(ctx, cluster.URLs())
	if err != nil {
		log.Fatal(err)
	}
	defer e.Close()

	if err := e.Define(ctx, []string{`CREATE TABLE IF NOT EXISTS pets (name TEXT PRIMARY KEY, legs INTEGER)`}); err != nil {
		log.Fatal(err)
	}
	add := engine.Statement{SQL: `INSERT INTO pets (name, legs) VALUES (?, ?)`, Args: []engine.Value{engine.Text("Rex"), engine.Int(4)}}
	results, err := e.Exec(ctx, []engine.Statement{add})
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println("added:", results[0].RowsAffected)

	_, err = e.Exec(ctx, []engine.Statement{add})
	if refused, ok := errors.AsType[*engine.StatementError](err); ok {
		fmt.Println("refused:", refused.Message)
	}
	// Output:
	// added: 1
	// refused: UNIQUE constraint failed: pets.name
}

// A rate limit keeps a bulk job from crowding out the other users of a cluster.
func ExampleWithRateLimit() {
	cluster, err := rqlitetest.New()
	if err != nil {
		log.Fatal(err)
	}
	defer cluster.Close()

	// One request a minute, to show the effect.
	ctx := context.Background()
	e, err := client.Open(ctx, cluster.URLs(), client.WithRateLimit(1.0/60, 1))
	if err != nil {
		log.Fatal(err)
	}
	defer e.Close()

	query := []engine.Statement{{SQL: `SELECT 1`}}
	_, err = e.Query(ctx, engine.Linearizable, query)
	fmt.Println("first:", err)

	// A call waits for its turn as long as its context allows. If it gives up, it was not sent.
	impatient, cancel := context.WithTimeout(ctx, 10*time.Millisecond)
	defer cancel()
	_, err = e.Query(impatient, engine.Linearizable, query)
	fmt.Println("second:", err)
	// Output:
	// first: <nil>
	// second: query: database unavailable: waiting for the rate limit: context deadline exceeded
}
