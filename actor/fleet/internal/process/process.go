// Package process holds what all parts of one fleet share, whether or not it runs: its store, log and
// observer, and the calls that wait.
package process

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/data/replies"
	"github.com/quorate/quorate/actor/fleet/internal/data/stream"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/store"
)

// Process is the state that all parts of one fleet share. Its fields are set before it is used.
type Process struct {
	Store    *actor.Store
	Log      *slog.Logger
	Observer Observer
	Observed bool // the Observer is the application's

	// Rules returns the rules of a definition, or nil if the fleet does not have the definition.
	Rules func(definition string) *lifecycle.Rules
	// Reject is fleet.Reject, and Rejected finds what it made in an error, or returns nil.
	Reject   func(code, message string) error
	Rejected func(error) *Rejection

	Questions  Questions
	NewMarkers NewMarkers
	mistakes   sync.Map // the mistakes that were logged

	// Successes tracks the successes of jobs without a record.
	Successes *cleanup.Successes

	Replies replies.Hub
	Streams stream.Hub
	// MayHaveCallers is true once the process has handlers for calls, or has answered a call.
	MayHaveCallers atomic.Bool

	// BundlesSlots lets the next worker take one lease for all slots of a definition. Only package fleettest sets it.
	BundlesSlots atomic.Bool

	SamplesReported   atomic.Bool // an erasure has warned that the database's statistics retain samples
	GeneratedReported atomic.Bool // an erasure has warned that no prefix finds the ids from Enqueue
}

// Defines reports whether the fleet has a definition.
func (p *Process) Defines(definition string) bool { return p.Rules(definition) != nil }

// LoadOf returns an execution of a definition, or nil if nothing is stored under its id.
func (p *Process) LoadOf(ctx context.Context, definition, id string) (*store.Execution, error) {
	x, err := p.Store.Load(ctx, id).Await(ctx)
	switch {
	case errors.Is(err, store.ErrNotFound):
		return nil, nil
	case err == nil && x.DefinitionID != definition:
		return nil, fmt.Errorf("the execution %q is of another definition, %q: %w", id, x.DefinitionID, store.ErrNotFound)
	case err == nil && p.Defines(definition) && !p.Rules(definition).Owns(x):
		return nil, fmt.Errorf("the id %q belongs to a record: %w", id, store.ErrNotFound)
	}
	return x, err
}

// LoadAll begins to load the execution of each item, so that the loads share requests.
func LoadAll[T any](ctx context.Context, s *actor.Store, items []T, id func(T) string) []*actor.Future[*store.Execution] {
	loads := make([]*actor.Future[*store.Execution], len(items))
	for i, it := range items {
		loads[i] = s.Load(ctx, id(it))
	}
	return loads
}

// Observer is the part of fleet.Observer that is notified of events and leases.
type Observer interface {
	Begin(context.Context, Handling) context.Context
	End(context.Context, Handling)
	Failed(e Handling, parked bool)
	Span(context.Context) record.Span
	Lost(definition string)
}

// Handling converts to fleet.Handling.
type Handling struct {
	Definition, Execution, Kind, Key, Handler string
	Attempt                                   int
	Traceparent                               string
	First                                     bool
	Waited, Took                              time.Duration
	Err                                       error
	Final                                     bool
	Within                                    string
	Tracestate, WithinTracestate              string
}

// Rejection converts to fleet.RejectedError.
type Rejection struct {
	Code    string `json:"code"`
	Message string `json:"message"`
}

// Storable returns r with its texts shortened and cleaned for storing in a reply.
func (r Rejection) Storable() Rejection {
	return Rejection{Code: errortext.Storable(r.Code, errortext.MaxText), Message: errortext.Storable(r.Message, errortext.MaxText)}
}

// News limits the log lines about a condition that may affect many events to one a minute.
type News struct {
	mu    sync.Mutex
	quiet map[string]time.Time
}

// IsNews reports whether a line about what may be logged now, and if so starts the next minute.
func (n *News) IsNews(what string) bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	now := time.Now()
	if now.Before(n.quiet[what]) {
		return false
	}
	if n.quiet == nil {
		n.quiet = make(map[string]time.Time)
	}
	n.quiet[what] = now.Add(time.Minute)
	return true
}

// CheckWritable returns an error unless this process can write to its database. Ping alone is not enough: it passes for
// a read-only file and for a read-only user. A write without rows is not enough either, since it succeeds in a full
// database.
func (p *Process) CheckWritable(ctx context.Context) error {
	eng := p.Store.Sync().Engine()
	if err := failure.Full(eng); err != nil {
		return fmt.Errorf("recent writes have failed: %w", err)
	}
	if err := eng.Ping(ctx); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second) // Exec would wait out an outage
	defer cancel()
	return tables.Inbox{Store: p.Store.Sync()}.TryWrite(ctx)
}
