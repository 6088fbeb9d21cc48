package actor

import (
	"encoding/json"
	"errors"
	"testing"

	"github.com/quorate/quorate/store"
)

// olderOffer has a JSON method that knows only its own fields.
type olderOffer struct {
	Amount int
	Rate   float32
}

func (o *olderOffer) UnmarshalJSON(text []byte) error {
	type plain olderOffer
	return json.Unmarshal(text, (*plain)(o))
}

func TestTypeThatHoldsLessThanIsStoredLosesNothing(t *testing.T) {
	ctx, s, e := t.Context(), newSQLite(t), execution("offer")
	var err error
	if e.Context, err = store.ParseObject(`{"Amount":1,"Rate":0.123456789012,"Currency":"EUR"}`); err != nil {
		t.Fatal(err)
	}
	await(t, s.Save(ctx, e))
	offers := RecordsOf[olderOffer](s, e.DefinitionID)

	await(t, offers.Update(ctx, e.ID, func(o *olderOffer, _ *store.Commit) error { o.Amount++; return nil }))
	record := await(t, offers.Load(ctx, e.ID))
	record.Value.Amount++
	await(t, offers.Save(ctx, record))
	_, err = offers.Update(ctx, e.ID, func(o *olderOffer, _ *store.Commit) error { o.Rate *= 2; return nil }).Await(ctx)
	if !errors.Is(err, store.ErrInvalid) {
		t.Errorf("a change of the rounded number: %v", err)
	}
	if got := await(t, s.Load(ctx, e.ID)).Context.Raw(); got != `{"Amount":3,"Rate":0.123456789012,"Currency":"EUR"}` {
		t.Errorf("stored %s", got)
	}
}
