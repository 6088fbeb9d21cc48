package permitdb

import (
	"context"
	"errors"
	"strconv"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/sched/permit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/coordination"
)

// Client exchanges permits for one process. It is not safe for concurrent use.
type Client struct {
	store    *store.Store
	provider *coordination.Provider
	lease    time.Duration
	uses     Uses

	alive   map[permit.Holder]bool
	checked time.Time // when alive was emptied
}

// Uses has the bounds of a program, each with the definitions that it applies to.
type Uses map[permit.Limit][]string

// Lease covers all permits that a process holds. They are free when it ends.
type Lease struct {
	*coordination.Held
	holder permit.Holder
}

const aliveInterval = time.Second

// New returns a client whose leases last for lease, or the provider's default.
func New(s *store.Store, p *coordination.Provider, lease time.Duration, uses Uses) *Client {
	return &Client{store: s, provider: p, lease: lease, uses: uses, alive: make(map[permit.Holder]bool)}
}

func (c *Client) lock(n int) (*coordination.Lock, error) {
	return c.provider.Lock(record.PermitsPrefix+strconv.Itoa(n), coordination.LockOptions{Lease: c.lease, KeepAlive: true})
}

// Join takes the first lock that is free, since the rows of locks are never deleted.
func (c *Client) Join(ctx context.Context) (*Lease, error) {
	for n := 0; ; n++ {
		lock, err := c.lock(n)
		if err != nil {
			return nil, err
		}
		if held, err := lock.TryAcquire(ctx); err == nil {
			return &Lease{held, permit.Holder{Lock: n, Fence: held.Token()}}, nil
		} else if !errors.Is(err, coordination.ErrWouldBlock) {
			return nil, err
		}
	}
}

// Exchange is [permit.Exchange] on the database.
func (c *Client) Exchange(ctx context.Context, lease *Lease, asks []permit.Request) ([]permit.Grant, error) {
	ctx, cancel := context.WithTimeout(ctx, c.store.TimeLimit())
	defer cancel()
	if time.Since(c.checked) > aliveInterval {
		clear(c.alive)
		c.checked = time.Now()
	}
	return permit.Exchange(&table{Client: c, ctx: ctx, me: lease.holder}, lease.holder, asks)
}

func (t *table) Alive(h permit.Holder) bool {
	alive, known := t.alive[h]
	if !known {
		alive = true // unless the database says otherwise
		if lock, err := t.lock(h.Lock); err == nil {
			state, err := lock.State(t.ctx)
			alive = err != nil || state.Held && state.Token == h.Fence
		}
		t.alive[h] = alive
	}
	return alive
}
