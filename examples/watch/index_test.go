//go:build extra

package main

import (
	"context"
	"errors"
	"log"
	"maps"
	"slices"
	"testing"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/internal/sql/changes"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/sqlite"
)

type Product struct{ Name string }

// Index stands for a search index that keeps its position beside its documents.
type Index struct {
	names    map[string]string
	position actor.Position
	caughtUp func()
}

func (x *Index) Position() actor.Position { return x.position }

func (x *Index) Clear() { x.names, x.position = map[string]string{}, "" }

func (x *Index) Remove(id string) { delete(x.names, id) }

func (x *Index) Apply(changes actor.Changes[Product]) error {
	for _, record := range changes.Records {
		x.names[record.ID] = record.Value.Name
	}
	for _, id := range changes.Deleted {
		delete(x.names, id)
	}
	x.position = changes.Position
	if changes.Complete {
		x.caughtUp()
	}
	return nil
}

// feed is the manual's recipe.
func feed(ctx context.Context, products *actor.Records[Product], index *Index, from actor.Position) error {
	if from == "" {
		index.Clear()
	}
	for changes, err := range products.Watch(ctx, from) {
		switch {
		case errors.Is(err, store.ErrPositionLost):
			return feed(ctx, products, index, "")
		case errors.Is(err, store.ErrInvalidData): // Only this record does not fit the type.
			log.Print(err)
			index.Remove(changes.Records[0].ID)
			continue
		case err != nil:
			return err
		}
		if err := index.Apply(changes); err != nil { // This also stores changes.Position.
			return err
		}
	}
	return nil
}

func TestAnIndexResumesAndStartsAgain(t *testing.T) {
	ctx := t.Context()
	s := must(actor.Open(ctx, sqlite.File(":memory:")))
	defer s.Close(ctx)
	products, index := actor.RecordsOf[Product](s, "product"), new(Index)
	add := func(id string) { must(products.Save(ctx, actor.Record[Product]{ID: id}).Await(ctx)) }
	expect := func(ids ...string) {
		t.Helper()
		running, stop := context.WithCancel(ctx)
		defer stop()
		index.caughtUp = stop
		err := feed(running, products, index, index.Position())
		if got := slices.Sorted(maps.Keys(index.names)); !errors.Is(err, context.Canceled) || !slices.Equal(got, ids) {
			t.Errorf("the index has %v, want %v: %v", got, ids, err)
		}
	}
	add("a")
	expect("a")
	add("b")
	expect("a", "b")
	add("broken")
	expect("a", "b", "broken")
	must(actor.RecordsOf[map[string]any](s, "product").Update(ctx, "broken", func(v *map[string]any, _ *store.Commit) error {
		(*v)["Name"] = 7
		return nil
	}).Await(ctx))
	expect("a", "b")
	must(0, changes.Disable(ctx, s.Sync().Engine(), "product"))
	must(products.Remove(ctx, "a").Await(ctx))
	expect("b")
}
