package actor

import (
	"cmp"
	"context"

	"github.com/quorate/quorate/internal/base/grace"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/workspace"
)

// Log appends asynchronously to the event logs of a [workspace.Store]. Appends from concurrent callers are
// batched into one request, even across workspaces, and each append succeeds or fails on its own. Create a
// Log with [NewLog]. Its methods are safe for concurrent use.
type Log struct {
	ws      *workspace.Store
	appends *writeQueue[*workspace.Append]
	try     bool
}

// NewLog returns an asynchronous log that wraps ws. You may keep using ws directly. Close the log before you
// close ws. Options that concern reads are ignored. Any error matches [store.ErrInvalid].
//
// By default the log has one request in flight at a time (see [WithInFlight]). Appends from one goroutine to
// one workspace are stored in order. While a transaction holds one workspace, appends to others continue,
// except during a transaction on SQLite.
func NewLog(ws *workspace.Store, opts ...Option) (*Log, error) {
	if ws == nil {
		return nil, &store.InvalidError{Field: "store", Reason: "is nil"}
	}
	o, err := newOptions(opts)
	if err != nil {
		return nil, err
	}
	db := newDatabase(ws.Engine(), ws.TimeLimit(), *hidden.Of(ws))
	appends, err := newWriteQueue(o, db, cmp.Or(o.writeInFlight, 1), writeBackend[*workspace.Append]{
		apply: ws.Apply,
		id: func(a *workspace.Append) string {
			if a == nil {
				return ""
			}
			return a.Ref().Workspace
		},
		unknownError: func(a *workspace.Append, why error) error {
			return &workspace.UnknownError{Ref: a.Ref(), Err: why}
		},
	})
	return &Log{ws: ws, appends: appends}, err
}

// AppendFuture is the future of an append. Its value is the entries as they were stored in the log.
type AppendFuture = Future[[]workspace.Envelope]

type appendFuture struct {
	AppendFuture
	write pendingWrite[*workspace.Append]
}

func (f *appendFuture) resolveWrite(err error, unseen *failurePeriod) bool {
	if err != nil {
		return f.resolve(nil, err, unseen)
	}
	return f.resolve(f.write.prepared.Envelopes(), nil, nil)
}

// Try returns a view of the log whose methods never block. If the queue is full, their futures fail
// immediately with [store.ErrOverloaded].
func (l *Log) Try() *Log { return &Log{ws: l.ws, appends: l.appends, try: true} }

// Sync returns the underlying synchronous store.
func (l *Log) Sync() *workspace.Store { return l.ws }

// Append atomically adds entries to the end of a log, in order, and returns a future for the outcome. It
// encodes the entries before returning. The future fails with the same errors as [workspace.Store.Append], or
// with [store.ErrOverloaded] or [ErrCancelled].
//
// Append blocks only while the queue is full, until there is room or ctx ends. Once the append is accepted,
// ctx cannot cancel it.
func (l *Log) Append(ctx context.Context, ref workspace.Ref, entries ...workspace.Entry) *AppendFuture {
	a, err := l.ws.PrepareAppend(ref, entries...)
	if err == nil {
		err = l.ws.Outside(ctx)
	}
	f := &appendFuture{}
	f.op = &f.write
	f.write = pendingWrite[*workspace.Append]{queue: l.appends, op: "append", ctx: ctx, prepared: a, future: f}
	f.write.ticket.Item = &f.write
	switch {
	case err != nil:
		f.write.finish(err)
	case len(entries) == 0:
		f.resolve(nil, nil, nil)
	default:
		// The key keeps the appends to a workspace in order, also when an earlier append is held up.
		f.write.ticket.Key = ref.Tenant + "\x00" + ref.Workspace
		f.write.ticket.Joins = true
		f.write.ticket.Size = a.Size()
		f.write.submit(ctx, l.try)
	}
	return &f.AppendFuture
}

// Close stops accepting appends and waits for the accepted ones to finish, like [Store.Close]. The underlying
// synchronous store stays open.
func (l *Log) Close(ctx context.Context) error {
	ctx, cancel := grace.ForClose(ctx, grace.Period)
	defer cancel()
	err := closeError(ctx, 0, l.appends.batcher.Close(ctx))
	l.appends.failures.flush(err)
	return err
}

// Stats returns a snapshot of the queue.
func (l *Log) Stats() LaneStats { return l.appends.batcher.Stats() }
