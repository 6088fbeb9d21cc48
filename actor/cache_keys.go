package actor

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"sync"

	"github.com/tidwall/btree"

	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/keys"
	"github.com/quorate/quorate/store"
)

// The first lookup by a key builds its index, in the state that it reads. All later states keep that index up to date.

// cacheIndexes are those of one state.
type cacheIndexes struct {
	building sync.Mutex
	byField  sync.Map // a *cacheIndex for each keys.Field
	// used has the fields that were looked up in any state of the cache. A state may have been forked before its lookup.
	used *sync.Map
}

// cacheIndex has the records by their unique keys in one field. An expired record may share its key with another.
type cacheIndex struct {
	field   keys.Field
	entries *btree.Map[string, *cacheEntry] // by the indexPrefix of a key, followed by the id
	bytes   int
}

// indexPrefix is the beginning of no other value's prefix.
func indexPrefix(value string) string { return strconv.Itoa(len(value)) + ":" + value }

// indexOverhead estimates the memory of a place in an index, apart from its text.
const indexOverhead = 56

func (x *cacheIndex) add(e *cacheEntry, decoded *store.Execution) {
	for _, value := range keysIn(decoded, x.field) {
		place := indexPrefix(value) + decoded.ID
		if _, isRepeated := x.entries.Set(place, e); !isRepeated {
			x.bytes += len(place) + indexOverhead
		}
	}
}

func (x *cacheIndex) remove(decoded *store.Execution) {
	for _, value := range keysIn(decoded, x.field) {
		place := indexPrefix(value) + decoded.ID
		if _, found := x.entries.Delete(place); found {
			x.bytes -= len(place) + indexOverhead
		}
	}
}

func (xs *cacheIndexes) all(yield func(*cacheIndex) bool) {
	xs.byField.Range(func(_, x any) bool { return yield(x.(*cacheIndex)) })
}

// index returns the index of a field, and builds it first if the state lacks it.
func (s *cacheState) index(field keys.Field) *cacheIndex {
	xs := &s.indexes
	if x, found := xs.byField.Load(field); found {
		return x.(*cacheIndex)
	}
	xs.used.Store(field, nil) // Later forks then get this index too.
	xs.building.Lock()
	defer xs.building.Unlock()
	if x, found := xs.byField.Load(field); found {
		return x.(*cacheIndex)
	}
	x := &cacheIndex{field: field, entries: new(btree.Map[string, *cacheEntry])}
	s.records.Scan(func(_ string, e *cacheEntry) bool {
		decoded, _ := s.decode(e) // A damaged row has no keys.
		x.add(e, decoded)
		return true
	})
	xs.byField.Store(field, x)
	return x
}

// copyIndexesTo gives a fork the indexes of all fields in use.
func (s *cacheState) copyIndexesTo(fork *cacheState) {
	for field := range s.indexes.used.Range {
		x := s.index(field.(keys.Field))
		fork.indexes.byField.Store(field, &cacheIndex{field: x.field, entries: x.entries.Copy(), bytes: x.bytes})
	}
}

// uniqueKeyOf returns the key that the arguments of LoadBy name. The first lookup in each field asks the database whether the
// field is declared unique, because a mistyped name would otherwise just find nothing.
func (c *cache) uniqueKeyOf(ctx context.Context, key string, values []any) (keys.Key, error) {
	k, err := c.set.keyOf(key, values)
	if err != nil {
		return k, err
	}
	if _, isConfirmed := c.declared.Load(k.Field); isConfirmed {
		return k, nil
	}
	// The check continues after ctx ends. Otherwise it would never finish for callers whose deadlines are shorter than a request.
	select {
	case checked := <-c.checks.DoChan(k.Field.Name, func() (any, error) { return nil, c.checkDeclaration(k) }):
		return k, checked.Err
	case <-ctx.Done():
		return k, notApplied("read", retry.Ended(ctx))
	}
}

func (c *cache) checkDeclaration(k keys.Key) error {
	_, err := c.set.loadBy(c.ctx, k, nil).Await(c.ctx)
	switch {
	case err == nil, errors.Is(err, store.ErrNotFound), errors.Is(err, store.ErrInvalidData):
		c.declared.Store(k.Field, nil)
		return nil
	case c.ctx.Err() != nil:
		return errCacheClosed()
	}
	return err
}

func (s *cacheState) loadBy(k keys.Key) (*store.Execution, error) {
	var holders []*cacheEntry
	prefix, now := indexPrefix(k.Value), s.now()
	s.index(k.Field).entries.Ascend(prefix, func(place string, e *cacheEntry) bool {
		isOfKey := strings.HasPrefix(place, prefix)
		if isOfKey && e.isLiveAt(now) {
			holders = append(holders, e)
		}
		return isOfKey && len(holders) < 2
	})
	switch len(holders) {
	case 0:
		return nil, &store.NotFoundError{}
	case 1:
		return s.decode(holders[0])
	}
	return nil, fmt.Errorf("%w: several records of %q have the same %q, which is no longer declared unique", store.ErrSchema, s.set.definition, k.Field.Name)
}
