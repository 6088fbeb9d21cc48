package workspace_test

import (
	"context"
	"fmt"
	"log"
	"sync"

	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
	"github.com/quorate/quorate/store/workspace"
)

// Consume commits the handler's writes together with the consumer's position. So each
// event takes effect once, however many processes do this, and whenever they are killed.
func Example() {
	eng, err := sqlite.Open(":memory:")
	if err != nil {
		log.Fatal(err)
	}
	defer eng.Close()
	if err := billOrders(context.Background(), eng); err != nil {
		log.Fatal(err)
	}
	// Output:
	// order:placed at 1: {"type":"order:placed","total":500}
	// order:billed at 2: {"type":"order:billed"}
}

func billOrders(ctx context.Context, eng engine.Engine) error {
	ws, err := workspace.New(ctx, eng)
	if err != nil {
		return err
	}
	defer ws.Close()
	orders := workspace.Ref{Tenant: "acme", Workspace: "orders"}
	placed, err := workspace.NewEntry("order:placed", map[string]int{"total": 500})
	if err != nil {
		return err
	}
	if _, err := ws.Append(ctx, orders, placed); err != nil {
		return err
	}
	ctx, stop := context.WithCancelCause(ctx)
	var consumer sync.WaitGroup
	defer consumer.Wait()
	defer stop(nil)
	consumer.Go(func() { stop(ws.Consume(ctx, orders, "billing", addBills)) })
	for event, err := range ws.Subscribe(ctx, orders, 0) { // what is there, then what comes
		if err != nil {
			return err
		}
		fmt.Printf("%s at %d: %s\n", event.Type, event.Seq, event.Event)
		if event.Type == "order:billed" {
			break
		}
	}
	return nil
}

func addBills(ctx context.Context, tx *workspace.Tx, events []workspace.Envelope) error {
	var bills []workspace.Entry
	for _, event := range events {
		if event.Type != "order:placed" {
			continue
		}
		billed, err := workspace.NewEntry("order:billed", struct{}{})
		if err != nil {
			return err
		}
		bills = append(bills, billed)
	}
	return tx.Append(ctx, bills...)
}
