package actor

import (
	"fmt"

	"golang.org/x/sync/singleflight"
)

// sharedRead is the call of singleflight that gives the result of one read to several callers.
//
// singleflight alone would let a caller join a request that is under way, and miss a commit. So the call begins
// while the read is queued, and its key is forgotten before the read is sent. singleflight also tells nobody who has
// joined, so the lane keeps a list of the callers: it bounds their number, and watches their contexts.
//
// A read gets a sharedRead with its second caller. A call costs a goroutine, and most loads, such as those of the
// fleet, have no equal.
type sharedRead struct {
	group   *singleflight.Group
	key     string
	outcome chan singleflight.Result     // takes the result of the read, once
	results []<-chan singleflight.Result // one for each caller, in the order of the lane's list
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
