package process

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/report/overtime"
	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/names"
	"github.com/quorate/quorate/store"
)

// setting is the state of the execution that holds what is set for all processes of the fleet.
type setting struct {
	Paused []string `json:"paused"`
	// Unpaused has the times at which the latest pauses have ended, by definition.
	Unpaused map[string]time.Time `json:"unpaused"`
}

// resumeTime is how long workers may take to notice that a pause has ended, and to take their leases.
const resumeTime = 15 * time.Second

// resuming returns the part of Unpaused that is more recent than that.
func (s setting) resuming() map[string]time.Time {
	recent := make(map[string]time.Time)
	for name, at := range s.Unpaused {
		if time.Since(at).Abs() < resumeTime {
			recent[name] = at
		}
	}
	return recent
}

// Pauses returns the definitions that are paused, and those whose workers may not have noticed yet that a pause has ended.
func (p *Process) Pauses(ctx context.Context) (paused, resuming []string, _ error) {
	s, err := settingIn(p.Store.Load(ctx, record.SettingsID).Await(ctx))
	return s.Paused, slices.Collect(maps.Keys(s.resuming())), err
}

// Paused returns the definitions that are paused.
func (p *Process) Paused(ctx context.Context) ([]string, error) {
	return PausedIn(p.Store.Load(ctx, record.SettingsID).Await(ctx))
}

// StillPaused reports whether the paused definitions seem to be the known ones. On rqlite it costs less than
// [Process.Paused], because its read may be stale.
func (p *Process) StillPaused(ctx context.Context, known []string) bool {
	paused, err := PausedIn(p.Store.Sync().Load(enginectx.Poll.Mark(ctx), record.SettingsID))
	return err == nil && slices.Equal(paused, known)
}

// PausedIn returns the paused definitions from the result of loading the settings.
func PausedIn(x *store.Execution, err error) ([]string, error) {
	s, err := settingIn(x, err)
	return s.Paused, err
}

func settingIn(x *store.Execution, err error) (setting, error) {
	var s setting
	if err == nil {
		err = x.Context.Decode(&s)
	} else if errors.Is(err, store.ErrNotFound) {
		err = nil
	}
	return s, err
}

// SetPaused pauses or resumes a definition. It returns the number of changes for the audit log, which is 0 or 1.
func (p *Process) SetPaused(ctx context.Context, definition string, paused bool) (changed int, err error) {
	if paused {
		if err := names.Check("definition", definition, names.Longest); err != nil {
			return 0, err
		}
	}
	err = overtime.Change(ctx, func(ctx context.Context) error {
		hasChanged, err := p.setPaused(ctx, definition, paused)
		if hasChanged {
			changed = 1
		}
		return err
	})
	return changed, err
}

func (p *Process) setPaused(ctx context.Context, definition string, paused bool) (bool, error) {
	for {
		var differs atomic.Bool // The function may still run after an error.
		err := p.Update(ctx, record.SettingsID, func(c *store.Commit) error {
			var s setting
			if err := c.Execution.Context.Decode(&s); err != nil {
				return err
			}
			isPaused := slices.Contains(s.Paused, definition)
			differs.Store(isPaused != paused)
			if isPaused && !paused {
				s.Paused = slices.DeleteFunc(s.Paused, func(other string) bool { return other == definition })
				s.Unpaused = s.resuming()
				s.Unpaused[definition] = time.Now().UTC()
				if err := c.Execution.Context.Set("unpaused", s.Unpaused); err != nil {
					return err
				}
			} else if paused && !isPaused {
				s.Paused = append(s.Paused, definition)
			}
			return c.Execution.Context.Set("paused", s.Paused)
		})
		if !errors.Is(err, store.ErrNotFound) {
			return err == nil && differs.Load(), err
		}
		x := store.NewExecution(record.SettingsID)
		x.ID = record.SettingsID
		err = overtime.Submit(ctx, func() *actor.CommitFuture { return p.Store.Save(ctx, x) })
		if err != nil && !errors.Is(err, store.ErrConflict) {
			return false, err
		}
	}
}
