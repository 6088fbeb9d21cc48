package actor

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"runtime/debug"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/batcher"
	"github.com/quorate/quorate/store"
)

// The application's function runs on its owner's goroutine, and may block, panic or end that goroutine.
//
// Close cannot interrupt a function. When its time is up, it takes the call away from the owner, and fails the updates of
// the group, of which none has been sent. The owner's goroutine ends as soon as the function does.

// call is the running function of an owner.
type call struct {
	of    atomic.Pointer[transaction] // nil between calls; whoever sets it to nil is responsible for the group
	began atomic.Int64                // in nanoseconds since 1970
}

// run calls the function of the update, and converts a panic into an error.
func (tx *Tx) run() (err error) {
	o := tx.owner
	defer func() {
		if v := recover(); v != nil {
			o.endCall()
			err = notApplied(tx.u.name, &PanicError{Value: v, Stack: debug.Stack()})
		}
		if tx.err != nil {
			err = tx.err
		}
		tx.owner = nil
	}()
	o.call.began.Store(time.Now().UnixNano())
	o.call.of.Store(tx.u)
	if o.updater.ctx.Err() == nil {
		err = tx.u.fn(tx)
	} else {
		err = notApplied(tx.u.name, batcher.ErrClosed) // Close may have looked for calls already.
	}
	o.endCall()
	return err
}

func (o *owner) endCall() {
	if isAbandoned := o.call.of.Swap(nil) == nil; isAbandoned {
		runtime.Goexit()
	}
}

// restartAfterGoexit restarts the owner if a function has ended its goroutine with runtime.Goexit. Only that update fails.
func (o *owner) restartAfterGoexit() {
	u := o.call.of.Swap(nil)
	if u == nil {
		return
	}
	u.finish(store.Committed{}, notApplied(u.name, &PanicError{}))
	o.retryGroup(nil)
	go o.run()
}

// abandonCalls stops waiting for the owners whose functions are running, and returns the updates of their groups. The
// updater's context must have ended.
func (up *updater) abandonCalls() (abandoned []*transaction) {
	up.mu.Lock()
	defer up.mu.Unlock()
	for o := range up.all {
		u := o.call.of.Swap(nil)
		if u == nil {
			continue
		}
		for _, r := range o.group.results {
			abandoned = append(abandoned, r.u)
		}
		abandoned = append(abandoned, u)
		up.owners.Done() // The owner will not call Done itself, because endCall ends its goroutine.
	}
	return abandoned
}

var (
	errBehindFunction = errors.New("it waited for a function that holds the record; inside Transact, reach records through In(tx)")
	errBlockedTooLong = fmt.Errorf("%w: %w", errBehindFunction, context.DeadlineExceeded)
)

// isBehindFunction reports whether u has spent at least half of its wait behind another update's running function.
func (u *transaction) isBehindFunction() bool {
	u.updater.mu.Lock()
	defer u.updater.mu.Unlock()
	halfway := u.admitted.Add(time.Since(u.admitted) / 2).UnixNano()
	for _, o := range reachable(u.owner, func(o *owner) map[*owner]struct{} { return o.waitsFor }) {
		if running := o.call.of.Load(); running != nil && running != u && o.call.began.Load() <= halfway {
			return true
		}
	}
	return false
}
