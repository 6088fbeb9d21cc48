package coordination

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// An invalidation may safely be sent twice, or late: at worst it removes too much. One that fails in an outage is
// completed in the background, or the old values would be served again afterwards.

const (
	// maxBacklog limits the targets in one cache's backlog. Beyond that, the whole cache is cleared instead.
	maxBacklog = 10_000
	// backlogChunk is how many targets of the backlog share a request.
	backlogChunk = 256
	// backlogRetryLimit is how long a request for the backlog is retried. Without a limit, a request that always times
	// out would be retried forever.
	backlogRetryLimit = time.Hour
)

// target is what an invalidation removes: a key, the keys of a tag, or the whole cache.
type target struct{ kind, name string }

// The kinds of targets that have a name.
const (
	keyTarget = "key"
	tagTarget = "tag"
)

var wholeCache = target{kind: "cache"}

func (c *Cache) invalidateNamed(ctx context.Context, kind string, names []string) error {
	if len(names) == 0 {
		return nil
	}
	targets := make([]target, len(names))
	for i, name := range slices.Sorted(slices.Values(names)) {
		if err := checkText(kind, name); err != nil {
			return err
		}
		targets[i] = target{kind, name}
	}
	return c.invalidate(ctx, targets)
}

// invalidate removes the targets. It retries for twice the provider's time limit, and then adds the targets to the
// backlog, which is sent in the background.
func (c *Cache) invalidate(ctx context.Context, targets []target) error {
	stmts := c.invalidation(targets)
	err := resendUntilDefinite(context.WithoutCancel(ctx), 2*c.p.limit, func(ctx context.Context) error {
		_, err := c.p.doBulk(ctx, "invalidate cache", c.name, stmts...)
		switch {
		case engine.OutcomeOf(err) == engine.Applied:
			return nil
		case isTransient(err), ctx.Err() != nil:
			return asUnknownOutcome(err) // a later attempt may apply it
		}
		return err
	})
	if isTransient(err) && c.p.backlog.add(c.name, targets) {
		c.p.spawn(c.completeInvalidations)
	}
	return err
}

// invalidation returns the statements that remove the targets.
func (c *Cache) invalidation(targets []target) []engine.Statement {
	var count int64 // only marks need a new count, and a key has none
	var stmts []engine.Statement
	for _, t := range targets {
		switch t.kind {
		case keyTarget:
			stmts = append(stmts, c.deleteStatements(t.name)...)
		case tagTarget:
			count, stmts = 1, append(stmts, c.deleteTagStatements(t.name)...)
		default:
			count, stmts = 1, append(stmts, c.clearStatements()...)
		}
	}
	return slices.Insert(stmts, 0, c.beginWrite(count))
}

// completeInvalidations sends the cache's backlog until it is empty.
func (c *Cache) completeInvalidations(ctx context.Context) {
	for {
		targets := c.p.backlog.take(c.name)
		if len(targets) == 0 {
			return
		}
		send := func() error {
			// Unlike doBulk, the queue accepts a last attempt while the provider closes.
			_, err := c.p.bulkWrites.do(ctx, "", "cache "+c.name, c.invalidation(targets))
			if engine.OutcomeOf(err) == engine.Applied {
				return nil
			}
			return err
		}
		err := c.p.retryDuringOutage(send(), time.Now().Add(backlogRetryLimit), send)
		if err == nil {
			continue
		}
		c.p.log.Warn("coordination: failed to complete an invalidation; old values may be served until they expire", "cache", c.name, "error", err)
		if c.p.usable() != nil {
			return
		}
	}
}

// backlog holds the targets of failed invalidations, by the name of their cache. A cache has an entry for as long as
// its one goroutine is sending them.
type backlog struct {
	mu      sync.Mutex
	byCache map[string]map[target]bool
}

// add adds targets to a cache's backlog. It returns true if the caller must start the goroutine that sends the backlog.
func (b *backlog) add(cache string, targets []target) (isFirst bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	waiting, isSending := b.byCache[cache]
	if !isSending {
		waiting = make(map[target]bool)
	}
	for _, t := range targets {
		waiting[t] = true
	}
	if waiting[wholeCache] || len(waiting) > maxBacklog {
		waiting = map[target]bool{wholeCache: true}
	}
	if b.byCache == nil {
		b.byCache = make(map[string]map[target]bool)
	}
	b.byCache[cache] = waiting
	return !isSending
}

// take removes and returns the targets for one request. If it returns none, the sending goroutine must end.
func (b *backlog) take(cache string) []target {
	b.mu.Lock()
	defer b.mu.Unlock()
	var targets []target
	for t := range b.byCache[cache] {
		if len(targets) == backlogChunk {
			break
		}
		targets = append(targets, t)
		delete(b.byCache[cache], t)
	}
	if len(targets) == 0 {
		delete(b.byCache, cache)
	}
	return targets
}
