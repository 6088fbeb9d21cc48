package coordination

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// Slots of one name that move together are taken or released by one statement. Each still has its own row, token, fence
// and hold, so other processes see no difference.
//
// On PostgreSQL, such a statement is held up if another transaction has locked one of its rows. That includes a
// deadlock, which is possible if the names of two operations in one request interleave. Nothing is applied then, and
// each slot continues as a single lock, so that only the locked one waits.

// takeSetSQL acquires the listed locks that are vacant or expired. ?1 and ?2 are the results of packTokens, ?3 is the
// lease, ?4 the new deadline, ?5 the expiry cutoff and ?6 the minimum fence. Unlike lockAcquireSQL, it never changes a
// live row, even when it is resent.
var takeSetSQL = [...]string{
	engine.SQLite:     insertSetFrom + `json_each(?1) AS w WHERE true` + takeIfExpired,
	engine.PostgreSQL: insertSetFrom + `json_each_text(CAST(?1 AS json)) AS w` + takeIfExpired,
}

const (
	insertSetFrom = `INSERT INTO quorate_locks(name,token,released,fence,version,lease_us,deadline_us)
SELECT w.key,w.value||?2,'',CAST(?6 AS BIGINT),1,CAST(?3 AS BIGINT),CAST(?4 AS BIGINT) FROM `
	takeIfExpired = `
ON CONFLICT(name) DO UPDATE SET token=excluded.token,fence=` + nextFence + `,version=quorate_locks.version+1,
lease_us=excluded.lease_us,deadline_us=excluded.deadline_us
WHERE quorate_locks.deadline_us<=?5 AND quorate_locks.released<>excluded.token`

	vacateRows = `UPDATE quorate_locks SET token='',released=token,version=version+1,deadline_us=0`
	// abandonRows leaves the token in the expired row, so that the next holder sees that the slot was abandoned.
	abandonRows = `UPDATE quorate_locks SET released=token,version=version+1,deadline_us=0`
)

// takeSet acquires slots of one anchor that were seen to be vacant or expired, and starts their work.
func (s *Slots) takeSet(ctx context.Context, slots []*Slot) {
	if s.p.usable() != nil {
		s.forget(slots...)
		return
	}
	for _, slot := range slots {
		slot.held = slot.lock.newHeld()
	}
	ids, suffix := packTokens(holdsOf(slots))
	sent := time.Now() // The leases count from the first attempt, because a repetition does not renew them.
	// The key keeps the release below from overtaking the acquisition.
	key := s.name
	err := s.writeSet(ctx, key, statement(takeSetSQL[s.p.traits.Dialect],
		ids, suffix, engine.Int(micros(s.lock.Lease)), s.p.now(s.lock.Lease), s.p.expiryCutoff(), s.p.now(0)))
	if engine.HeldUp(err) {
		s.takeEach(ctx, slots)
		return
	}
	if err != nil && engine.OutcomeOf(err) == engine.NotApplied {
		s.forget(slots...)
		return
	}
	var res []engine.Result
	if err == nil {
		res, err = s.p.reads.do(ctx, "", "", s.partsQuery(s.lockRange()))
	}
	if err != nil {
		s.undoSet(context.WithoutCancel(ctx), key, slots)
		return
	}
	s.beginGranted(ctx, slots, s.partRows(res), sent)
}

// undoSet frees slots whose acquisition could not be confirmed. Nobody has worked in them, so those that were abandoned
// must still look abandoned to their next holder.
func (s *Slots) undoSet(ctx context.Context, key string, slots []*Slot) {
	clean := slices.DeleteFunc(slices.Clone(slots), func(slot *Slot) bool { return slot.Abandoned })
	abandoned := slices.DeleteFunc(slices.Clone(slots), func(slot *Slot) bool { return !slot.Abandoned })
	s.logReleaseError(s.vacateSet(ctx, key, vacateRows, clean))
	s.logReleaseError(s.vacateSet(ctx, key, abandonRows, abandoned))
	s.forget(slots...)
}

// takeEach acquires each slot by a statement of its own, in the background.
func (s *Slots) takeEach(ctx context.Context, slots []*Slot) {
	for _, slot := range slots {
		s.tasks.Go(func() { s.takeAlone(ctx, slot) })
	}
}

// beginGranted starts the work in those slots whose tokens are in the rows. The rows were read after the acquisition, so
// they also show whether anybody may hold an overlapping part: see awaitOverlapping.
func (s *Slots) beginGranted(ctx context.Context, slots []*Slot, rows map[part]lockRow, sent time.Time) {
	mayOverlap := isAnyFractionTaken(rows)
	for _, slot := range slots {
		held, row := slot.held, rows[slot.part]
		if row.token != held.token || !row.live {
			s.forget(slot)
			continue
		}
		held.fence, held.sent = row.fence, sent
		if isInTime, _ := held.start(sent); !isInTime {
			held.abandon(unused)
			s.forget(slot)
			continue
		}
		s.p.keepAlive(&held.hold, sent)
		t := s.adopt(ctx, slot)
		if mayOverlap {
			s.tasks.Go(func() { s.checkAndBegin(t) })
		} else {
			s.beginIfWanted(t)
		}
	}
}

// releaseWait is how long a release waits for the releases of other slots, so that one statement frees them all.
const releaseWait = 10 * time.Millisecond

// release ends a slot's lease for its holder, and frees its row in the background.
func (s *Slots) release(slot *Slot) {
	if isOver := slot.held.beginRelease() != nil; isOver {
		s.forget(slot)
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.releasing[slot.anchor] = append(s.releasing[slot.anchor], slot)
	if len(s.releasing[slot.anchor]) > 1 {
		return
	}
	// Both Run and the provider's Close wait for a release that has begun.
	s.tasks.Add(1)
	isOpen := s.p.spawn(func(sending context.Context) {
		defer s.tasks.Done()
		s.releaseSet(sending, s.collectReleases(slot.anchor))
	})
	if !isOpen {
		go func() {
			defer s.tasks.Done()
			s.finishRelease(unsent(ErrClosed), s.collectReleases(slot.anchor)...)
		}()
	}
}

// collectReleases waits for releaseWait, and then removes and returns the anchor's slots that await their release.
func (s *Slots) collectReleases(a *anchor) []*Slot {
	time.Sleep(releaseWait)
	s.mu.Lock()
	defer s.mu.Unlock()
	slots := s.releasing[a]
	delete(s.releasing, a)
	return slots
}

// releaseSet frees the rows of slots of one anchor.
func (s *Slots) releaseSet(ctx context.Context, slots []*Slot) {
	err := s.vacateSet(ctx, "", vacateRows, slots)
	if !engine.HeldUp(err) {
		s.finishRelease(err, slots...)
		return
	}
	var singles sync.WaitGroup
	for _, slot := range slots {
		singles.Go(func() { s.finishRelease(slot.held.vacate(ctx), slot) })
	}
	singles.Wait()
}

// finishRelease ends the holds even if their release has failed. The anchor's next renewal then frees the tied rows as
// strays, and the other rows expire.
func (s *Slots) finishRelease(err error, slots ...*Slot) {
	s.logReleaseError(err)
	for _, slot := range slots {
		slot.held.end(ErrNotHeld)
	}
	s.forget(slots...)
}

// vacateSet applies update to the live rows that have the slots' tokens. It ignores the number of changed rows. Any
// other row has expired, has another holder or was freed by an earlier attempt, so it needs no further action.
func (s *Slots) vacateSet(ctx context.Context, key, update string, slots []*Slot) error {
	if len(slots) == 0 {
		return nil
	}
	ids, suffix := packTokens(holdsOf(slots))
	return s.writeSet(ctx, key, statement(update+fromPacked[s.p.traits.Dialect]+` AND deadline_us>?3`, ids, suffix, s.p.expiryCutoff()))
}

// writeSet sends a statement for a set, and repeats it while its outcome is unknown.
func (s *Slots) writeSet(ctx context.Context, key string, stmt engine.Statement) error {
	return resendUntilDefinite(ctx, s.p.limit, func(ctx context.Context) error {
		set := &operation{order: "lock " + s.name + "/", payload: payload{stmts: []engine.Statement{stmt}}, isSet: true}
		return s.p.writes.doOperation(ctx, key, set).err
	})
}

func holdsOf(slots []*Slot) []*hold {
	holds := make([]*hold, len(slots))
	for i, slot := range slots {
		holds[i] = &slot.held.hold
	}
	return holds
}
