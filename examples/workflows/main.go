// Workflows runs a saga, an approval and an agent loop, each one sequential function, on SQLite in memory.
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"path"
	"strings"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/store/sqlite"
)

func main() {
	if err := run(context.Background()); err != nil {
		log.Fatal(err)
	}
}

func run(ctx context.Context) (err error) {
	f, err := fleet.Open(ctx, sqlite.File(":memory:"))
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, f.Close(context.Background())) }()
	trips := defineTrip(f, agency{book, cancel})
	expenses, decide := defineExpense(f, pay)
	research := defineAgent(f, agent{ask, use})
	ctx, stop := context.WithCancelCause(ctx)
	go func() { stop(f.Run(ctx)) }()

	for _, city := range []string{"Rome", "Venice"} {
		receipt, err := trips.Enqueue(ctx, city).Await(ctx)
		if err != nil {
			return err
		}
		bookings, err := flow.Result(ctx, trips, receipt.ID)
		switch {
		case errors.Is(err, errNoCars):
			fmt.Println("no trip to", city)
		case err != nil:
			return err
		default:
			fmt.Println(strings.Join(bookings, ", "))
		}
	}

	receipt, err := expenses.Enqueue(ctx, 4200).Await(ctx)
	if err != nil {
		return err
	}
	reply, err := decide.Call(ctx, receipt.ID, decision{Cents: 4200, Approved: true}).Await(ctx)
	if err != nil {
		return err
	}
	fmt.Println(reply)
	outcome, err := flow.Result(ctx, expenses, receipt.ID)
	if err != nil {
		return err
	}
	fmt.Println(outcome)

	receipt, err = research.Enqueue(ctx, "What is new?").Await(ctx)
	if err != nil {
		return err
	}
	answer, err := flow.Result(ctx, research, receipt.ID)
	fmt.Println(answer)
	return err
}

// The functions below stand in for other services.

var errNoCars = errors.New("no cars")

func book(_ context.Context, _, part, city string) (string, error) {
	if part == "car" && city == "Venice" {
		return "", fleet.Permanent(errNoCars)
	}
	return city + " " + part, nil
}

func cancel(_ context.Context, key string) error {
	fmt.Println("cancel", path.Base(key))
	return nil
}

func pay(_ context.Context, _ string, cents int) (string, error) {
	return fmt.Sprint("paid ", cents), nil
}

func ask(_ context.Context, chat []string) (thought, error) {
	if len(chat) == 1 {
		return thought{Tools: []string{"news", "mail"}}, nil
	}
	return thought{Answer: strings.Join(chat[1:], ", ")}, nil
}

func use(_ context.Context, _, tool string) (string, error) { return "no " + tool, nil }
