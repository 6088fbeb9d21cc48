package monitor

import (
	"context"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
)

// recent keeps what was read last for a moment, so that many viewers cost no more than one.
type recent[T any] struct {
	turn chan struct{} // held by who looks at it or reads it anew
	last T
	at   time.Time
	took time.Duration
}

const (
	keptFor = time.Second
	// longestRest keeps a look that was slow for other reasons, such as a failover, from freezing the page in an incident.
	longestRest = time.Minute
)

func newRecent[T any]() *recent[T] { return &recent[T]{turn: make(chan struct{}, 1)} }

// get returns a value that is not older than this.
func (r *recent[T]) get(ctx context.Context, age time.Duration, look func(context.Context) (T, error)) (T, error) {
	value, _, err := r.getWithAge(ctx, age, false, look)
	return value, err
}

// getFor returns a value for a page. Somebody who opens the page gets a fresh one. A page that refreshes itself may be
// open for days, so it gets a new one only as often as the cost of that allows.
func (r *recent[T]) getFor(page *request, look func(context.Context) (T, error)) (value T, err error) {
	isRefresh := page.Get("part") == "body"
	value, page.age, err = r.getWithAge(page.Context(), keptFor, isRefresh, look)
	return value, err
}

func (r *recent[T]) getWithAge(ctx context.Context, most time.Duration, byCost bool, look func(context.Context) (T, error)) (value T, age time.Duration, err error) {
	select {
	case r.turn <- struct{}{}:
		defer func() { <-r.turn }()
	case <-ctx.Done():
		return value, 0, ctx.Err()
	}
	if byCost {
		most = max(most, min(joblist.RestAfter(r.took), longestRest))
	}
	if age := time.Since(r.at); age < most {
		return r.last, age, nil
	}
	began := time.Now()
	if value, err = look(ctx); err == nil {
		r.last, r.at, r.took = value, began, time.Since(began)
	}
	return value, 0, err
}

func (r *recent[T]) forget() {
	r.turn <- struct{}{}
	r.at = time.Time{}
	<-r.turn
}

// forget makes the next views new, since something was changed.
func (h *Handler) forget() {
	h.census.forget()
	h.recent.forget()
}
