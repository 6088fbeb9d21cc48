package actor

import (
	"sync"
	"time"
)

// Stores take turns on a busy execution.
//
// A commit succeeds only if nobody else has committed since its state was read. A store that commits one group of
// updates after another therefore locks out its rivals, which need the time for a load and a commit. A rival that
// keeps losing asks for a turn (see package rivals), and a store that keeps an execution busy polls for such requests.
//
// Time is divided into periods. While a request lasts, the store pauses once in each period, after a successful commit.
// A rival gets through during that pause, commits the updates that have been waiting, and then pauses by the same
// rule, which lets the next rival through.
//
// The periods follow the wall clock, so that the pauses of all stores overlap. Otherwise two stores near the database
// would fill each other's pauses, and a distant one would never get a turn. Only that depends on the clocks agreeing.
const (
	// turnPeriod is about how long a rival waits for its turn.
	turnPeriod = 2 * time.Second

	// turnPause suffices for a rival 100 ms from the database to finish a failing attempt, load again and commit.
	// On PostgreSQL that can take six round trips.
	turnPause = 700 * time.Millisecond

	// A streak ends when the store leaves the execution alone for streakGap, since a nearby rival can use such gaps.
	// A slow or distant rival cannot, and may wait long beside 4 to 12 updates per second. A longer gap would help it,
	// but would make those occasional updates pause for every slow or stale edit.
	streakGap = 80 * time.Millisecond

	// An execution is busy once a streak has reached both bounds, so neither a burst nor one slow commit causes a poll.
	busyAfter   = 500 * time.Millisecond
	busyCommits = 5
)

// streak is a series of commits, successful or not, that one store has sent for an execution in quick succession.
type streak struct {
	began        time.Time
	commits      int
	lastConflict time.Time
	recoveredAt  time.Time // the first successful commit after a conflict
	lastPause    time.Time // No further pause is due in the period that contains this time.
	runningSince time.Time // the start of the streak, or the end of its last pause
	idleSince    time.Time
}

// lost records a commit that met a conflict.
func (s *streak) lost(now time.Time) {
	s.commits++
	s.lastConflict = now
}

// won records a successful commit.
func (s *streak) won(now time.Time) {
	s.commits++
	if s.recoveredAt.Before(s.lastConflict) {
		s.recoveredAt = now
	}
}

func (s *streak) isBusy(now time.Time) bool {
	return s.commits >= busyCommits && now.Sub(s.began) >= busyAfter
}

// mayPause reports whether a rival's request would be granted now. hasBacklog says that some of the updates that were
// waiting at the last conflict are still queued. They may use the rest of the period.
func (s *streak) mayPause(now time.Time, hasBacklog bool) bool {
	isCatchingUp := hasBacklog && inSamePeriod(s.recoveredAt, now)
	return !isCatchingUp && !inSamePeriod(s.lastPause, now)
}

func inSamePeriod(a, b time.Time) bool {
	return a.Truncate(turnPeriod).Equal(b.Truncate(turnPeriod))
}

// streaks remembers each execution's streak between commits. An owner cannot do that, because it ends whenever its
// queue is empty for a moment. The zero value is ready to use.
type streaks struct {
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
	if !found || now.Sub(s.idleSince) >= streakGap {
		return streak{began: now, runningSince: now}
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

// turns is what an owner needs to take turns with other stores.
type turns struct {
	streaks    []streakOf
	backlogEnd int // the number of the last update admitted before the latest conflict

	// guarded by updater.mu
	pauseEnds  time.Time // when the latest pause for rivals ends
	pauseTimer *time.Timer
}

// lost records a commit that met a conflict.
func (t *turns) lost(lastAdmitted int) {
	now := time.Now()
	for i := range t.streaks {
		t.streaks[i].lost(now)
	}
	t.backlogEnd = lastAdmitted
}

// resumeStreaks looks up the streak of each execution that the next group may need.
func (o *owner) resumeStreaks(ids []string) {
	now := time.Now()
	o.updater.turnRequests.resumeActivity(now)
	o.turns.streaks = o.turns.streaks[:0]
	for _, id := range ids {
		o.turns.streaks = append(o.turns.streaks, streakOf{id, o.updater.streaks.resume(id, now)})
	}
}

// streakOf is the streak of one execution.
type streakOf struct {
	id string
	streak
}

// suspendStreaks follows a commit. If an execution or the whole store is busy, it looks for rivals.
func (o *owner) suspendStreaks() {
	now := time.Now()
	isBusy := o.updater.turnRequests.noteCommit(now)
	for i := range o.turns.streaks {
		s := &o.turns.streaks[i]
		o.updater.streaks.suspend(s.id, s.streak, now)
		isBusy = isBusy || s.isBusy(now)
	}
	if isBusy {
		o.updater.pollRivals(now)
	}
}

// pauseForRivals pauses after a successful commit if it is the rivals' turn. A store that is closing does not pause.
func (o *owner) pauseForRivals() {
	hasBacklog := o.group.newest().number < o.turns.backlogEnd
	now := time.Now()
	isRivalsTurn := false
	for i := range o.turns.streaks {
		s := &o.turns.streaks[i]
		s.won(now)
		// A request that was read before the last pause has probably been served by that pause.
		isRequested := o.updater.turnRequests.has(s.id, s.runningSince)
		isRivalsTurn = isRivalsTurn || isRequested && s.mayPause(now, hasBacklog)
	}
	if isRivalsTurn {
		o.pause(turnPause)
	}
}

// pause blocks the owner for length, so that rivals can commit to its executions. It takes at most half of the store's time
// limit, and half of the time until a queued update's deadline. It ends early if the store closes.
func (o *owner) pause(length time.Duration) {
	now := time.Now()
	pause := min(length, o.updater.db.limit/2)
	o.updater.mu.Lock()
	o.turns.pauseEnds = now.Add(pause)
	o.turns.pauseTimer = time.NewTimer(pause)
	for _, u := range o.queue {
		o.shortenPauseFor(u)
	}
	for later := range o.successors {
		for _, u := range later.queue {
			o.shortenPauseFor(u)
		}
	}
	o.updater.mu.Unlock()
	select {
	case <-o.turns.pauseTimer.C:
	case <-o.updater.core.closing:
	}
	// A shortened pause may not have sufficed, so another one follows if the rival still asks.
	wasComplete := time.Since(now) >= length
	for i := range o.turns.streaks {
		o.turns.streaks[i].runningSince = time.Now()
		if wasComplete {
			o.turns.streaks[i].lastPause = now
		}
	}
}

// shortenPauseFor keeps a pause from taking more than half of the time that u's caller has left. It is called with
// updater.mu held.
func (o *owner) shortenPauseFor(u *transaction) {
	deadline := u.lifetime.Caller().Deadline
	if deadline.IsZero() {
		return
	}
	now := time.Now()
	allowed := deadline.Sub(now) / 2
	if end := now.Add(allowed); allowed > 0 && end.Before(o.turns.pauseEnds) {
		o.turns.pauseEnds = end
		o.turns.pauseTimer.Reset(allowed)
	}
}
