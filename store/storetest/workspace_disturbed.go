package storetest

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/store/workspace"
)

// RunWorkspaceDisturbed tests package workspace during a database failure. It calls disturb, which should break the
// database and then repair it. Meanwhile, concurrent callers read a log and append events in every supported way,
// through two engines if [Database.Again] is set. When disturb has returned, RunWorkspaceDisturbed checks that:
//
//   - Each acknowledged append is in the log exactly once, at the position that was returned.
//   - The order of the appends is consistent with real time.
//   - Each read included all appends that were acknowledged before it began.
//   - No append was applied only in part.
func RunWorkspaceDisturbed(t *testing.T, db Database, disturb func(ctx context.Context)) {
	t.Helper()
	w := newWsEnv(t, Harness{Open: func(testing.TB) Database { return db }}, false, wsAPIs[0])
	stores := []*workspace.Store{w.ws, w.another()}
	l, err := actor.NewLog(w.ws)
	w.must(err)
	follower := w.follow(stores[1], ws1, 0)
	followed := make(chan []string, 1)
	go func() {
		defer close(followed)
		var ids []string
		for {
			select {
			case e := <-follower.events:
				ids = append(ids, e.ID)
				if e.ID == "last" {
					followed <- ids
					return
				}
			case err := <-follower.err:
				t.Error("the subscription ended:", err)
				return
			case <-w.ctx.Done():
				return
			}
		}
	}()

	h := &history{}
	counted := wsRef("counted")
	var over atomic.Bool
	var counts atomic.Int64
	var wg sync.WaitGroup
	for c := range 6 {
		wg.Go(func() {
			for r := 0; !over.Load(); r++ {
				<-time.After(5 * time.Millisecond)
				id := fmt.Sprintf("%d-%d", c, r)
				switch c {
				case 0, 1:
					h.append(w, ws1, id, func() ([]workspace.Envelope, error) {
						return l.Append(w.ctx, ws1, entry(id), entry(id+"+")).Await(w.ctx)
					})
				case 2, 3:
					h.append(w, ws1, id, func() ([]workspace.Envelope, error) {
						return stores[c%2].Append(w.ctx, ws1, entry(id), entry(id+"+"))
					})
				case 4:
					h.read(w, stores[r%2], ws1)
				case 5:
					w.retry(func() error {
						return stores[r%2].Transact(w.ctx, counted, func(ctx context.Context, tx *workspace.Tx) error { return count(ctx, tx, id) })
					})
					counts.Add(1)
				}
			}
		})
	}
	disturb(w.ctx)
	over.Store(true)
	wg.Wait()
	w.must(l.Close(w.ctx))

	h.check(w, ws1)
	w.counted(counted, int(counts.Load()))
	log := w.dense(ws1)
	w.Logf("%d events, %d transactions, %+v", len(log), counts.Load(), w.ws.Stats())
	if len(log) == 0 || counts.Load() == 0 {
		w.Error("nothing was done")
	}
	// A subscription through all of this has seen everything in the end.
	w.append(ws1, entry("last"))
	w.equal("followed", <-followed, append(log, "last"))
}
