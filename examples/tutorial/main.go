// Tutorial is the worker that docs/tutorial.md builds. It runs until Ctrl-C.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"os/signal"
	"syscall"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store/sqlite"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	f, err := fleet.Open(ctx, sqlite.File("shop.db"))
	if err != nil {
		log.Fatal(err)
	}
	defer f.Close(context.Background())
	define(f, printReceipts)
	fmt.Println("waiting for orders")
	err = f.Run(ctx)
	if ctx.Err() == nil {
		log.Fatal(err)
	}
}

func printReceipts(_ context.Context, messages []fleet.Message) error {
	for _, m := range messages {
		fmt.Println("receipt for", m.Execution, m.Data.Raw())
	}
	return nil
}
