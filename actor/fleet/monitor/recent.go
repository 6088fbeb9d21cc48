package monitor

import (
	"context"
	"time"
)

// recent keeps what was read last for a moment, so that many viewers cost no more than one.
type recent[T any] struct {
	turn chan struct{} // held by who looks at it or reads it anew
	last T
	at   time.Time
}

const keptFor = time.Second

func newRecent[T any]() *recent[T] { return &recent[T]{turn: make(chan struct{}, 1)} }

// get returns a value that is not older than this.
func (r *recent[T]) get(ctx context.Context, age time.Duration, look func(context.Context) (T, error)) (value T, err error) {
	select {
	case r.turn <- struct{}{}:
		defer func() { <-r.turn }()
	case <-ctx.Done():
		return value, ctx.Err()
	}
	if time.Since(r.at) < age {
		return r.last, nil
	}
	began := time.Now()
	if value, err = look(ctx); err == nil {
		r.last, r.at = value, began
	}
	return value, err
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
