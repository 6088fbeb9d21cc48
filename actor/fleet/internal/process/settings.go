package process

import (
	"context"
	"errors"
	"slices"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/report/overtime"
	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/store"
)

// setting is the state of the execution that holds what is set for all processes of the fleet.
type setting struct {
	Paused []string `json:"paused"`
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
	var s setting
	if err == nil {
		err = x.Context.Decode(&s)
	} else if errors.Is(err, store.ErrNotFound) {
		err = nil
	}
	return s.Paused, err
}

// SetPaused pauses or resumes a definition.
func (p *Process) SetPaused(ctx context.Context, definition string, paused bool) error {
	return overtime.Change(ctx, func(ctx context.Context) error { return p.setPaused(ctx, definition, paused) })
}

func (p *Process) setPaused(ctx context.Context, definition string, paused bool) error {
	for {
		err := p.Update(ctx, record.SettingsID, func(c *store.Commit) error {
			var s setting
			if err := c.Execution.Context.Decode(&s); err != nil {
				return err
			}
			if !paused {
				s.Paused = slices.DeleteFunc(s.Paused, func(other string) bool { return other == definition })
			} else if !slices.Contains(s.Paused, definition) {
				s.Paused = append(s.Paused, definition)
			}
			return c.Execution.Context.Set("paused", s.Paused)
		})
		if !errors.Is(err, store.ErrNotFound) {
			return err
		}
		x := store.NewExecution(record.SettingsID)
		x.ID = record.SettingsID
		err = overtime.Submit(ctx, func() *actor.CommitFuture { return p.Store.Save(ctx, x) })
		if err != nil && !errors.Is(err, store.ErrConflict) {
			return err
		}
	}
}
