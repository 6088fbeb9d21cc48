// Package local lets the store find out that a worker of its own process will handle an event that it sends. Such a
// worker learns of the event from the response, so it needs no notification: see store/local_delivery.go.
package local

import (
	"context"
	"slices"
	"sync"
)

// Receiver is a worker that is told of each event that its store has sent successfully.
type Receiver interface {
	// Owns reports whether the worker certainly holds the lease on an execution's slot at this moment.
	Owns(definition, id string) bool
	// Poll makes the worker read the inbox, as a notification would. It does not wait for the read.
	Poll()
}

// Receivers are the running workers of one asynchronous store. The zero value is ready for concurrent use.
type Receivers struct {
	mu  sync.Mutex
	all []Receiver // never changed in place
}

// Add registers a worker until remove is called.
func (rs *Receivers) Add(r Receiver) (remove func()) {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	rs.all = append(slices.Clone(rs.all), r)
	return func() {
		rs.mu.Lock()
		defer rs.mu.Unlock()
		rs.all = slices.DeleteFunc(slices.Clone(rs.all), func(other Receiver) bool { return other == r })
	}
}

type key struct{}

// With returns the context for writes whose events are reported to these receivers.
func With(ctx context.Context, rs *Receivers) context.Context {
	return context.WithValue(ctx, key{}, rs)
}

// Owner returns the receiver in ctx that owns an execution, or nil if there is none.
func Owner(ctx context.Context, definition, id string) Receiver {
	rs, found := ctx.Value(key{}).(*Receivers)
	if !found {
		return nil
	}
	rs.mu.Lock()
	all := rs.all
	rs.mu.Unlock()
	for _, r := range all {
		if r.Owns(definition, id) {
			return r
		}
	}
	return nil
}
