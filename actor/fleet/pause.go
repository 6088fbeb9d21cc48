package fleet

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/internal/retry"
	"github.com/quorate/quorate/store"
)

// setting is the state of the execution that holds what is set for all processes of the fleet.
type setting struct {
	Paused []string `json:"paused"`
}

// errIfOwn refuses the id of the settings where an execution of the application is expected.
func errIfOwn(id string) error {
	if id == record.SettingsID {
		return &store.InvalidError{Field: "id", Reason: "is that of the fleet's own settings"}
	}
	return nil
}

// Pause stops a definition in all processes, within a few seconds: handlers that run may finish, see
// [WithGrace], and events wait. It holds through restarts, until [Fleet.Unpause]. For the messages to a publisher
// the definition is "publisher:" with the target's name. It blocks until that is stored. The
// errors are those of [actor.Store.Update].
func (f *Fleet) Pause(ctx context.Context, definition string) error {
	return f.set(ctx, func(s *setting) {
		if !slices.Contains(s.Paused, definition) {
			s.Paused = append(s.Paused, definition)
		}
	})
}

// Unpause lets a definition go on that was paused. The rest is as for [Fleet.Pause].
func (f *Fleet) Unpause(ctx context.Context, definition string) error {
	return f.set(ctx, func(s *setting) {
		s.Paused = slices.DeleteFunc(s.Paused, func(other string) bool { return other == definition })
	})
}

// Paused returns the definitions that are paused. The errors are those of [actor.Store.Load].
func (f *Fleet) Paused(ctx context.Context) ([]string, error) {
	x, err := f.store.Load(ctx, record.SettingsID).Await(ctx)
	if errors.Is(err, store.ErrNotFound) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	var s setting
	err = x.Context.Decode(&s)
	return s.Paused, err
}

func (f *Fleet) set(ctx context.Context, change func(*setting)) error {
	for {
		_, err := f.store.Update(ctx, record.SettingsID, func(c *store.Commit) error {
			var s setting
			if err := c.Execution.Context.Decode(&s); err != nil {
				return err
			}
			change(&s)
			return c.Execution.Context.Set("paused", s.Paused)
		}).Await(ctx)
		if !errors.Is(err, store.ErrNotFound) {
			return err
		}
		x := store.NewExecution(record.SettingsID)
		x.ID = record.SettingsID
		if _, err := f.store.Save(ctx, x).Await(ctx); err != nil && !errors.Is(err, store.ErrConflict) {
			return err
		}
	}
}

// pauses tells which definitions are paused.
type pauses struct {
	mu      sync.Mutex
	paused  []string
	changed chan struct{} // closed when they change
}

// pauseInterval is the pause between two looks at what is paused.
const pauseInterval = 5 * time.Second

// follow looks at what is paused until ctx ends. It returns when it knows that for the first time.
func (p *pauses) follow(ctx context.Context, r *runner) {
	p.changed = make(chan struct{})
	for !p.look(ctx, r) {
		if !retry.Sleep(ctx, time.Second) {
			return
		}
	}
	r.tasks.Go(func() {
		for retry.Sleep(ctx, pauseInterval) {
			p.look(ctx, r)
		}
	})
}

func (p *pauses) look(ctx context.Context, r *runner) bool {
	now, err := r.Paused(ctx)
	if err != nil {
		if ctx.Err() == nil {
			r.log.Warn("fleet: cannot look which definitions are paused", "error", err)
		}
		return false
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if !slices.Equal(now, p.paused) {
		p.paused = now
		close(p.changed)
		p.changed = make(chan struct{})
	}
	return true
}

// of reports whether a definition is paused, and returns a channel that is closed when that may
// have changed.
func (p *pauses) of(definition string) (bool, <-chan struct{}) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.Contains(p.paused, definition), p.changed
}

// whileNotPaused calls run, again and again, with a context that ends when the definition is
// paused, until ctx ends or run fails.
func (p *pauses) whileNotPaused(ctx context.Context, definition string, run func(context.Context) error) error {
	for ctx.Err() == nil {
		paused, changed := p.of(definition)
		if paused {
			select {
			case <-changed:
			case <-ctx.Done():
			}
			continue
		}
		running, stop := context.WithCancelCause(ctx)
		ended := make(chan struct{})
		go func() {
			defer close(ended)
			for !paused {
				select {
				case <-changed:
					paused, changed = p.of(definition)
				case <-running.Done():
					return
				}
			}
			stop(errPaused)
		}()
		err := run(running)
		stop(nil)
		<-ended
		if err != nil && !errors.Is(err, errPaused) {
			return err
		}
	}
	return context.Cause(ctx)
}

var errPaused = errors.New("fleet: the definition is paused")
