package coordination

import "context"

// beginFunc starts the work in a slot without blocking. The work calls done once, when the slot may be released.
type beginFunc = func(ctx context.Context, slot *Slot, done func())

// tenure is a slot between its acquisition and its release. It needs no goroutine.
type tenure struct {
	slot *Slot
	ctx  context.Context // for the slot's work
	done func()          // releases the slot in the background
}

// takeAlone acquires a slot and starts its work.
func (s *Slots) takeAlone(ctx context.Context, slot *Slot) {
	held, err := slot.lock.TryAcquire(ctx)
	if err != nil {
		s.forget(slot) // Another process was faster, or the next round will report the error.
		return
	}
	slot.held = held
	s.checkAndBegin(s.adopt(ctx, slot))
}

// adopt puts a slot that was just acquired under its anchor. The tenure's context has already ended if the slot is no
// longer wanted.
func (s *Slots) adopt(ctx context.Context, slot *Slot) tenure {
	held := slot.held
	slot.Token = held.Token()
	working, end := context.WithCancelCause(ctx)
	unwatchLease := context.AfterFunc(held.Context(), func() { end(ErrLost); s.logLoss() })
	unwatchAnchor := context.AfterFunc(slot.anchor.Context(), func() { held.end(ErrLost) })
	s.tasks.Add(1)
	done := func() {
		defer s.tasks.Done()
		unwatchAnchor()
		unwatchLease()
		end(nil)
		s.release(slot)
	}
	if !slot.anchor.Valid() {
		end(ErrLost)
		return tenure{slot, working, done}
	}
	slot.anchor.add(&tie{hold: &held.hold, slots: s})
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.heldParts[slot.part] == nil {
		end(errHandover)
	} else {
		s.heldParts[slot.part] = end
	}
	return tenure{slot, working, done}
}

// checkAndBegin starts the work in a slot once it is certain that no other lock covers the same keys. It blocks.
func (s *Slots) checkAndBegin(t tenure) {
	isExclusive := true
	switch {
	case t.ctx.Err() != nil:
	case t.slot.part == bundle:
		isExclusive = s.isOnlyMember(t.ctx)
	case s.opts.Split:
		abandoned, err := s.awaitOverlapping(t.ctx, t.slot.part)
		isExclusive = err == nil
		t.slot.Abandoned = t.slot.Abandoned || abandoned
	}
	if !isExclusive {
		t.done()
		return
	}
	s.beginIfWanted(t)
}

// beginIfWanted starts the work in a slot, or releases the slot if its context has ended. It does not block.
func (s *Slots) beginIfWanted(t tenure) {
	if t.ctx.Err() != nil {
		t.done()
		return
	}
	s.begin(t.ctx, t.slot, t.done)
}

// forget removes slots from heldParts, so that a later round can acquire them again.
func (s *Slots) forget(slots ...*Slot) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, slot := range slots {
		delete(s.heldParts, slot.part)
	}
}
