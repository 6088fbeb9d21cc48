package actor

import (
	"cmp"
	"context"

	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/workspace"
)

// Log is the asynchronous form of the logs of a [workspace.Store]: appends of many
// callers, to one workspace or to many, share a request, and each gets its own
// verdict. Its methods are safe for concurrent use. Make one with [NewLog].
type Log struct {
	ws      *workspace.Store
	appends *writes[*workspace.Append]
	try     bool
}

// NewLog returns an asynchronous log on top of a synchronous store, which may be
// used beside it. Close it before ws. Of the options, those about reads have no
// meaning. The errors are [store.ErrInvalid].
//
// One request is under way at a time unless [WithInFlight] says otherwise. The
// appends of one goroutine to one workspace land in their order.
func NewLog(ws *workspace.Store, opts ...Option) (*Log, error) {
	if ws == nil {
		return nil, &store.InvalidError{Field: "store", Reason: "is nil"}
	}
	o, err := newOptions(opts)
	if err != nil {
		return nil, err
	}
	appends, err := newWrites(o, ws.Traits(), ws.TimeLimit(), cmp.Or(o.writeInFlight, 1), noTrouble, writer[*workspace.Append]{
		apply: ws.Apply,
		id: func(a *workspace.Append) string {
			if a == nil {
				return ""
			}
			return a.Ref().Workspace
		},
		unknown: func(a *workspace.Append, why error) error {
			return &workspace.UnknownError{Ref: a.Ref(), Err: why}
		},
	})
	return &Log{ws: ws, appends: appends}, err
}

// AppendFuture is the future of an append: the entries as they are in the log.
type AppendFuture = Future[[]workspace.Envelope]

type appendFuture struct {
	AppendFuture
	sent sending[*workspace.Append]
}

func (f *appendFuture) settle(err error, unseen *round) bool {
	if err != nil {
		return f.resolve(nil, err, unseen)
	}
	return f.resolve(f.sent.w.Envelopes(), nil, nil)
}

// Try returns a view of the log whose calls never block: where it is full, their
// future fails with [store.ErrOverloaded] at once.
func (l *Log) Try() *Log { return &Log{ws: l.ws, appends: l.appends, try: true} }

// Sync returns the synchronous store below.
func (l *Log) Sync() *workspace.Store { return l.ws }

// Append adds entries to the end of a log, in order and all or none, and returns
// the future of the verdict. It blocks only while the log is full, until ctx ends.
// The entries are encoded before Append returns. The future's errors are as for
// [workspace.Store.Append], [store.ErrOverloaded] and [ErrCancelled].
//
// ctx limits only that wait: see [Store.Commit].
func (l *Log) Append(ctx context.Context, ref workspace.Ref, entries ...workspace.Entry) *AppendFuture {
	a, err := l.ws.PrepareAppend(ref, entries...)
	if err == nil {
		err = l.ws.Outside(ctx)
	}
	f := &appendFuture{}
	f.op = &f.sent
	f.sent = sending[*workspace.Append]{lane: l.appends, op: "append", ctx: ctx, w: a, future: f}
	f.sent.ticket.Item = &f.sent
	switch {
	case err != nil:
		f.sent.settle(err)
	case len(entries) == 0:
		f.resolve(nil, nil, nil)
	default:
		// The key keeps the appends to a workspace in order, also when an earlier append is held up.
		f.sent.ticket.Key, f.sent.ticket.Joins, f.sent.ticket.Size = ref.Tenant+"\x00"+ref.Workspace, true, a.Size()
		f.sent.submit(ctx, l.try)
	}
	return &f.AppendFuture
}

// Close takes no more appends and waits until all that were taken are done: see
// [Store.Close]. The synchronous store stays open.
func (l *Log) Close(ctx context.Context) error {
	defer l.appends.failures.flush()
	return closeError(ctx, 0, l.appends.b.Close(ctx))
}

// Stats returns a snapshot of the queue.
func (l *Log) Stats() LaneStats { return l.appends.b.Stats() }
