package actor

import (
	"context"
	"errors"
	"log/slog"
	"math/rand/v2"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store"
)

// sweepInterval is the longest pause between two sweeps.
const sweepInterval = time.Minute

// sweeper deletes expired records in the background. It is dormant until the store uses typed records or an expiry.
//
// Its goroutine starts with the store, and so belongs to the same bubble of package synctest as the store, or to none.
type sweeper struct {
	begin func() // makes it sweep periodically
	hurry func() // also makes the first sweep start now, because the process may be short-lived
	stop  context.CancelFunc
	done  chan struct{}
}

func startSweeper(st *store.Store, log *slog.Logger) *sweeper {
	ctx, stop := context.WithCancel(context.Background())
	begun, hurried := make(chan struct{}), make(chan struct{})
	sw := &sweeper{stop: stop, done: make(chan struct{})}
	sw.begin = sync.OnceFunc(func() { close(begun) })
	sw.hurry = sync.OnceFunc(func() {
		sw.begin()
		close(hurried)
	})
	go func() {
		defer close(sw.done)
		select {
		case <-begun:
		case <-ctx.Done():
			return
		}
		select {
		case <-hurried:
		case <-time.After(sweepPause()):
		case <-ctx.Done():
			return
		}
		keepSweeping(ctx, st, log)
	}()
	return sw
}

// sweepPause varies, so that processes which start together do not sweep together.
func sweepPause() time.Duration { return sweepInterval - rand.N(sweepInterval/4) }

func keepSweeping(ctx context.Context, st *store.Store, log *slog.Logger) {
	for hasWarned := false; ; {
		err := hidden.Of(st).Expiry().Sweep(ctx)
		isOutage := errors.Is(err, store.ErrUnavailable) || errors.Is(err, store.ErrClosed) // The application's own calls report that.
		if err == nil {
			hasWarned = false
		} else if !hasWarned && !isOutage && ctx.Err() == nil {
			hasWarned = true
			log.Warn("quorate: failed to delete expired records; they stay hidden, and later sweeps will try again", "error", err)
		}
		if !retry.Sleep(ctx, sweepPause()) {
			return
		}
	}
}

// close interrupts a running sweep, and waits for the goroutine.
func (sw *sweeper) close() {
	sw.stop()
	<-sw.done
}
