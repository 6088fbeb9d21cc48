package actor

import (
	"context"
	"iter"
	"time"

	"github.com/quorate/quorate/store"
)

// CacheConfig configures [Records.Cache]. With the zero value, reads are linearizable, like those of [Records.Load].
type CacheConfig struct {
	// MaxAge lets a read miss what others have written within this time before it. Such a read needs no request.
	MaxAge time.Duration
	// IDPrefix limits the cache to the records whose ids begin with it.
	IDPrefix string
	// MaxBytes bounds the estimated memory of the records. The default is 256 MiB. The cache logs a warning at three
	// quarters of it. Above it, the cache frees its records, and reads fail with [store.ErrTooLarge]. A read lists the
	// records again after ten seconds, in case they fit by then.
	MaxBytes int
}

// Cache has the records of a definition in memory. Its methods are safe for concurrent use.
//
// A read sees every write that was acknowledged more than MaxAge before it, whoever made it. It also sees every write
// that its own [Store] has acknowledged, except through [Store.Sync]. If the cache cannot vouch for that, the read waits
// for the latest changes. All waiting reads share the requests for them, and fail like [Records.Load] if those fail.
//
// The cache recovers by itself from an outage, a failover and a restore. It sends no request while nobody reads it.
type Cache[T any] struct {
	records *Records[T]
	core    *cache
}

// Snapshot has the records of a [Cache] at one moment, and so never shows half of a transaction. It does not change,
// except that its records expire. Its methods are safe for concurrent use.
type Snapshot[T any] struct {
	records *Records[T]
	core    *cache
	state   *cacheState
}

// CacheStats describes a [Cache].
type CacheStats struct {
	// Records includes expired records whose rows are not deleted yet. Bytes is what MaxBytes bounds.
	Records, Bytes int
	// Age is the time since the records were last known to be current. It grows while nobody reads the cache.
	Age time.Duration
	// Requests counts the requests for records and their changes.
	Requests uint64
}

// Cache lists the records, and returns a cache of them. ctx limits only this call. The cache lasts until it or its store
// is closed.
//
// Cache enables the definition as [Records.Watch] does, at the same cost to writers, and needs a writable database too.
// It fails like Watch, except that an outage ends it after the store's time limit.
func (r *Records[T]) Cache(ctx context.Context, config CacheConfig) (*Cache[T], error) {
	core, err := r.set.openCache(ctx, config)
	if err != nil {
		return nil, err
	}
	return &Cache[T]{r, core}, nil
}

// Close frees the cache. Waiting and later reads fail with [store.ErrClosed]. Snapshots stay usable.
func (c *Cache[T]) Close() { c.core.close() }

// Stats returns the cache's size, age and requests.
func (c *Cache[T]) Stats() CacheStats { return c.core.stats() }

// Load is like [Snapshot.Load] on a new snapshot. It does not wait for its store's writes to other records.
func (c *Cache[T]) Load(ctx context.Context, id string) (Record[T], error) {
	state, err := c.core.stateFor(ctx, id)
	if err != nil {
		return Record[T]{}, err
	}
	return c.records.cachedRecord(state.load(id))
}

// LoadBy is like [Snapshot.LoadBy] on a new snapshot.
func (c *Cache[T]) LoadBy(ctx context.Context, key string, values ...any) (Record[T], error) {
	k, err := c.core.uniqueKeyOf(ctx, key, values)
	if err != nil {
		return Record[T]{}, err
	}
	state, err := c.core.stateFor(ctx, allRecords)
	if err != nil {
		return Record[T]{}, err
	}
	return c.records.cachedRecord(state.loadBy(k))
}

// Snapshot returns all records. It copies none of them.
func (c *Cache[T]) Snapshot(ctx context.Context) (*Snapshot[T], error) {
	state, err := c.core.stateFor(ctx, allRecords)
	if err != nil {
		return nil, err
	}
	return &Snapshot[T]{c.records, c.core, state}, nil
}

// Load returns a record. Its value is the caller's own, and it can be saved. The error is [store.ErrNotFound], a
// [*store.InvalidDataError] for a record that cannot be decoded, or [store.ErrInvalid] for an id without the IDPrefix.
func (s *Snapshot[T]) Load(id string) (Record[T], error) {
	return s.records.cachedRecord(s.state.load(id))
}

// LoadBy is like Load, but finds the record by a unique key, and fails as [Records.LoadBy] does. It searches only the ids
// with the IDPrefix. The cache's first lookup by each key checks its declaration with a request, and visits all records.
// That lookup fails once the cache is closed.
func (s *Snapshot[T]) LoadBy(key string, values ...any) (Record[T], error) {
	k, err := s.core.uniqueKeyOf(s.core.ctx, key, values)
	if err != nil {
		return Record[T]{}, err
	}
	return s.records.cachedRecord(s.state.loadBy(k))
}

// All iterates over the records whose ids begin with a prefix, in the byte order of the ids. For a record that cannot be
// decoded, it yields the error with a Record that has only its ID, and continues.
func (s *Snapshot[T]) All(idPrefix string) iter.Seq2[Record[T], error] {
	return func(yield func(Record[T], error) bool) {
		s.state.walk(idPrefix, func(item loadedItem) bool { return yield(s.records.listedRecord(item)) })
	}
}

// Len returns the number of records, including those that cannot be decoded. If any has an expiry, it visits them all.
func (s *Snapshot[T]) Len() int { return s.state.count() }

func (r *Records[T]) cachedRecord(e *store.Execution, err error) (Record[T], error) {
	if err != nil {
		return Record[T]{}, err
	}
	return r.recordOf(e)
}
