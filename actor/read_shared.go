package actor

import (
	"fmt"

	"golang.org/x/sync/singleflight"
)

// sharedRead gives the result of one read to several callers, through a singleflight call.
//
// On its own, singleflight would let a caller join a request that is already running, and so miss a
// commit. The call therefore begins while the read is queued, and its key is forgotten before the read
// is sent. The queue keeps its own list of the callers, to bound their number and watch their
// contexts.
//
// A call costs a goroutine, and most loads have no duplicate. So a read gets a sharedRead only with
// its second caller.
type sharedRead struct {
	group   *singleflight.Group
	key     string
	outcome chan singleflight.Result     // takes the result of the read, once
	results []<-chan singleflight.Result // one for each caller, in the order of the queue's list
}

func newSharedRead(group *singleflight.Group, key readKey) *sharedRead {
	return &sharedRead{
		group:   group,
		key:     fmt.Sprintf("%d %q %q", key.kind, key.subject, key.event),
		outcome: make(chan singleflight.Result, 1),
	}
}

func (s *sharedRead) addCaller() {
	s.results = append(s.results, s.group.DoChan(s.key, s.await))
}

// await is what singleflight runs. The request itself is left to the batcher, which merges it with others and
// survives its panic.
func (s *sharedRead) await() (any, error) {
	result := <-s.outcome
	return result.Val, result.Err
}

// forget makes the next equal read begin a call of its own.
func (s *sharedRead) forget() { s.group.Forget(s.key) }
