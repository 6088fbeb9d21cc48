package bounds

import (
	"context"
	"errors"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store"
)

func speak(ctx context.Context, s *step, _ none) (none, error) {
	s.Finish("spoken")
	return none{}, errors.Join(fleet.Emit(ctx, none{}), fleet.Emit(ctx, none{}), fleet.Emit(ctx, none{}))
}

// playStreams writes and follows a new stream and a long one, and then erases.
func (w *world) playStreams(f *fleet.Fleet) {
	w.scene("streams")
	speech := fleet.NewMethod[none, none](f, "order", "speak")
	for _, id := range []string{"speech/new", "speech/long"} {
		must(speech.Call(w.ctx, id, none{}).Await(w.ctx))
		for _, err := range fleet.Follow[none](w.ctx, f, id, "") {
			w.ok(err)
		}
		w.ok(w.cli(w.ctx, w.source, "show", id))
	}

	w.scene("erase")
	must(f.Send(w.ctx, "order", "order/erased/1", "split", nil).Await(w.ctx))
	must(speech.Call(w.ctx, "order/erased/2", none{}, fleet.Once("key")).Await(w.ctx))
	message := store.Emit{Event: must(store.NewEvent("erased", nil))}
	sender := &store.Execution{ID: "order/erased/3", DefinitionID: "order", Status: store.StatusDone}
	must(f.Store().Sync().Commit(w.ctx, &store.Commit{Execution: sender, Emits: []store.Emit{message}}))
	must(f.ErasePrefix(w.ctx, "order/erased/"))
	must(f.Erase(w.ctx, "other/running/3"))
}
