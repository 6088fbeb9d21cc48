package batcher

import (
	"context"
	"errors"
	"testing"
)

func TestDeprecatedNames(t *testing.T) {
	ctx, giveUp := context.WithCancel(t.Context())
	defer giveUp()
	var b *Batcher[int]
	b, err := New(Config[int]{Flush: func(flush context.Context, batch []*Ticket[int]) {
		b.Landing(batch)
		b.mu.Lock()
		if !b.flights[0].hasResults {
			t.Error("Landing did not announce the results")
		}
		b.mu.Unlock()
		giveUp()
		<-flush.Done()
	}})
	if err != nil {
		t.Fatal(err)
	}
	if err := b.Submit(t.Context(), &Ticket[int]{}); err != nil {
		t.Fatal(err)
	}
	if left, ok := errors.AsType[*Leftover](b.Close(ctx)); !ok || left.InFlight != 1 {
		t.Errorf("left over: %v", left)
	}
}
