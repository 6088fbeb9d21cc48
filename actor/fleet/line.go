package fleet

import (
	"context"
	"errors"
	"runtime/pprof"
	"slices"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/store"
)

// line is the events that wait for one execution. Its fields are guarded by the runner's lock,
// but state belongs to the goroutine that works.
type line struct {
	r       *runner
	q       *queue
	part    *part
	id      string
	status  status
	placed  bool        // it has a place among the handlers
	until   time.Time   // it does not work before, except for what goes before all others
	paused  bool        // that waits until then as well: the database does not answer, or others have the turn
	timer   *time.Timer // starts it then
	resting bool        // the timer is set
	lent    bool        // a guest may be at work on the execution
	queue   []item      // what is due, in order
	begun   int         // how many of these a handler is at work on
	later   []item      // what is not, earliest first
	top     int64       // the highest number that it has had, but for delayed events
	found   int         // where in the queue an event was that was read again

	state *store.Execution     // the last one stored, if it is known
	own   string               // see step
	most  int                  // events that its next commit may handle, if it is not 0
	turn  *turn                // nil if it was never needed
	call  atomic.Pointer[call] // the handler that runs, or nil
}

type status uint8

const (
	waiting status = iota // for events, or until a time
	ready                 // to work
	working
)

// item is an event in a line. If there is no room for it in memory, it is only a number.
type item struct {
	seq   int64
	rank  int64
	entry *store.InboxEntry
	// until is when it may be tried, in microseconds, if it is only a number; or 0. For others, 1 means
	// that they have to be read first: see doubtTimers.
	until int64
}

// retryAt returns before when an event may not be tried, if it has to wait.
func (i *item) retryAt() time.Time {
	switch {
	case i.entry != nil:
		return i.entry.RetryAt
	case i.until != 0:
		return time.UnixMicro(i.until)
	}
	return time.Time{}
}

// isUnknown reports whether an event has to be read before it is handled.
func (i *item) isUnknown() bool { return i.entry == nil || i.until != 0 || isTried(i.entry) }

// What the rank of an item is, with which it finds its place also when only its number is known:
// one of these, or else since when the event could be handled, in microseconds, with a last bit
// that is 1 for those that were delayed.
const (
	urgentRank = -2 // it goes before all others
	triedRank  = -1 // it waits for another attempt
)

func rankOf(e *store.InboxEntry) int64 {
	switch {
	case e.At.Equal(atOnce):
		return urgentRank
	case isTried(e):
		return triedRank
	case e.At.IsZero():
		return dueSince(e).UnixMicro() << 1
	}
	return dueSince(e).UnixMicro()<<1 | 1
}

// size is about how much memory an item takes beside its number.
func (i *item) size() int {
	if i.entry == nil {
		return 0
	}
	return 1000 + len(i.entry.Event.Data.Raw()) + len(i.entry.Error)
}

const (
	// maxBytes bounds the events in memory. Of those beyond that only the numbers are kept.
	maxBytes = 64 << 20
	// maxLines is how many executions of a definition may have events in memory, and maxResting the
	// same with those that wait for another attempt or while they are suspended, which must not be in
	// the way of others. Those beyond that stay in the database until there is room.
	maxLines   = 100_000
	maxResting = 1_000_000
	// maxAhead is how many of them may be ready to work while a backlog is read.
	maxAhead = 5_000
)

// accept puts an event into the line of its execution, unless it is there or was there. It is
// called with the lock held.
func (r *runner) accept(e *store.InboxEntry) {
	p := r.parts[store.Slot(e.DefinitionID, e.ExecutionID)]
	if q := r.queues[e.DefinitionID]; p == nil && e.Passed && q != nil && q.handler(e.Event.Kind) != nil {
		p = r.parts[slotOf(e.DefinitionID, guestSlot)]
	}
	// What is delayed may not run before older events of its execution, which may be unread yet.
	if p == nil || p.leaving || !p.read && !e.At.Equal(atOnce) && !e.Passed {
		return
	}
	r.put(p, e)
}

func (r *runner) put(p *part, e *store.InboxEntry) {
	l := p.lines[e.ExecutionID]
	if r.inbox.isGone(e) {
		return
	}
	if l == nil {
		q := r.queues[e.DefinitionID]
		if q == nil {
			return // another definition's name has the same hash
		}
		l = &line{r: r, q: q, part: p, id: e.ExecutionID}
		p.lines[l.id] = l
		if q.lines++; !q.hasRoom() && p.read {
			r.inbox.full = append(r.inbox.full, q)
		}
	} else if (e.Seq <= l.top || !e.At.IsZero() || e.Passed) && l.has(e.Seq) {
		if e.Passed {
			l.renew(e)
		}
		return
	}
	if e.At.IsZero() {
		l.top = max(l.top, e.Seq)
	}
	l.lent = l.lent || e.Passed
	i := item{seq: e.Seq, rank: rankOf(e), entry: e}
	l.spare(&i)
	r.bytes += i.size()
	switch now := time.Now(); {
	case e.At.Equal(atOnce):
		if e.Event.Kind == wakeKind {
			l.wake(e)
		}
		l.queue = slices.Insert(l.queue, l.urgent(), i)
		if l.begun > 0 {
			l.begun++
		}
	case e.At.After(now):
		at, _ := slices.BinarySearchFunc(l.later, e.At, func(i item, t time.Time) int {
			if i.entry.At.After(t) {
				return 1
			}
			return -1 // behind those of the same time
		})
		l.later = slices.Insert(l.later, at, i)
	default:
		l.enqueue(i)
	}
	l.schedule()
}

// spare keeps only the number of an event for which there is no room.
func (l *line) spare(i *item) {
	if e := i.entry; l.r.bytes > maxBytes && e.At.IsZero() {
		i.entry = nil
		if isTried(e) {
			i.until = max(1, e.RetryAt.UnixMicro())
		}
	}
}

// enqueue puts an event that is due where it belongs, behind those that are handled now.
func (l *line) enqueue(i item) {
	at := len(l.queue)
	for at > l.begun && i.isBefore(&l.queue[at-1]) {
		at--
	}
	l.queue = slices.Insert(l.queue, at, i)
}

// isBefore reports whether an event goes before one that is in line: as they were accepted, and what
// was delayed by the moment at which it was due. Nothing comes between two attempts.
func (i *item) isBefore(other *item) bool {
	switch {
	case other.rank == urgentRank:
		return false
	case i.rank == triedRank || other.rank == triedRank:
		return i.rank == triedRank && (other.rank != triedRank || i.seq < other.seq)
	case i.rank&1 == 0 && other.rank&1 == 0:
		return i.seq < other.seq
	}
	return i.rank>>1 < other.rank>>1
}

// isTried reports whether an event waits for another attempt, or for somebody who knows its kind.
func isTried(e *store.InboxEntry) bool { return e.Attempts > 0 || e.Passed || !e.RetryAt.IsZero() }

// dueSince returns since when an event could be handled.
func dueSince(e *store.InboxEntry) time.Time {
	if e.At.After(e.Event.CreatedTime) {
		return e.At
	}
	return e.Event.CreatedTime
}

// isOwned reports whether the execution is certainly this process's at this moment. A process that
// stood still finds out before any context has ended.
func (l *line) isOwned() bool {
	p := l.part
	return (p.held == nil || p.held.Valid()) && (l.turn == nil || l.turn.held == nil || l.turn.held.Valid())
}

// life returns the context for handlers.
func (l *line) life() context.Context {
	if l.turn != nil && l.turn.held != nil {
		return l.turn.ctx
	}
	return l.part.ctx
}

// has reports whether an event is in the line. When a long one is read again, each event is behind
// the last one.
func (l *line) has(seq int64) bool {
	if l.found++; l.found < len(l.queue) && l.queue[l.found].seq == seq {
		return true
	}
	same := func(i item) bool { return i.seq == seq }
	l.found = slices.IndexFunc(l.queue, same)
	return l.found >= 0 || slices.ContainsFunc(l.later, same)
}

// renew replaces what is known of an event that another process may have put off, or may try now.
func (l *line) renew(e *store.InboxEntry) {
	l.lent = true
	if l.found < l.begun || l.queue[l.found].entry == nil && !l.isGuest() { // an owner tries that now: see wake
		return
	}
	i := &l.queue[l.found]
	l.r.bytes -= i.size()
	i.entry = e
	l.spare(i)
	l.r.bytes += i.size()
	l.schedule()
}

// urgent returns how many events go before all others. One that has failed waits like them.
func (l *line) urgent() int {
	n := 0
	for n < len(l.queue) && l.queue[n].entry != nil && l.queue[n].entry.At.Equal(atOnce) && l.queue[n].entry.RetryAt.IsZero() {
		n++
	}
	return n
}

// wake forgets everything about the execution but the numbers of its events, since somebody
// has changed it; or only events that are gone.
func (l *line) wake(e *store.InboxEntry) {
	l.until, l.paused = time.Time{}, false
	var gone discarded
	if err := e.Event.Data.Decode(&gone); err == nil && len(gone.Seqs) > 0 {
		slices.Sort(gone.Seqs)
		for _, seq := range gone.Seqs {
			l.r.inbox.gone(seq)
		}
		l.drop(func(i *item) bool { _, found := slices.BinarySearch(gone.Seqs, i.seq); return found })
		return
	}
	for i := l.urgent(); i < len(l.queue); i++ {
		l.r.bytes -= l.queue[i].size()
		l.queue[i].entry, l.queue[i].until = nil, 0
	}
}

// schedule lets the line work, or sets its timer. It is called with the lock held.
func (l *line) schedule() {
	if l.status != waiting || l.part.leaving {
		return
	}
	now := time.Now()
	for len(l.later) > 0 && !l.later[0].entry.At.After(now) {
		l.enqueue(l.later[0])
		l.later = l.later[1:]
	}
	var next time.Time
	if len(l.queue) > 0 {
		next = l.until
		if l.urgent() > 0 && !l.paused {
			next = now
		} else if at := l.queue[0].retryAt(); at.After(next) {
			next = at
		}
	} else if len(l.later) > 0 {
		next = l.later[0].entry.At
	} else {
		l.r.keep(l)
		return
	}
	l.r.idle.remove(l)
	l.rests(next.After(now))
	if wait := next.Sub(now); wait > 0 {
		if len(l.later) > 0 {
			wait = min(wait, l.later[0].entry.At.Sub(now))
		}
		if l.timer == nil {
			l.timer = time.AfterFunc(wait, l.resume)
		} else {
			l.timer.Reset(wait)
		}
		return
	}
	l.status = ready
	l.r.pool.push(l)
	l.r.dispatch()
}

// rests notes whether the line waits for a time.
func (l *line) rests(rests bool) {
	if rests != l.resting {
		l.resting = rests
		if rests {
			l.q.resting++
			l.r.inbox.relieve(l.q)
		} else {
			l.q.resting--
		}
	}
}

func (l *line) resume() {
	l.r.mu.Lock()
	defer l.r.mu.Unlock()
	if l.part.lines[l.id] == l {
		l.schedule()
	}
}

// maxFold is how many events of an execution one commit handles at most.
const maxFold = 100

// work handles what waits, or the first part of it.
func (l *line) work() {
	pprof.SetGoroutineLabels(l.q.labels)
	r := l.r
	var out outcome
	returned := false
	defer func() {
		if c := l.call.Swap(nil); !returned && c != nil {
			l.failed(&out, c.event, errExited)
		}
		l.endTurn()
		if l.isGuest() && len(out.done) > 0 { // the owner waits for that; if it is lost, it looks after a while
			r.sendUrgent(r.ctx, l.q.name, l.id, wakeKind, discarded{out.done})
		}
		l.rest(out)
	}()
	r.mu.Lock()
	n := min(len(l.queue), maxFold)
	urgent := l.urgent()
	if urgent > 0 {
		n = urgent // they may change what becomes of the others
	}
	if urgent > 0 || l.isGuest() {
		l.state = nil // somebody may have changed it
	}
	if l.most > 0 {
		n = min(n, l.most)
	}
	if l.isForOthers(l.queue[0].entry) {
		n = 1 // if it is gone, the next one needs the turn
	}
	if l.lent {
		l.doubtTimers()
	}
	batch := slices.Clone(l.queue[:n])
	l.begun = n
	lent, read := l.lent, l.part.read
	r.mu.Unlock()
	if l.share(batch, lent, read, &out) {
		out = l.handle(batch)
	}
	returned = true
}

var errExited = errors.New("the handler has ended its goroutine")

// rest ends the work, for now.
func (l *line) rest(out outcome) {
	r := l.r
	r.mu.Lock()
	defer r.mu.Unlock()
	r.handled(l)
	l.status, l.begun = waiting, 0
	r.pool.working--
	l.part.busy--
	if l.part.leaving && l.part.busy == 0 {
		close(l.part.free)
	}
	if l.isGuest() && len(out.done) > 0 {
		r.inbox.passing = time.Now().Add(horizon)
	}
	if l.part.lines[l.id] == l {
		l.settle(out)
		l.schedule()
	}
	r.dispatch()
}

// outcome is what has become of the events that a line has worked on.
type outcome struct {
	done    []int64           // they are gone, or parked
	failed  *store.InboxEntry // it has to wait, and the line with it
	until   time.Time         // when the line may go on, if not at once
	paused  bool              // that holds also for what goes before all others
	stopped []string          // timers that were stopped
	set     []string          // the ids of the events of timers that were set after that
}

func (l *line) settle(out outcome) {
	l.until, l.paused = out.until, out.paused
	for _, seq := range out.done {
		l.r.inbox.gone(seq)
		if len(l.queue) > 0 && l.queue[0].seq == seq { // as most of the time
			l.r.bytes -= l.queue[0].size()
			l.queue[0] = item{}
			l.queue = l.queue[1:]
			continue
		}
		l.drop(func(i *item) bool { return i.seq == seq })
	}
	if len(out.stopped) > 0 {
		l.r.inbox.stopped(l, out)
		l.drop(func(i *item) bool { return i.entry != nil && out.stops(i.entry) })
	}
	if out.failed != nil {
		if at := slices.IndexFunc(l.queue, func(i item) bool { return i.seq == out.failed.Seq }); at >= 0 {
			l.r.bytes -= l.queue[at].size()
			l.lent = l.lent || out.failed.Passed
			i := item{seq: out.failed.Seq, rank: rankOf(out.failed), entry: out.failed}
			l.spare(&i)
			l.r.bytes += i.size()
			// What goes before all others, and came meanwhile, does not wait for it.
			l.queue = slices.Delete(l.queue, at, at+1)
			l.queue = slices.Insert(l.queue, max(at, l.urgent()), i)
		}
	}
	if len(l.queue) == 0 {
		l.queue = nil
	}
}

// pause lets nothing be handled for a moment.
func (o *outcome) pause() { o.until, o.paused = time.Now().Add(time.Second), true }

// stops reports whether an event is a timer that was stopped.
func (o *outcome) stops(e *store.InboxEntry) bool {
	return e.Name != "" && slices.Contains(o.stopped, e.Name) && !slices.Contains(o.set, e.Event.ID)
}

// drop removes events from the line, but for those that a handler is at work on.
func (l *line) drop(gone func(*item) bool) {
	remove := func(i item) bool {
		if !gone(&i) {
			return false
		}
		l.r.bytes -= i.size()
		return true
	}
	l.queue = l.queue[:l.begun+len(slices.DeleteFunc(l.queue[l.begun:], remove))]
	l.later = slices.DeleteFunc(l.later, remove)
}

// idle is the lines that hold nothing but a state, which spares the next event a load.
type idle struct {
	lines map[*line]int // with the sizes of their states
	bytes int
}

const (
	maxIdle      = 20_000
	maxIdleBytes = 64 << 20
)

// keep keeps the state of a line that has no events, as far as there is room.
func (r *runner) keep(l *line) {
	if !isRemembered(l.state) && !l.lent || l.isGuest() { // a guest may be at work on what is gone
		r.forget(l)
		return
	}
	if _, resting := r.idle.lines[l]; resting {
		return
	}
	if r.idle.lines == nil {
		r.idle.lines = make(map[*line]int)
	}
	size := 1000
	if l.state != nil {
		size += len(l.state.Context.Raw()) + len(l.state.Children.Raw())
	}
	r.idle.lines[l] = size
	r.idle.bytes += size
	for other := range r.idle.lines { // any of them
		if len(r.idle.lines) <= maxIdle && r.idle.bytes <= maxIdleBytes {
			break
		}
		r.forget(other)
	}
}

func (i *idle) remove(l *line) {
	if size, resting := i.lines[l]; resting {
		i.bytes -= size
		delete(i.lines, l)
	}
}
