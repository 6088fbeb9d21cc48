package actor

import (
	"strings"
	"sync"
	"sync/atomic"
	"time"
	"weak"

	"github.com/tidwall/btree"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/names"
	"github.com/quorate/quorate/internal/sql/changes"
	"github.com/quorate/quorate/store"
)

// cacheState is the records of a cache. Its records change only until readers get it. Later states share most of its tree.
type cacheState struct {
	set         *recordSet
	idPrefix    string
	records     *btree.Map[string, *cacheEntry]
	expiring    int // counts the records that have an expiry
	recordBytes int
	indexes     cacheIndexes
}

// cacheEntry is one version of a record. It keeps the stored text, which takes half the memory of a decoded execution.
type cacheEntry struct {
	row       changes.Compact
	expiresAt time.Time
	err       error // why the row cannot be decoded, in which case it has only its ID
	// decoded spares the reads until the next garbage collection two thirds of their time.
	decoded atomic.Pointer[weak.Pointer[store.Execution]]
}

func (e *cacheEntry) isLiveAt(now time.Time) bool {
	return e.expiresAt.IsZero() || now.Before(e.expiresAt)
}

// size estimates the entry's memory, with its place in the tree and what the allocator rounds up.
func (e *cacheEntry) size() int { return 200 + e.row.Size()*17/16 }

func newCacheState(set *recordSet, idPrefix string) *cacheState {
	return &cacheState{set: set, idPrefix: idPrefix, records: new(btree.Map[string, *cacheEntry]), indexes: cacheIndexes{used: new(sync.Map)}}
}

// fork returns a copy that may be modified. Only one goroutine may call it, but others may be reading s.
func (s *cacheState) fork() *cacheState {
	fork := &cacheState{
		set: s.set, idPrefix: s.idPrefix, records: s.records.Copy(), expiring: s.expiring, recordBytes: s.recordBytes,
		indexes: cacheIndexes{used: s.indexes.used},
	}
	s.copyIndexesTo(fork)
	return fork
}

func (s *cacheState) size() int {
	bytes := s.recordBytes
	for x := range s.indexes.all {
		bytes += x.bytes
	}
	return bytes
}

func (s *cacheState) remove(id string) {
	old, found := s.records.Delete(id)
	if !found {
		return
	}
	s.account(old, -1)
	for x := range s.indexes.all {
		decoded, _ := s.decode(old) // A damaged row has no keys.
		x.remove(decoded)
	}
}

// apply replaces a record with its changed row, or only removes it if the row is no longer one of the set's records. A row that
// cannot be decoded is stored with its error.
func (s *cacheState) apply(row changes.Row) {
	s.remove(row.ID)
	row.ID = strings.Clone(row.ID) // The id of a damaged row is stored as it is, and must not keep the whole response in memory.
	item, isRecord := s.set.decodeChange(row)
	if !isRecord {
		return
	}
	e := &cacheEntry{row: changes.Compact{ID: row.ID}, err: item.err}
	if item.err == nil {
		e.row, e.expiresAt = row.Compact(), item.execution.ExpiresAt
	}
	s.records.Set(e.row.ID, e)
	s.account(e, +1)
	for x := range s.indexes.all {
		x.add(e, item.execution)
	}
}

// account adds an entry to the totals, or subtracts it.
func (s *cacheState) account(e *cacheEntry, sign int) {
	s.recordBytes += sign * e.size()
	if !e.expiresAt.IsZero() {
		s.expiring += sign
	}
}

// now returns the database's time, if any record has an expiry.
func (s *cacheState) now() time.Time {
	if s.expiring == 0 {
		return time.Time{}
	}
	return hidden.Of(s.set.s.st).Expiry().LastNow()
}

func (s *cacheState) load(id string) (*store.Execution, error) {
	if e, found := s.records.Get(id); found && e.isLiveAt(s.now()) {
		return s.decode(e)
	}
	if err := names.Check("id", id, names.Longest); err != nil {
		return nil, err
	}
	if !strings.HasPrefix(id, s.idPrefix) {
		return nil, &store.InvalidError{Field: "id", Reason: "does not begin with the cache's IDPrefix"}
	}
	return nil, &store.NotFoundError{ID: id}
}

// decode returns an execution that its callers share, and must not modify.
func (s *cacheState) decode(e *cacheEntry) (*store.Execution, error) {
	if e.err != nil {
		return nil, e.err
	}
	if decoded := e.decoded.Load(); decoded != nil {
		if execution := decoded.Value(); execution != nil {
			return execution, nil
		}
	}
	execution, err := hidden.Of(s.set.s.st).DecodeChange(e.row.Row(s.set.definition))
	e.decoded.Store(new(weak.Make(execution)))
	return execution, err
}

// walk visits the records that have not expired when it begins.
func (s *cacheState) walk(idPrefix string, yield func(loadedItem) bool) {
	now := s.now()
	s.records.Ascend(idPrefix, func(id string, e *cacheEntry) bool {
		if !strings.HasPrefix(id, idPrefix) {
			return false
		}
		if !e.isLiveAt(now) {
			return true
		}
		execution, err := s.decode(e)
		return yield(loadedItem{id: id, execution: execution, err: err})
	})
}

func (s *cacheState) count() (n int) {
	if s.expiring == 0 {
		return s.records.Len()
	}
	now := s.now()
	s.records.Scan(func(_ string, e *cacheEntry) bool {
		if e.isLiveAt(now) {
			n++
		}
		return true
	})
	return n
}
