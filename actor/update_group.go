package actor

import (
	"errors"
	"runtime/debug"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// A group is full at maxGroup updates, or when its updates with effects, such as events and timers, reach maxGroupBytes.
const (
	maxGroup      = 1000
	maxGroupBytes = 1 << 20
)

// group is a series of updates that are stored as one commit.
type group struct {
	results []updateResult
	changes int // how many of the updates neither skipped nor failed
	commit  store.Commit
	write   *store.Write // the last change, already encoded; it is sent if it is the only change
}

// updateResult is the result of calling one update's function.
type updateResult struct {
	u                     *update
	err                   error // set if the update skipped or failed, and so changes nothing
	outboxEntries, spawns int   // how many outbox entries and spawns the update has added
}

// buildGroup forms the next group. It calls the queued functions in order, each on the state that the previous one left,
// and merges their commits.
func (o *owner) buildGroup() {
	g := &group{}
	o.group = g
	size, bytes := maxGroup, 0
	if o.unbatched > 0 {
		o.unbatched--
		size = 1
	}
	state := o.state
	for len(g.results) < size && bytes < maxGroupBytes {
		u := o.next(o.lastAdmitted())
		if u == nil {
			return
		}
		c := &store.Commit{}
		if state != noExecution {
			c.Execution = state.Clone()
		} else if !u.creates {
			g.results = append(g.results, updateResult{u: u, err: &store.NotFoundError{ID: o.id}})
			continue
		}
		var w *store.Write
		err := o.call(u, c)
		if err == nil {
			w, err = o.prepare(c)
		}
		if err != nil {
			g.results = append(g.results, updateResult{u: u, err: err})
			continue
		}
		groupTouchesTimers := len(g.commit.Fires)+len(g.commit.Timers) > 0
		if len(c.Fires) > 0 && groupTouchesTimers {
			// The group may have changed this timer. Only a separate commit can tell whether it still exists.
			o.requeue([]*update{u})
			return
		}
		g.results = append(g.results, updateResult{u: u, outboxEntries: len(c.Emits), spawns: len(c.Spawns)})
		g.changes++
		g.write, state = w, c.Execution
		g.commit.Join(c)
		if c.ProcessedEvent != "" || c.Trace != nil || hidden.Of(o.updater.core.st).HasEarlierJob(c) {
			return // A commit has room for only one of each.
		}
		// Only the last state is stored, so an update without side effects does not make the commit larger.
		hasSideEffects := len(c.Emits)+len(c.Timers)+len(c.Spawns)+len(c.Sends)+len(c.Children)+len(c.Replies) > 0
		if hasSideEffects {
			bytes += w.Size()
		}
	}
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

// prepare validates one update's commit before it is merged, so that an invalid update does not fail its group.
func (o *owner) prepare(c *store.Commit) (*store.Write, error) {
	w, err := o.updater.core.st.PrepareCommit(c)
	if err != nil {
		return nil, err
	}
	if c.Execution.ID != o.id || c.Execution.Version != o.state.Version {
		return nil, &store.InvalidError{Field: "Execution", Reason: "must keep its ID and Version in the function passed to Update"}
	}
	return w, nil
}

// finish resolves the update with the group's commit, or with its own error.
func (r updateResult) finish(done store.Committed) {
	switch {
	case r.err == nil:
		r.u.finish(done, nil)
	case errors.Is(r.err, store.ErrSkip):
		r.u.finish(store.Committed{}, nil)
	default:
		r.u.finish(store.Committed{}, r.err)
	}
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
