package actor

import (
	"cmp"
	"context"
	"maps"
	"runtime"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/singleflight"

	"github.com/quorate/quorate/batcher"
	"github.com/quorate/quorate/internal/base/bell"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/changes"
	"github.com/quorate/quorate/store"
)

// A cache changes only by rounds, one at a time. A round reads all changes, and publishes the state with the time at
// which it began. A read that the published state is too old for waits for the next round to begin and end, so it sees
// all writes before it. The store's own writes are never put into the state. They only make reads wait for a round.

const (
	defaultCacheBytes = 256 << 20
	// maxUnseenIDs bounds the ids of own writes that a cache remembers. Beyond it, all reads wait for a round.
	maxUnseenIDs = 4096
	// allRecords is the id for a read that may depend on any record.
	allRecords = ""
)

// cache is the part of a [Cache] that does not depend on its type.
type cache struct {
	set    *recordSet
	config CacheConfig
	ctx    context.Context // ends when the cache or its store is closed
	cancel context.CancelFunc
	done   chan struct{} // closed after the last round
	wake   chan struct{}

	published atomic.Pointer[publication] // nil while the cache has no whole state
	writes    atomic.Uint64               // counts the store's writes to its records
	requests  atomic.Uint64
	declared  sync.Map           // has each keys.Field that is known to be unique
	checks    singleflight.Group // ask whether a field is unique

	mu        sync.Mutex
	next      *cacheRound       // It has not begun.
	unseen    map[string]uint64 // for each id, the count of its last write, if the published state may lack that
	forgotten uint64            // the count of the last write whose id unseen lacks
}

// publication is a state, and what is known of its freshness.
type publication struct {
	state      *cacheState
	asOf       time.Time // It has all writes that were acknowledged by then.
	seenWrites uint64    // It has the store's own writes up to this count.
	isRenewed  atomic.Bool
}

// age also asks the time of day, because the monotonic clock stops while the machine is suspended.
func (p *publication) age() time.Duration {
	now := time.Now()
	return max(now.Sub(p.asOf), now.Round(0).Sub(p.asOf.Round(0)))
}

// cacheRound is one refresh, and the reads that wait for it.
type cacheRound struct {
	isWanted bool // guarded by the cache's lock
	readers  sync.WaitGroup
	done     chan struct{}
	state    *cacheState
	err      error
}

func (rs *recordSet) openCache(ctx context.Context, config CacheConfig) (*cache, error) {
	if config.MaxAge < 0 || config.MaxBytes < 0 {
		return nil, &store.InvalidError{Field: "CacheConfig", Reason: "has a negative MaxAge or MaxBytes"}
	}
	if err := rs.s.errIfClosing("read"); err != nil {
		return nil, err
	}
	config.MaxBytes = cmp.Or(config.MaxBytes, defaultCacheBytes)
	ws := &rs.s.watchers.records
	c := &cache{
		set: rs, config: config, done: make(chan struct{}), wake: make(chan struct{}, 1),
		next: &cacheRound{done: make(chan struct{})}, unseen: make(map[string]uint64),
	}
	countRequest := func() {
		c.requests.Add(1)
		ws.caches.requests.Add(1)
	}
	follower, err := changes.NewFollower(rs.s.st, changes.Subject{Definition: rs.definition, IDPrefixes: []string{config.IDPrefix}}, countRequest)
	if err != nil {
		return nil, err
	}
	c.ctx, c.cancel = rs.s.untilClosing(context.Background())
	ws.store.Store(rs.s.st)
	ws.caches.add(c)
	go c.run(newRefresher(c, follower))
	if _, err := c.awaitRound(ctx); err != nil {
		c.close()
		return nil, err
	}
	return c, nil
}

func (c *cache) close() {
	c.cancel()
	<-c.done
}

// stateFor returns a state that is fresh enough for a read of an id, or of [allRecords].
func (c *cache) stateFor(ctx context.Context, id string) (*cacheState, error) {
	if err := c.set.s.errIfClosing("read"); err != nil {
		return nil, err
	}
	if state := c.freshState(id); state != nil {
		return state, nil
	}
	return c.awaitRound(ctx)
}

// freshState returns the published state, or nil if it has reached MaxAge or may lack one of the store's own writes to id.
func (c *cache) freshState(id string) *cacheState {
	p := c.published.Load()
	if p == nil || c.config.MaxAge == 0 {
		return nil
	}
	age := p.age()
	if age >= c.config.MaxAge || !c.hasOwnWrites(p, id) {
		return nil
	}
	// Refresh in the background after half of MaxAge, so that a steady reader never has to wait.
	if age > c.config.MaxAge/2 && !p.isRenewed.Load() {
		p.isRenewed.Store(true)
		c.askForRound(0 /* readers */)
	}
	return p.state
}

// hasOwnWrites reports whether a publication has all of the store's writes to an id, or to [allRecords].
func (c *cache) hasOwnWrites(p *publication, id string) bool {
	if p.seenWrites == c.writes.Load() {
		return true
	}
	if id == allRecords {
		return false
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if p != c.published.Load() {
		return false // A newer publication has removed writes from unseen that p may lack.
	}
	lastWrite := max(c.unseen[id], c.forgotten)
	return lastWrite <= p.seenWrites
}

// wrote notes a write of the cache's own store, so that reads of that record wait for a round. It is called before the write
// is acknowledged.
func (c *cache) wrote(definition, id string) {
	alwaysWaits := c.config.MaxAge == 0
	if alwaysWaits || !c.concerns(definition, id) {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	count := c.writes.Add(1)
	c.unseen[id] = count
	if len(c.unseen) > maxUnseenIDs {
		// Forget the ids to bound the memory. Reads of every record then wait for a round.
		clear(c.unseen)
		c.forgotten = count
	}
}

// wroteAny is like wrote, for a write whose ids are not known.
func (c *cache) wroteAny() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.forgotten = c.writes.Add(1)
}

// concerns reports whether a write stores one of the cache's records, or gives one to another definition.
func (c *cache) concerns(definition, id string) bool {
	if definition == c.set.definition {
		return strings.HasPrefix(id, c.config.IDPrefix)
	}
	p := c.published.Load()
	if p == nil {
		return false
	}
	_, isCached := p.state.records.Get(id)
	return isCached
}

// askForRound returns a round that has not begun. Each of the readers must call Done on its group.
func (c *cache) askForRound(readers int) *cacheRound {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.next.isWanted {
		c.next.isWanted = true
		bell.Ring(c.wake)
	}
	c.next.readers.Add(readers)
	return c.next
}

func (c *cache) awaitRound(ctx context.Context) (*cacheState, error) {
	round := c.askForRound(1 /* readers */)
	defer round.readers.Done()
	select {
	case <-round.done:
		return round.state, round.err
	case <-c.done:
		return nil, errCacheClosed()
	case <-ctx.Done():
		return nil, notApplied("read", retry.Ended(ctx))
	}
}

func errCacheClosed() error { return notApplied("read", batcher.ErrClosed) }

func (c *cache) run(r *refresher) {
	defer close(c.done)
	defer c.set.s.watchers.records.caches.remove(c)
	defer c.published.Store(nil)
	for {
		select {
		case <-c.wake:
		case <-c.ctx.Done():
			return
		}
		round := c.beginRound()
		round.state, round.err = r.refresh()
		if c.ctx.Err() != nil {
			return
		}
		close(round.done)
		// Let this round's readers return first. Those that read again at once then join the next round, instead of just missing it.
		round.readers.Wait()
		runtime.Gosched()
	}
}

func (c *cache) beginRound() *cacheRound {
	c.mu.Lock()
	defer c.mu.Unlock()
	round := c.next
	c.next = &cacheRound{done: make(chan struct{})}
	return round
}

func (c *cache) publish(p *publication) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.published.Store(p)
	maps.DeleteFunc(c.unseen, func(_ string, count uint64) bool { return count <= p.seenWrites })
}

func (c *cache) stats() CacheStats {
	stats := CacheStats{Requests: c.requests.Load()}
	if p := c.published.Load(); p != nil {
		stats.Records, stats.Bytes, stats.Age = p.state.records.Len(), p.state.size(), p.age()
	}
	return stats
}

// openCaches are those of one store. The slice is copied on each change, so that writes read it without a lock.
type openCaches struct {
	mu       sync.Mutex
	open     atomic.Pointer[[]*cache]
	requests atomic.Uint64
}

func (cs *openCaches) all() []*cache {
	if open := cs.open.Load(); open != nil {
		return *open
	}
	return nil
}

func (cs *openCaches) add(c *cache) {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	cs.open.Store(new(append(slices.Clone(cs.all()), c)))
}

func (cs *openCaches) remove(c *cache) {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	cs.open.Store(new(slices.DeleteFunc(slices.Clone(cs.all()), func(other *cache) bool { return other == c })))
}

func (cs *openCaches) stats() CacheStats {
	sum := CacheStats{Requests: cs.requests.Load()}
	for _, c := range cs.all() {
		s := c.stats()
		sum.Records += s.Records
		sum.Bytes += s.Bytes
		sum.Age = max(sum.Age, s.Age)
	}
	return sum
}
