package actor

import (
	"context"
	"fmt"
	"slices"
	"sync"

	"github.com/quorate/quorate/store"
)

// Inbox returns the future of events that wait for executions: see [store.Store.Inbox] and
// [Store.List].
func (s *Store) Inbox(ctx context.Context, q store.InboxQuery) *Future[[]store.InboxEntry] {
	return submitScan(ctx, s, fmt.Sprintf("inbox\x00%+v", q), slices.Clone[[]store.InboxEntry],
		func(ctx context.Context) ([]store.InboxEntry, error) { return s.st.Inbox(ctx, q) })
}

// Send puts events into the inbox: see [store.Commit]'s Takes for how they take effect.
// Events travel with the commits of their time. Those that one goroutine sends to one
// execution, call after call, arrive in that order. The context, the future and its errors
// are as for [Store.Commit].
func (s *Store) Send(ctx context.Context, sends ...store.Send) *DoneFuture {
	w, err := s.st.PrepareSend(sends...)
	to := ""
	if len(sends) > 0 {
		to = sends[0].ExecutionID // all go by the first one, since calls for several are rare
	}
	return s.sendTo(ctx, to, true, w, err)
}

// SendOnce is [Store.Send] for an event that is accepted once by its key: see
// [store.Store.PrepareSendOnce].
func (s *Store) SendOnce(ctx context.Context, key string, e store.Send) *DoneFuture {
	w, err := s.st.PrepareSendOnce(key, e)
	return s.sendTo(ctx, e.ExecutionID, false, w, err)
}

func (s *Store) sendTo(ctx context.Context, id string, joins bool, w *store.Write, err error) *DoneFuture {
	f := s.prepare(ctx, "send", w)
	f.sent.ticket.Key, f.sent.ticket.Joins = sendKey(id), joins
	s.send(ctx, &f.sent, err)
	return &f.DoneFuture
}

// sendKey keeps the sends to an execution in order.
func sendKey(id string) string { return "send/" + id }

// Drop removes entries of the inbox that take no effect. The rest is as for [Store.Send].
//
// It serves the fleet. An application calls fleet.Fleet.Discard, which also tells a child's parent.
func (s *Store) Drop(ctx context.Context, seqs ...int64) *DoneFuture {
	w, err := s.st.PrepareDrop(seqs...)
	return s.acknowledge(ctx, len(seqs), w, err)
}

// DropEntries is [Store.Drop], but leaves a row alone that holds another event by now: see
// [store.Commit.Take].
//
// It serves the fleet. An application calls fleet.Fleet.Discard.
func (s *Store) DropEntries(ctx context.Context, entries ...*store.InboxEntry) *DoneFuture {
	w, err := s.st.PrepareDropEntries(entries...)
	return s.acknowledge(ctx, len(entries), w, err)
}

// Reply removes an entry of the inbox and answers it: see [store.Store.PrepareReply]. The rest is as
// for [Store.Send].
//
// It serves the fleet. An application returns its reply from a handler of fleet.OnCall.
func (s *Store) Reply(ctx context.Context, e *store.InboxEntry, r store.Reply) *DoneFuture {
	w, err := s.st.PrepareReply(e, r)
	return s.done(ctx, "reply", w, err)
}

// Defer notes that handling an entry of the inbox has failed: see [store.Store.PrepareDefer].
// An entry that another process has tried more often stays as it is. The rest is as for
// [Store.Send].
//
// It serves the fleet. An application's handler returns an error, or fleet.Again.
func (s *Store) Defer(ctx context.Context, e store.InboxEntry) *DoneFuture {
	w, err := s.st.PrepareDefer(e)
	return s.done(ctx, "defer", w, err)
}

// WatchSends calls f with the events that this store puts into the inbox, by themselves or
// with a commit, as soon as they are there and before the sender's future resolves. A
// sequence number is 0 if it is not known. f runs on goroutines of the store, must return
// soon, and must not call the store. The function that is returned ends that.
//
// It serves the fleet, which learns of its own process's events without a read.
func (s *Store) WatchSends(f func([]store.InboxEntry)) (stop func()) {
	w := &sendWatcher{f}
	s.watchers.mu.Lock()
	defer s.watchers.mu.Unlock()
	s.watchers.all = append(slices.Clone(s.watchers.all), w)
	return func() {
		s.watchers.mu.Lock()
		defer s.watchers.mu.Unlock()
		s.watchers.all = slices.DeleteFunc(slices.Clone(s.watchers.all), func(other *sendWatcher) bool { return other == w })
	}
}

type sendWatcher struct{ tell func([]store.InboxEntry) }

// watchers are told of events that were sent. Their list is never changed in place.
type watchers struct {
	mu  sync.Mutex
	all []*sendWatcher
}

func (ws *watchers) sent(w *store.Write) {
	ws.mu.Lock()
	all := ws.all
	ws.mu.Unlock()
	if len(all) == 0 {
		return
	}
	if sent := w.Sent(); len(sent) > 0 {
		for _, w := range all {
			w.tell(sent)
		}
	}
}
