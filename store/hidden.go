package store

import (
	"context"
	"fmt"
	"time"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/sql/rivals"
	"github.com/quorate/quorate/store/engine"
)

// The fleet accesses these fields through [hidden.Of]. They are not part of the API.
type (
	inside  = hidden.Field[bridge]       // embedded in Store
	journal = hidden.Field[journalWrite] // embedded in Commit

	// ownState is embedded in Committed and UnknownError. It is set for an update whose commit also stored later updates.
	ownState = hidden.Field[*Execution]

	// requester is embedded in Write, and tracks a commit's conflicts. The asynchronous store's Update sets its own.
	requester = hidden.Field[*rivals.Requester]

	// unstoredAt is embedded in InboxEntry. It is set if this store sent the event and found that its execution did
	// not exist yet. It holds the time at which that request began.
	unstoredAt = hidden.Field[*time.Time]
)

// bridge holds the methods of a Store that only this module may call.
type bridge struct{ s *Store }

type allLimits struct {
	Limits
	// HasStrictTimeLimit reports whether the user has chosen the time limit.
	HasStrictTimeLimit bool
}

// Limits returns those with which the store was opened.
func (b bridge) Limits() allLimits { return allLimits{b.s.limits, b.s.hasStrictLimit} }

// Check returns the error with which a commit would be refused for one of these labels or events.
func (b bridge) Check(labels []Label, sends []Send) error {
	for _, l := range labels {
		if err := b.s.limits.label(l); err != nil {
			return fmt.Errorf("the label %.100q: %w", l.Name, err)
		}
	}
	_, _, err := b.s.limits.encodeSends(nil, sends)
	return err
}

// Uncreate removes an execution as Delete does, but leaves the events that wait for it, their keys and
// their replies. It reports false if the row has changed or is gone.
func (b bridge) Uncreate(ctx context.Context, x *Execution) (bool, error) {
	return cleanup.Uncreate(ctx, b.s.tables(), victimOf(x, false))
}

// DecidedOn returns a copy of e that PrepareDrop removes only if its execution is still stored
// as x. If x has version 0, the execution must not exist. The write fails with [ErrConflict] if it may have skipped
// such an entry, even if it has removed others.
func (bridge) DecidedOn(e *InboxEntry, x *Execution) *InboxEntry {
	if e.row().Execution != x.ID { // For example, the stored id is not valid UTF-8, so SQL could not look it up.
		return e
	}
	decided := *e
	decided.basis = &plan.Basis{Version: x.Version}
	if isPortable(x.base.token) {
		decided.basis.Token = x.base.token
	}
	return &decided
}

// PrepareDelete returns the write of [Store.Delete], which can keep the id's earlier failed jobs. It blocks only if x
// was not loaded. The wakes are as for PrepareDrop.
func (b bridge) PrepareDelete(ctx context.Context, x *Execution, sparesFailedJobs bool, wakes ...Send) (*Write, error) {
	w, err := b.s.prepareDelete(ctx, x, sparesFailedJobs)
	if err != nil || len(wakes) == 0 {
		return w, err
	}
	rows, size, err := b.s.limits.encodeSends(nil, wakes)
	if err != nil {
		return nil, err
	}
	w.victim.Wakes = rows
	w.size += int32(size)
	return w, nil
}

// DeleteWith is like [Store.Delete], but does not search the backlog for due events. It removes those with the given sequence
// numbers instead. The wakes are as for PrepareDrop.
func (b bridge) DeleteWith(ctx context.Context, x *Execution, events []int64, sparesFailedJobs bool, wakes ...Send) (err error) {
	victim := victimOf(x, sparesFailedJobs)
	if victim.Wakes, _, err = b.s.limits.encodeSends(nil, wakes); err != nil {
		return err
	}
	if gone, err := cleanup.DeleteWith(ctx, b.s.tables(), victim, events); gone || err != nil {
		return err
	}
	return &ConflictError{ID: x.ID, Expected: x.Version}
}

// ListAndCount is List and Count for several queries, in one request at the given level. The pages of loading follow
// those of lists, and may have their executions.
func (b bridge) ListAndCount(ctx context.Context, level Consistency, lists, counts []ListQuery, loading ...ListQuery) ([]listedPage, []Count, error) {
	return b.s.listAndCount(ctx, level, lists, counts, loading...)
}

// IsSmall reports whether a list or a count can share a request without delaying or failing the others.
func (b bridge) IsSmall(q ListQuery, isCount bool) bool { return b.s.isSmall(q, isCount) }

// Place checks a query, and returns whether it lists by time, and where its cursor stands.
func (b bridge) Place(q ListQuery) (timed bool, moved int64, id string, err error) {
	l, err := b.s.newListBuilder(&q, 1)
	if err != nil {
		return false, 0, "", err
	}
	return l.isOrderedByTime(), l.cursorTime, l.cursorID, nil
}

// Cursor returns the one that stands at a place.
func (bridge) Cursor(q ListQuery, moved int64, id string) string {
	return makeCursor(moved, id, filterHash(&q))
}

// WaitingInFront is Waiting that looks at the first page of a definition's backlog only.
func (b bridge) WaitingInFront(ctx context.Context, executionID, definitionID string) ([]InboxEntry, error) {
	return b.s.waiting(ctx, executionID, []string{definitionID}, 1)
}

// journalWrite holds the parts of a commit that only this module can set.
type journalWrite struct {
	// FirstVersion is the version to store if the commit creates its execution. Zero means 1.
	FirstVersion int32
	// ReloadsAfterConflict says that the sender will find out by itself if another definition has taken the id. That is
	// then an ordinary conflict.
	ReloadsAfterConflict bool
	// WantsOwnTransaction gives the commit its own transaction, if it has statements: see own_transaction.go.
	WantsOwnTransaction bool
	// EarlierJob is added to the history of the commit's id. It does not count towards [Limits.MaxCommit], because one
	// large job would then keep all later jobs with its id from finishing.
	EarlierJob *plan.EarlierJob

	journalRows    []plan.JournalRow
	requiredEvents []plan.InboxRow
	// StreamEnd is [plan.SideRows.StreamEnd], for a commit that takes an event.
	StreamEnd int64
	ahead     *plan.Ahead
}

// GoAhead makes the commit lose if the inbox has an event for its execution whose sequence number is above known, and
// which is due by the given time. The execution must exist. See [plan.Ahead].
func (j *journalWrite) GoAhead(known int64, due time.Time) {
	j.ahead = &plan.Ahead{Known: known, Due: dueMillis(due)}
}

// Set sets the commit's journal rows. If needs is not nil, the commit fails unless that event is still in the inbox.
func (j *journalWrite) Set(rows []plan.JournalRow, needs *InboxEntry) {
	j.journalRows = rows
	if needs != nil {
		j.requiredEvents = []plan.InboxRow{needs.row()}
	}
}

// Poll is Inbox behind other statements, for a page that is bounded in bytes: see inbox_page.go. The query has a limit,
// and no empty list. If more rows may follow, there is at least one entry from which to continue.
func (b bridge) Poll(ctx context.Context, before []engine.Statement, q InboxQuery) (polled, error) {
	for {
		p, err := b.s.readPage(ctx, before, q)
		if err != nil {
			return polled{}, fmt.Errorf("inbox: %w", err)
		}
		if len(p.Entries) > 0 || !p.More {
			return p, nil
		}
	}
}
