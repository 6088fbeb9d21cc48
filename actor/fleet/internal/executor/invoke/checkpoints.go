package invoke

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"strings"
	"sync"

	"github.com/quorate/quorate/actor/fleet/internal/data/bundles"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/sched/attempt"
	"github.com/quorate/quorate/internal/base/names"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/json/statejson"
	"github.com/quorate/quorate/internal/json/strictjson"
	"github.com/quorate/quorate/store"
)

// Checkpoints are written apart from the step's commit, and only while their event's row exists. A trigger deletes
// them with that row (store/schema_checkpoints.go), so no code that removes events has to know of them. A handler
// that reads its checkpoints when the row is gone is stopped, since it would take finished work for undone.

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
	semaphore   chan struct{}
	superseded  bool             // a later attempt stores the cursors
	cursorLinks map[string]int64 // of the cursors that this attempt has used, to what it has asked for
	recalled    map[string]bool

	mu          sync.Mutex
	stored      map[string]store.Checkpoint // nil until loaded
	claimed     map[string]bool             // by Memo
	sizes       map[string]int              // of what is stored or on its way
	totalBytes  int                         // their sum
	cursorCount int64                       // the highest of a cursor
	shelf       *bundles.Shelf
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
	if err := checkName(name); err != nil {
		return nil, err
	}
	if err := c.stopIfDirect(); err != nil {
		return nil, err
	}
	if c.journal.Load() == nil {
		c.journal.CompareAndSwap(nil, &Journal{call: c, event: *c.Event, semaphore: make(chan struct{}, 1)})
	}
	j := c.journal.Load()
	return j, j.load()
}

func checkName(name string) error {
	if strings.HasPrefix(name, record.KeptPrefix) {
		return fault.Permanent(&store.InvalidError{Field: "name", Reason: "is reserved"})
	}
	return fault.Permanent(names.Check("name", name, maxCheckpointName))
}

func (j *Journal) load() error {
	j.semaphore <- struct{}{}
	defer func() { <-j.semaphore }()
	if j.stored != nil {
		return nil
	}
	rows, shelf, err := j.read()
	if err != nil {
		return err
	}
	j.stored, j.claimed, j.sizes = make(map[string]store.Checkpoint), make(map[string]bool), make(map[string]int)
	j.cursorLinks, j.recalled, j.shelf = make(map[string]int64), make(map[string]bool), shelf
	for _, c := range rows {
		j.noteStored(c)
	}
	j.call.code.ledger.Track(shelf.AllItems(), int(j.cursorCount))
	return nil
}

// read returns the event's checkpoints, and what they keep.
func (j *Journal) read() (checkpoints []store.Checkpoint, _ *bundles.Shelf, _ error) {
	t := j.call.task
	var rows, bundleRows []store.Checkpoint
	err := j.retryRequest(func() (err error) {
		rows, err = t.Process.Store.Sync().Checkpoints(t.Ctx, j.event, "")
		return err
	})
	if err != nil {
		return nil, nil, err
	}
	for _, row := range rows {
		if strings.HasPrefix(row.Name, record.KeptPrefix) {
			bundleRows = append(bundleRows, row)
		} else {
			checkpoints = append(checkpoints, row)
		}
	}
	shelf, err := bundles.ReadShelf(bundleRows)
	if err != nil {
		return nil, nil, unreadableRequests(err)
	}
	return checkpoints, shelf, nil
}

// request repeats a request while the handler's context lives. The first try is made even after its
// end, because a result that has been paid for is worth storing.
func (j *Journal) retryRequest(try func() error) error {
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
			j.call.task.Host.Unreachable(err)
			if !retry.Sleep(j.call.Ctx, pauses.NextBackOff()) {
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

func (j *Journal) noteStored(c store.Checkpoint) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.stored[c.Name] = c
	j.cursorCount = max(j.cursorCount, bundles.CountOf(c.Revision))
	j.resize(c.Name, len(c.Value))
}

// Claim takes a name for Memo, returns its result, and gives back what that keeps. If there is none, the function may run.
func (j *Journal) Claim(ctx context.Context, name string) (text string, found bool, err error) {
	text, found, err = j.claim(ctx, name)
	if found {
		j.restoreResultRequests(ctx, store.Checkpoint{Name: name, Value: text})
	}
	return text, found, err
}

func (j *Journal) claim(ctx context.Context, name string) (text string, found bool, err error) {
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

// SaveResult returns the result that was stored first. within is the context from [Journal.Enter].
func (j *Journal) SaveResult(memoCtx context.Context, name, text string) (string, error) {
	hasRequests, err := j.saveResultRequests(j.call.code.memoOf(memoCtx), name, text)
	if err != nil {
		return "", err
	}
	winner, err := j.save(store.Checkpoint{Name: name, Value: text})
	switch {
	case err != nil:
		return "", err
	case winner.Revision > 0:
		return "", errNameMixed
	case winner.Value == text:
		return text, nil
	case hasRequests: // the step has the requests for a result that has lost, so the next attempt has to begin afresh
		j.call.task.Cancel()
		return "", fault.ErrStopped
	}
	_, current, err := j.read()
	if err != nil {
		j.call.task.Cancel() // the step lacks what the stored result may keep
		return "", err
	}
	j.mu.Lock()
	j.shelf.ByName[name] = current.ByName[name]
	j.mu.Unlock()
	j.restoreResultRequests(memoCtx, winner)
	return winner.Value, nil
}

// SaveCursor replaces the cursor of a name.
func (j *Journal) SaveCursor(ctx context.Context, name, text string) error {
	j.semaphore <- struct{}{}
	defer func() { <-j.semaphore }()
	if isUnmoved, err := j.confirmIfUnmoved(name, text); isUnmoved || err != nil {
		return err
	}
	ledger, memo := &j.call.code.ledger, j.call.code.memoOf(ctx)
	page, err := ledger.Cover(name, memo)
	if err != nil {
		return err
	}
	for !j.superseded {
		last, found := j.LookUp(name)
		if found && last.Revision == 0 {
			return errNameMixed
		}
		link, err := j.saveCursorRequests(last, name, page)
		if err != nil {
			return err
		}
		page = nil
		j.mu.Lock()
		count := j.cursorCount + 1
		j.mu.Unlock()
		next := store.Checkpoint{Name: name, Revision: bundles.RevisionOf(link, count), Value: text}
		stored, err := j.save(next)
		if err != nil {
			return err
		}
		if stored == next {
			if j.recalled[name] {
				ledger.Reach(count, memo)
			}
			return nil
		}
		// Another attempt has written: an earlier one whose request came late, or this one's successor.
		if t := j.call.task; !t.Host.Entitled() {
			t.Cancel()
			j.superseded = true
		}
	}
	return fault.ErrStopped
}

// confirmIfUnmoved reports whether the code has read a cursor, and that has this value already. It lets a retry skip no more
// than before, so the page goes on. The write only finds out whether the event is still this attempt's. The turn is held.
func (j *Journal) confirmIfUnmoved(name, text string) (isUnmoved bool, err error) {
	last, _ := j.LookUp(name)
	hasValue := last.Revision != 0 && last.Value == text
	if j.superseded || !j.recalled[name] || !hasValue {
		return false, nil
	}
	stored, err := j.save(last)
	return stored == last, err
}

func (j *Journal) save(c store.Checkpoint) (stored store.Checkpoint, err error) {
	j.mu.Lock()
	err = j.reserve(c.Name, len(c.Value))
	j.mu.Unlock()
	if err != nil {
		return stored, err
	}
	t := j.call.task
	err = j.retryRequest(func() (err error) {
		stored, err = t.Process.Store.SaveCheckpoint(t.Ctx, j.event, c)
		return err
	})
	if err == nil {
		j.noteStored(stored)
	}
	return stored, err
}

// reserve makes room for a value. It is called with mu held, and so is resize.
func (j *Journal) reserve(name string, size int) error {
	switch before, known := j.sizes[name]; {
	case size > maxCheckpointBytes:
		return aboveLimit("size", size, maxCheckpointBytes)
	case !known && len(j.sizes) >= maxJournalRows:
		return aboveLimit("number of the event's checkpoints", len(j.sizes)+1, maxJournalRows)
	case j.totalBytes-before+size > maxJournalBytes:
		return aboveLimit("size of the event's checkpoints", j.totalBytes-before+size, maxJournalBytes)
	}
	j.resize(name, size)
	return nil
}

func aboveLimit(field string, n, limit int) error {
	return fault.Permanent(&store.InvalidError{Field: field, Reason: fmt.Sprintf("is %d, above the limit of %d", n, limit), TooLarge: true})
}

func (j *Journal) resize(name string, size int) {
	j.totalBytes += size - j.sizes[name]
	j.sizes[name] = size
}

// Cursors keep how far code has come: in the [Journal] of a handler, or in the entry of a workflow's step.
type Cursors interface {
	RestartTimeout()
	SaveCursor(ctx context.Context, name, text string) error
	Recall(ctx context.Context, name string) (text string, found bool, err error)
}

// CursorsOf is [JournalOf] that also serves the steps of workflows.
func CursorsOf(ctx context.Context, name string) (Cursors, error) {
	entry, inStep := ctx.Value(StepEntryKey{}).(StepEntry)
	if !inStep || !CallOf(ctx).InRun {
		return JournalOf(ctx, name)
	}
	if err := checkName(name); err != nil {
		return nil, err
	}
	code := CodeOf(ctx)
	code.cursorsOnce.Do(func() { code.cursors, code.cursorsErr = newStepCursors(code, entry) })
	return code.cursors, code.cursorsErr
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
