// Package process holds what all parts of one fleet share, whether or not it runs: its store, log and
// observer, and the calls that wait.
package process

import (
	"context"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/replies"
	"github.com/quorate/quorate/actor/fleet/internal/stream"
	"github.com/quorate/quorate/internal/record"
)

// Process is one fleet's share of the world. Its fields are set before it is used.
type Process struct {
	Store    *actor.Store
	Log      *slog.Logger
	Observer Observer
	Observed bool // the Observer is the application's

	// Defines reports whether the fleet has a definition, and Reuses whether it has one with WithReuse.
	Defines, Reuses func(definition string) bool
	// IsNoJob reports whether it has one that is not a job.
	IsNoJob func(definition string) bool
	// Reject is fleet.Reject, and Rejected finds what it made in an error, or returns nil.
	Reject   func(code, message string) error
	Rejected func(error) *Rejection

	Questions       Questions
	withoutPrevious sync.Map // by definition, when HasPreviousRelease last found none

	Replies replies.Hub
	Streams stream.Hub
	Answers atomic.Bool // it has handlers for calls, or has answered one
	upgrade upgradeWatch
}

// Observer is the part of fleet.Observer that hears of events and leases.
type Observer interface {
	Begin(context.Context, Handling) context.Context
	End(context.Context, Handling)
	Failed(e Handling, parked bool)
	Traceparent(context.Context) string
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
}

// Rejection converts to fleet.RejectedError.
type Rejection struct {
	Code    string `json:"code"`
	Message string `json:"message"`
}

// Storable returns it as a reply holds it.
func (r Rejection) Storable() Rejection {
	return Rejection{Code: record.Storable(r.Code, record.MaxText), Message: record.Storable(r.Message, record.MaxText)}
}

// News limits log lines about what may hold for many events to one a minute.
type News struct {
	mu    sync.Mutex
	quiet map[string]time.Time
}

// IsNews reports whether it is time for a line.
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
