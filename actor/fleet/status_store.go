package fleet

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/polling"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// StoreQueues counts the timers, outbox entries and spawns that your own commits have stored (see [store.Commit]), in
// the whole database. A fleet does not handle these, so they wait for your code. Each count stops at 1,000.
type StoreQueues struct {
	// OverdueTimers counts the timers whose time has passed. Outbox and Spawns count the unacknowledged entries.
	OverdueTimers, Outbox, Spawns store.Count
	// OverdueSince is when the oldest overdue timer fell due, and OverdueExecution is the id of its execution.
	OverdueSince     time.Time `json:",omitzero"`
	OverdueExecution string    `json:",omitempty"`
	// ByName has the queues in which rows wait.
	ByName *StoreQueueList `json:",omitempty"`
	// Error explains why the tables could not be read, such as a missing privilege. If it is set, the other fields are
	// unknown.
	Error string `json:",omitempty"`
}

// Late returns for how long the oldest overdue timer has been due.
func (q StoreQueues) Late() time.Duration { return timeSince(q.OverdueSince) }

// timeSince returns 0 for a time that is zero or in the future.
func timeSince(t time.Time) time.Duration {
	if t.IsZero() {
		return 0
	}
	return max(0, time.Since(t))
}

// StoreQueue is the waiting messages of one target, the overdue timers of one definition and name, or the records that
// expired over three minutes ago and are still stored. Messages and timers are counted among the oldest and the newest
// 1,000 rows of their table, which yields up to 20 queues each.
type StoreQueue struct {
	// Table is "outbox", "timers" or "expired".
	Table string
	// DefinitionID is that of the timers' records. Name is the timers' name, or the messages' target.
	DefinitionID, Name string
	Waiting            store.Count
	// Since is when the oldest timer fell due, the oldest record expired, or the oldest message's event was created.
	// Execution is the id of that record. Either may be unknown.
	Since     time.Time `json:",omitzero"`
	Execution string    `json:",omitempty"`
	// IsRunning is set if [actor.Store.Relay] or [actor.Records.RunTimers] has reported on the queue. They report once a
	// minute while they fail or stay busy.
	IsRunning bool
	// FailedAt is when they last reported a failure. That is an Error, or else the function of Relay has hung.
	FailedAt time.Time `json:",omitzero"`
	Error    string    `json:",omitempty"`
	IsHung   bool      `json:",omitempty"`
}

// Late returns for how long the oldest row has waited, or 0 if that is unknown.
func (q StoreQueue) Late() time.Duration { return timeSince(q.Since) }

// IsFailing reports whether a process has recently failed to handle a row.
func (q StoreQueue) IsFailing() bool { return !q.FailedAt.IsZero() }

// StoreQueueList is ordered by table and name. [StoreQueues] holds a pointer to it, and so stays comparable.
type StoreQueueList []StoreQueue

// All returns the queues, or nil if l is nil.
func (l *StoreQueueList) All() StoreQueueList {
	if l == nil {
		return nil
	}
	return *l
}

// StoreTimer is a timer from [store.Commit.Timers], as listed in [Inspection.Timers].
type StoreTimer struct {
	Path   string
	FireAt time.Time
	// Error is set for an overdue timer if [actor.Records.RunTimers] fails on timers of its definition and name. It is the
	// latest of their errors, which may be another record's.
	Error string `json:",omitempty"`
}

// isUnreadable reports whether the database answers, but does not let this process read a table. The application's
// locks and privileges on its own tables must not hide the rest of a report.
func isUnreadable(err error) bool {
	return failure.Refused(err) || engine.HeldUp(err) || errors.Is(err, engine.ErrUnauthorized)
}

// StoreQueues is for the CLI and the web UI. They also show these rows if there is no definition to have a [Status].
func (b bridge) StoreQueues(ctx context.Context, all []Status) (StoreQueues, error) {
	if len(all) > 0 {
		return all[0].StoreQueues, nil
	}
	return b.f.lookAtStoreQueues(ctx)
}

func (f *Fleet) lookAtStoreQueues(ctx context.Context) (StoreQueues, error) {
	s := f.store.Sync()
	counts, err := tables.StoreQueues{Store: s}.Count(ctx, clock.Now(s.Engine()))
	if isUnreadable(err) {
		return StoreQueues{Error: err.Error()}, nil
	}
	if err != nil {
		return StoreQueues{}, fmt.Errorf("count the store's timers, outbox entries and spawns: %w", err)
	}
	all := StoreQueues{
		OverdueTimers:    counts.OverdueTimers,
		Outbox:           counts.Outbox,
		Spawns:           counts.Spawns,
		OverdueSince:     counts.Oldest.FireAt,
		OverdueExecution: counts.Oldest.ExecutionID,
	}
	for _, q := range counts.ByName {
		all.ByName = new(append(all.ByName.All(), storeQueueOf(q)))
	}
	return all, nil
}

func storeQueueOf(q tables.Queue) StoreQueue {
	return StoreQueue{
		Table:        q.Table,
		DefinitionID: q.Definition,
		Name:         q.Name,
		Waiting:      q.Waiting,
		Since:        q.Since,
		Execution:    q.Execution,
		IsRunning:    q.IsRunning,
		FailedAt:     q.Failure.At,
		Error:        q.Failure.Error,
		IsHung:       q.Failure.IsHung,
	}
}

// inspectTimers fills in the timers of a stored execution. If they cannot be read, it returns a sentence that says so.
func (f *Fleet) inspectTimers(ctx context.Context, in *Inspection) (doubt string, _ error) {
	if in.Execution == nil {
		return "", nil
	}
	timers, more, err := tables.StoreQueues{Store: f.store.Sync()}.TimersOf(ctx, in.Execution.ID)
	if isUnreadable(err) {
		return " " + sentence("The table timers cannot be read", err.Error()), nil
	}
	if err != nil {
		return "", fmt.Errorf("read the timers of %q: %w", in.Execution.ID, err)
	}
	for _, t := range timers {
		in.Timers = append(in.Timers, StoreTimer{Path: t.Path, FireAt: t.FireAt})
	}
	slices.SortStableFunc(in.Timers, func(a, b StoreTimer) int { return a.FireAt.Compare(b.FireAt) })
	in.MoreTimers = more
	return "", f.inspectTimerErrors(ctx, in)
}

// inspectTimerErrors sets the Error of each overdue timer to the latest error of its queue, which is shared by all timers
// with the same definition and name. in.Timers must be sorted by FireAt. It reads nothing unless a timer is overdue.
func (f *Fleet) inspectTimerErrors(ctx context.Context, in *Inspection) error {
	now := time.Now()
	if len(in.Timers) == 0 || in.Timers[0].FireAt.After(now) {
		return nil
	}
	queues, err := f.lookAtStoreQueues(ctx)
	errorOf := make(map[string]string)
	for _, q := range queues.ByName.All() {
		if q.Table == polling.TimersTable && q.DefinitionID == in.Execution.DefinitionID {
			errorOf[q.Name] = q.Error
		}
	}
	for i, timer := range in.Timers {
		if !timer.FireAt.After(now) {
			in.Timers[i].Error = errorOf[timer.Path]
		}
	}
	return err
}

// describe says that an execution waits for the timer.
func (t StoreTimer) describe() string {
	if t.FireAt.After(time.Now()) {
		return fmt.Sprintf("Its timer %q is due at %s, for the application to fire.", t.Path, clockTime(t.FireAt))
	}
	return fmt.Sprintf("Its timer %q has been due since %s, and the application has not fired it.", t.Path, clockTime(t.FireAt))
}

// describeRecord takes the place of the reason why an execution waits.
func (in *Inspection) describeRecord() string {
	text := "It is a record that no worker handles, so only your program changes it."
	if len(in.Timers) > 0 {
		text += " " + in.Timers[0].describe()
	}
	if len(in.Waiting) > 0 {
		text += " No worker takes the events that were sent to it."
	}
	return text
}

// describeExpiry returns a sentence if x has expired, and otherwise "". x may be nil.
func (f *Fleet) describeExpiry(x *store.Execution) string {
	if x == nil || !hidden.Of(f.store.Sync()).Expiry().HasEnded(x) {
		return ""
	}
	return " It has expired, so typed calls no longer find it, and it is going to be deleted."
}
