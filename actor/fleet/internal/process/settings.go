package process

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/data/lookup"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/report/overtime"
	"github.com/quorate/quorate/store"
)

// setting is the state of the execution that holds what is set for all processes of the fleet.
type setting struct {
	Paused []string `json:"paused"`
}

// Paused returns the definitions that are paused.
func (p *Process) Paused(ctx context.Context) ([]string, error) {
	s, _, err := p.settings(ctx)
	return s.Paused, err
}

func (p *Process) settings(ctx context.Context) (s setting, version int64, err error) {
	x, err := p.Store.Load(ctx, record.SettingsID).Await(ctx)
	if err == nil {
		version, err = x.Version, x.Context.Decode(&s)
	} else if errors.Is(err, store.ErrNotFound) {
		err = nil
	}
	return s, version, err
}

// SetPaused pauses a definition, or lets it go on.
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

// rejoinTime is ample for a process to take part in a definition again after a pause.
const rejoinTime = 15 * time.Second

// upgradeWatch remembers when a process of an earlier release may last have been there.
type upgradeWatch struct {
	mu    sync.Mutex
	looks map[string]upgradeLook // by definition
}

type upgradeLook struct {
	settingsVersion int64
	doubted         time.Time
}

// IsUpgraded reports whether all processes that run a definition know store schema 4. Others cannot
// start any more, but may still run; and a pause hides them until they have noticed its end. Where
// the database does not tell, the answer is no.
func (p *Process) IsUpgraded(ctx context.Context, definition string) bool {
	old, err := lookup.HasOldMember(ctx, p.Store.Sync(), record.SlotsOf(definition))
	if err != nil {
		return false
	}
	set, version, err := p.settings(ctx)
	if err != nil {
		return false
	}
	w := &p.upgrade
	w.mu.Lock()
	defer w.mu.Unlock()
	if old || version != w.looks[definition].settingsVersion || slices.Contains(set.Paused, definition) {
		if w.looks == nil {
			w.looks = make(map[string]upgradeLook)
		}
		w.looks[definition] = upgradeLook{version, time.Now()}
	}
	return time.Since(w.looks[definition].doubted) > rejoinTime
}
