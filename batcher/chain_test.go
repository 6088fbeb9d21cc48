package batcher

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/quorate/quorate/internal/base/hidden"
)

// Followers take the room that other keys leave, in turns. A chain ends before an item that does not follow.
func TestChains(t *testing.T) {
	var batches []string
	queued := make(chan struct{})
	b, err := New(Config[string]{MaxItems: 6, Flush: func(_ context.Context, batch []*Ticket[string]) {
		<-queued
		var items []string
		for _, t := range batch {
			items = append(items, t.Item)
		}
		batches = append(batches, strings.Join(items, " "))
	}})
	if err != nil {
		t.Fatal(err)
	}
	hidden.Of(b).Chain(func(next, earlier string) bool { return next[1] == earlier[1]+1 })
	for item := range strings.FieldsSeq("x1 a1 a2 a3 a4 a5 a7 b1 b2 b3 c1") {
		if err := b.TrySubmit(&Ticket[string]{Item: item, Key: item[:1]}); err != nil {
			t.Fatal(err)
		}
	}
	close(queued)
	if err := b.Close(t.Context()); err != nil {
		t.Fatal(err)
	}
	if got, want := fmt.Sprintf("%q", batches), `["x1" "a1 b1 c1 a2 b2 a3" "b3 a4 a5" "a7"]`; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
