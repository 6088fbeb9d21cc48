// Package lookups lets concurrent queries share requests. A lookup is a query that finds its rows by a key, so that it
// does not hold up the others in its request.
//
// A few lookups at a time are sent directly, because that is quickest. Further ones wait in a batcher, whose requests
// carry the statements of many. A lookup joins only a batch that has not been sent, so its result is as fresh as if it had
// been sent alone.
package lookups

import (
	"context"
	"sync"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/nature"
	"github.com/quorate/quorate/store/engine"
)

// Send sends one request. Unless it fails, it returns a result for each statement.
type Send func(context.Context, engine.Consistency, []engine.Statement) ([]engine.Result, error)

// Sharer sends the lookups of one store. It has goroutines only while lookups are under way, so it needs no closing.
type Sharer struct {
	eng    engine.Engine
	traits engine.Traits
	send   Send
	slots  int // how many callers are sent directly, and how many shared requests may be in flight

	mu     sync.Mutex
	queues map[kind]*queue // only those that have callers
}

// kind is what all lookups of a request must have in common.
type kind struct {
	level engine.Consistency
	flags enginectx.Flags
}

// New returns a sharer whose requests reach eng through send.
func New(eng engine.Engine, send Send) *Sharer {
	traits := eng.Traits()
	return &Sharer{eng: eng, traits: traits, send: send, slots: 2 * max(1, traits.Readers), queues: make(map[kind]*queue)}
}

// Query is like [engine.Engine.Query]. The statements run on one snapshot, which other callers' statements may share.
func (s *Sharer) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	if nature.IsEmbedded(s.traits) || len(stmts) == 0 { // There is no round trip to save.
		return s.send(ctx, level, stmts)
	}
	// A shared request is not brief, even if all its lookups are.
	q, isCrowded := s.enter(kind{level, enginectx.FlagsOf(ctx).Without(enginectx.Brief)})
	defer s.leave(q)
	if isCrowded {
		if a := q.await(ctx, stmts); !a.mustGoAlone {
			return a.results, a.err
		}
	}
	return s.send(ctx, level, stmts)
}

// enter counts a caller, and reports whether there are too many to give each its own request. If so, the queue is started.
func (s *Sharer) enter(k kind) (q *queue, isCrowded bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	q = s.queues[k]
	if q == nil {
		q = &queue{sharer: s, kind: k}
		s.queues[k] = q
	}
	q.callers++
	isCrowded = q.callers > s.slots
	if isCrowded && q.batcher == nil {
		q.start()
	}
	return q, isCrowded
}

// leave ends the queue with its last caller.
func (s *Sharer) leave(q *queue) {
	s.mu.Lock()
	q.callers--
	isLast := q.callers == 0
	if isLast {
		delete(s.queues, q.kind)
	}
	s.mu.Unlock()
	if isLast && q.batcher != nil {
		// Requests whose callers have all left are being cancelled, and this caller need not wait for that.
		go q.batcher.Close(context.Background())
	}
}
