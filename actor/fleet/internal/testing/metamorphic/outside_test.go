//go:build extra

package metamorphic

import (
	"context"
	"slices"
	"sync"
	"time"
)

// outside is the world beyond the database: a broker, and the services that code calls.
type outside struct {
	mu    sync.Mutex
	notes map[string]note // by the id of the message
	// calls has the names of the code that was at work, in order, by tenant.
	calls map[string][]string
	// cleanups has the names of the compensations, in the order in which they first began, by tenant.
	cleanups map[string][]string
	// changed is closed and replaced with each call.
	changed chan struct{}
	badRows map[string]badRow // by tenant
}

// A badRow is what makes a batch fail until it is corrected.
type badRow struct {
	corrected bool
	// key is the batch's idempotency key, and busyAt when its last first attempt began.
	key    string
	busyAt time.Time
}

func newOutside() *outside {
	return &outside{
		notes:    make(map[string]note),
		calls:    make(map[string][]string),
		cleanups: make(map[string][]string),
		changed:  make(chan struct{}),
		badRows:  make(map[string]badRow),
	}
}

// changeRow changes the bad row of a tenant, and returns it as it was before.
func (o *outside) changeRow(tenant string, change func(*badRow)) badRow {
	o.mu.Lock()
	defer o.mu.Unlock()
	before := o.badRows[tenant]
	after := before
	change(&after)
	o.badRows[tenant] = after
	return before
}

func (o *outside) row(tenant string) badRow {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.badRows[tenant]
}

func (o *outside) receive(id string, n note) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.notes[id] = n
}

func (o *outside) received(tenant string) (names []string) {
	o.mu.Lock()
	defer o.mu.Unlock()
	for _, n := range o.notes {
		if n.Tenant == tenant {
			names = append(names, n.Name)
		}
	}
	return names
}

func (o *outside) witness(tenant, name string) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.calls[tenant] = append(o.calls[tenant], name)
	close(o.changed)
	o.changed = make(chan struct{})
}

func (o *outside) beginCleanup(tenant, name string) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if !slices.Contains(o.cleanups[tenant], name) {
		o.cleanups[tenant] = append(o.cleanups[tenant], name)
	}
}

func (o *outside) cleanupsOf(tenant string) []string {
	o.mu.Lock()
	defer o.mu.Unlock()
	return slices.Clone(o.cleanups[tenant])
}

// await waits until some code has begun, and reports whether it has before the context ended.
func (o *outside) await(ctx context.Context, tenant, name string) bool {
	for {
		o.mu.Lock()
		begun := slices.Contains(o.calls[tenant], name)
		changed := o.changed
		o.mu.Unlock()
		if begun {
			return true
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return false
		}
	}
}

// stands reports whether some code was at work, and its compensation has not come after that.
func (o *outside) stands(tenant, name string) bool {
	o.mu.Lock()
	defer o.mu.Unlock()
	stands := false
	for _, call := range o.calls[tenant] {
		switch call {
		case name:
			stands = true
		case undoOf(name):
			stands = false
		}
	}
	return stands
}
