package actor

import (
	"errors"
	"runtime/debug"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// A group is full at maxGroup updates, or when its updates with effects, such as events and timers, reach maxGroupBytes.
// maxStateBytes bounds the states that it keeps in memory, one for each update's result.
const (
	maxGroup      = 1000
	maxGroupBytes = 1 << 20
	maxStateBytes = 64 << 20
)

// group is a series of updates that are stored as one commit.
type group struct {
	results []updateResult
	changes int // how many of the updates neither skipped nor failed
	commit  store.Commit
	state   *store.Execution // what the last change has left
	write   *store.Write     // the last change, already encoded; it is sent if it is the only change

	effectBytes, stateBytes int
}

// updateResult is the result of calling one update's function.
type updateResult struct {
	u     *update
	err   error            // set if the update skipped or failed, and so changes nothing
	state *store.Execution // what a change has left, at its own version

	fires                 []store.Timer // of an update that skipped
	event                 string        // the ProcessedEvent of an update that failed
	consumes              bool          // the change handles an event or a timer, and fails if that is gone
	outboxEntries, spawns int           // how many outbox entries and spawns the update has added
}

// buildGroup forms the next group. It calls the queued functions in order, each on the state that the previous one left,
// and merges their commits.
func (o *owner) buildGroup() {
	g := &group{state: o.state}
	o.group = g
	for !g.isFull() {
		u := o.next(o.lastAdmitted())
		if u == nil {
			return
		}
		if u.isSuspect && g.changes > 0 {
			o.requeue([]*update{u})
			return
		}
		c, w, err := o.change(u, g.state)
		if err != nil {
			g.results = append(g.results, updateResult{u: u, err: err, fires: c.Fires, event: c.ProcessedEvent})
			continue
		}
		groupTouchesTimers := len(g.commit.Fires)+len(g.commit.Timers) > 0
		if len(c.Fires) > 0 && groupTouchesTimers {
			// The group may have changed this timer. Only a separate commit can tell whether it still exists.
			o.requeue([]*update{u})
			return
		}
		needsOwnTransaction := hidden.Of(o.updater.core.st).NeedsOwnTransaction(c)
		if needsOwnTransaction && hidden.Of(o.updater.core.st).HasSessionSQL(&g.commit) {
			o.requeue([]*update{u})
			return
		}
		g.add(u, c, w)
		// A commit has room for only one of each.
		isLast := c.ProcessedEvent != "" || c.Trace != nil || hidden.Of(o.updater.core.st).HasEarlierJob(c)
		if isLast || u.isSuspect || needsOwnTransaction {
			return
		}
	}
}

func (g *group) isFull() bool {
	return len(g.results) >= maxGroup || g.effectBytes >= maxGroupBytes || g.stateBytes >= maxStateBytes
}

// add merges the change of u into the group. w is the encoded form of c.
func (g *group) add(u *update, c *store.Commit, w *store.Write) {
	g.state = w.Next()
	consumes := len(c.Fires)+len(c.Takes) > 0 || c.ProcessedEvent != ""
	g.results = append(g.results, updateResult{u: u, state: g.state, consumes: consumes, outboxEntries: len(c.Emits), spawns: len(c.Spawns)})
	g.changes++
	g.write = w
	g.commit.Join(c)
	g.stateBytes += w.Size()
	// Only the last state is stored, so an update without side effects does not make the commit larger.
	hasSideEffects := len(c.Emits)+len(c.Timers)+len(c.Spawns)+len(c.Sends)+len(c.Children)+len(c.Replies) > 0
	if hasSideEffects {
		g.effectBytes += w.Size()
	}
}

// change calls the function of u on a copy of state. It validates the commit before that is merged, so that an invalid
// update does not fail its group. The commit is never nil.
func (o *owner) change(u *update, state *store.Execution) (*store.Commit, *store.Write, error) {
	c := &store.Commit{}
	if state != noExecution {
		c.Execution = state.Clone()
	} else if !u.creates {
		return c, nil, &store.NotFoundError{ID: o.id}
	}
	if err := o.call(u, c); err != nil {
		return c, nil, err
	}
	w, err := o.prepare(c)
	if err == nil && (c.Execution.ID != o.id || c.Execution.Version != state.Version) {
		err = &store.InvalidError{Field: "Execution", Reason: "must keep its ID and Version in the function passed to Update"}
	}
	return c, w, err
}

// prepare encodes the commit of an update or of a group.
func (o *owner) prepare(c *store.Commit) (*store.Write, error) {
	hidden.Of(c).RefusesRepeat = true
	hidden.Of(c).ReloadsAfterConflict = true
	return o.updater.core.st.PrepareCommit(c)
}

// call runs the function of u, and converts a panic into an error.
func (o *owner) call(u *update, c *store.Commit) (err error) {
	o.calling = u
	defer func() {
		if v := recover(); v != nil {
			o.calling = nil
			err = notApplied("update", &PanicError{Value: v, Stack: debug.Stack()})
		}
	}()
	err = u.fn(c)
	o.calling = nil
	return err
}

// restartAfterGoexit restarts the owner if a function has ended its goroutine with runtime.Goexit. Only that update fails.
func (o *owner) restartAfterGoexit() {
	u := o.calling
	if u == nil {
		return
	}
	o.calling = nil
	u.finish(store.Committed{}, notApplied("update", &PanicError{}))
	o.retryGroup(nil)
	o.updater.owners.Go(o.run)
}

// finish resolves an update with its part of the group's commit, or with its own error.
func (o *owner) finish(r updateResult, done store.Committed) {
	switch {
	case r.err == nil:
		if r.state.Version != done.Version {
			done = withEarlierState(done, r.state)
		}
		r.u.finish(done, nil)
	case errors.Is(r.err, store.ErrSkip):
		r.u.finish(store.Committed{}, o.deleteTimers(r.u, r.fires))
	default:
		r.u.finish(store.Committed{}, o.unlessRepeat(r.event, r.err))
	}
}

// withEarlierState returns the result of an update whose state later updates have replaced in the same commit.
func withEarlierState(done store.Committed, state *store.Execution) store.Committed {
	done.Version = state.Version
	*hidden.Of(&done) = state
	return done
}

// errorFor returns the error of the group's commit for one of its changes. If the outcome is unknown, settling it must
// give that change's own state too.
func (g *group) errorFor(r updateResult, err error) error {
	unknown, isUnknown := errors.AsType[*store.UnknownError](err)
	if !isUnknown || r.state == g.state {
		return err
	}
	own := *unknown
	*hidden.Of(&own) = r.state
	return &own
}

// takeSeqs removes the first n sequence numbers from r and returns them.
func takeSeqs(r *store.SeqRange, n int) store.SeqRange {
	if n == 0 || r.Len < n {
		return store.SeqRange{}
	}
	first := store.SeqRange{First: r.First, Len: n}
	r.First += int64(n)
	r.Len -= n
	return first
}
