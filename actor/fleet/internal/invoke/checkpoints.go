package invoke

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"sync"

	"github.com/quorate/quorate/actor/fleet/internal/attempt"
	"github.com/quorate/quorate/actor/fleet/internal/fault"
	"github.com/quorate/quorate/internal/names"
	"github.com/quorate/quorate/internal/retry"
	"github.com/quorate/quorate/internal/statejson"
	"github.com/quorate/quorate/internal/strictjson"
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
	errNameReused = fault.Permanent(&store.InvalidError{Field: "name", Reason: "is used twice in one attempt"})
	errNameMixed  = fault.Permanent(&store.InvalidError{Field: "name", Reason: "is used by both Memo and Progress"})
)

// Journal is the checkpoints of an event, as one call of its handler sees them.
type Journal struct {
	call  *Call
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

// JournalOf checks the name of a checkpoint and returns the handler's journal, loaded.
func JournalOf(ctx context.Context, name string) (*Journal, error) {
	c := CallOf(ctx)
	if c == nil || c.task.call.Load() != c {
		return nil, fault.Permanent(errNoHandler)
	}
	if c.InRun {
		return nil, fault.Permanent(&store.InvalidError{Field: "ctx", Reason: "belongs to a workflow's step, which has only cursors; use several steps, or spawn a job"})
	}
	if err := names.Check("name", name, maxCheckpointName); err != nil {
		return nil, fault.Permanent(err)
	}
	if err := c.needRow(); err != nil {
		return nil, err
	}
	if c.journal.Load() == nil {
		c.journal.CompareAndSwap(nil, &Journal{call: c, event: *c.Event, turn: make(chan struct{}, 1)})
	}
	j := c.journal.Load()
	return j, j.load()
}

func (j *Journal) load() error {
	j.turn <- struct{}{}
	defer func() { <-j.turn }()
	if j.stored != nil {
		return nil
	}
	t := j.call.task
	var rows []store.Checkpoint
	if err := j.request(func() (err error) {
		rows, err = t.Store.Sync().Checkpoints(t.Ctx, j.event, "")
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
func (j *Journal) request(try func() error) error {
	for pauses := retry.Pauses(); ; {
		switch err := try(); {
		case errors.Is(err, store.ErrGone): // it was discarded, or handled elsewhere
			j.call.cancel(fault.ErrStopped)
			return fmt.Errorf("%w: %w", fault.ErrStopped, err)
		case errors.Is(err, store.ErrInvalid):
			return fault.Permanent(err)
		case err == nil, attempt.Refused(err):
			return err
		default:
			if j.call.task.Host.Unreachable(err); !retry.Sleep(j.call.Ctx, pauses.NextBackOff()) {
				return fault.Unreachable(err)
			}
		}
	}
}

// Key returns the idempotency key of a checkpoint.
func (j *Journal) Key(name string) string { return j.event.Event.ID + "/" + name }

// RestartTimeout gives the handler its whole timeout again, unless that has passed.
func (j *Journal) RestartTimeout() { j.call.ExpireAfter(j.call.Timeout) }

// LookUp returns what is stored under a name.
func (j *Journal) LookUp(name string) (store.Checkpoint, bool) {
	j.mu.Lock()
	defer j.mu.Unlock()
	c, found := j.stored[name]
	return c, found
}

func (j *Journal) remember(c store.Checkpoint) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.stored[c.Name] = c
	j.resize(c.Name, len(c.Value))
}

// Claim takes a name for Memo and returns its result. If there is none, the function may run.
func (j *Journal) Claim(ctx context.Context, name string) (text string, found bool, err error) {
	if t := j.call.task; !t.Host.Entitled() { // another process may have stored what this journal lacks
		t.Cancel()
		return "", false, fault.ErrStopped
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

// ReleaseUnlessStored lets a handler try a name again that has failed.
func (j *Journal) ReleaseUnlessStored(name string) {
	j.mu.Lock()
	defer j.mu.Unlock()
	if _, found := j.stored[name]; !found {
		j.resize(name, 0)
		delete(j.sizes, name)
		delete(j.claimed, name)
	}
}

// SaveResult returns the result that was stored first.
func (j *Journal) SaveResult(name, text string) (string, error) {
	first, err := j.save(store.Checkpoint{Name: name, Value: text})
	if err == nil && first.Revision > 0 {
		err = errNameMixed
	}
	return first.Value, err
}

// SaveCursor replaces the cursor of a name.
func (j *Journal) SaveCursor(name, text string) error {
	j.turn <- struct{}{}
	defer func() { <-j.turn }()
	for !j.superseded {
		last, found := j.LookUp(name)
		if found && last.Revision == 0 {
			return errNameMixed
		}
		next := store.Checkpoint{Name: name, Revision: last.Revision + 1, Value: text}
		if stored, err := j.save(next); err != nil || stored == next {
			return err
		}
		// Another attempt has written: an earlier one whose request came late, or this one's successor.
		if t := j.call.task; !t.Host.Entitled() {
			t.Cancel()
			j.superseded = true
		}
	}
	return fault.ErrStopped
}

func (j *Journal) save(c store.Checkpoint) (stored store.Checkpoint, err error) {
	j.mu.Lock()
	err = j.reserve(c.Name, len(c.Value))
	j.mu.Unlock()
	if err != nil {
		return stored, err
	}
	t := j.call.task
	err = j.request(func() (err error) {
		stored, err = t.Store.SaveCheckpoint(t.Ctx, j.event, c)
		return err
	})
	if err == nil {
		j.remember(stored)
	}
	return stored, err
}

// reserve makes room for a value. It is called with mu held, and so is resize.
func (j *Journal) reserve(name string, size int) error {
	above := func(field string, n, limit int) error {
		return fault.Permanent(&store.InvalidError{Field: field, Reason: fmt.Sprintf("is %d, above the limit of %d", n, limit), TooLarge: true})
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

func (j *Journal) resize(name string, size int) {
	j.bytes += size - j.sizes[name]
	j.sizes[name] = size
}

// Cursors keep how far code has come: in the [Journal] of a handler, or in the entry of a workflow's step.
type Cursors interface {
	RestartTimeout()
	SaveCursor(name, text string) error
	LookUp(name string) (store.Checkpoint, bool)
}

// CursorsKey is the key of a step's Cursors in its context.
type CursorsKey struct{}

// CursorsOf is [JournalOf] that also serves the steps of workflows.
func CursorsOf(ctx context.Context, name string) (Cursors, error) {
	if c, ok := ctx.Value(CursorsKey{}).(Cursors); ok && CallOf(ctx).InRun {
		return c, fault.Permanent(names.Check("name", name, maxCheckpointName))
	}
	return JournalOf(ctx, name)
}

// EncodeCheckpoint refuses a value that would not decode to the same again.
func EncodeCheckpoint[T any](value T) (string, error) {
	text, err := statejson.New(reflect.TypeFor[T]()).Encode("{}", new(string), &value)
	return text, fault.Permanent(err)
}

// DecodeCheckpoint returns the value of a stored one.
func DecodeCheckpoint[T any](name, text string) (T, error) {
	var value, zero T
	var compact bytes.Buffer
	err := json.Compact(&compact, []byte(text)) // anybody may have written the row
	if err == nil {
		err = strictjson.Unmarshal(compact.String(), &value)
	}
	if err != nil {
		return zero, CheckpointError(name, fault.Permanent(fmt.Errorf("the stored value does not fit %s: %w", reflect.TypeFor[T](), err)))
	}
	return value, nil
}

// CheckpointError adds the name to an error.
func CheckpointError(name string, err error) error {
	return fmt.Errorf("checkpoint %.200q: %w", name, err)
}
