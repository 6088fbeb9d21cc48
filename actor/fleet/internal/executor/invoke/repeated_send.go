package invoke

import (
	"context"
	"crypto/sha256"
	"fmt"
	"sync"

	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store"
)

// An event that the application's code sends outside its commit stays sent if the attempt fails. So it gets a Once key that
// the same call has in every retry. Processes of different releases must derive the same key, so its form must not change.
//
// Code that returns fleet.Again means to send again when it wakes. The keys therefore include the number of such snoozes, which is
// stored in a [sendLog]. Only a snooze that follows a send is counted, so that other code pays nothing.

// sendKeys is what an attempt needs once it has sent an event outside its commit.
type sendKeys struct {
	// semaphore guards the fields up to mu. It is a channel because waiting for a mutex would stop fake time in tests.
	semaphore chan struct{}
	// stored is what earlier attempts have left.
	stored sendLog
	// ordinals counts equal sends by their digest. It is nil until stored has been read.
	ordinals map[[sha256.Size]byte]int
	// watched counts the sends whose guards want to hear of the outcome.
	watched int

	mu sync.Mutex // guards the fields below, and is never held during a wait
	// resolved has a channel for each send that is watched. It is closed when the outcome is known.
	resolved []<-chan struct{}
	// confirmed has those that have succeeded, as in [sendLog.Sent].
	confirmed map[string]string
}

// Guard keeps a retry from repeating one send. The zero value is for a send that needs none.
type Guard struct {
	// Once is the key to send it with.
	Once string
	// SentTo is the id to which an earlier attempt has sent it, or "". If it is set, the event must not be sent again.
	SentTo string

	keys *sendKeys
	name string // in the log
}

// GuardSend returns the guard for e, which is about to be sent outside a commit. target is the id that the caller has given,
// or the prefix of a generated one. It is zero unless ctx belongs to a job, handler or step that is running. A
// middleware's sends get none, because they are about one attempt.
func GuardSend(ctx context.Context, e *store.Send, target string) (Guard, error) {
	c := CodeOf(ctx)
	if c == nil || !c.isInside.Load() {
		return Guard{}, nil
	}
	if c.sendKeys.Load() == nil {
		c.sendKeys.CompareAndSwap(nil, &sendKeys{semaphore: make(chan struct{}, 1)})
	}
	keys := c.sendKeys.Load()
	select {
	case keys.semaphore <- struct{}{}:
		defer func() { <-keys.semaphore }()
	case <-ctx.Done():
		return Guard{}, retry.Ended(ctx)
	}
	if keys.ordinals == nil {
		stored, err := c.readSendLog()
		if err != nil {
			return Guard{}, err
		}
		keys.stored, keys.ordinals = stored, make(map[[sha256.Size]byte]int)
	}
	// OnFailure has the key of the handler that it follows. And a retry skips the stretches of work that its checkpoints cover,
	// so each stretch counts its own sends.
	isOnFailure := !c.Call.InRun && c.Call.Event.ExhaustedAfter > 0
	stretch := c.requestLog.Stretch(c.memoOf(ctx))
	digest := sha256.Sum256(fmt.Appendf(nil, "%q %q %t %d %q %q %q %q %s",
		c.Call.task.ID, c.key, isOnFailure, keys.stored.Snoozes, stretch, e.DefinitionID, target, e.Event.Kind, e.Event.Data.Raw()))
	keys.ordinals[digest]++
	name := fmt.Sprintf("%x/%d", digest, keys.ordinals[digest])
	guard := Guard{Once: plan.KeyOfSender(c.Call.task.ID, name), SentTo: keys.stored.Sent[name], name: name}
	if guard.SentTo == "" && keys.watched+len(keys.stored.Sent) < mostLoggedSends {
		keys.watched++
		guard.keys = keys
	}
	return guard, nil
}

// callInside calls the application's code, which is inside all middleware.
func (c *Code) callInside(ctx context.Context, do Func) error {
	c.isInside.Store(true)
	defer c.isInside.Store(false)
	return do(ctx, c.step)
}

// stepEntry is only for the attempt of a workflow's step.
func (c *Code) stepEntry() StepEntry { return c.Value(StepEntryKey{}).(StepEntry) }
