package fleet

import (
	"context"
	"errors"
	"fmt"
	"sync"

	"github.com/quorate/quorate/actor/fleet/internal/attempt"
	"github.com/quorate/quorate/internal/names"
	"github.com/quorate/quorate/internal/retry"
	"github.com/quorate/quorate/store"
)

const (
	maxCheckpointName  = 200
	maxCheckpointBytes = 1 << 20
	maxJournalRows     = 10_000
	maxJournalBytes    = 16 << 20
)

var (
	errNoHandler  = &store.InvalidError{Field: "ctx", Reason: "does not belong to a running handler"}
	errNameReused = Permanent(&store.InvalidError{Field: "name", Reason: "is used twice in one attempt"})
	errNameMixed  = Permanent(&store.InvalidError{Field: "name", Reason: "is used by both Memo and Progress"})
)

// journal is the checkpoints of an event, as one call of its handler sees them.
type journal struct {
	call  *call
	event store.InboxEntry

	// turn is held to load, and to store a cursor. Waiting for a mutex would stop fake time.
	turn       chan struct{}
	superseded bool // a later attempt stores the cursors

	mu      sync.Mutex
	stored  map[string]store.Checkpoint // nil until loaded
	claimed map[string]bool             // by Memo
	sizes   map[string]int              // of what is stored or on its way
	bytes   int                         // their sum
}

// journalOf checks the name of a checkpoint and returns the handler's journal, loaded.
func journalOf(ctx context.Context, name string) (*journal, error) {
	c := callOf(ctx)
	if c == nil || c.task.call.Load() != c {
		return nil, Permanent(errNoHandler)
	}
	if c.task.q.workflow != nil {
		return nil, Permanent(&store.InvalidError{Field: "ctx", Reason: "belongs to a workflow's step, which has no checkpoints; use several steps, or spawn a job"})
	}
	if err := names.Check("name", name, maxCheckpointName); err != nil {
		return nil, Permanent(err)
	}
	if c.journal.Load() == nil {
		c.journal.CompareAndSwap(nil, &journal{call: c, event: *c.event, turn: make(chan struct{}, 1)})
	}
	j := c.journal.Load()
	return j, j.load()
}

func (j *journal) load() error {
	j.turn <- struct{}{}
	defer func() { <-j.turn }()
	if j.stored != nil {
		return nil
	}
	r := j.call.task.r
	var rows []store.Checkpoint
	if err := j.request(func() (err error) {
		rows, err = r.store.Sync().Checkpoints(r.ctx, j.event, "")
		return err
	}); err != nil {
		return err
	}
	j.stored, j.claimed, j.sizes = make(map[string]store.Checkpoint), make(map[string]bool), make(map[string]int)
	for _, c := range rows {
		j.remember(c)
	}
	return nil
}

// request repeats a request while the handler's context lives. The first try is made even after its
// end, because a result that has been paid for is worth storing.
func (j *journal) request(try func() error) error {
	for pauses := retry.Pauses(); ; {
		switch err := try(); {
		case errors.Is(err, store.ErrGone): // it was discarded, or handled elsewhere
			j.call.cancel(ErrStopped)
			return fmt.Errorf("%w: %w", ErrStopped, err)
		case errors.Is(err, store.ErrInvalid):
			return Permanent(err)
		case err == nil, attempt.Refused(err):
			return err
		default:
			if j.call.task.Unreachable(err); !retry.Sleep(j.call.ctx, pauses.NextBackOff()) {
				return unreachable{err}
			}
		}
	}
}

func (j *journal) lookUp(name string) (store.Checkpoint, bool) {
	j.mu.Lock()
	defer j.mu.Unlock()
	c, found := j.stored[name]
	return c, found
}

func (j *journal) remember(c store.Checkpoint) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.stored[c.Name] = c
	j.resize(c.Name, len(c.Value))
}

// claim takes a name for Memo and returns its result. If there is none, the function may run.
func (j *journal) claim(ctx context.Context, name string) (text string, found bool, err error) {
	if t := j.call.task; !t.isEntitled() { // another process may have stored what this journal lacks
		t.cancel()
		return "", false, ErrStopped
	}
	j.mu.Lock()
	defer j.mu.Unlock()
	c, found := j.stored[name]
	switch {
	case j.claimed[name]:
		return "", false, errNameReused
	case c.Revision > 0:
		return "", false, errNameMixed
	case !found && ctx.Err() != nil:
		return "", false, context.Cause(ctx)
	case !found:
		if err := j.reserve(name, 1); err != nil {
			return "", false, err
		}
	}
	j.claimed[name] = true
	return c.Value, found, nil
}

// releaseUnlessStored lets a handler try a name again that has failed.
func (j *journal) releaseUnlessStored(name string) {
	j.mu.Lock()
	defer j.mu.Unlock()
	if _, found := j.stored[name]; !found {
		j.resize(name, 0)
		delete(j.sizes, name)
		delete(j.claimed, name)
	}
}

// saveResult returns the result that was stored first.
func (j *journal) saveResult(name, text string) (string, error) {
	first, err := j.save(store.Checkpoint{Name: name, Value: text})
	if err == nil && first.Revision > 0 {
		err = errNameMixed
	}
	return first.Value, err
}

func (j *journal) saveCursor(name, text string) error {
	j.turn <- struct{}{}
	defer func() { <-j.turn }()
	for !j.superseded {
		last, found := j.lookUp(name)
		if found && last.Revision == 0 {
			return errNameMixed
		}
		next := store.Checkpoint{Name: name, Revision: last.Revision + 1, Value: text}
		if stored, err := j.save(next); err != nil || stored == next {
			return err
		}
		// Another attempt has written: an earlier one whose request came late, or this one's successor.
		if t := j.call.task; !t.isEntitled() {
			t.cancel()
			j.superseded = true
		}
	}
	return ErrStopped
}

func (j *journal) save(c store.Checkpoint) (stored store.Checkpoint, err error) {
	j.mu.Lock()
	err = j.reserve(c.Name, len(c.Value))
	j.mu.Unlock()
	if err != nil {
		return stored, err
	}
	r := j.call.task.r
	err = j.request(func() (err error) {
		stored, err = r.store.SaveCheckpoint(r.ctx, j.event, c)
		return err
	})
	if err == nil {
		j.remember(stored)
	}
	return stored, err
}

// reserve makes room for a value. It is called with mu held, and so is resize.
func (j *journal) reserve(name string, size int) error {
	above := func(field string, n, limit int) error {
		return Permanent(&store.InvalidError{Field: field, Reason: fmt.Sprintf("is %d, above the limit of %d", n, limit), TooLarge: true})
	}
	switch before, known := j.sizes[name]; {
	case size > maxCheckpointBytes:
		return above("size", size, maxCheckpointBytes)
	case !known && len(j.sizes) >= maxJournalRows:
		return above("number of the event's checkpoints", len(j.sizes)+1, maxJournalRows)
	case j.bytes-before+size > maxJournalBytes:
		return above("size of the event's checkpoints", j.bytes-before+size, maxJournalBytes)
	}
	j.resize(name, size)
	return nil
}

func (j *journal) resize(name string, size int) {
	j.bytes += size - j.sizes[name]
	j.sizes[name] = size
}

// isEntitled reports whether a running handler is still the only one of its execution. Unlike
// isOwned, it holds after a handover.
func (t *task) isEntitled() bool {
	leased := t.lease != nil && t.lease.Valid() // first, since a handover takes the lock before it ends the lease
	if lock := t.lock.Load(); lock != nil {
		leased = lock.Valid()
	}
	return leased && !t.Cancelled()
}
