package fleet

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/lookup"
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/store"
)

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

// isUpgraded reports whether all processes that run a definition know store schema 4. Others cannot
// start any more, but may still run; and a pause hides them until they have noticed its end. Where
// the database does not tell, the answer is no.
func (f *Fleet) isUpgraded(ctx context.Context, definition string) bool {
	old, err := lookup.HasOldMember(ctx, f.store.Sync(), record.SlotsPrefix+definition)
	if err != nil {
		return false
	}
	var set setting
	var version int64
	x, err := f.store.Load(ctx, record.SettingsID).Await(ctx)
	if err == nil {
		version, err = x.Version, x.Context.Decode(&set)
	}
	if err != nil && !errors.Is(err, store.ErrNotFound) {
		return false
	}
	w := &f.upgrade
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
