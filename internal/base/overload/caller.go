package overload

import (
	"context"
	"time"
)

// Caller describes who waits for an operation. The zero value means that nobody does.
type Caller struct {
	// Waits is set until the caller's context ends.
	Waits bool
	// Deadline is that of the context, or zero if it has none.
	Deadline time.Time
}

// CallerOf describes the caller that has the given context.
func CallerOf(ctx context.Context) Caller {
	if ctx.Err() != nil {
		return Caller{}
	}
	deadline, _ := ctx.Deadline()
	return Caller{Waits: true, Deadline: deadline}
}

// Lifetime holds the Done channel and the deadline of a context. An operation that outlives its call
// keeps these, because some web frameworks reuse the context's object for another request.
type Lifetime struct {
	done     <-chan struct{}
	deadline time.Duration // since epoch, or 0 for none
}

// Each pending write has a Lifetime. A time.Time in it would move the write into a larger size class of the allocator.
var epoch = time.Now()

// LifetimeOf returns the lifetime of ctx. Call it before the call that has received ctx returns.
func LifetimeOf(ctx context.Context) Lifetime {
	l := Lifetime{done: ctx.Done()}
	if deadline, ok := ctx.Deadline(); ok {
		// The deadline may lack a monotonic reading, and the wall clock may have jumped since epoch.
		now := time.Now()
		l.deadline = now.Add(deadline.Sub(now)).Sub(epoch)
	}
	return l
}

// Caller describes the context's caller at this moment.
func (l Lifetime) Caller() Caller {
	select {
	case <-l.done:
		return Caller{}
	default:
	}
	if l.deadline == 0 {
		return Caller{Waits: true}
	}
	return Caller{Waits: true, Deadline: epoch.Add(l.deadline)}
}

// WaitsUntil reports whether the caller is prepared to wait until the given time.
func (c Caller) WaitsUntil(at time.Time) bool {
	return c.Waits && (c.Deadline.IsZero() || !c.Deadline.Before(at))
}

// Or returns whichever of two callers of a shared operation waits longer.
func (c Caller) Or(other Caller) Caller {
	hasNoDeadline := c.Waits && c.Deadline.IsZero()
	if hasNoDeadline || !other.WaitsUntil(c.Deadline) {
		return c
	}
	return other
}
