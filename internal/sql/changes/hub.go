package changes

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"

	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// Hub serves the watchers of one store. It has a goroutine only while there are any. It is safe for concurrent use, and
// the zero value is ready.
type Hub struct {
	mu     sync.Mutex
	poller atomic.Pointer[poller] // nil without watchers; set under mu
	// markers has a [marker] for each definition. They outlive the poller, or each short watch would leave a mark of its own.
	markers sync.Map
}

// Batch is what a watcher gets from one read.
type Batch struct {
	Rows       []Row
	IsComplete bool
	// Position is empty during the listing.
	Position string
}

// Follow calls yield with the batches after a position, until yield returns false, ctx ends, or the database gives an
// error that will not pass. Without a position, it enables the definition if necessary, and begins with all records.
func (h *Hub) Follow(ctx context.Context, db query.Store, log *slog.Logger, definition, after string, yield func(Batch) bool) (err error) {
	at := cursor{position: position{Definition: definition}}
	if after != "" {
		at.stage = following
		if at.position, err = parsePosition(definition, after); err != nil {
			return err
		}
	}
	p := h.join(db, log, definition)
	defer h.leave(p, definition)
	for last := (*read)(nil); ctx.Err() == nil; {
		r, err := p.next(ctx, at, last)
		if at.stage == starting && errors.Is(err, ErrPositionLost) {
			r, err = p.enableAndStart(ctx, at)
		}
		if err != nil {
			return err
		}
		at, last = r.page.next, r
		batch := Batch{Rows: r.page.rows, IsComplete: r.page.isComplete}
		if at.stage == following {
			batch.Position = at.String()
		}
		if !yield(batch) {
			return nil
		}
	}
	return retry.Ended(ctx)
}

// IsWatched reports whether there are any watchers.
func (h *Hub) IsWatched() bool { return h.poller.Load() != nil }

// Committed tells that this process has changed a record of a definition. It does not block.
func (h *Hub) Committed(definition string) {
	if p := h.poller.Load(); p != nil {
		p.committed(definition)
	}
}

func (h *Hub) join(db query.Store, log *slog.Logger, definition string) *poller {
	h.mu.Lock()
	defer h.mu.Unlock()
	if !h.IsWatched() {
		h.poller.Store(startPoller(db, log, &h.markers))
	}
	p := h.poller.Load()
	p.addWatchers(definition, 1)
	return p
}

func (h *Hub) leave(p *poller, definition string) {
	h.mu.Lock()
	isLast := p.addWatchers(definition, -1) == 0
	if isLast {
		h.poller.Store(nil)
	}
	h.mu.Unlock()
	if isLast {
		p.stop()
		<-p.stopped
	}
}

// enableAndStart returns the first read of a definition that has to be enabled.
func (p *poller) enableAndStart(ctx context.Context, at cursor) (*read, error) {
	if err := p.enable(ctx, at.Definition); err != nil {
		return nil, err
	}
	r, err := p.next(ctx, at, nil)
	if errors.Is(err, ErrPositionLost) { // The caller would start again at once, perhaps forever.
		return nil, fmt.Errorf("%w: the definition %q was enabled, but is not being watched", engine.ErrSchema, at.Definition)
	}
	return r, err
}

// enable calls [Enable] once for all watchers that ask for it at the same time, and waits out an outage.
func (p *poller) enable(ctx context.Context, definition string) error {
	done := p.enabling.DoChan(definition, func() (any, error) {
		return nil, Persist(p.ctx, func() error {
			return Enable(p.ctx, p.db.Engine(), definition, fmt.Sprint("quorate migrate -watch ", definition))
		})
	})
	select {
	case result := <-done:
		return result.Err
	case <-ctx.Done():
		return retry.Ended(ctx)
	}
}
