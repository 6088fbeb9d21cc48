package fleet_test

import (
	"context"
	"slices"
	"testing"

	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// Events whose sender did not get the database's answer at first are there once, and in order.
func TestSendWithLostAnswer(t *testing.T) {
	on(t, func(t *testing.T, source engine.Source) {
		remote(t, source)
		link := new(wire.Wire)
		f := open(t, func(ctx context.Context) (engine.Engine, error) {
			e, err := source(ctx)
			link.Engine = e
			return link, err
		})
		// Each write goes a second time, as if its answer had been lost.
		link.OnWrite(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
			_, err := send()
			if err != nil {
				return nil, err
			}
			return send()
		})
		want := []string{"0", "1", "2", "3", "4"}
		sends := make([]store.Send, len(want))
		for i, kind := range want {
			sends[i] = store.Send{DefinitionID: "order", ExecutionID: "a"}
			sends[i].Event, _ = store.NewEvent(kind, nil)
		}
		if _, err := f.Store().Send(t.Context(), sends...).Await(t.Context()); err != nil {
			t.Fatal(err)
		}
		left, err := f.Store().Inbox(t.Context(), store.InboxQuery{}).Await(t.Context())
		var kinds []string
		for _, e := range left {
			kinds = append(kinds, e.Event.Kind)
		}
		if err != nil || !slices.Equal(kinds, want) {
			t.Errorf("%v, %v", kinds, err)
		}
	})
}
