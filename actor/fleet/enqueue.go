package fleet

import (
	"cmp"
	"context"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/executor/invoke"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/nature"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// Receipt is the result of [Method.Enqueue]. ID is the id of the job or run. Duplicate reports that nothing was enqueued,
// because the [Once] key or the subject of [For] was in use. ID is then the id of the earlier job or run.
type Receipt = store.Receipt

// Enqueue starts a job or a workflow run. It returns a future that resolves once the work is stored durably.
// Enqueued jobs and runs are independent of each other, and run in no particular order.
//
// By default each call generates a new id. [For] derives the id from your data instead, and allows one job or run per subject.
// [Under] puts a prefix, such as a tenant, in front of the id. To run several jobs in order, use [Method.Send].
//
// Enqueue blocks only while the store's queue is full, and no longer than ctx allows. It returns the same errors as
// [Fleet.Send]. It also returns [store.ErrInvalid] if [Unique] is given without For, or if the method's kind is not [Start].
//
// # Inside a job, handler or workflow step
//
// The job is enqueued at once, and stays even if the attempt fails. A retry that calls Enqueue again enqueues another job.
// To enqueue once, use [EnqueueTo], or pass a [Once] key that is the same in every attempt, such as that of [Current].
// The new job inherits the tenant of the work that ctx belongs to: see [Under].
//
// # With Once
//
// A [Once] key is scoped to the definition and the tenant, and is separate from the keys of Send. If several callers
// in any processes use the same key, only one of them enqueues. The others get the first job's id with Duplicate set,
// regardless of their input and of that job's state.
//
// If the error matches [store.ErrOutcomeUnknown], call Enqueue again with the same Once key. If the first call did
// enqueue the job, the second one reports a duplicate.
//
// A Once key lasts while its job is unfinished. It expires between 24 and 60 hours after the job's end, or after the
// key's last use if that is later. A request with the same key then enqueues a new job with a new id.
// Deleting or erasing the job frees its key at once. Retention and [WithoutRecord] do not free
// it, so a duplicate's receipt may name a job that is no longer stored.
//
// The generated job id reveals nothing about the Once key. Only a hash of the key is stored, until the key expires.
func (m *Method[In, Out]) Enqueue(ctx context.Context, in In, opts ...SendOption) *actor.Future[Receipt] {
	return hidden.Of(&m.addressed).enqueue(ctx, in, opts)
}

func (a *address) enqueue(ctx context.Context, in any, opts []SendOption) *actor.Future[Receipt] {
	s, err := a.newEnqueuing(ctx, in, opts)
	return hidden.Of(a.Fleet.store).Enqueue(ctx, s.try, s.once, s.Send, err)
}

// EnqueueTx is like [Method.Enqueue], but runs in the application's transaction: see [Fleet.SendTx]. The receipt is valid
// only if tx commits. A rollback leaves a [Once] key or the subject of [For] unused.
//
// On PostgreSQL, other callers with the same key or subject wait until tx ends. With For they wait even if this call was a
// duplicate. At REPEATABLE READ or SERIALIZABLE, a concurrent enqueue of the same subject causes a serialization failure,
// after which the application has to retry its transaction.
//
// With Once, tx must also have the QueryContext method of [database/sql.Tx], unless it comes from postgres.Pgx.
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
		f.nudgeAfterTx(ctx, cmp.Or(s.once, s.subject))
	}
	return receipt, err
}

// EnqueueStatements replaces [Method.EnqueueTx] on rqlite, which has no interactive transactions. Like
// [Fleet.SendStatements], it returns statements to run together with the application's own in one call of
// [engine.Engine.Exec]. Pass the results of that call to the returned receipt function. You need not remove the
// results of the application's own statements first.
//
// Running the statements again within 24 hours enqueues nothing, and produces the same receipt.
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

// EnqueueTo enqueues from inside a job, a handler or a workflow step. As with [Exec], the request is added to the
// commit of the work that ctx belongs to, so the receipt is valid only if the current attempt succeeds. The new
// job inherits the tenant of the current work: see [Under].
//
// Without [For], EnqueueTo generates a different id in each attempt. With For, duplicates are dropped later, when
// the calling job commits, so the receipt's Duplicate field is always false. If the request duplicates a finished
// workflow run, a worker also logs a warning.
//
// Like [SendTo], EnqueueTo refuses [Once].
func EnqueueTo[In, Out any](ctx context.Context, m *Method[In, Out], in In, opts ...SendOption) (Receipt, error) {
	return hidden.Of(&m.addressed).enqueueTo(ctx, in, opts)
}

func (a *address) enqueueTo(ctx context.Context, in any, opts []SendOption) (Receipt, error) {
	call := invoke.CallOf(ctx)
	// Work that release 0.13 has stored passes its tenant on only here.
	if call != nil && call.Tenant.Prefix != "" && call.Tenant.Origin == "" {
		inherit := func(s *sending) { s.tenant = record.Tenant{Prefix: call.Tenant.Prefix, Origin: record.Inherited} }
		opts = append([]SendOption{inherit}, opts...)
	}
	s, err := a.newEnqueuing(ctx, in, opts)
	if err == nil && s.subject != "" {
		err = a.Fleet.checkSuccessor(ctx, &s)
	} else if err == nil && call != nil && Current(ctx).Definition == a.Definition {
		err = markIfReplacement(call, &s)
	}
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
	switch {
	case err != nil:
		return s, err
	case s.subject != "":
		s.ExecutionID = record.SubjectID("", a.Definition, s.subject)
	case record.IsUnique(&s.Event):
		return s, &store.InvalidError{Field: "Unique", Reason: "merges the sends to one id, and Enqueue makes a new id each time; add For, or use Once"}
	}
	a.Fleet.addPrefix(ctx, &s)
	if err := s.checkScope(); err != nil {
		return s, err
	}
	if s.subject != "" {
		err = cmp.Or(a.Fleet.markIfSuccessor(ctx, &s), a.Fleet.claimSubject(ctx, &s))
	} else if s.At.IsZero() {
		record.MarkNewID(&s.Event)
	}
	return s, err
}

// nudgeAfterTx follows a send in the application's transaction. On SQLite that transaction now holds the write lock, so the
// nudge comes right after its end. key is the send's Once key or subject. Either leaves tokens, whose cleanup a nudge starts.
func (f *Fleet) nudgeAfterTx(ctx context.Context, key string) {
	if !nature.Interleaves(f.store.Sync().Traits()) || key != "" && f.isNudgeDue() {
		f.nudge(ctx)
	}
}
