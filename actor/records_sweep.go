package actor

import (
	"context"
	"errors"
	"log/slog"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/internal/base/bell"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/changes"
	"github.com/quorate/quorate/store"
)

const (
	// sweepInterval is the longest pause between two sweeps.
	sweepInterval = time.Minute
	// watchedSweepInterval is that pause while the store has watchers, who learn of an expiry by the deletion of its row.
	watchedSweepInterval = time.Second
	// maxShare is how long Close may sweep.
	maxShare = time.Second
)

// sweeper deletes expired records in the background. That is dormant until the store uses typed records or an expiry.
// It also trims the changes of watched definitions, which any write may have added to.
//
// Its goroutines start with the store, and so belong to the same bubble of package synctest as the store, or to none.
type sweeper struct {
	st  *store.Store
	log *slog.Logger

	begin func() // makes it sweep periodically
	hurry func() // also makes the first sweep start now, because the process may be short-lived

	begun, hurried chan struct{} // closed by those functions
	hasSwept       atomic.Bool
	hasTrimmed     atomic.Bool
	watchers       atomic.Int64
	watched        chan struct{} // rung by each new watcher

	stop  context.CancelFunc
	loops sync.WaitGroup
}

func startSweeper(st *store.Store, log *slog.Logger) *sweeper {
	ctx, stop := context.WithCancel(context.Background())
	sw := &sweeper{st: st, log: log, stop: stop, begun: make(chan struct{}), hurried: make(chan struct{}), watched: make(chan struct{}, 1)}
	sw.begin = sync.OnceFunc(func() { close(sw.begun) })
	sw.hurry = sync.OnceFunc(func() {
		sw.begin()
		close(sw.hurried)
	})
	// Each has its own goroutine, because a sweep lasts as long as records keep expiring.
	sw.loops.Go(func() { sw.keepSweeping(ctx) })
	sw.loops.Go(func() { sw.keepSweepingForWatchers(ctx) })
	sw.loops.Go(func() { sw.keepTrimming(ctx) })
	return sw
}

// upTo returns a pause that varies, so that processes which start together do not sweep together.
func upTo(interval time.Duration) time.Duration { return interval - rand.N(interval/4) }

const (
	sweepFailed = "quorate: failed to delete expired records; they stay hidden, and later sweeps will try again"
	trimFailed  = "quorate: failed to trim the changes of watched definitions; it will be tried again"
)

func (sw *sweeper) keepSweeping(ctx context.Context) {
	select {
	case <-sw.begun:
		sw.repeat(ctx, sweepInterval, &sw.hasSwept, sweepFailed, hidden.Of(sw.st).Expiry().Sweep)
	case <-ctx.Done():
	}
}

func (sw *sweeper) keepTrimming(ctx context.Context) {
	sw.repeat(ctx, changes.TrimInterval, &sw.hasTrimmed, trimFailed, sw.trim)
}

func (sw *sweeper) trim(ctx context.Context) error { return changes.Trim(ctx, sw.st) }

// repeat runs a task at an interval until ctx ends. The first run starts within a minute, or as soon as hurry is called.
// It sets hasRun after a run that the end of ctx has not interrupted.
func (sw *sweeper) repeat(ctx context.Context, interval time.Duration, hasRun *atomic.Bool, warning string, task func(context.Context) error) {
	select {
	case <-sw.hurried:
	case <-time.After(upTo(sweepInterval)):
	case <-ctx.Done():
	}
	report := sw.warnOnce(ctx, warning)
	for ctx.Err() == nil {
		report(task(ctx))
		if ctx.Err() == nil {
			hasRun.Store(true)
		}
		retry.Sleep(ctx, upTo(interval))
	}
}

// addWatcher makes the sweeper delete records soon after they expire, until remove is called.
func (sw *sweeper) addWatcher() (remove func()) {
	sw.hurry()
	sw.watchers.Add(1)
	bell.Ring(sw.watched)
	return func() { sw.watchers.Add(-1) }
}

func (sw *sweeper) keepSweepingForWatchers(ctx context.Context) {
	report := sw.warnOnce(ctx, sweepFailed)
	for {
		select {
		case <-sw.watched:
		case <-ctx.Done():
			return
		}
		for sw.watchers.Load() > 0 && ctx.Err() == nil {
			report(hidden.Of(sw.st).Expiry().SweepRecent(ctx))
			retry.Sleep(ctx, upTo(watchedSweepInterval))
		}
	}
}

// warnOnce returns a function that takes the result of each run of a task, and logs the first of a series of failures.
func (sw *sweeper) warnOnce(ctx context.Context, message string) func(error) {
	hasWarned := false
	return func(err error) {
		// An outage is not logged, because the application learns of it from its own calls.
		isOutage := errors.Is(err, store.ErrUnavailable) || errors.Is(err, store.ErrClosed)
		if err == nil {
			hasWarned = false
		} else if !hasWarned && !isOutage && ctx.Err() == nil {
			hasWarned = true
			sw.log.Warn(message, "error", err)
		}
	}
}

// close interrupts a running sweep, and waits for the goroutines.
func (sw *sweeper) close() {
	sw.stop()
	sw.loops.Wait()
}

// finishFirstRuns sweeps and trims for up to maxShare, if close has interrupted the first sweep or trim. Otherwise nothing
// would ever be deleted if all processes are short-lived. It does nothing unless hurry has been called.
func (sw *sweeper) finishFirstRuns(ctx context.Context) {
	select {
	case <-sw.hurried:
	default:
		return
	}
	ctx, cancel := context.WithTimeout(ctx, maxShare)
	defer cancel()
	var runs sync.WaitGroup
	runUnlessDone := func(hasRun *atomic.Bool, warning string, task func(context.Context) error) {
		if wasDone := hasRun.Swap(true); wasDone {
			return
		}
		report := sw.warnOnce(ctx, warning)
		runs.Go(func() { report(task(ctx)) })
	}
	runUnlessDone(&sw.hasSwept, sweepFailed, hidden.Of(sw.st).Expiry().SweepWithoutRest)
	runUnlessDone(&sw.hasTrimmed, trimFailed, sw.trim)
	runs.Wait()
}
