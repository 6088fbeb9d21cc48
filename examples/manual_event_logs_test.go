//go:build extra

package examples

import (
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
	"github.com/quorate/quorate/store/workspace"
)

type placedOrder struct {
	ID       string `json:"id"`
	Customer string `json:"customer"`
	Cents    int64  `json:"cents"`
}

// appendOrder is safe to repeat.
func appendOrder(ctx context.Context, ws *workspace.Store, orders workspace.Ref, order placedOrder) error {
	entry, err := workspace.NewEntry("order:placed", order)
	if err != nil {
		return err
	}
	entry.ID = "placed/" + order.ID
	_, err = ws.Append(ctx, orders, entry)
	if dup, ok := errors.AsType[*workspace.DuplicateError](err); ok && dup.Same {
		return nil // an earlier call has stored it
	}
	return err
}

// follow keeps a total for each customer. Run it in any number of processes.
func follow(ctx context.Context, ws *workspace.Store, orders workspace.Ref) error {
	return ws.Consume(ctx, orders, "billing", addToTotals)
}

func addToTotals(ctx context.Context, tx *workspace.Tx, events []workspace.Envelope) error {
	totals := make(map[string]int64)
	for _, event := range events {
		if event.Type != "order:placed" {
			continue
		}
		order, err := workspace.Decode[placedOrder](event)
		if err != nil {
			return err
		}
		totals[order.Customer] += order.Cents
	}
	stored, err := tx.Get(ctx, "total", slices.Collect(maps.Keys(totals))...) // one read for the whole page
	if err != nil {
		return err
	}
	for _, doc := range stored {
		var before int64
		if err := json.Unmarshal(doc.Value, &before); err != nil {
			return err
		}
		totals[doc.Name] += before
	}
	for customer, total := range totals {
		if err := workspace.Save(tx, "total", customer, total); err != nil {
			return err
		}
	}
	return nil
}

func addToTable(tx *workspace.Tx, order placedOrder) error {
	return tx.Exec(engine.Statement{
		SQL: `INSERT INTO totals(tenant, customer, cents) VALUES(?, ?, ?)
			ON CONFLICT(tenant, customer) DO UPDATE SET cents = totals.cents + excluded.cents`,
		Args: []engine.Value{engine.Text(tx.Ref().Tenant), engine.Text(order.Customer), engine.Int(order.Cents)},
	})
}

func rebuildTotals(ctx context.Context, ws *workspace.Store, orders workspace.Ref) error {
	return ws.Transact(ctx, orders, func(ctx context.Context, tx *workspace.Tx) error {
		return errors.Join(tx.Clear("total"), tx.Delete("position", "billing"))
	})
}

func totalOf(ctx context.Context, ws *workspace.Store, orders workspace.Ref, customer string) (total int64, err error) {
	docs, err := ws.Get(ctx, orders, "total", customer)
	if err != nil || len(docs) == 0 {
		return 0, err
	}
	err = json.Unmarshal(docs[0].Value, &total)
	return total, err
}

func eraseLogsOf(ctx context.Context, ws *workspace.Store, tenant string) error {
	all, err := ws.Workspaces(ctx) // those that have events
	for _, ref := range all {
		if ref.Tenant == tenant {
			err = errors.Join(err, ws.Erase(ctx, ref))
		}
	}
	return err
}

func TestManualEventLog(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		ctx := t.Context()
		succeed := func(err error) {
			t.Helper()
			if err != nil {
				t.Fatal(err)
			}
		}
		eng, err := sqlite.Open(":memory:")
		succeed(err)
		defer eng.Close()
		ws, err := workspace.New(ctx, eng)
		succeed(err)
		defer ws.Close()
		orders := workspace.Ref{Tenant: "acme", Workspace: "orders"}
		wantTotal := func(want int64) {
			t.Helper()
			time.Sleep(time.Second)
			if got, err := totalOf(ctx, ws, orders, "ada"); got != want || err != nil {
				t.Errorf("the total is %d, %v; want %d", got, err, want)
			}
		}
		ended := make(chan error, 1)
		go func() { ended <- follow(ctx, ws, orders) }()
		for _, id := range []string{"1", "2", "1"} {
			succeed(appendOrder(ctx, ws, orders, placedOrder{id, "ada", 500}))
		}
		wantTotal(1000)
		succeed(rebuildTotals(ctx, ws, orders))
		wantTotal(1000)

		succeed(eng.Define(ctx, []string{"CREATE TABLE totals(tenant TEXT, customer TEXT, cents BIGINT, PRIMARY KEY(tenant, customer))"}))
		succeed(ws.Transact(ctx, orders, func(_ context.Context, tx *workspace.Tx) error {
			return errors.Join(addToTable(tx, placedOrder{"1", "ada", 2}), addToTable(tx, placedOrder{"2", "ada", 3}))
		}))
		results, err := eng.Query(ctx, engine.Linearizable, []engine.Statement{{SQL: "SELECT cents FROM totals"}})
		succeed(err)
		if got := results[0].Values; !slices.Equal(got, []engine.Value{engine.Int(5)}) {
			t.Errorf("the table has %v", got)
		}

		succeed(eraseLogsOf(ctx, ws, "acme"))
		if err := <-ended; !errors.Is(err, workspace.ErrErased) {
			t.Errorf("the consumer has ended with %v", err)
		}
		wantTotal(0)
	})
}
