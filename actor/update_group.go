package actor

import (
	"errors"
	"runtime/debug"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// A group ends when it holds as many updates, or as many bytes beside the state.
const (
	maxGroup      = 1000
	maxGroupBytes = 1 << 20
)

// group is the updates that land together.
type group struct {
	turns   []turn
	changes int // how many of them change something
	commit  store.Commit
	write   *store.Write // of the last of these by itself
}

// turn is an update that has run.
type turn struct {
	u             *update
	err           error // it changes nothing: it was skipped, or it failed
	emits, spawns int
}

// gather lets updates run one after the other, each on what the one before it made
// of the state, and merges what they want to happen.
func (o *owner) gather() {
	g := &group{}
	o.group = g
	size, bytes := maxGroup, 0
	if o.alone > 0 {
		o.alone--
		size = 1
	}
	state := o.state
	for len(g.turns) < size && bytes < maxGroupBytes {
		u := o.next(o.latest())
		if u == nil {
			return
		}
		c := &store.Commit{Execution: state.Clone()}
		var w *store.Write
		err := o.call(u, c)
		if err == nil {
			w, err = o.prepare(c)
		}
		if err != nil {
			g.turns = append(g.turns, turn{u: u, err: err})
			continue
		}
		if len(c.Fires) > 0 && len(g.commit.Fires)+len(g.commit.Timers) > 0 {
			o.wait([]*update{u}) // for the next commit, which reports whether the timer is still there
			return
		}
		g.turns = append(g.turns, turn{u: u, emits: len(c.Emits), spawns: len(c.Spawns)})
		g.changes++
		g.write, state = w, c.Execution
		g.commit.Join(c)
		if c.ProcessedEvent != "" || c.Trace != nil || hidden.Of(o.all.c.st).HasEarlierJob(c) {
			return
		}
		if len(c.Emits)+len(c.Timers)+len(c.Spawns)+len(c.Sends)+len(c.Children)+len(c.Replies) > 0 {
			bytes += w.Size()
		}
	}
}

// call runs the function of u.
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

// revive goes on after a function has ended the goroutine.
func (o *owner) revive() {
	u := o.calling
	if u == nil {
		return
	}
	o.calling = nil
	u.settle(store.Committed{}, notApplied("update", &PanicError{}))
	o.again(nil)
	o.all.owners.Go(o.run)
}

// prepare checks the commit of one update by itself, so that it fails alone.
func (o *owner) prepare(c *store.Commit) (*store.Write, error) {
	w, err := o.all.c.st.PrepareCommit(c)
	if err != nil {
		return nil, err
	}
	if c.Execution.ID != o.id || c.Execution.Version != o.state.Version {
		return nil, &store.InvalidError{Field: "Execution", Reason: "has another id or version than the one to update"}
	}
	return w, nil
}

func (t turn) settle(done store.Committed) {
	switch {
	case t.err == nil:
		t.u.settle(done, nil)
	case errors.Is(t.err, store.ErrSkip):
		t.u.settle(store.Committed{}, nil)
	default:
		t.u.settle(store.Committed{}, t.err)
	}
}

// cut takes the first n numbers of r.
func cut(r *store.SeqRange, n int) store.SeqRange {
	if n == 0 || r.Len < n {
		return store.SeqRange{}
	}
	first := store.SeqRange{First: r.First, Len: n}
	r.First += int64(n)
	r.Len -= n
	return first
}
