package actor

import "context"

// A lookup is a scan that finds its rows by a key, such as the trace of an execution. The synchronous store lets
// concurrent lookups share requests, so a batch of them only has to run them at once.

// lookupGroup follows the groups of small queries.
var lookupGroup = len(consistencyLevels)

// lookup returns a scan that is batched as a lookup, if the store batches those.
func (s *Store) lookup() scan { return scan{isLookup: s.batchesLookups} }

// runLookups runs scans concurrently, and reports each on the calling goroutine as it ends.
func runLookups(ctx context.Context, ops []*readOp[*scan], report func(i int, err error)) {
	errs := make([]error, len(ops))
	ended := make(chan int, len(ops))
	for i, op := range ops {
		go func() {
			hasReturned := false
			defer func() {
				if !hasReturned { // after a panic or runtime.Goexit
					errs[i] = notApplied("read", &PanicError{Value: recover()})
				}
				ended <- i
			}()
			op.value.result, errs[i] = op.value.run(ctx)
			hasReturned = true
		}()
	}
	for range ops {
		i := <-ended
		report(i, errs[i])
	}
}
