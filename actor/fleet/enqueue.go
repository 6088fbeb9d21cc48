package fleet

import (
	"context"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/executor/invoke"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/nature"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// Receipt is what [Method.Enqueue] returns. ID is that of the job or run. If Duplicate is true, its [Once] key
// was in use: nothing was enqueued, and ID is that of the first one with the key.
type Receipt = store.Receipt

// Enqueue starts a job or a workflow's run at a new id, and returns a future that resolves when that is durable.
// Enqueued work is independent, and runs in no particular order. [Under] begins the id with a tenant.
// [Method.Send] is for work at an id of your own.
//
// Enqueue blocks only while the store is full, until ctx ends. The errors are those of [Fleet.Send], and
// [store.ErrInvalid] for [Unique], or unless the method's kind is [Start].
//
// # With Once
//
// The key counts within the definition and the prefix of Under, apart from the keys of Send. Of all callers with one key, in
// any process, one enqueues. The others get its id and Duplicate, whatever their input and whatever has become of that job.
// If the error matches [store.ErrOutcomeUnknown], call again with the same key. The first call may then turn
// out to have enqueued, so that the second is the duplicate.
//
// A key counts for at least 24 hours after its last use, and is free after 60. It then enqueues another job, with
// another id. Deleting or erasing the job frees its key at once. Retention and [WithoutRecord] do not, so a
// duplicate's id may be that of a job which is no longer stored.
//
// The id tells nothing about the key. Only a hash of the key is stored, for as long as it counts.
func (m *Method[In, Out]) Enqueue(ctx context.Context, in In, opts ...SendOption) *actor.Future[Receipt] {
	return hidden.Of(&m.addressed).enqueue(ctx, in, opts)
}

func (a *address) enqueue(ctx context.Context, in any, opts []SendOption) *actor.Future[Receipt] {
	s, err := a.newEnqueuing(ctx, in, opts)
	if err == nil {
		s.noteIfRepeatable(ctx)
	}
	return hidden.Of(a.Fleet.store).Enqueue(ctx, s.try, s.once, s.Send, err)
}

// EnqueueTx is [Method.Enqueue] within a transaction of the application: see [Fleet.SendTx]. The receipt holds
// if tx commits. A rollback leaves a [Once] key unused, and on PostgreSQL others with that key wait for the end of tx.
//
// With Once, tx also needs the method QueryContext of [database/sql.Tx], unless it comes from postgres.Pgx.
func (m *Method[In, Out]) EnqueueTx(ctx context.Context, tx engine.Execer, in In, opts ...SendOption) (Receipt, error) {
	return hidden.Of(&m.addressed).enqueueTx(ctx, tx, in, opts)
}

func (a *address) enqueueTx(ctx context.Context, tx engine.Execer, in any, opts []SendOption) (Receipt, error) {
	s, err := a.newEnqueuing(ctx, in, opts)
	if err != nil {
		return Receipt{}, err
	}
	f := a.Fleet
	f.process.AskForTransaction(&s.Event)
	receipt, err := hidden.Of(f.store.Sync()).EnqueueTx(ctx, tx, s.once, s.Send)
	if err == nil {
		f.nudgeAfterTx(ctx, s.once)
	}
	return receipt, err
}

// EnqueueStatements is [Method.EnqueueTx] for rqlite: it returns statements to be run with the application's own, as
// [Fleet.SendStatements] does. Give receipt the results of that [engine.Engine.Exec], with or without those of the
// application's statements. Running the statements again enqueues nothing, and leads to the same receipt.
func (m *Method[In, Out]) EnqueueStatements(ctx context.Context, in In, opts ...SendOption) (stmts []engine.Statement, receipt func([]engine.Result) (Receipt, error), err error) {
	return hidden.Of(&m.addressed).enqueueStatements(ctx, in, opts)
}

func (a *address) enqueueStatements(ctx context.Context, in any, opts []SendOption) (stmts []engine.Statement, receipt func([]engine.Result) (Receipt, error), err error) {
	s, err := a.newEnqueuing(ctx, in, opts)
	if err != nil {
		return nil, nil, err
	}
	f := a.Fleet
	f.process.AskForTransaction(&s.Event)
	stmts, receipt, err = hidden.Of(f.store.Sync()).EnqueueStatements(s.once, s.Send)
	if err == nil && f.isNudgeDue() {
		f.nudge(ctx)
	}
	return stmts, receipt, err
}

// EnqueueTo is [Method.Enqueue] with the commit of the work that ctx belongs to: see [Exec]. It refuses [Once], as [SendTo] does.
// Each attempt makes another id, and the receipt holds if this attempt succeeds. If the work has a prefix from [Under],
// the new id has it too.
func EnqueueTo[In, Out any](ctx context.Context, m *Method[In, Out], in In, opts ...SendOption) (Receipt, error) {
	return hidden.Of(&m.addressed).enqueueTo(ctx, in, opts)
}

func (a *address) enqueueTo(ctx context.Context, in any, opts []SendOption) (Receipt, error) {
	if call := invoke.CallOf(ctx); call != nil && call.Prefix != "" {
		opts = append([]SendOption{Under(call.Prefix)}, opts...)
	}
	s, err := a.newEnqueuing(ctx, in, opts)
	if err := invoke.Send(ctx, &a.Fleet.process, s.Send, s.once, err); err != nil {
		return Receipt{}, err
	}
	return Receipt{ID: s.ExecutionID}, nil
}

func (a *address) newEnqueuing(ctx context.Context, in any, opts []SendOption) (sending, error) {
	if a.Kind != Start {
		return sending{}, &store.InvalidError{Field: "method", Reason: "is not that of a job or a workflow, so it needs an id: use Send"}
	}
	s, err := a.prepare(ctx, NewID(), in, opts)
	if err == nil && record.IsUnique(&s.Event) {
		err = &store.InvalidError{Field: "Unique", Reason: "merges the sends to one id, and Enqueue makes a new id each time; use Send, or Once"}
	}
	if err == nil && s.prefix != "" {
		s.ExecutionID = s.prefix + s.ExecutionID
		record.SetPrefix(&s.Event, s.prefix)
		a.Fleet.warnOfOpenPrefix(&s)
	}
	if s.At.IsZero() {
		record.MarkNewID(&s.Event)
	}
	return s, err
}

// nudgeAfterTx follows a send in the application's transaction. On SQLite that now holds the write lock, so the nudge
// comes right after its end.
func (f *Fleet) nudgeAfterTx(ctx context.Context, once string) {
	if !nature.Interleaves(f.store.Sync().Traits()) || once != "" && f.isNudgeDue() {
		f.nudge(ctx)
	}
}
