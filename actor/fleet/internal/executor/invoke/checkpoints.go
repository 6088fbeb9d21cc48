package invoke

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"

	"github.com/quorate/quorate/actor/fleet/internal/data/bundles"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/sched/attempt"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/names"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/json/statejson"
	"github.com/quorate/quorate/store"
)

// A checkpoint lets the retry of a handler skip work that is already done. There are two kinds. A result is written
// once, by fleet.Memo, and has the revision 0. A cursor is replaced by each call of fleet.Progress, and has a positive
// revision.
//
// Checkpoints are written separately from the step's commit, and only while their event's row exists. A trigger deletes
// them with that row (internal/sql/schema/checkpoints.go), so the code that removes events need not know about them. If the
// row is gone when a handler reads its checkpoints, the handler is stopped, because it would repeat finished work.

const (
	maxCheckpointName      = 200
	maxCheckpointBytes     = 1 << 20
	maxCheckpointsPerEvent = 10_000
	maxBytesPerEvent       = 16 << 20
)

var (
	errNoHandler  = &store.InvalidError{Field: "ctx", Reason: "does not belong to a running handler"}
	errNameReused = fault.Permanent(&store.InvalidError{Field: "name", Reason: "is used twice in one attempt"})
	errNameMixed  = fault.Permanent(&store.InvalidError{Field: "name", Reason: "is used by both Memo and Progress"})
)

// isCursor reports whether c was stored by fleet.Progress.
func isCursor(c store.Checkpoint) bool { return c.Revision > 0 }

// isResult reports whether the stored checkpoint c is the result of a fleet.Memo.
func isResult(c store.Checkpoint) bool { return c.Revision == 0 }

// Checkpoints holds the checkpoints of one event during one call of its handler. The requests that it stores with
// the checkpoints are effects, such as sends and timers: see checkpoint_requests.go.
type Checkpoints struct {
	call  *Call
	event store.InboxEntry

	// semaphore is held while the checkpoints are loaded, and while a cursor is read or stored. It guards the three
	// fields below. It is a channel because it is held while waiting for the database, and waiting for a mutex would
	// stop fake time in tests.
	semaphore   chan struct{}
	superseded  bool             // a later attempt has taken over, so this one may store no more cursors
	cursorLinks map[string]int64 // for each cursor that this attempt has used, the link to its stored requests
	recalled    map[string]bool  // the names that the code has read with Recall

	mu          sync.Mutex
	stored      map[string]store.Checkpoint // the checkpoints by name; nil until they are loaded
	shapes      map[string]statejson.Shape  // the shapes that are stored with the checkpoints: see [Value]
	claimed     map[string]bool             // the names that Memo has used in this attempt
	sizes       map[string]int              // the size of each checkpoint that is stored or being stored
	totalBytes  int                         // the sum of sizes
	cursorCount int64                       // the highest count in any cursor's revision: see bundles.CountOf
	shelf       *bundles.Shelf              // the requests that are stored with the checkpoints
}

// CheckpointsOf returns the checkpoints of the handler that ctx belongs to, and loads them on first use. name is the
// checkpoint that the caller is about to use, and is only validated. CheckpointsOf fails if ctx does not belong to a
// running handler or job. It stops a direct call, because checkpoints need the event's row in the inbox.
func CheckpointsOf(ctx context.Context, name string) (*Checkpoints, error) {
	c := CallOf(ctx)
	if c == nil || !c.isRunning() {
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
	// Several goroutines of the handler may get here at once, and all must use the same Checkpoints.
	if c.checkpoints.Load() == nil {
		c.checkpoints.CompareAndSwap(nil, &Checkpoints{call: c, event: *c.Event, semaphore: make(chan struct{}, 1)})
	}
	cp := c.checkpoints.Load()
	return cp, cp.load()
}

// checkName returns a permanent error unless name is a valid name for a checkpoint of the application.
func checkName(name string) error {
	if strings.HasPrefix(name, record.SavedRequestsPrefix) || name == record.SendsCursor {
		return fault.Permanent(&store.InvalidError{Field: "name", Reason: "is reserved"})
	}
	return fault.Permanent(names.Check("name", name, maxCheckpointName))
}

// load reads the event's checkpoints into memory, unless that has been done.
func (cp *Checkpoints) load() error {
	cp.semaphore <- struct{}{}
	defer func() { <-cp.semaphore }()
	if cp.stored != nil { // they are already loaded
		return nil
	}
	rows, shelf, err := cp.read()
	if err != nil {
		return err
	}
	cp.stored = make(map[string]store.Checkpoint)
	cp.shapes = make(map[string]statejson.Shape)
	cp.claimed = make(map[string]bool)
	cp.sizes = make(map[string]int)
	cp.cursorLinks = make(map[string]int64)
	cp.recalled = make(map[string]bool)
	cp.shelf = shelf
	for _, c := range rows {
		cp.noteStored(c)
		cp.noteShape(c.Name, shelf.ShapeOf(c))
	}
	// Before any checkpoint is used, the request log must know all requests that earlier attempts have stored, and how
	// often their cursors have moved.
	cp.call.code.requestLog.Track(shelf.AllItems(), int(cp.cursorCount))
	return nil
}

// read reads the event's checkpoint rows from the database, and separates them. Rows with the reserved prefix hold the
// requests that are stored with checkpoints, and are returned as a shelf. The others are the application's checkpoints.
func (cp *Checkpoints) read() (checkpoints []store.Checkpoint, _ *bundles.Shelf, _ error) {
	t := cp.call.task
	var rows, bundleRows []store.Checkpoint
	err := cp.call.retryRequest(func() (err error) {
		const allNames = ""
		rows, err = t.Process.Store.Sync().Checkpoints(t.Ctx, cp.event, allNames)
		return err
	})
	if err != nil {
		return nil, nil, err
	}
	for _, row := range rows {
		if strings.HasPrefix(row.Name, record.SavedRequestsPrefix) {
			bundleRows = append(bundleRows, row)
		} else if row.Name != record.SendsCursor {
			checkpoints = append(checkpoints, row)
		}
	}
	shelf, err := bundles.ReadShelf(bundleRows)
	if err != nil {
		return nil, nil, unreadableRequests(err)
	}
	return checkpoints, shelf, nil
}

// retryRequest calls try, a database request, until it succeeds, fails permanently, or the handler's context ends. If
// the event's row is gone, it also cancels the handler. The first try is made even if the context has already ended,
// because a result that has been computed is worth storing.
func (c *Call) retryRequest(try func() error) error {
	for pauses := retry.Pauses(); ; {
		switch err := try(); {
		case errors.Is(err, store.ErrGone): // The event was discarded, or handled by another process.
			c.cancel(fault.ErrStopped)
			return fmt.Errorf("%w: %w", fault.ErrStopped, err)
		case errors.Is(err, store.ErrInvalid):
			return fault.Permanent(err)
		case err == nil, attempt.Refused(err):
			return err
		default:
			c.task.Host.LogUnreachable(err)
			if !retry.Sleep(c.Ctx, pauses.NextBackOff()) {
				return fault.Unreachable(err)
			}
		}
	}
}

// Key returns the idempotency key of a checkpoint.
func (cp *Checkpoints) Key(name string) string { return cp.event.Event.ID + "/" + name }

// RestartTimeout gives the handler its whole timeout again, unless it has already timed out.
func (cp *Checkpoints) RestartTimeout() { cp.call.ExpireAfter(cp.call.Timeout) }

// LookUp returns the checkpoint with the given name from memory.
func (cp *Checkpoints) LookUp(name string) (store.Checkpoint, bool) {
	cp.mu.Lock()
	defer cp.mu.Unlock()
	c, found := cp.stored[name]
	return c, found
}

// noteStored records in memory that the database has the checkpoint c.
func (cp *Checkpoints) noteStored(c store.Checkpoint) {
	cp.mu.Lock()
	defer cp.mu.Unlock()
	cp.stored[c.Name] = c
	cp.cursorCount = max(cp.cursorCount, bundles.CountOf(c.Revision))
	cp.resize(c.Name, len(c.Value))
}

// noteShape records in memory the shape that is stored with the checkpoint name.
func (cp *Checkpoints) noteShape(name string, shape statejson.Shape) {
	cp.mu.Lock()
	defer cp.mu.Unlock()
	cp.shapes[name] = shape
}

// valueOf returns the value of the stored checkpoint c.
func (cp *Checkpoints) valueOf(c store.Checkpoint) Value {
	cp.mu.Lock()
	defer cp.mu.Unlock()
	return Value{Text: c.Value, Shape: cp.shapes[c.Name]}
}

// Claim reserves name for one call of fleet.Memo. If a result is stored under the name, Claim returns it, and adds the
// requests that were stored with it to this attempt. Otherwise the caller may run the Memo's function.
func (cp *Checkpoints) Claim(ctx context.Context, name string) (_ Value, found bool, err error) {
	text, found, err := cp.claim(ctx, name)
	if !found {
		return Value{}, false, err
	}
	result := store.Checkpoint{Name: name, Value: text}
	cp.restoreResultRequests(ctx, result)
	return cp.valueOf(result), true, nil
}

// claim reserves name for one call of fleet.Memo, and returns the result that is stored under it, if there is one.
// Unlike [Checkpoints.Claim], it does not restore the requests of that result. If the task has lost its execution,
// claim cancels the task.
func (cp *Checkpoints) claim(ctx context.Context, name string) (text string, found bool, err error) {
	// A process that has taken over may have stored a result since the checkpoints were loaded. Without this check, the
	// Memo's function would then run again.
	if t := cp.call.task; !t.Host.IsSoleHandler() {
		t.Cancel()
		return "", false, fault.ErrStopped
	}
	cp.mu.Lock()
	defer cp.mu.Unlock()
	c, found := cp.stored[name]
	switch {
	case cp.claimed[name]:
		return "", false, errNameReused
	case isCursor(c):
		return "", false, errNameMixed
	// Without a stored result the Memo's function would run, and no new work may begin after ctx has ended.
	case !found && ctx.Err() != nil:
		return "", false, context.Cause(ctx)
	case !found:
		// Check the limits before the function does its work. The result's real size is not known yet.
		const smallestSize = 1
		if err := cp.reserve(name, smallestSize); err != nil {
			return "", false, err
		}
	}
	cp.claimed[name] = true
	return c.Value, found, nil
}

// ReleaseUnlessStored undoes [Checkpoints.Claim] if no result was stored, so that the handler can try a failed Memo
// again.
func (cp *Checkpoints) ReleaseUnlessStored(name string) {
	cp.mu.Lock()
	defer cp.mu.Unlock()
	if _, found := cp.stored[name]; !found {
		cp.resize(name, 0)
		delete(cp.sizes, name)
		delete(cp.claimed, name)
	}
}

// SaveResult stores v as the result of the Memo name, together with the requests that the Memo's function has made.
// memoCtx is the context from [Checkpoints.Enter].
//
// The first result to be stored wins. If another attempt has stored a different one, SaveResult returns that result,
// provided that the function has made no requests in this attempt. Otherwise it cancels the task.
func (cp *Checkpoints) SaveResult(memoCtx context.Context, name string, v Value) (Value, error) {
	items, err := cp.call.code.requestLog.Keep(cp.call.code.memoOf(memoCtx))
	if err != nil {
		return Value{}, err
	}
	winner, err := cp.saveWithBundle(name, v, items)
	switch {
	case err != nil:
		return Value{}, err
	case isCursor(winner):
		return Value{}, errNameMixed
	case winner.Value == v.Text:
		cp.noteShape(name, v.Shape)
		return v, nil
	// Another attempt's result has won, but the step already has the requests that belong to ours. They cannot be taken
	// back, so a new attempt has to start over.
	case len(items) > 0:
		cp.call.task.Cancel()
		return Value{}, fault.ErrStopped
	}
	return cp.adoptResult(memoCtx, name, winner)
}

// adoptResult makes this attempt use winner, the result that another attempt has stored for the Memo name, together
// with the requests that are stored with it. It returns the result's value.
func (cp *Checkpoints) adoptResult(memoCtx context.Context, name string, winner store.Checkpoint) (Value, error) {
	// The winner's requests may have been stored after this attempt loaded its checkpoints, so they are read again.
	_, currentShelf, err := cp.read()
	if err != nil {
		cp.call.task.Cancel() // The step must not commit without those requests.
		return Value{}, err
	}
	cp.mu.Lock()
	cp.shelf.ByName[name] = currentShelf.ByName[name]
	cp.mu.Unlock()
	cp.restoreResultRequests(memoCtx, winner)
	cp.noteShape(name, currentShelf.ShapeOf(winner))
	return cp.valueOf(winner), nil
}

// SaveCursor stores v as the cursor name, together with the requests that were made since the previous cursor. A
// save that does not move the cursor stores no requests: see confirmIfUnmoved. If a later attempt has taken over,
// SaveCursor cancels the task and fails with fault.ErrStopped.
func (cp *Checkpoints) SaveCursor(ctx context.Context, name string, v Value) error {
	cp.semaphore <- struct{}{}
	defer func() { <-cp.semaphore }()
	isUnmoved, err := cp.confirmIfUnmoved(name, v.Text)
	if isUnmoved || err != nil {
		return err
	}
	requestLog, memo := &cp.call.code.requestLog, cp.call.code.memoOf(ctx)
	// page holds the requests of the work that this cursor lets a retry skip.
	page, err := requestLog.Cover(name, memo)
	if err != nil {
		return err
	}
	for !cp.superseded {
		last, found := cp.LookUp(name)
		if found && isResult(last) {
			return errNameMixed
		}
		link, err := cp.saveCursorRequests(last, name, v.Shape, page)
		if err != nil {
			return err
		}
		page = nil // The page is stored now, and must not be stored again in the next round.
		cp.mu.Lock()
		count := cp.cursorCount + 1
		cp.mu.Unlock()
		// The database replaces a cursor only with one of a higher revision. The revision combines the link to the
		// cursor's requests with a count of the saves.
		next := store.Checkpoint{Name: name, Revision: bundles.RevisionOf(link, count), Value: v.Text}
		stored, err := cp.save(next)
		if err != nil {
			return err
		}
		if stored == next {
			// Only code that has read the cursor can resume from it, so only then does the request log track its
			// position.
			if cp.recalled[name] {
				requestLog.Reach(count, memo)
			}
			return nil
		}
		// Another attempt has written the cursor. If this task is still entitled to the execution, that was a late
		// write of an earlier attempt, and the loop tries again with a higher revision. Otherwise a later attempt has
		// taken over.
		if t := cp.call.task; !t.Host.IsSoleHandler() {
			t.Cancel()
			cp.superseded = true
		}
	}
	return fault.ErrStopped
}

// confirmIfUnmoved handles a save that does not move the cursor: the code has read the cursor, and text is its stored
// value. Such a save lets a retry skip no more work than before, so the requests since the last cursor must not be
// stored with it. The unchanged cursor is still written, to find out whether the event's row still exists.
//
// It returns false, and leaves the save to the caller, if the cursor moves, if this attempt is superseded, or if the
// write shows that another attempt has changed the cursor. The caller holds cp.semaphore.
func (cp *Checkpoints) confirmIfUnmoved(name, text string) (isUnmoved bool, err error) {
	last, found := cp.LookUp(name)
	hasSameValue := found && !isResult(last) && last.Value == text
	looksUnmoved := cp.recalled[name] && hasSameValue
	if cp.superseded || !looksUnmoved {
		return false, nil
	}
	stored, err := cp.save(last)
	return stored == last, err
}

// save writes c, unless that would exceed the event's limits. It returns the checkpoint that the database has
// afterwards, and records it in memory. That checkpoint is not c if another attempt's write has won. The same
// write stores bundleRows.
func (cp *Checkpoints) save(c store.Checkpoint, bundleRows ...store.Checkpoint) (stored store.Checkpoint, err error) {
	cp.mu.Lock()
	err = cp.reserve(c.Name, len(c.Value))
	cp.mu.Unlock()
	if err != nil {
		return stored, err
	}
	t := cp.call.task
	err = cp.call.retryRequest(func() (err error) {
		stored, err = hidden.Of(t.Process.Store).SaveCheckpoint(t.Ctx, cp.event, c, bundleRows...)
		return err
	})
	if err == nil {
		cp.noteStored(stored)
	}
	return stored, err
}

// reserve counts a checkpoint of the given size against the event's limits, or fails if it would exceed one. The caller
// holds cp.mu.
func (cp *Checkpoints) reserve(name string, size int) error {
	oldSize, isCounted := cp.sizes[name]
	newTotal := cp.totalBytes - oldSize + size
	switch {
	case size > maxCheckpointBytes:
		return aboveLimit("size", size, maxCheckpointBytes)
	case !isCounted && len(cp.sizes) >= maxCheckpointsPerEvent:
		return aboveLimit("number of the event's checkpoints", len(cp.sizes)+1, maxCheckpointsPerEvent)
	case newTotal > maxBytesPerEvent:
		return aboveLimit("size of the event's checkpoints", newTotal, maxBytesPerEvent)
	}
	cp.resize(name, size)
	return nil
}

// aboveLimit returns the permanent error for a size or number n that exceeds its limit.
func aboveLimit(field string, n, limit int) error {
	return fault.Permanent(&store.InvalidError{Field: field, Reason: fmt.Sprintf("is %d, above the limit of %d", n, limit), TooLarge: true})
}

// resize sets the size that is counted for the checkpoint name. The caller holds cp.mu.
func (cp *Checkpoints) resize(name string, size int) {
	cp.totalBytes += size - cp.sizes[name]
	cp.sizes[name] = size
}

// Cursors stores how far the application's code has come, for fleet.Progress and fleet.Recall. A handler's cursors are
// in its [Checkpoints], and those of a workflow's step are in the step's [StepEntry].
type Cursors interface {
	RestartTimeout()
	SaveCursor(ctx context.Context, name string, v Value) error
	Recall(ctx context.Context, name string) (v Value, found bool, err error)
}

// CursorsOf returns the cursors of the handler or workflow step that ctx belongs to, and loads them on first use. name
// is the cursor that the caller is about to use, and is only validated.
func CursorsOf(ctx context.Context, name string) (Cursors, error) {
	entry, hasEntry := ctx.Value(StepEntryKey{}).(StepEntry)
	isWorkflowStep := hasEntry && CallOf(ctx).InRun
	if !isWorkflowStep {
		return CheckpointsOf(ctx, name)
	}
	if err := checkName(name); err != nil {
		return nil, err
	}
	code := CodeOf(ctx)
	code.cursorsOnce.Do(func() { code.cursors, code.cursorsErr = newStepCursors(code, entry) })
	return code.cursors, code.cursorsErr
}

// CheckpointError adds the checkpoint's name to err.
func CheckpointError(name string, err error) error {
	return fmt.Errorf("checkpoint %.200q: %w", name, err)
}
