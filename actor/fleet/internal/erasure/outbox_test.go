//go:build extra

package erasure_test

import (
	"context"
	"slices"
	"strings"
	"testing"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func TestEmittedMessagesGoWithTheirSender(t *testing.T) {
	t.Parallel()
	harness.Engines{Calm: true}.Everywhere(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), open(t, eng)
		s, orders := f.Store().Sync(), actor.RecordsOf[note](f.Store(), "order")
		emit := func(id, parent, target, text string) string {
			c, err := orders.NewCommit(actor.Record[note]{ID: id})
			must(t, err)
			event, err := store.NewEvent("placed", note{Text: text})
			must(t, err)
			c.Execution.ParentID, c.Emits = parent, []store.Emit{{Target: target, Event: event}}
			await(t, f.Store().Commit(ctx, c))
			emitted, err := event.MarshalJSON()
			must(t, err)
			return string(emitted)
		}
		odd := "bob\",\\\"\n é{?}\\"
		emit("ann/1", "", "", "secret")
		emit("ann/2", "", "mail", "secret")
		emit("ann/"+strings.Repeat("\x01", 1000), "", "", "secret")
		emit("child", "ann/1", "", "secret")
		emit("ann/deleted", "", "", "secret")
		emit(odd, "", "", "secret")
		deleteByID(t, f, "ann/deleted")
		want := []string{emit("anne/1", "", "mail", "ann/1"), emit("bob", "", "", "kept"), emit(odd+"2", "", "", "kept")}

		erasePrefix(t, f, "ann/")
		_, err := f.Erase(ctx, odd)
		must(t, err)

		wantNone(t, eng, "secret")
		pending, err := s.PendingOutbox(ctx, store.OutboxQuery{})
		must(t, err)
		var got []string
		for _, entry := range pending {
			text, err := entry.Event.MarshalJSON()
			must(t, err)
			got = append(got, string(text))
		}
		if !slices.Equal(got, want) {
			t.Errorf("pending: %q\nwant: %q", got, want)
		}
	})
}

func TestPublishedMessagesGoAfterTheirSenderWasDeleted(t *testing.T) {
	t.Parallel()
	harness.Engines{Calm: true}.Everywhere(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), open(t, eng)
		place := fleet.OnCall(fleet.Define[note](f, "order"), "place", func(_ context.Context, s *step, n note) (none, error) {
			s.Publish("mail", n)
			return none{}, nil
		})
		stop := run(t, f)
		await(t, place.Call(ctx, "ann/1", note{Text: "secret"}))
		stop()
		deleteByID(t, f, "ann/1")
		if rows, _ := having(t, eng, "secret"); len(rows) == 0 {
			t.Fatal("the message has gone with its sender")
		}
		erasePrefix(t, f, "ann/")
		wantNone(t, eng, "secret")
	})
}

func deleteByID(t *testing.T, f *fleet.Fleet, id string) {
	t.Helper()
	x, err := f.Store().Sync().Load(t.Context(), id)
	must(t, err)
	must(t, f.Store().Sync().Delete(t.Context(), x))
}
