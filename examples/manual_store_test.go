package examples

import (
	"context"
	"errors"
	"log/slog"
	"testing"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/coordination"
	"github.com/quorate/quorate/store/sqlite"
	"github.com/quorate/quorate/store/workspace"
)

// pay handles a payment event: all of the commit happens, or nothing.
func pay(ctx context.Context, s *actor.Store, orderID string, payment store.Event) error {
	loaded, err := s.LoadForEvent(ctx, orderID, payment.ID).Await(ctx)
	if err != nil || loaded.Processed { // the event came twice
		return err
	}
	order := loaded.Execution
	if order == nil {
		return store.ErrNotFound
	}
	order.Status = store.StatusDone
	_, err = s.Commit(ctx, &store.Commit{
		Execution:      order,      // the new state
		ProcessedEvent: payment.ID, // remembered, for LoadForEvent
		Emits:          []store.Emit{{Target: "mail", Event: receipt(order)}},
		Timers:         []store.TimerOp{store.CancelTimer("payment")},
		Spawns:         []store.Spawn{{ChildID: "shipment-" + order.ID, RootPath: "ship"}},
	}).Await(ctx)
	return err
}

// follow handles each event of a log exactly once, in any number of processes.
func follow(ctx context.Context, ws *workspace.Store, orders workspace.Ref) error {
	for event, err := range ws.Subscribe(ctx, orders, 0) { // what is there, then what comes
		if err != nil {
			return err
		}
		err = ws.Transact(ctx, orders, func(ctx context.Context, tx *workspace.Tx) error {
			position, _, err := workspace.Load[int64](ctx, tx, "position", "billing")
			if err != nil || position >= event.Seq { // handled before
				return err
			}
			if err := bill(ctx, tx, event); err != nil { // writes with tx.Append, tx.Put or tx.Exec
				return err
			}
			return workspace.Save(tx, "position", "billing", event.Seq)
		})
		if err != nil {
			return err
		}
	}
	return nil
}

func receipt(order *store.Execution) store.Event {
	e, err := store.NewEvent("receipt", map[string]string{"order": order.ID})
	if err != nil {
		panic(err)
	}
	return e
}

var bill func(context.Context, *workspace.Tx, workspace.Envelope) error

func TestManualStoreAndEventLog(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	s, err := actor.Open(ctx, sqlite.File(":memory:"), actor.WithLogger(slog.New(slog.DiscardHandler)))
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close(context.WithoutCancel(ctx))

	order := store.NewExecution("order")
	if _, err := s.Save(ctx, order).Await(ctx); err != nil {
		t.Fatal(err)
	}
	for range 2 {
		if err := pay(ctx, s, order.ID, store.Event{ID: "payment-1"}); err != nil {
			t.Fatal(err)
		}
	}
	if e, err := s.Load(ctx, order.ID).Await(ctx); err != nil || e.Version != 2 || e.Status != store.StatusDone {
		t.Errorf("after a payment that came twice: %+v, %v", e, err)
	}

	p, err := coordination.New(ctx, s.Sync().Engine())
	if err != nil {
		t.Fatal(err)
	}
	defer p.Close(context.WithoutCancel(ctx))
	ws, err := workspace.New(ctx, s.Sync().Engine())
	if err != nil {
		t.Fatal(err)
	}
	defer ws.Close()
	orders := workspace.Ref{Tenant: "acme", Workspace: "orders"}
	for range 2 {
		placed, err := workspace.NewEntry("order:placed", map[string]int{"total": 500})
		if err != nil {
			t.Fatal(err)
		}
		if _, err := ws.Append(ctx, orders, placed); err != nil {
			t.Fatal(err)
		}
	}
	var billed []int64
	bill = func(_ context.Context, _ *workspace.Tx, event workspace.Envelope) error {
		if billed = append(billed, event.Seq); event.Seq == 2 {
			cancel()
		}
		return nil
	}
	if err := follow(ctx, ws, orders); !errors.Is(err, context.Canceled) || len(billed) != 2 {
		t.Errorf("billed %v, %v; want two events and the end of the context", billed, err)
	}
}
