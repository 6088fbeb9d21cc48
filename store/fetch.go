package store

import (
	"context"
	"errors"
	"time"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/base/nature"
	"github.com/quorate/quorate/store/engine"
)

// Fetch performs a batch of reads, from methods such as [Store.PrepareLoad], on one snapshot of the
// database. It calls report exactly once for each read, with its index in reads and its error or
// nil, on the calling goroutine. Get a successful read's result from [Read.Loaded]. A row with
// invalid data fails only the reads of that row.
//
// Fetch normally takes one request. On rqlite, large executions are fetched in further requests of
// up to 16 MiB. If one of them changes in the meantime, all reads are repeated in a single request.
func (s *Store) Fetch(ctx context.Context, reads []*Read, report func(i int, err error)) {
	if s.large == nil {
		s.fetchOnce(reads, s.smallRowsQuery(ctx, len(reads)), report)
		return
	}
	deadline := time.Now().Add(s.timeLimit)
	errs := make([]error, len(reads))
	note := func(i int, err error) { errs[i] = err }
	large := s.fetchOnce(reads, s.smallRowsQuery(ctx, len(reads)), note)
	stamps := make([]rowStamp, len(large))
	for i, v := range large {
		stamps[i] = reads[v.key].stamp
	}
	s.fetchLarge(ctx, deadline, reads, large, note)
	for i, v := range large {
		_, requestFailed := errors.AsType[*engine.Error](errs[v.key])
		hasChanged := !requestFailed && reads[v.key].stamp != stamps[i]
		if hasChanged && len(reads) > 1 {
			// The results are no longer from one snapshot, so all reads are repeated together.
			s.fetchOnce(reads, s.largeRowsQuery(ctx, deadline, s.large.maxPageBytes), func(i int, err error) {
				if !errors.Is(errs[i], ErrRolledBack) { // A rollback is detected only once, so its error must be kept.
					errs[i] = err
				}
			})
			break
		}
	}
	for i, err := range errs {
		report(i, err)
	}
}

// FetchEach is like [Store.Fetch], but the reads may see different snapshots. Each read is as fresh
// as a [Store.Load]. If the response would be too large, the reads are split over several requests,
// and each is reported as soon as it finishes.
func (s *Store) FetchEach(ctx context.Context, reads []*Read, report func(i int, err error)) {
	deadline := time.Now().Add(s.timeLimit)
	large := s.fetchSplit(reads, s.smallRowsQuery(ctx, len(reads)), report)
	s.fetchLarge(ctx, deadline, reads, large, report)
}

// fetchSplit is like fetchOnce, but halves the batch for as long as the engine finds the response too large. It
// returns the executions that were withheld for their size. The key of each is an index in reads.
func (s *Store) fetchSplit(reads []*Read, q fetchQuery, report func(i int, err error)) []largeValue {
	tooLarge := false
	withheld := s.fetchOnce(reads, q, func(i int, err error) {
		if len(reads) > 1 && errors.Is(err, ErrTooLarge) {
			tooLarge = true
			return
		}
		report(i, err)
	})
	if !tooLarge {
		return withheld
	}
	half := len(reads) / 2
	withheld = s.fetchSplit(reads[:half], q, report)
	for _, v := range s.fetchSplit(reads[half:], q, func(i int, err error) { report(half+i, err) }) {
		withheld = append(withheld, largeValue{int64(half) + v.key, v.size})
	}
	return withheld
}

// fetchLarge repeats the reads whose executions were withheld, a few at a time. The keys in large are indexes in
// reads.
func (s *Store) fetchLarge(ctx context.Context, deadline time.Time, reads []*Read, large []largeValue, report func(i int, err error)) {
	for len(large) > 0 {
		part, size, rest := s.large.nextRequest(large)
		large = rest
		partReads := make([]*Read, len(part))
		for i, v := range part {
			partReads[i] = reads[v.key]
		}
		s.fetchSplit(partReads, s.largeRowsQuery(ctx, deadline, size), func(i int, err error) { report(int(part[i].key), err) })
	}
}

// fetchQuery sends the statements of reads.
type fetchQuery struct {
	ctx        context.Context // of the call
	run        func([]engine.Statement) ([]engine.Result, error)
	withholds  bool // the response may leave out the data of large executions
	mayBeStale bool // an old version in the response is no sign of a rollback
}

// maxBriefReads is the largest batch of reads that costs all nodes of rqlite less than a second request costs the leader.
const maxBriefReads = 16

// briefIfFew returns the context for a query that finds this many rows by their keys.
func (s *Store) briefIfFew(ctx context.Context, rowCount int) context.Context {
	if nature.IsReplicated(s.traits) && rowCount <= maxBriefReads {
		return enginectx.Brief.Mark(ctx)
	}
	return ctx
}

// smallRowsQuery returns a query for the given number of executions. On rqlite it leaves out the data of large ones.
func (s *Store) smallRowsQuery(ctx context.Context, rowCount int) fetchQuery {
	brief := s.briefIfFew(ctx, rowCount)
	return fetchQuery{ctx: ctx, withholds: s.large != nil, mayBeStale: enginectx.Poll.In(ctx), run: func(stmts []engine.Statement) ([]engine.Result, error) {
		return s.querySmall(brief, executionData, rowCount, stmts)
	}}
}

// largeRowsQuery returns a query for executions whose total size is known. deadline is the store's limit for the whole
// call.
func (s *Store) largeRowsQuery(ctx context.Context, deadline time.Time, size int64) fetchQuery {
	return fetchQuery{ctx: ctx, run: func(stmts []engine.Statement) ([]engine.Result, error) {
		limited, cancel := context.WithDeadlineCause(ctx, deadline, failure.ErrTimeout)
		defer cancel()
		results, err := s.queryLarge(limited, size, stmts)
		hitStoreLimit := limited.Err() != nil && ctx.Err() == nil
		if err != nil && hitStoreLimit {
			err = &engine.Error{Op: "read", Outcome: engine.NotApplied, Reason: ErrUnavailable, Err: failure.WithEnd(limited, err)}
		}
		return results, err
	}}
}
