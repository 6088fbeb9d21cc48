package actor

import (
	"sync"
	"time"
)

// Stores take turns on a busy execution.
//
// A commit succeeds only if nobody else has committed since its state was read. A store that commits one group of
// updates after another therefore locks out its rivals, which need the time for a load and a commit. It cannot tell
// that they are trying, because a failed commit leaves nothing in the database.
//
// So time is divided into periods, and a store that keeps an execution busy pauses once in each, after its first
// successful commit. A rival gets through during that pause, commits the updates that have been waiting, and then
// pauses by the same rule, which lets the next rival through.
//
// The periods follow the wall clock, so that the pauses of all stores overlap. Otherwise two stores near the database
// would fill each other's pauses, and a distant one would never get a turn. Only that depends on the clocks agreeing.
const (
	// turnPeriod is about how long a rival waits for its turn.
	turnPeriod = 2 * time.Second

	// pausePercent is the share of the time for which a store pauses if it knows of no rival. That is 280 ms per period,
	// which suffices for a rival 100 ms from the database.
	pausePercent = 14

	// rivalMemory is how long after a conflict a store assumes that it has rivals. A rival may miss a pause or two.
	rivalMemory = 3 * turnPeriod

	// A streak ends when the store leaves the execution alone for streakGap, since rivals can use such gaps.
	// No rival is far from an embedded database, so much shorter gaps suffice there.
	streakGap         = 80 * time.Millisecond
	embeddedStreakGap = 5 * time.Millisecond

	// An execution is busy once a streak has reached both bounds, so neither a burst nor one slow commit causes a pause.
	busyAfter   = 1250 * time.Millisecond
	busyCommits = 5
)

// streak is a series of commits, successful or not, that one store has sent for an execution in quick succession.
type streak struct {
	began        time.Time
	commits      int
	lastConflict time.Time
	gotThrough   time.Time // the first successful commit after a conflict
	lastTurn     time.Time // No further pause is due in the period that contains this time.
	idleSince    time.Time
}

// lost records a commit that met a conflict.
func (s *streak) lost(now time.Time) {
	s.commits++
	s.lastConflict = now
}

// won records a successful commit, and returns how long to pause after it. hasBacklog says that some of the updates
// that were waiting at the last conflict are still queued. They may use the rest of the period.
func (s *streak) won(now time.Time, hasBacklog bool) time.Duration {
	s.commits++
	if s.gotThrough.Before(s.lastConflict) {
		s.gotThrough = now
	}
	isCatchingUp := hasBacklog && inSamePeriod(s.gotThrough, now)
	if isCatchingUp || inSamePeriod(s.lastTurn, now) {
		return 0
	}
	s.lastTurn = now

	length := now.Sub(s.began)
	if length < busyAfter || s.commits < busyCommits {
		return 0
	}
	pause := min(length, turnPeriod) * pausePercent / 100
	if hasRivals := now.Sub(s.lastConflict) < rivalMemory; hasRivals {
		return 2 * pause // There may be several, and they can only get through one after another.
	}
	return pause
}

func inSamePeriod(a, b time.Time) bool {
	return a.Truncate(turnPeriod).Equal(b.Truncate(turnPeriod))
}

// streaks remembers each execution's streak between commits. An owner cannot do that, because it ends whenever its
// queue is empty for a moment. The zero value is ready to use.
type streaks struct {
	isEmbedded bool

	mu sync.Mutex
	// Streaks that have ended are forgotten a whole map at a time.
	newer, older map[string]streak
	rotated      time.Time
}

// resume returns the execution's streak, or a new one if that has ended.
func (all *streaks) resume(id string, now time.Time) streak {
	all.mu.Lock()
	defer all.mu.Unlock()
	s, found := all.newer[id]
	if !found {
		s, found = all.older[id]
	}
	gap := streakGap
	if all.isEmbedded {
		gap = embeddedStreakGap
	}
	if !found || now.Sub(s.idleSince) >= gap {
		return streak{began: now}
	}
	return s
}

// suspend keeps a streak for at least streakGap.
func (all *streaks) suspend(id string, s streak, now time.Time) {
	all.mu.Lock()
	defer all.mu.Unlock()
	if now.Sub(all.rotated) >= streakGap {
		all.older = all.newer
		all.newer = make(map[string]streak)
		all.rotated = now
	}
	s.idleSince = now
	all.newer[id] = s
}

// giveWay pauses after a successful commit if it is the rivals' turn. A store that is closing does not pause.
func (o *owner) giveWay() {
	newest := o.group.turns[len(o.group.turns)-1].u
	hasBacklog := newest.number < o.backlog
	pause := o.streak.won(time.Now(), hasBacklog)
	if pause == 0 {
		return
	}
	pause = min(pause, o.all.db.limit/2)
	o.all.mu.Lock()
	o.pauseEnds = time.Now().Add(pause)
	o.pauseTimer = time.NewTimer(pause)
	for _, u := range o.queue {
		o.shortenPauseFor(u)
	}
	o.all.mu.Unlock()
	select {
	case <-o.pauseTimer.C:
	case <-o.all.c.closing:
	}
}

// shortenPauseFor keeps a pause from taking more than half of the time that u's caller has left. It is called with the
// lock of updates held.
func (o *owner) shortenPauseFor(u *update) {
	deadline := u.lifetime.Caller().Deadline
	if deadline.IsZero() {
		return
	}
	now := time.Now()
	allowed := deadline.Sub(now) / 2
	if end := now.Add(allowed); allowed > 0 && end.Before(o.pauseEnds) {
		o.pauseEnds = end
		o.pauseTimer.Reset(allowed)
	}
}
