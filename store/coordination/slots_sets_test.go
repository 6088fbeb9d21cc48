package coordination

import (
	"context"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// sent counts the statements of writes that begin with prefix.
func (e *tap) sent(prefix string) (n int) {
	e.mu.Lock()
	defer e.mu.Unlock()
	for _, stmt := range slices.Concat(e.execs...) {
		if strings.HasPrefix(stmt.SQL, prefix) {
			n++
		}
	}
	return n
}

// atFirstSet applies the first acquisition of a set after calling before, and answers it with the error from that call.
func (e *tap) atFirstSet(before func(engine.Statement) error) {
	e.spoil(func(n int) (error, bool) {
		e.mu.Lock()
		first := e.execs[n][0]
		e.mu.Unlock()
		if strings.HasPrefix(first.SQL, insertSetFrom) && e.sent(insertSetFrom) == 1 {
			return before(first), true
		}
		return nil, true
	})
}

func (f *fixture) areTaken(want int64) {
	f.Helper()
	if got := f.number("SELECT count(*) FROM quorate_locks WHERE token<>''"); got != want {
		f.Errorf("%d rows have a holder, want %d", got, want)
	}
}

func TestSlotsMoveInOneStatement(t *testing.T) {
	inBubble(t, func(f *fixture) {
		o := newOwners(f.T)
		stop := f.take(o, "a", f.p, 100)
		after(time.Second)
		o.has(100)
		f.is(stop(), context.Canceled)
		f.areTaken(0)
		if takes, updates := f.tap.sent(insertSetFrom), f.tap.sent("UPDATE quorate_locks"); takes != 1 || updates != 1 {
			f.Errorf("%d acquisitions and %d releases, want one of each", takes, updates)
		}
	})
}

func TestSetLeavesOutASlotThatAnotherHasJustTaken(t *testing.T) {
	inBubble(t, func(f *fixture) {
		f.tap.atFirstSet(func(engine.Statement) error {
			_, err := f.tap.Engine.Exec(f.ctx, []engine.Statement{f.p.lockAcquire("~orders/2", "theirs", time.Hour, noRevision)})
			return err
		})
		o := newOwners(f.T)
		stop := f.take(o, "a", f.p, 4)
		after(time.Second)
		o.has(3)
		f.is(stop(), context.Canceled)
		if token, fence, _, _ := f.row("~orders/2"); token != "theirs" || fence > firstSecond {
			f.Errorf("the other's row has the token %q and the fence %d", token, fence)
		}
	})
}

func TestRepeatedAcquisitionOfASetChangesNothing(t *testing.T) {
	inBubble(t, func(f *fixture) {
		lost := make(chan engine.Statement, 1)
		f.tap.atFirstSet(func(stmt engine.Statement) error { lost <- stmt; return errLost })
		o := newOwners(f.T)
		stop := f.take(o, "a", f.p, 4)
		late := []engine.Statement{<-lost}
		after(6 * time.Second)
		o.has(4)
		_, err := f.tap.Exec(f.ctx, late)
		f.ok(err)
		f.areTied(4)
		f.is(stop(), context.Canceled)
		_, err = f.tap.Exec(f.ctx, late)
		f.ok(err)
		f.areTaken(0)
		if version := f.number("SELECT max(version) FROM quorate_locks WHERE fence>0"); version != 3 {
			f.Errorf("a slot was written %d times, want to be taken, tied and released", version)
		}
	})
}

func TestSetThatCannotBeConfirmedIsReleased(t *testing.T) {
	inBubble(t, func(f *fixture) {
		f.tap.atFirstSet(func(engine.Statement) error { f.tap.blind(errDown); return nil })
		o := newOwners(f.T)
		stop := f.take(o, "a", f.p, 4)
		after(time.Second)
		o.has()
		f.areTaken(0)
		f.tap.blind(nil)
		after(2 * time.Second)
		o.has(4)
		f.is(stop(), context.Canceled)
	})
}

func TestReleaseWaitsOnlyBrieflyForBusySlots(t *testing.T) {
	bubble(t, func(f *fixture) {
		finishing := []time.Duration{0, releaseWait / 4, releaseWait / 2, time.Second}
		s, err := f.p.Slots("orders", len(finishing), SlotsOptions{})
		f.ok(err)
		ctx, cancel := context.WithCancel(f.ctx)
		ended := make(chan error)
		go func() {
			ended <- s.Run(ctx, func(ctx context.Context, slot *Slot) {
				<-ctx.Done()
				after(finishing[slot.Number])
			})
		}()
		after(time.Second)
		cancel()
		after(200 * time.Millisecond)
		f.areTaken(1)
		f.is(<-ended, context.Canceled)
		if n := f.tap.sent(vacateRows); n != 2 {
			f.Errorf("%d releases, want one for the busy slot and one for the others", n)
		}
	})
}

func TestSetThatCannotBeConfirmedStaysAbandoned(t *testing.T) {
	inBubble(t, func(f *fixture) {
		_, err := f.tap.Engine.Exec(f.ctx, []engine.Statement{f.p.lockAcquire("~orders/1", "dead", time.Second, noRevision)})
		f.ok(err)
		after(2 * time.Second)
		f.tap.atFirstSet(func(engine.Statement) error { f.tap.blind(errDown); return nil })
		taken, stop := f.runTwoSlots()
		after(time.Second)
		f.tap.blind(nil)
		for range 2 {
			if slot := <-taken; slot.Abandoned != (slot.Number == 1) {
				f.Errorf("slot %d: Abandoned is %t", slot.Number, slot.Abandoned)
			}
		}
		stop()
	})
}

// runTwoSlots passes on each slot that it gets. The work in slot 1 takes a second to stop.
func (f *fixture) runTwoSlots() (_ <-chan *Slot, stop func()) {
	s, err := f.p.Slots("orders", 2, SlotsOptions{})
	f.ok(err)
	ctx, cancel := context.WithCancel(f.ctx)
	taken, ended := make(chan *Slot, 2), make(chan error)
	go func() {
		ended <- s.Run(ctx, func(ctx context.Context, slot *Slot) {
			taken <- slot
			<-ctx.Done()
			time.Sleep(time.Duration(slot.Number) * time.Second)
		})
	}()
	return taken, func() {
		cancel()
		<-ended
	}
}

func TestCloseWaitsForTheReleaseOfASet(t *testing.T) {
	bubble(t, func(f *fixture) {
		_, stop := f.runTwoSlots()
		after(time.Second)
		f.areTaken(2)
		var stopping sync.WaitGroup
		stopping.Go(stop)
		after(releaseWait / 2)
		f.ok(f.p.Close(f.ctx))
		f.areTaken(1)
		stopping.Wait()
	})
}
