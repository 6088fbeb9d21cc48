package store

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"strings"
	"sync"
	"sync/atomic"
	"unicode/utf8"

	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/ids"
	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/internal/sql/plan"
)

// Write is a validated and encoded commit or other write. Create it with a method such as
// [Store.PrepareCommit], and pass it to [Store.Apply] once. It shares no mutable memory with the
// caller.
type Write struct {
	requester
	encoded plan.Write
	size    int32
	index   int32 // the write's position in the slice that was passed to Apply
	// isSettleCopy is true for a commit that is resent after an unknown outcome. Several merged updates may share
	// that commit, so its sequence numbers belong to none of them, and are not reported.
	isSettleCopy bool
	// callsSetConfig is true if a statement of the application changes a setting of its transaction.
	callsSetConfig bool
	// needsOwnTransaction is true if the commit has statements and must not be batched: see own_transaction.go.
	needsOwnTransaction bool
	// reloadsAfterConflict is [journalWrite.ReloadsAfterConflict].
	reloadsAfterConflict bool
	wasResentForKey      bool // see freeKeys
	// state is a copy of the committed execution, which saves Next from decoding the row. Its strings and Objects are
	// immutable, so it shares them with the caller's execution.
	state *Execution
	sends *[]InboxEntry // the events that the write adds to the inbox, or nil
	// settledState is the [ownState] of the update that is being settled, or nil.
	settledState *Execution
	victim       *cleanup.Victim // what a deletion removes, or nil
	joint        *joint          // set in the head of a joint write
	attempts     *attempts       // nil unless the write's requests need a receipt
	// successorTokens holds the tokens of the later commits in this commit's chain: see chain.go.
	successorTokens atomic.Pointer[[]string]
}

// Key returns the write's ordering key, which is usually the execution's id. Writes with the same
// key must be applied in order. The key is empty if the write needs no ordering.
func (w *Write) Key() string { return w.encoded.ID }

// Size returns the approximate number of bytes that the write adds to a request.
func (w *Write) Size() int { return int(w.size) }

// IsCommit reports whether w stores an execution's state, as a write from [Store.PrepareCommit]
// does. It is false for other writes, such as sends and acknowledgements.
func (w *Write) IsCommit() bool { return w.encoded.Kind == plan.KindCommit }

// Ref returns the [CommitRef] that identifies the commit w, for use with [Store.Resolve].
func (w *Write) Ref() CommitRef {
	r := CommitRef{ID: w.encoded.ID, Token: w.encoded.Token}
	if w.IsCommit() {
		r.Base, r.BaseToken = w.encoded.Base, w.encoded.BaseToken
	}
	return r
}

// Next returns the execution as it will be if this commit succeeds, so that you can build the next
// commit without waiting. If this commit fails, any commit built on the result fails with a
// conflict. w must be a commit.
func (w *Write) Next() *Execution {
	e := *w.state
	w.advance(&e)
	return &e
}

// advance gives the committed state its new version.
func (w *Write) advance(e *Execution) {
	e.Version = w.encoded.Version
	e.base = base{token: w.encoded.Token, definition: w.encoded.Definition, list: w.encoded.List, parent: e.ParentID, err: e.Error, created: w.encoded.Created, moved: w.encoded.Moved, expires: e.base.expires}
}

// PrepareCommit validates and encodes a commit for [Store.Apply]. It does not block. Any error is
// an [*InvalidError].
func (s *Store) PrepareCommit(c *Commit) (*Write, error) {
	if c == nil {
		return nil, &InvalidError{Field: "Commit", Reason: "is nil"}
	}
	e, l := c.Execution, &s.limits
	if e == nil {
		return nil, &InvalidError{Field: "Execution", Reason: "is nil"}
	}
	if err := l.checkExecution(e); err != nil {
		return nil, err
	}
	version := e.Version + 1
	if e.Version == 0 {
		version = cmp.Or(int64(hidden.Of(c).FirstVersion), 1)
	}
	now := clock.Now(s.eng)
	if e.Version == 0 {
		now = s.versions.creationTime(e.ID, now)
	}
	all := newCommitMemory(c.canWinAgain() && plan.NeedsSendTokens(&s.traits))
	all.state = *e
	w, r := &all.w, &all.r
	w.state = &all.state
	w.state.base.expires = expiryMicros(e.ExpiresAt) // In advance, this call would keep Next from being inlined.
	w.reloadsAfterConflict = hidden.Of(c).ReloadsAfterConflict
	*hidden.Of(&w.requester) = s.requester
	w.encoded = plan.Write{Kind: plan.KindCommit, ID: e.ID, Token: ids.OrderedAt(now), Commit: r}
	r.Base, r.Definition, r.List, r.Summary = e.Version, e.DefinitionID, listKey(e.Status, e.ParentID), summaryOf(e)
	r.Version, r.Moved = version, now.UnixMicro()
	if e.Version == 0 {
		r.Created = r.Moved
	} else {
		r.Created = e.base.created
		r.BaseToken, r.BaseKnown = e.base.token, e.base.known()
		r.Moved = e.base.sortTimeAfter(e, r.List, r.Moved)
		changesPlace := e.base.definition != r.Definition || e.base.list != r.List || e.base.moved != r.Moved
		// Without a token, another program may have written the row and left its indexed columns stale.
		r.Relist = e.base.token == "" || changesPlace
	}
	var err error
	if r.Data, err = encodeExecution(e, version, l.stateLimit(e, r.List)); err != nil {
		return nil, err
	}
	w.state.shareHistoryWith(r.Data)
	size, err := w.addSideEffects(l, c, now)
	if err != nil {
		return nil, err
	}
	bytes, err := w.addStatements(c, &s.traits)
	if err != nil {
		return nil, err
	}
	size += bytes + stateSize(&w.encoded)
	if size > l.MaxCommit {
		return nil, tooLarge("commit", size, l.MaxCommit)
	}
	// An earlier job adds to the request, but is exempt from the limit: see KeepEarlierJob.
	if job := hidden.Of(c).EarlierJob; job != nil {
		size += len(job.Data)
	}
	w.size = int32(min(size, math.MaxInt32))
	return w, nil
}

// commitMemory lets the structs of a commit share one allocation.
type commitMemory struct {
	w     Write
	r     plan.Commit
	state Execution
}

// newCommitMemory allocates the structs of a commit. If the commit tracks its attempts, those share the allocation too.
func newCommitMemory(tracksAttempts bool) *commitMemory {
	if !tracksAttempts {
		return new(commitMemory)
	}
	all := new(struct {
		commitMemory
		attempts  attempts
		firstOpen [1]attempt
	})
	all.attempts.open = all.firstOpen[:0]
	all.w.attempts = &all.attempts
	return &all.commitMemory
}

// stateSize estimates what a commit adds to a request without its side effects. Here and in other writes, the constant
// stands for tokens, numbers and framing.
func stateSize(w *plan.Write) int {
	return len(w.Data) + 2*len(w.ID) + len(w.Definition) + len(w.Summary) + 160
}

func (l *Limits) checkExecution(e *Execution) error {
	if err := l.name("Execution.ID", e.ID); err != nil {
		return err
	}
	if err := l.name("Execution.DefinitionID", e.DefinitionID); err != nil {
		return err
	}
	if e.Version < 0 || e.Version == math.MaxInt64 {
		return &InvalidError{Field: "Execution.Version", Reason: "is out of range"}
	}
	if !e.Status.Valid() {
		return &InvalidError{Field: "Execution.Status", Reason: "is not one of " + statusNames}
	}
	for _, f := range [...]struct{ name, text string }{
		{"DefinitionFQN", e.DefinitionFQN}, {"RootPath", e.RootPath}, {"Outcome", e.Outcome}, {"Error", e.Error},
		{"ActivePath", e.ActivePath}, {"ParentID", e.ParentID}, {"ChildID", e.ChildID},
	} {
		if f.text != "" && !utf8.ValidString(f.text) {
			return &InvalidError{Field: "Execution." + f.name, Reason: "is not valid UTF-8"}
		}
	}
	if e.Priority < 0 || e.Priority > maxPriority {
		return &InvalidError{Field: "Execution.Priority", Reason: "is not within 0 to 4"}
	}
	return nil
}

// encodeExecution returns the execution's JSON with the given version in it.
func encodeExecution(e *Execution, version int64, limit int) (string, error) {
	buf := encodeBuffers.get()
	defer encodeBuffers.put(buf)
	b, err := e.appendJSON((*buf)[:0], version)
	if err != nil {
		return "", &InvalidError{Field: "Execution", Reason: "cannot be encoded: " + err.Error()}
	}
	*buf = b
	data := string(b)
	if err := checkDocument("Execution", data, limit); err != nil {
		return "", err
	}
	return data, nil
}

// minSharedHistory is the size below which a second copy of a History does not matter.
const minSharedHistory = 4 << 10

// shareHistoryWith makes a large History refer to its copy in the encoded document, so that a waiting commit need not
// hold both. A finished job's History is mostly its input. An execution that continues is left alone, because its cached
// state would keep the whole document in memory.
func (e *Execution) shareHistoryWith(document string) {
	history := e.History.Raw()
	if e.Status != StatusDone || len(history) < minSharedHistory {
		return
	}
	if at := strings.Index(document, history); at >= 0 {
		e.History = makeObject(document[at : at+len(history)])
	}
}

// inList prefixes the field of a validation error with list[i]. Building the name only after an error keeps valid
// commits from allocating it.
func inList(list string, i int, err error) error { return inField(fmt.Sprintf("%s[%d]", list, i), err) }

// inField prefixes the field of a validation error with the name of the enclosing field.
func inField(field string, err error) error {
	if invalid, ok := errors.AsType[*InvalidError](err); ok {
		invalid.Field = field + "." + invalid.Field
	}
	return err
}

// PrepareAckOutbox prepares a write for [Store.Apply] that removes the outbox entries with the
// given [OutboxEntry.Seq] values, like [Store.AckOutbox]. It does not block. Any error is an
// [*InvalidError].
func (s *Store) PrepareAckOutbox(seqs ...int64) (*Write, error) {
	return s.prepareAck(plan.KindAckOutbox, seqs)
}

// PrepareAckSpawn prepares a write for [Store.Apply] that removes the spawn requests with the given
// [SpawnEntry.Seq] values, like [Store.AckSpawn]. It does not block. Any error is an
// [*InvalidError].
func (s *Store) PrepareAckSpawn(seqs ...int64) (*Write, error) {
	return s.prepareAck(plan.KindAckSpawns, seqs)
}

func (s *Store) prepareAck(kind plan.Kind, seqs []int64) (*Write, error) {
	if len(seqs) > s.limits.MaxRows {
		return nil, tooLarge("number of acknowledgements", len(seqs), s.limits.MaxRows)
	}
	plain := &plan.Plain{Seqs: append([]int64(nil), seqs...)}
	return &Write{encoded: plan.Write{Kind: kind, Plain: plain}, size: int32(64 + 12*len(seqs))}, nil
}

// PrepareDeleteTimer prepares a write for [Store.Apply] that removes t, a timer from
// [Store.DueTimers], like [Store.DeleteTimer]. It does not block. Any error is an [*InvalidError].
func (s *Store) PrepareDeleteTimer(t Timer) (*Write, error) {
	if err := s.limits.name("Timer.ExecutionID", t.ExecutionID); err != nil {
		return nil, err
	}
	row, err := s.limits.checkTimer(t.Path, t.at())
	if err != nil {
		return nil, inField("Timer", err)
	}
	return &Write{
		encoded: plan.Write{Kind: plan.KindDeleteTimer, ID: t.ExecutionID, Plain: &plan.Plain{Timer: row}},
		size:    int32(128 + len(t.ExecutionID) + len(t.Path)),
	}, nil
}

// PrepareAppendTrace prepares a write for [Store.Apply] that appends step to the trace of the
// execution with the given id, like [Store.AppendTrace]. It does not block. Any error is an
// [*InvalidError].
func (s *Store) PrepareAppendTrace(id string, step Object) (*Write, error) {
	if err := s.limits.name("id", id); err != nil {
		return nil, err
	}
	entry := step.Raw()
	if err := checkDocument("step", entry, s.limits.MaxState); err != nil {
		return nil, err
	}
	return &Write{
		encoded: plan.Write{Kind: plan.KindAppendTrace, ID: id, Token: ids.Random(), Plain: &plan.Plain{Step: entry}},
		size:    int32(128 + len(id) + len(entry)),
	}, nil
}

// bufferPool keeps byte slices for encoding. Slices that grew beyond a megabyte
// are let go, so that one large execution does not hold memory forever.
type bufferPool struct{ pool sync.Pool }

var encodeBuffers bufferPool

func (p *bufferPool) get() *[]byte {
	if b, ok := p.pool.Get().(*[]byte); ok {
		return b
	}
	b := make([]byte, 0, 2048)
	return &b
}

func (p *bufferPool) put(b *[]byte) {
	if cap(*b) <= 1<<20 {
		p.pool.Put(b)
	}
}
