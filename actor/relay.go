package actor

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"runtime/debug"
	"slices"
	"time"

	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/polling"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/coordination"
)

// Relay passes each outbox message of a target (see [store.Emit]) to fn at least once. An empty target selects the messages
// that have none. Any number of processes may run it. It waits out an outage, and returns only the context's error when
// ctx ends, [store.ErrClosed] when the store closes, or an error at its start: [store.ErrInvalid] for an invalid argument,
// or that of [coordination.New] if the tables of leases cannot be created.
//
// fn gets a page of up to 1,000 messages or about a megabyte. Pages begin with one message, and double until fn needs a
// second longer than for one. First deliveries are in the order in which each record has emitted them. Rows that other
// programs have inserted count as one record's. A row that is not an event is logged, and stays in the outbox.
//
// If fn returns an error or panics, the page's messages are delivered again, and pages begin with one message again. A
// message that fails alone holds back only the later messages of its record. It is retried after pauses that grow to a
// minute, until it is delivered or an operator discards it. If the messages of three records fail in a row, Relay assumes an
// outage: it tries one of the oldest 1,000 messages at a time, with pauses that grow to 15 s, until one is delivered.
//
// Failures, and a call of fn that takes over 30 s, are logged once a minute, and shown by "quorate status" and the web UI.
//
// When ctx ends or the store closes, fn has another 5 s to finish its page, and only then does its context end.
// [Store.Close] waits for that, so fn must not close the store.
//
// One process delivers at a time, under a lease that it holds only while there are messages. The context of fn ends at once if
// the lease is lost. Another process takes over within 15 s of a crash. If nothing fails or is interrupted, each message is delivered once.
//
// Relay polls four times a second. A poll writes nothing, and reads at most 2,000 messages of all targets. The outbox has
// no index on the target, so each 10,000 messages that are held back or have another target delay a delivery by a request,
// or two on PostgreSQL.
func (s *Store) Relay(ctx context.Context, target string, fn func(context.Context, []store.OutboxEntry) error) error {
	if fn == nil {
		return &store.InvalidError{Field: "fn", Reason: "is nil"}
	}
	if err := checkOptionalName("target", target); err != nil {
		return err
	}
	r := &relay{outbox: polling.Outbox{Store: s.st, Target: target}, fn: fn, pageSize: 1, holds: make(holds)}
	return s.runLoop(ctx, s.commits.failures.log.With("target", target), r.run)
}

const (
	// relayLinger is how long a relay keeps its lease after a delivery, so that steady messages do not each cost an acquisition.
	relayLinger = 5 * time.Second
	// relayGrace is how long each of the last requests may take once the loop or its lease has ended.
	relayGrace = 3 * time.Second
	// pageGrace is how long fn may go on once the loop has ended. With relayGrace, it fits into the grace period of Close.
	pageGrace = 5 * time.Second
	// pageTime is how much longer than one message a page should take, so that it ends well within pageGrace.
	pageTime = time.Second
	// removalDelay is how long a delivered page waits for further pages, so that quick calls of fn share a removal.
	removalDelay = 100 * time.Millisecond
	// outageFailures is how many records must fail in a row to count as an outage.
	outageFailures = 3
	// maxOutagePause bounds the pause between two calls in an outage. What looks like one may be a series of bad messages,
	// and a good message then waits that long.
	maxOutagePause = 15 * time.Second
)

// errOutage ends the deliveries until a pause has passed.
var errOutage = errors.New("the recipient seems to be down")

// relay is one call of Relay.
type relay struct {
	*loop
	outbox polling.Outbox
	fn     func(context.Context, []store.OutboxEntry) error

	unreadable map[int64]bool // the rows that the latest read has left out
	// pageSize starts again at 1 after a failure. That finds the bad message, and a recipient that fails now and then
	// might never get through a full page.
	pageSize int
	callTime time.Duration // what fn last took for one message, which no smaller page could save
	// failedRecords counts the records that have begun to fail since the latest delivery. Retries do not count, because
	// a bad message fails again whether or not the recipient is down.
	failedRecords int

	holds          holds
	holdsCheckedAt time.Time
	retriesRestEnd time.Time
	probesNewest   bool // see nextProbe

	delivered      []polling.Message // not removed yet
	deliveredSince time.Time
	lingersUntil   time.Time
}

// message is a row of the outbox with its decoded event.
type message struct {
	polling.Message
	entry store.OutboxEntry
}

func (r *relay) run(ctx context.Context, l *loop) error {
	r.loop = l
	stopReporter := r.reporter.start(ctx, polling.Queue{Table: polling.OutboxTable, Name: r.outbox.Target})
	defer stopReporter()
	leases, err := r.openLeases(ctx)
	if err != nil {
		return err
	}
	defer func() {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), relayGrace)
		defer cancel()
		_ = leases.Close(ctx) // A lease that is left expires.
	}()
	// A target can be longer than the name of a lock, and have other characters.
	name := fmt.Sprintf("quorate.relay/%.16x", sha256.Sum256([]byte(r.outbox.Target)))
	lock, err := leases.Lock(name, coordination.LockOptions{RetryInterval: loopInterval})
	if err != nil {
		return err
	}
	for r.awaitWork(ctx, time.Time{}) {
		r.drain(ctx, lock)
		retry.Sleep(ctx, loopInterval)
	}
	return nil
}

// drain delivers until only held messages are left. After a failure it tries again instead of returning, because the polls
// may not find the same message again soon. It does not hold the lease while it pauses, so that another process can try.
func (r *relay) drain(ctx context.Context, lock *coordination.Lock) {
	for ctx.Err() == nil {
		err := r.deliverUnder(ctx, lock)
		switch {
		case err == nil:
			return
		case errors.Is(err, errOutage):
			retry.Sleep(ctx, min(retryPause(r.failedRecords-outageFailures), maxOutagePause))
		default:
			r.requestFailed(ctx, err)
			retry.Sleep(ctx, loopInterval)
		}
	}
}

func (r *relay) openLeases(ctx context.Context) (*coordination.Provider, error) {
	for {
		leases, err := coordination.New(ctx, r.outbox.Store.Engine(), coordination.WithLogger(r.log))
		if isAnswer(err) || !retry.Sleep(ctx, loopInterval) {
			return leases, err
		}
		r.requestFailed(ctx, err)
	}
}

// awaitWork polls until it finds a message or a retry is due, and then returns true. It returns false when ctx ends or
// the deadline passes. A zero deadline means none.
func (r *relay) awaitWork(ctx context.Context, deadline time.Time) bool {
	for ctx.Err() == nil && (deadline.IsZero() || time.Now().Before(deadline)) {
		r.checkHolds(ctx)
		found, err := r.outbox.Poll(ctx)
		if err != nil {
			r.requestFailed(ctx, err)
		}
		hasMessage := slices.ContainsFunc(found.Rows, func(seq int64) bool { return !r.unreadable[seq] })
		if hasMessage || r.isRetryDue() {
			return true
		}
		if !found.IsBehind {
			retry.Sleep(ctx, loopInterval)
		}
	}
	return false
}

// tenure is one possession of the lease.
type tenure struct {
	lease *coordination.Held
	// calling is the context of fn. It ends with the lease, or some time after the loop.
	calling context.Context
}

// beginTenure returns a context for the relay's own requests, and the tenure, which has the context for fn. Both contexts
// end when the lease is lost or end is called.
func beginTenure(ctx context.Context, lease *coordination.Held) (_ context.Context, _ tenure, end func()) {
	calling, endCalling := outlast(ctx, pageGrace)
	ctx, cancel := context.WithCancel(ctx)
	stopWatchingLease := context.AfterFunc(lease.Context(), func() {
		cancel()
		endCalling(context.Cause(lease.Context()))
	})
	return ctx, tenure{lease, calling}, func() {
		stopWatchingLease()
		cancel()
		endCalling(nil)
	}
}

// deliverUnder takes the lease and delivers messages. It returns nil once only held messages are left.
func (r *relay) deliverUnder(ctx context.Context, lock *coordination.Lock) error {
	lease, err := lock.Acquire(ctx)
	if err != nil {
		return err
	}
	defer func() { _ = lease.Release(ctx) }() // It continues in the background, or else the lease expires.
	ctx, t, endTenure := beginTenure(ctx, lease)
	defer endTenure()

	r.lingersUntil = time.Time{}
	for {
		hadMessages, err := r.deliverRound(ctx, t)
		if err != nil {
			return err
		}
		if hadMessages {
			continue
		}
		// After a delivery, the relay keeps the lease for a while, in case further messages come.
		if time.Now().After(r.lingersUntil) {
			return nil
		}
		retry.Sleep(ctx, loopInterval)
		if hasWork := r.awaitWork(ctx, r.lingersUntil); !hasWork {
			return nil
		}
	}
}

// deliverRound delivers the oldest messages that are not held, and then retries held ones. It removes what it has
// delivered, also after an error. It reports whether it has found messages, or has released a record that may have some.
func (r *relay) deliverRound(ctx context.Context, t tenure) (hadMessages bool, err error) {
	defer func() { err = cmp.Or(r.removeDelivered(ctx), err) }()
	r.checkHolds(ctx)
	messages, err := r.readOldest(ctx)
	if err != nil {
		return false, err
	}
	if err := r.deliverInPages(ctx, t, messages); err != nil {
		return false, err
	}
	heldBefore := len(r.holds)
	err = r.retryHeld(ctx, t)
	hasReleased := len(r.holds) < heldBefore
	return len(messages) > 0 || hasReleased, err
}

// deliverInPages passes messages to fn a page at a time. After a page fails, it starts again with a single message. If that
// fails, it holds the message's record and skips the record's other messages. It returns errOutage if too many records fail in a row.
func (r *relay) deliverInPages(ctx context.Context, t tenure, messages []message) error {
	for len(messages) > 0 {
		if r.failedRecords > 0 {
			// The failures may be an outage, or a series of bad messages. To tell which, try a record from the end of the list.
			moveToFront(messages, messages[len(messages)-1].Record)
		}
		if err := r.prepareCall(ctx, t); err != nil {
			return err
		}
		page := messages[:min(len(messages), r.pageSize)]
		err := r.deliver(t.calling, page)
		switch {
		case err == nil:
			messages = messages[len(page):]
		case ctx.Err() != nil: // The end of the loop or the lease is no fault of a message.
			return ctx.Err()
		case len(page) > 1:
			r.pageSize = 1
			r.warn(ctx, "a page of messages failed, and will be delivered again", "messages", len(page), "error", err)
		default:
			failed := page[0]
			r.pageSize = 1
			r.failedRecords++
			r.hold(ctx, failed, err)
			if r.isInOutage() {
				return errOutage
			}
			messages = slices.DeleteFunc(messages, func(m message) bool { return m.Record == failed.Record })
		}
	}
	return nil
}

func (r *relay) isInOutage() bool { return r.failedRecords >= outageFailures }

// moveToFront moves a record's first message to the front, which changes no record's order.
func moveToFront(messages []message, record polling.Record) {
	at := slices.IndexFunc(messages, func(m message) bool { return m.Record == record })
	first := messages[at]
	copy(messages[1:], messages[:at])
	messages[0] = first
}

// prepareCall precedes each call of fn. It removes the delivered messages once the first has waited for removalDelay.
// After an error, fn must not be called.
func (r *relay) prepareCall(ctx context.Context, t tenure) error {
	if time.Since(r.deliveredSince) >= removalDelay {
		if err := r.removeDelivered(ctx); err != nil {
			return err
		}
	}
	if err := ctx.Err(); err != nil {
		return err
	}
	if !t.lease.Valid() {
		return coordination.ErrLost
	}
	return nil
}

// outlast returns a context that ends some time after ctx.
func outlast(ctx context.Context, grace time.Duration) (context.Context, context.CancelCauseFunc) {
	longer, cancel := context.WithCancelCause(context.WithoutCancel(ctx))
	stop := context.AfterFunc(ctx, func() {
		retry.Sleep(longer, grace)
		cancel(context.Cause(ctx))
	})
	return longer, func(cause error) {
		stop()
		cancel(cause)
	}
}

// readOldest returns the oldest messages that can be decoded. It reads from the start, because PostgreSQL may show a message
// only after others with higher numbers, and a cursor would let its record's next message overtake it.
func (r *relay) readOldest(ctx context.Context) (messages []message, _ error) {
	unreadable := make(map[int64]bool)
	for after := int64(0); len(messages) == 0; {
		page, err := r.outbox.Page(ctx, after)
		if err != nil {
			return nil, err
		}
		if len(page) == 0 {
			break
		}
		for _, row := range page {
			after = row.Seq
			m, err := r.decode(row)
			if err != nil {
				unreadable[row.Seq] = true
				r.warn(ctx, "a row of the outbox is not an event, and stays there", "seq", row.Seq, "error", err)
				continue
			}
			messages = append(messages, m)
		}
	}
	r.unreadable = unreadable
	return messages, nil
}

func (r *relay) decode(row polling.Message) (message, error) {
	m := message{Message: row, entry: store.OutboxEntry{Seq: row.Seq, Target: r.outbox.Target}}
	err := m.entry.Event.UnmarshalJSON([]byte(row.Event))
	return m, err
}

// deliver passes a page to fn, and returns its error. After a success, the page awaits its removal.
func (r *relay) deliver(ctx context.Context, page []message) error {
	began := time.Now()
	if err := r.call(ctx, page); err != nil {
		return err
	}
	r.failedRecords = 0
	r.resize(len(page), time.Since(began))
	r.lingersUntil = time.Now().Add(relayLinger)
	if len(r.delivered) == 0 {
		r.deliveredSince = began
	}
	for _, m := range page {
		r.delivered = append(r.delivered, m.Message)
	}
	return nil
}

// call calls fn, and turns a panic into an error.
func (r *relay) call(ctx context.Context, page []message) (err error) {
	entries := make([]store.OutboxEntry, len(page))
	for i, m := range page {
		entries[i] = m.entry
	}
	r.reporter.beginCall(page[0].Message)
	defer r.reporter.endCall()
	defer func() {
		if v := recover(); v != nil {
			stack := debug.Stack()
			err = &PanicError{Value: v, Stack: stack}
			r.warn(ctx, "the function of Relay panicked", "panic", v, "stack", string(stack))
		}
	}()
	return r.fn(ctx, entries)
}

// resize chooses the size of the next page, after fn has delivered n messages.
func (r *relay) resize(n int, took time.Duration) {
	if n == 1 {
		r.callTime = took
	}
	if allowed := r.callTime + pageTime; took > allowed {
		r.pageSize = max(int(time.Duration(n)*allowed/took), 1)
	} else if n == r.pageSize {
		r.pageSize = min(2*n, polling.Window)
	}
}

// removeDelivered deletes the delivered messages. It outlasts ctx a little, so that a shutdown does not cause a second
// delivery.
func (r *relay) removeDelivered(ctx context.Context) error {
	messages := r.delivered
	if len(messages) == 0 {
		return nil
	}
	r.delivered = nil
	removing, cancel := outlast(ctx, relayGrace)
	defer cancel(nil)
	for pauses := retry.Pauses(); ; {
		err := r.outbox.Remove(removing, messages)
		if err == nil || errors.Is(err, store.ErrClosed) {
			return err
		}
		r.requestFailed(ctx, err)
		if isAwake := retry.Sleep(removing, pauses.NextBackOff()); !isAwake {
			return err
		}
	}
}
