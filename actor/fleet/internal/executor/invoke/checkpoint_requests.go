package invoke

import (
	"context"
	"math/rand/v2"

	"github.com/quorate/quorate/actor/fleet/internal/data/bundles"
	"github.com/quorate/quorate/actor/fleet/internal/data/stream"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/rules/requestlog"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/json/statejson"
	"github.com/quorate/quorate/store"
)

// A request is an effect that a handler adds to its commit, such as a send, a timer or a label. A retry skips the work
// that a checkpoint covers, and would lose the requests of that work. This file therefore stores the requests with the
// checkpoint, and restores them in the attempt that reads the checkpoint. Package requestlog decides which requests
// belong to which checkpoint.
//
// Package bundles has the stored format. A bundle holds the requests of one result, or one page of a cursor: the
// requests made between two saves. A cursor's revision contains a link, which identifies its latest bundle, and each
// bundle links to the one before it. The shelf is all bundles of an event.
//
// The requests do not take effect with the checkpoint, because a job that later fails permanently must leave no writes.
// The requests of a workflow's step are stored next to its cursors: see step_cursors.go.

const (
	// maxPartBytes limits one row of a bundle. A larger bundle is split into several rows.
	maxPartBytes = 256 << 10
	// maxShelfBytes limits all bundles of an event. It is well above what one commit can carry.
	maxShelfBytes = 128 << 20
)

// memoScope is the context value that identifies the Memo whose function is running, and the attempt that called it.
type memoScope struct {
	code *Code
	memo *requestlog.Memo
}

type memoKey struct{}

// memoOf returns the Memo whose function was given ctx or a parent of ctx, or nil if there is none. It also returns nil
// if that Memo was called by an attempt other than c, because a Memo exists only in the request log of its own attempt.
func (c *Code) memoOf(ctx context.Context) *requestlog.Memo {
	if scope, _ := ctx.Value(memoKey{}).(memoScope); scope.code == c {
		return scope.memo
	}
	return nil
}

// Enter begins the function of the Memo name, and returns the context for it. Requests made with that context are
// stored with the Memo's result. Call leave on the same goroutine when the function has ended.
func (cp *Checkpoints) Enter(ctx context.Context, name string) (memoCtx context.Context, leave func()) {
	code := &cp.call.code
	// The token marks the stream entries that this run of the function emits. The last argument is the enclosing Memo,
	// if Memos are nested.
	memo := code.requestLog.Enter(name, stream.NewToken(), code.memoOf(ctx))
	memoCtx = context.WithValue(ctx, memoKey{}, memoScope{code: code, memo: memo})
	return memoCtx, func() { code.requestLog.Leave(memo) }
}

// isOnFailure reports whether the running handler is OnFailure. It shares its event's checkpoints with the handler that
// has failed.
func (cp *Checkpoints) isOnFailure() bool { return lifecycle.IsExhausted(&cp.event) }

// restoreResultRequests makes this attempt request the effects, such as sends and timers, that are stored with the
// result of a Memo. The attempt skips the Memo's function, and would otherwise lose them.
func (cp *Checkpoints) restoreResultRequests(ctx context.Context, result store.Checkpoint) {
	cp.mu.Lock()
	stored := cp.shelf.OfResult(result)
	cp.mu.Unlock()
	var items []requestlog.Item
	for _, b := range stored {
		items = append(items, b.Items...)
	}
	code := &cp.call.code
	code.requestLog.Restore(items, code.memoOf(ctx))
}

// Recall returns the value of the checkpoint name. If the attempt has not used that name before, Recall also adds the
// requests that are stored with the checkpoint to the attempt. OnFailure gets none of the failed handler's requests,
// because those must not take effect.
func (cp *Checkpoints) Recall(ctx context.Context, name string) (_ Value, found bool, err error) {
	cp.semaphore <- struct{}{}
	defer func() { <-cp.semaphore }()
	stored, found := cp.LookUp(name)
	var items []requestlog.Item
	_, wasUsedBefore := cp.cursorLinks[name]
	if found && !wasUsedBefore {
		items, err = cp.requestsOf(stored)
		if err != nil {
			return Value{}, false, fault.Permanent(err)
		}
	}
	requestLog, memo := &cp.call.code.requestLog, cp.call.code.memoOf(ctx)
	// On the first use of the name, the request log adds items to the attempt. The attempt then continues the stored
	// chain of bundles, so the next save must link to it.
	isFirstUse := requestLog.Recall(name, items, memo)
	if isFirstUse {
		cp.cursorLinks[name] = bundles.LinkOf(stored.Revision)
	}
	cp.recalled[name] = true
	// Tell the request log the position from which the code continues: the cursor's count, or the name of a cursor that
	// does not exist yet. The position becomes part of the keys of the stream entries that the code emits next.
	switch {
	case isCursor(stored):
		requestLog.Reach(bundles.CountOf(stored.Revision), memo)
	case !found && !cp.isOnFailure():
		requestLog.Miss(name, memo)
	}
	return cp.valueOf(stored), found, nil
}

// requestsOf returns the requests that are stored with c. OnFailure and the ordinary handler each get only their own.
func (cp *Checkpoints) requestsOf(c store.Checkpoint) (items []requestlog.Item, _ error) {
	cp.mu.Lock()
	defer cp.mu.Unlock()
	stored, err := cp.shelf.Of(c)
	for _, b := range stored {
		isFromOnFailure := b.Fallback
		if isFromOnFailure == cp.isOnFailure() {
			items = append(items, b.Items...)
		}
	}
	return items, err
}

// saveWithBundle stores v as the result of the Memo name, and a bundle if the result needs one. items are the requests
// that the Memo's function has made. It returns the same as [Checkpoints.save].
func (cp *Checkpoints) saveWithBundle(name string, v Value, items []requestlog.Item) (winner store.Checkpoint, err error) {
	cp.mu.Lock()
	// An earlier attempt may have stored a bundle and died before storing its result. If this attempt has the same
	// result, that result would find the orphaned bundle. A newer bundle has to supersede it, even an empty one.
	hasOrphan := len(cp.shelf.ByName[name]) > 0
	cp.mu.Unlock()
	result := store.Checkpoint{Name: name, Value: v.Text}
	if len(items) == 0 && !hasOrphan && v.Shape == "" {
		return cp.save(result)
	}
	b := &bundles.Bundle{Name: name, Digest: bundles.DigestOf(v.Text), Shape: v.Shape, Items: items}
	var rows []store.Checkpoint
	if len(items) > 0 {
		err = cp.saveBundle(b)
	} else { // It is small enough to share the result's write.
		rows, err = cp.rowsOf(b)
	}
	if err != nil {
		return winner, err
	}
	return cp.save(result, rows...)
}

// saveCursorRequests stores page, the requests made since the previous save of the cursor name, as a bundle. It returns
// the link that the new cursor must contain. oldCursor is the stored cursor that the new one will replace, or the zero
// value, and shape is the [Value.Shape] of the new one. The caller holds cp.semaphore.
func (cp *Checkpoints) saveCursorRequests(oldCursor store.Checkpoint, name string, shape statejson.Shape, page []requestlog.Item) (link int64, err error) {
	previousLink := cp.cursorLinks[name]
	// Make sure that the name has an entry. That marks it as used, so a later Recall restores nothing.
	cp.cursorLinks[name] = previousLink
	hasNewShape := shape != "" && shape != cp.valueOf(oldCursor).Shape
	// Otherwise an empty page needs no bundle, unless oldCursor has a higher link. The link is the high part of a
	// revision, so a cursor with a lower link could not replace oldCursor.
	storedLink := bundles.LinkOf(oldCursor.Revision)
	if !hasNewShape && len(page) == 0 && previousLink >= storedLink {
		return previousLink, nil
	}
	link = cp.newLink(storedLink)
	if err := cp.saveBundle(&bundles.Bundle{Name: name, Link: link, Before: previousLink, Shape: shape, Items: page}); err != nil {
		return 0, err
	}
	cp.cursorLinks[name] = link
	cp.noteShape(name, shape)
	cp.call.code.requestLog.Stored(name) // The request log leaves these requests out of the next page.
	return link, nil
}

// newLink reserves a link that is higher than storedLink and than the links of all known bundles.
func (cp *Checkpoints) newLink(storedLink int64) int64 {
	// Another attempt, which has lost its lease, may still be writing bundles. The random gap makes it unlikely that
	// the two attempts choose the same link.
	const maxGap = 1 << 10
	cp.mu.Lock()
	defer cp.mu.Unlock()
	cp.shelf.LastLink = max(cp.shelf.LastLink, storedLink) + 1 + rand.Int64N(maxGap)
	return cp.shelf.LastLink
}

// saveBundle writes b as one or more rows among the event's checkpoints.
func (cp *Checkpoints) saveBundle(b *bundles.Bundle) error {
	rows, err := cp.rowsOf(b)
	if err != nil {
		return err
	}
	t := cp.call.task
	for _, row := range rows {
		err := cp.call.retryRequest(func() error {
			_, err := hidden.Of(t.Process.Store).SaveCheckpoint(t.Ctx, cp.event, row)
			return err
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// rowsOf checks the requests in b, marks b with the attempt that writes it, and returns its rows. It fails if the
// event's bundles would exceed maxShelfBytes with them.
func (cp *Checkpoints) rowsOf(b *bundles.Bundle) ([]store.Checkpoint, error) {
	s := cp.call.task.Process.Store.Sync()
	if err := checkRequests(s, b.Items); err != nil {
		return nil, fault.Permanent(err)
	}
	b.Attempt = cp.call.code.requestLog.Attempt()
	b.Fallback = cp.isOnFailure()
	// A row also stays well below the size limit for a state, which depends on the store.
	maxRowBytes := min(maxPartBytes, hidden.Of(s).Limits().MaxState/2)
	rows, err := b.Rows(maxRowBytes)
	if err != nil {
		return nil, fault.Permanent(err)
	}
	cp.mu.Lock()
	defer cp.mu.Unlock()
	for _, row := range rows {
		cp.shelf.Bytes += len(row.Value)
	}
	if cp.shelf.Bytes > maxShelfBytes {
		return nil, aboveLimit("size of what the event's checkpoints keep", cp.shelf.Bytes, maxShelfBytes)
	}
	return rows, nil
}

// checkRequests returns an error if the store would refuse one of the labels or events in items. Such a request must
// not be stored with a checkpoint: every later attempt would restore it, so not even corrected code could commit.
func checkRequests(s *store.Store, items []requestlog.Item) error {
	var labels []store.Label
	var sends []store.Send
	for i := range items {
		switch r := &items[i].Request; r.Kind {
		case requestlog.Label:
			labels = append(labels, store.Label{Name: r.Name, Value: r.Value})
		case requestlog.Send, requestlog.Timer, requestlog.Child:
			send, err := r.Send()
			if err != nil {
				return err
			}
			sends = append(sends, send)
		}
	}
	return hidden.Of(s).Check(labels, sends)
}

// warnOfAmbiguousRepeats warns of requests that this attempt has made although a checkpoint has restored a match from an
// earlier attempt. The request log has to guess whether the code meant one effect or two. It applies those in
// summary.Repeated once, and summary.PossibleRepetition as a separate effect.
func (c *Code) warnOfAmbiguousRepeats(summary requestlog.Summary) {
	t := c.Call.task
	warn := func(text string, r *requestlog.Request) {
		t.Process.Log.Warn(text, "definition", t.Scheduled.Definition, "execution", t.ID, "request", r.Describe())
	}
	for _, r := range summary.Repeated {
		// Only a request that would take effect twice, such as a send, deserves a warning. One warning is enough.
		if r.Kind.Adds() {
			warn("fleet: several attempts of a handler with checkpoints requested the same effect, and it takes effect once; if that is intended, request it before Recall, and otherwise in a Memo", r)
			break
		}
	}
	if summary.PossibleRepetition != nil {
		warn("fleet: several attempts of a handler with a cursor requested a similar effect, and each takes effect; to apply it only once, request it before Recall", summary.PossibleRepetition)
	}
}
