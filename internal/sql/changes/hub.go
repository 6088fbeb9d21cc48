package changes

import (
	"context"
	"log/slog"
	"sync"
	"sync/atomic"

	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/query"
)

// Hub serves the watchers of one store. It has a goroutine only while there are any. It is safe for concurrent use, and
// the zero value is ready.
type Hub struct {
	mu     sync.Mutex
	poller atomic.Pointer[poller] // nil without watchers; set under mu
	// markers has a [marker] for each definition. They outlive the poller, or each short watch would leave a mark of its own.
	markers sync.Map
}

// Follow calls yield with the batches after a position, until yield returns false, ctx ends, or the database gives an
// error that will not pass. Without a position, it enables the definition if necessary, and begins with all records.
func (h *Hub) Follow(ctx context.Context, db query.Store, log *slog.Logger, what Subject, after string, yield func(Batch) bool) error {
	f, err := newFollower(what, after)
	if err != nil {
		return err
	}
	p := h.join(db, log, what.Definition)
	defer h.leave(p, what.Definition)
	f.source = p
	for ctx.Err() == nil {
		batch, err := f.Next(ctx)
		if err != nil {
			return err
		}
		batch.Position = f.position()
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
		h.poller.Store(startPoller(reader{db, &h.markers, func() {}}, log))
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

// enable calls [Enable] once for all watchers that ask for it at the same time, and waits out an outage.
func (p *poller) enable(ctx context.Context, definition string) error {
	done := p.enabling.DoChan(definition, func() (any, error) {
		return nil, p.reader.enable(p.ctx, definition)
	})
	select {
	case result := <-done:
		return result.Err
	case <-ctx.Done():
		return retry.Ended(ctx)
	}
}
