//go:build (go1.27 && goexperiment.jsonv2) || go1.28

package fleet_test

import (
	"context"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/workspace"
)

const cardNumber = "card number"

type (
	// sealedCard and sealedText hide themselves in their v2 methods.
	sealedCard struct{ Number string }
	sealedText string

	wallet struct{ Card sealedCard }
)

func (c sealedCard) MarshalJSONTo(e *jsontext.Encoder) error {
	return json.MarshalEncode(e, []byte(c.Number))
}

func (c *sealedCard) UnmarshalJSONFrom(d *jsontext.Decoder) error {
	var number []byte
	err := json.UnmarshalDecode(d, &number)
	c.Number = string(number)
	return err
}

func (s sealedText) MarshalJSONTo(e *jsontext.Encoder) error {
	return sealedCard{string(s)}.MarshalJSONTo(e)
}

func (s *sealedText) UnmarshalJSONFrom(d *jsontext.Decoder) error {
	var c sealedCard
	err := c.UnmarshalJSONFrom(d)
	*s = sealedText(c.Number)
	return err
}

// plainTextWatch counts the values with the card's number that are written.
type plainTextWatch struct {
	engine.Engine
	seen atomic.Int64
}

func (w *plainTextWatch) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	for _, stmt := range stmts {
		for _, arg := range stmt.Args {
			if text, _ := arg.Bytes(); strings.Contains(text, cardNumber) {
				w.seen.Add(1)
			}
		}
	}
	return w.Engine.Exec(ctx, stmts)
}

func TestTypeThatSealsItselfIsNeverStoredInPlainText(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		ctx, watch, want := t.Context(), &plainTextWatch{Engine: eng}, wallet{sealedCard{cardNumber}}
		f := harness.Open(t, watch)
		job := fleet.Job(f, "job", func(_ context.Context, w wallet) (wallet, error) { return w, nil })
		workflow := flow.Define(f, "workflow", func(r *flow.Run, w wallet) (wallet, error) {
			return flow.Do(r, "step", func(context.Context, string) (wallet, error) { return w, nil })
		})
		handler := fleet.OnCall(fleet.Define[wallet](f, "state"), "set", func(_ context.Context, s *fleet.Step[wallet], w wallet) (wallet, error) {
			s.State = w
			s.Publish("mail", w)
			return w, nil
		})
		harness.Run(t, f)
		harness.WantReply(t, job.Call(ctx, "a", want), want)
		harness.WantReply(t, workflow.Call(ctx, "b", want), want)
		harness.WantReply(t, handler.Call(ctx, "c", want), want)

		wallets := actor.RecordsOf[wallet](f.Store(), "wallet")
		_, err := wallets.Save(ctx, actor.Record[wallet]{ID: "d", Value: want}).Await(ctx)
		must(t, err)
		if got, err := wallets.Load(ctx, "d").Await(ctx); got.Value != want {
			t.Errorf("loaded %v, %v", got.Value, err)
		}
		texts := actor.RecordsOf[struct{ Text sealedText }](f.Store(), "text")
		_, err = texts.Save(ctx, actor.Record[struct{ Text sealedText }]{Value: struct{ Text sealedText }{cardNumber}}).Await(ctx)
		if !errors.Is(err, store.ErrInvalid) {
			t.Errorf("a string whose sealed form would be taken for a plain one: %v", err)
		}
		if n := watch.seen.Load(); n > 0 {
			t.Errorf("the number was written %d times", n)
		}
	})
}

func TestEventsOfATypeThatSealsItself(t *testing.T) {
	event, err := store.NewEvent("paid", wallet{sealedCard{cardNumber}})
	must(t, err)
	var got wallet
	if err := event.Data.Decode(&got); got.Card.Number != cardNumber || strings.Contains(event.Data.Raw(), cardNumber) {
		t.Errorf("%s gives %v, %v", event.Data.Raw(), got, err)
	}
	if text, err := workspace.NewEvent("paid", struct{ Text sealedText }{cardNumber}); err != nil || strings.Contains(string(text), cardNumber) {
		t.Errorf("%s, %v", text, err)
	}
}
