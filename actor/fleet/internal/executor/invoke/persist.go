package invoke

import (
	"context"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store"
)

// A task that ends without its write loses what the application's code has done, and the next task calls that code
// again. A full disk refuses a write at once, so the code would run as often as the scheduler tries. Hence a task
// repeats the write. The scheduler bounds the tasks that store, and starts no more code beyond that.

// persistence is for how long. A task that stores notices no request to cancel, and the fault may be that of its own
// SQL, such as a table on a disk of its own.
const persistTimeout = 2 * time.Minute

// Persist repeats a write that the database refuses for reasons of its own, for as long as the task is
// entitled to its execution. It returns the last error.
func (t *Task) Persist(write func() error) error {
	t.isWriting.Store(true)
	defer t.isWriting.Store(false)
	err := write()
	if !failure.Passing(err) || t.Scheduled.Direct != nil { // a direct call holds up the sends behind it
		return err
	}
	t.Host.Unreachable(err)
	ctx, cancel := context.WithTimeout(t.Ctx, persistTimeout)
	defer cancel()
	t.stopRetrying.Store(&cancel)
	for pauses := retry.Pauses(); failure.Passing(err); err = write() {
		if !t.Host.Entitled() || !retry.Sleep(ctx, pauses.NextBackOff()) {
			break
		}
	}
	return err
}

// ChooseTransaction tells a commit whether its statements may share one with those of others.
func (t *Task) ChooseTransaction(c *store.Commit) {
	if t.OwnTransaction {
		hidden.Of(t.Process.Store.Sync()).AskForOwnTransaction(c)
	}
}

// Commit is [Task.Persist] for a commit.
func (t *Task) Commit(c *store.Commit) (store.Committed, error) { return t.await(nil, c) }

func (t *Task) submit(c *store.Commit) *actor.CommitFuture {
	t.ChooseTransaction(c)
	return t.Process.Store.Commit(t.Ctx, c)
}

// await persists a commit. sent is its first try, or nil if that is still to be made.
func (t *Task) await(sent *actor.CommitFuture, c *store.Commit) (committed store.Committed, err error) {
	err = t.Persist(func() (err error) {
		if sent == nil {
			sent = t.submit(c)
		}
		committed, err = sent.Await(t.Ctx)
		sent = nil
		return err
	})
	return committed, err
}
