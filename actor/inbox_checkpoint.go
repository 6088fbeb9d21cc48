package actor

import (
	"context"
	"fmt"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// SaveCheckpoint stores a checkpoint for an event in the inbox. A stored checkpoint of the same name is replaced only
// if its [store.Checkpoint.Revision] is non-zero and lower than the new one. SaveCheckpoint returns whichever
// checkpoint is stored afterwards. The write is batched with commits, and the call blocks until it has finished.
// For the others, see the synchronous store's PrepareCheckpoint.
//
// SaveCheckpoint is safe to call again after any error. The error matches [store.ErrGone] if the event is no
// longer in the inbox. See [Store.Send] for the other errors.
func (b bridge) SaveCheckpoint(ctx context.Context, e store.InboxEntry, c store.Checkpoint, others ...store.Checkpoint) (store.Checkpoint, error) {
	s := b.s
	w, written, err := hidden.Of(s.st).PrepareCheckpoint(e, c, others...)
	if _, err := s.submitWrite(ctx, "checkpoint", w, err).Await(ctx); err != nil {
		return store.Checkpoint{}, err
	}
	if written() {
		return c, nil
	}
	stored, err := s.st.Checkpoints(ctx, e, c.Name)
	if err != nil {
		return store.Checkpoint{}, err
	}
	if len(stored) == 0 {
		return store.Checkpoint{}, fmt.Errorf("checkpoint %q of event %d: %w", c.Name, e.Seq, store.ErrRolledBack)
	}
	return stored[0], nil
}
