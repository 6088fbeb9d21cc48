package actor

import (
	"cmp"
	"context"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// maxDeletes bounds a transaction of deletions, which delays commits on an engine with a single writer.
const maxDeletes = 256

// newDeletes returns the queue of deletions, and of transactions that remove records. They have their own, because a batch
// of them reads before it writes, and commits must not wait for that.
func newDeletes(st *store.Store, o *options, failures *failureReporter, ws *watchers) (*writeQueue[*store.Write], error) {
	deletes, err := newWriteQueue(o, databaseOf(st), cmp.Or(o.writeInFlight, st.Traits().Writers), writeBackend[*store.Write]{
		apply: func(ctx context.Context, writes []*store.Write, report func(int, error)) {
			st.Apply(ctx, writes, ws.notifyBefore(writes, report))
		},
		id:              keyOf,
		unknownError:    unknownErrorOf,
		certainConflict: (*store.Write).Overtaken,
		maxBatch:        maxDeletes,
	})
	if err != nil {
		return nil, err
	}
	deletes.failures = failures
	return deletes, nil
}

// delete queues the deletion of a loaded execution, and waits for its result.
func (s *Store) delete(ctx context.Context, loaded *store.Execution) error {
	w, err := hidden.Of(s.st).PrepareDelete(ctx, loaded, false /* sparesFailedJobs */)
	f := s.newDoneFuture(ctx, "delete", w)
	f.write.queue = s.deletes
	s.submitPrepared(ctx, &f.write, err)
	_, err = f.Await(ctx)
	return err
}
