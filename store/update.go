package store

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/quorate/quorate/internal/retry"
)

// ErrSkip, returned by the function given to [Store.Update], ends the update
// without a commit and without an error.
var ErrSkip = errors.New("skip this update")

// Update loads an execution, lets fn prepare a commit on it, commits, and begins
// again if another commit came in between, until the store's time limit passes or ctx
// ends: then it returns the conflict. The Commit that fn gets holds the loaded
// execution; fn changes it and adds what is to happen beside it. fn may be called
// several times and must not keep anything from one call to the next.
//
// Update returns fn's error as it is, except [ErrSkip]: then it returns a zero
// Committed and no error. Other errors are as for [Store.Load] and
// [Store.Commit].
func (s *Store) Update(ctx context.Context, id string, fn func(*Commit) error) (Committed, error) {
	if s.updateAttempts > 0 {
		return Update(ctx, s, id, fn)
	}
	pause := retry.Pauses()
	for began := time.Now(); ; {
		e, err := s.Load(ctx, id)
		if err != nil {
			return Committed{}, err
		}
		c := &Commit{Execution: e}
		if err := fn(c); errors.Is(err, ErrSkip) {
			return Committed{}, nil
		} else if err != nil {
			return Committed{}, err
		}
		done, err := s.Commit(ctx, c)
		if err == nil || !errors.Is(err, ErrConflict) || errors.Is(err, ErrGone) {
			return done, err
		}
		wait := pause.NextBackOff()
		if time.Since(began)+wait > s.timeLimit {
			return Committed{}, err
		}
		if !retry.Sleep(ctx, wait) {
			return Committed{}, fmt.Errorf("update execution %q: %w: %w", id, retry.Ended(ctx), err)
		}
	}
}
