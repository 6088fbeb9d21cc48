package examples

import (
	"context"
	"errors"
	"log/slog"
	"testing"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/store/coordination"
	"github.com/quorate/quorate/store/sqlite"
	"github.com/quorate/quorate/store/workspace"
)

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

var bill func(context.Context, *workspace.Tx, workspace.Envelope) error

func TestManualEventLog(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	s, err := actor.Open(ctx, sqlite.File(":memory:"), actor.WithLogger(slog.New(slog.DiscardHandler)))
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close(ctx)

	p, err := coordination.New(ctx, s.Sync().Engine())
	if err != nil {
		t.Fatal(err)
	}
	defer p.Close(ctx)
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
