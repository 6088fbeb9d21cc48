package main

import (
	"context"
	"maps"
	"sync"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/internal/base/retry"
)

const wrongCache = "cache wrong"

// seenVersions has the highest version of each account that any cache or watcher has returned.
type seenVersions struct {
	mu   sync.Mutex
	byID map[string]int64
}

func (s *seenVersions) note(record actor.Record[account]) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.byID == nil {
		s.byID = make(map[string]int64)
	}
	s.byID[record.ID] = max(s.byID[record.ID], record.Version)
}

func (s *seenVersions) clone() map[string]int64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	return maps.Clone(s.byID)
}

// readCache takes snapshots of a linearizable cache of the accounts until ctx ends. Any of its calls may fail.
func (r *run) readCache(ctx context.Context, p *process) {
	const pause = 20 * time.Millisecond
	var cache *actor.Cache[account]
	for cache == nil {
		if !retry.Sleep(ctx, pause) {
			return
		}
		cache, _ = actor.RecordsOf[account](p.async, "account").Cache(ctx, actor.CacheConfig{})
	}
	defer cache.Close()
	for retry.Sleep(ctx, pause) {
		seenBefore := r.seen.clone()
		if snapshot, err := cache.Snapshot(ctx); err == nil {
			r.judgeSnapshot(snapshot, seenBefore)
		}
	}
}

func (r *run) judgeSnapshot(snapshot *actor.Snapshot[account], seenBefore map[string]int64) {
	r.report.Count("snapshots of caches", 1)
	for id, version := range seenBefore {
		if record, err := snapshot.Load(id); record.Version < version {
			r.report.Violated(wrongCache+": %s has the version %d after %d: %v", id, record.Version, version, err)
		}
	}
	var total int64
	for record, err := range snapshot.All("") {
		if err != nil {
			r.report.Violated(wrongCache+": %v", err)
		}
		total += record.Value.Balance
		r.seen.note(record)
	}
	if total != 0 {
		r.report.Violated(wrongCache+": the balances add up to %d", total)
	}
}
