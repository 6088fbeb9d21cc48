package invoke

import (
	"context"
	"math/rand/v2"

	"github.com/quorate/quorate/actor/fleet/internal/data/bundles"
	"github.com/quorate/quorate/actor/fleet/internal/data/stream"
	"github.com/quorate/quorate/actor/fleet/internal/rules/asked"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// A request is an effect that a handler asks its commit for, such as a send, a timer or a label. A later attempt skips
// the work behind a checkpoint, and would lose the requests of that work. So this file stores the requests with the
// checkpoint ("keeps" them), and adds them to the attempt that reads the checkpoint ("gives them back"). Package asked
// has the rules, and package bundles has the stored format: bundles, links and the shelf.
//
// The requests are not committed with the checkpoint, because that would leave the writes of a job which then fails
// for good. Those of a workflow's step are kept beside its cursors. Earlier releases ignore both, and lose the
// requests if they finish the work.

const (
	maxPartBytes = 256 << 10
	// maxShelfBytes is well above what one commit can carry.
	maxShelfBytes = 128 << 20
)

// memoIn is the value of memoKey.
type memoScope struct {
	code *Code
	memo *asked.Memo
}

type memoKey struct{}

// memoOf returns the Memo in whose function ctx is used. It returns nil outside a Memo, or if the Memo belongs to other
// code than c.
func (c *Code) memoOf(ctx context.Context) *asked.Memo {
	if in, _ := ctx.Value(memoKey{}).(memoScope); in.code == c {
		return in.memo
	}
	return nil
}

// Enter returns the context for the function of a Memo. Call leave on the same goroutine when that has ended.
func (j *Journal) Enter(ctx context.Context, name string) (memoCtx context.Context, leave func()) {
	code := &j.call.code
	m := code.ledger.Enter(name, stream.NewToken(), code.memoOf(ctx))
	return context.WithValue(ctx, memoKey{}, memoScope{code, m}), func() { code.ledger.Leave(m) }
}

// isFallback reports whether the journal is that of OnFailure.
func (j *Journal) isOnFailure() bool { return lifecycle.IsExhausted(&j.event) }

// restoreResult gives back what the function of a Memo has asked for.
func (j *Journal) restoreResultRequests(ctx context.Context, result store.Checkpoint) {
	j.mu.Lock()
	stored := j.shelf.OfResult(result)
	j.mu.Unlock()
	var items []asked.Item
	for _, b := range stored {
		items = append(items, b.Items...)
	}
	code := &j.call.code
	code.ledger.Restore(items, code.memoOf(ctx))
}

// Recall returns the value of the checkpoint with a name, and gives back the requests that the checkpoint keeps.
// OnFailure gets none of the handler's requests, since the handler has failed for good.
func (j *Journal) Recall(ctx context.Context, name string) (text string, found bool, err error) {
	j.semaphore <- struct{}{}
	defer func() { <-j.semaphore }()
	stored, found := j.LookUp(name)
	var items []asked.Item
	if _, isUsed := j.cursorLinks[name]; found && !isUsed {
		items, err = j.requestsOf(stored)
		if err != nil {
			return "", false, fault.Permanent(err)
		}
	}
	ledger, memo := &j.call.code.ledger, j.call.code.memoOf(ctx)
	if ledger.Recall(name, items, memo) {
		j.cursorLinks[name] = bundles.LinkOf(stored.Revision)
	}
	j.recalled[name] = true
	switch {
	case stored.Revision > 0:
		ledger.Reach(bundles.CountOf(stored.Revision), memo)
	case !found && !j.isOnFailure():
		ledger.Miss(name, memo)
	}
	return stored.Value, found, nil
}

func (j *Journal) requestsOf(c store.Checkpoint) (items []asked.Item, _ error) {
	j.mu.Lock()
	defer j.mu.Unlock()
	stored, err := j.shelf.Of(c)
	for _, b := range stored {
		if b.Fallback == j.isOnFailure() {
			items = append(items, b.Items...)
		}
	}
	return items, err
}

// keepForResult stores what the function of a Memo has asked for, and reports whether there was anything.
func (j *Journal) saveResultRequests(m *asked.Memo, name, text string) (kept bool, err error) {
	items, err := j.call.code.ledger.Keep(m)
	if err != nil {
		return false, err
	}
	j.mu.Lock()
	// An earlier attempt may have stored a bundle and died before its result. An equal result would refer to that
	// bundle, so a newer bundle has to supersede it, even an empty one.
	hasOrphan := len(j.shelf.ByName[name]) > 0
	j.mu.Unlock()
	if len(items) == 0 && !hasOrphan {
		return false, nil
	}
	return len(items) > 0, j.saveBundle(&bundles.Bundle{Name: name, Digest: bundles.DigestOf(text), Items: items})
}

// keepForCursor stores page, the requests made since the previous cursor, and returns the link for the cursor that
// replaces last. The caller holds the semaphore j.turn.
func (j *Journal) saveCursorRequests(last store.Checkpoint, name string, page []asked.Item) (link int64, err error) {
	previousLink := j.cursorLinks[name]
	j.cursorLinks[name] = previousLink // from now on Recall has nothing to give back
	if len(page) == 0 && previousLink >= bundles.LinkOf(last.Revision) {
		return previousLink, nil
	}
	// The gap makes it unlikely that an attempt which has lost its lease takes the same link.
	const maxGap = 1 << 10
	j.mu.Lock()
	link = max(j.shelf.LastLink, bundles.LinkOf(last.Revision)) + 1 + rand.Int64N(maxGap)
	j.shelf.LastLink = link
	j.mu.Unlock()
	if err := j.saveBundle(&bundles.Bundle{Name: name, Link: link, Before: previousLink, Items: page}); err != nil {
		return 0, err
	}
	j.cursorLinks[name] = link
	j.call.code.ledger.Stored(name)
	return link, nil
}

func (j *Journal) saveBundle(b *bundles.Bundle) error {
	t := j.call.task
	if err := checkRequests(t.Process.Store.Sync(), b.Items); err != nil {
		return fault.Permanent(err)
	}
	b.Attempt, b.Fallback = j.call.code.ledger.Attempt(), j.isOnFailure()
	rows, err := b.Rows(min(maxPartBytes, hidden.Of(t.Process.Store.Sync()).MaxState()/2))
	if err != nil {
		return fault.Permanent(err)
	}
	for _, row := range rows {
		j.mu.Lock()
		j.shelf.Bytes += len(row.Value)
		bytes := j.shelf.Bytes
		j.mu.Unlock()
		if bytes > maxShelfBytes {
			return aboveLimit("size of what the event's checkpoints keep", bytes, maxShelfBytes)
		}
		err := j.retryRequest(func() error {
			_, err := t.Process.Store.SaveCheckpoint(t.Ctx, j.event, row)
			return err
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// checkRequests finds labels and events that the store would refuse. Every later attempt would get such a request back
// from the checkpoint, so not even corrected code could commit.
func checkRequests(s *store.Store, items []asked.Item) error {
	var labels []store.Label
	var sends []store.Send
	for i := range items {
		switch r := &items[i].Request; r.Kind {
		case asked.Label:
			labels = append(labels, store.Label{Name: r.Name, Value: r.Value})
		case asked.Send, asked.Timer, asked.Child:
			send, err := r.Send()
			if err != nil {
				return err
			}
			sends = append(sends, send)
		}
	}
	return hidden.Of(s).Check(labels, sends)
}

// warnOfGuesses logs the cases in which the ledger had to guess whether several attempts have repeated one request or
// made separate requests.
func (c *Code) warnOfGuesses(account asked.Account) {
	t := c.Call.task
	warn := func(text string, r *asked.Request) {
		t.Process.Log.Warn(text, "definition", t.Scheduled.Definition, "execution", t.ID, "request", r.Describe())
	}
	for _, r := range account.Repeated {
		if r.Kind.Adds() {
			warn("fleet: several attempts of a handler with checkpoints requested the same effect, and it takes effect once; if that is intended, request it before Recall, and otherwise in a Memo", r)
			break
		}
	}
	if account.Doubted != nil {
		warn("fleet: several attempts of a handler with a cursor requested a similar effect, and each takes effect; to apply it only once, request it before Recall", account.Doubted)
	}
}
