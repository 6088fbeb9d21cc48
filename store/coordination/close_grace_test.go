package coordination

import (
	"context"
	"testing"
	"testing/synctest"
	"time"
)

func TestCloseAfterASignalWaitsForReleases(t *testing.T) {
	bubble(t, func(f *fixture) {
		h := f.acquire(f.lock("job", LockOptions{}))
		f.tap.hold = make(chan struct{})
		released := make(chan error)
		go func() { released <- h.Release(f.ctx) }()
		synctest.Wait()
		time.AfterFunc(time.Second, func() { close(f.tap.hold) })
		ended, cancel := context.WithCancel(f.ctx)
		cancel()
		closed := f.p.Close(ended)
		f.ok(<-released)
		f.ok(closed)
	})
}
