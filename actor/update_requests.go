package actor

import (
	"context"
	"errors"
	"time"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/overload"
	"github.com/quorate/quorate/store"
)

// load reads the execution into o.state, and reports whether it succeeded. An error fails only the updates that
// were admitted before the load began.
func (o *owner) load() bool {
	asOf := o.lastAdmitted()
	c := o.updater.core
	value, err := c.st.PrepareLoad(o.id)
	if err == nil {
		r := newReadFuture(o.updater.ctx, c.loads.delayReason(), takeExecution)
		o.beginRequest(c.loads.movedAt)
		c.loads.submit(o.updater.ctx, readKey{load, o.id, ""}, false /* try */, r, value)
		o.state, err = r.Await(context.Background())
		o.endRequest(false /* hasCommitted */)
	}
	if errors.Is(err, store.ErrNotFound) {
		o.state, err = noExecution, nil // One of the updates may create it.
	}
	if err != nil {
		for u := o.next(asOf); u != nil; u = o.next(asOf) {
			u.finish(store.Committed{}, err)
		}
		return false
	}
	o.asOf = asOf
	return true
}

// send commits a group's changes, and waits for the result.
func (o *owner) send(g *group) (store.Committed, error) {
	c, w := o.updater.core, g.write
	if g.changes > 1 {
		var err error
		if w, err = c.st.PrepareCommit(&g.commit); err != nil {
			return store.Committed{}, err
		}
	}
	*hidden.Of(w) = o.updater.requester
	f := &groupCommit{CommitFuture: c.newCommit(o.updater.ctx, w)}
	for _, r := range g.results {
		f.callers = append(f.callers, &r.u.lifetime)
	}
	f.write.ctx, f.write.future = nil, f
	o.beginRequest(func() time.Time { return c.commits.internals.MovedAt(&f.write.ticket) })
	f.write.submit(o.updater.ctx, false /* try */)
	done, err := f.Await(context.Background())
	o.endRequest(err == nil)
	return done, err
}

// groupCommit is the [proxy] for the updates that share a commit. Each of them reports its own failure.
type groupCommit struct {
	*CommitFuture
	callers []*overload.Lifetime
}

// caller combines the group's callers into one that waits for as long as any of them does.
func (f *groupCommit) caller() overload.Caller {
	var longest overload.Caller
	for _, lifetime := range f.callers {
		longest = longest.Or(lifetime.Caller())
	}
	return longest
}
