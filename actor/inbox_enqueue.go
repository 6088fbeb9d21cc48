package actor

import (
	"context"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

type receiptFuture struct {
	Future[store.Receipt]
	write pendingWrite[*store.Write]
	st    *store.Store
}

func (f *receiptFuture) resolveWrite(err error, unseen *failurePeriod) bool {
	if err != nil {
		return f.resolve(store.Receipt{}, err, unseen)
	}
	return f.resolve(hidden.Of(f.st).Receipt(f.write.prepared), nil, nil)
}

// Enqueue is like [Store.Send] for the first event of a new execution. A non-empty key deduplicates it
// within its definition. If err is not nil, the future fails with it, as with [bridge.RejectSend]. try
// has the effect of [Store.Try].
func (b bridge) Enqueue(ctx context.Context, try bool, key string, e store.Send, err error) *Future[store.Receipt] {
	var w *store.Write
	if err == nil {
		w, err = hidden.Of(b.s.st).PrepareEnqueue(key, e)
	}
	f := &receiptFuture{st: b.s.st}
	f.op = &f.write
	f.write = pendingWrite[*store.Write]{queue: b.s.commits, op: "send", ctx: ctx, prepared: w, future: f}
	f.write.ticket.Item = &f.write
	if w != nil {
		// Enqueues with the same key are sent in order. Those without a key need no order.
		f.write.ticket.Key, f.write.ticket.Size = w.Key(), w.Size()
		if isClaim := key == "" && w.Key() != ""; isClaim {
			// The caller knows this id, and may send to it without waiting for the receipt.
			f.write.ticket.Key = sendKey(e.ExecutionID)
		}
	}
	to := Store{core: b.s.core, try: try}
	to.submitPrepared(ctx, &f.write, err)
	return &f.Future
}
