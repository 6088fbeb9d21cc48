package actor

import (
	"context"

	"github.com/quorate/quorate/store"
)

// load reads the state. If that fails, so do the updates that waited for it.
func (o *owner) load() bool {
	asOf, c := o.latest(), o.all.c
	value, err := c.st.PrepareLoad(o.id)
	if err == nil {
		r := newRead(o.all.ctx, c.trouble, takeExecution)
		c.loads.submit(o.all.ctx, readKey{load, o.id, ""}, false, r, value)
		o.state, err = r.Await(context.Background())
	}
	if err != nil {
		for u := o.next(asOf); u != nil; u = o.next(asOf) {
			u.settle(store.Committed{}, err)
		}
		return false
	}
	o.asOf = asOf
	return true
}

func (o *owner) send(g *group) (store.Committed, error) {
	c, w := o.all.c, g.write
	if g.changes > 1 {
		var err error
		if w, err = c.st.PrepareCommit(&g.commit); err != nil {
			return store.Committed{}, err
		}
	}
	f := c.newCommit(o.all.ctx, w)
	f.sent.ctx = nil // each update reports its own failure
	f.sent.submit(o.all.ctx, false)
	return f.Await(context.Background())
}
