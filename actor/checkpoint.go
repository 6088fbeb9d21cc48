package actor

import (
	"context"
	"fmt"

	"github.com/quorate/quorate/store"
)

// SaveCheckpoint stores a checkpoint of an event, and returns the one that is stored afterwards: c,
// or an earlier one that c does not replace. It travels with the commits of its time, but the call
// blocks. After any error it may be called again. The error matches [store.ErrGone] if the event is
// not in the inbox; others are those of [Store.Send].
//
// It serves the fleet. An application calls fleet.Memo or fleet.Progress.
func (s *Store) SaveCheckpoint(ctx context.Context, e store.InboxEntry, c store.Checkpoint) (store.Checkpoint, error) {
	w, err := s.st.PrepareCheckpoint(e, c)
	if _, err := s.done(ctx, "checkpoint", w, err).Await(ctx); err != nil {
		return store.Checkpoint{}, err
	}
	if w.Checkpointed() {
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
