package actor

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"github.com/quorate/quorate/internal/sql/polling"
)

// A relay holds a record whose oldest message has failed: it skips all of the record's messages, and retries that one.
// Skipping a whole record cannot change its order. So holds need not be stored, and each process finds its own.

const (
	// holdCheckInterval is how often a relay looks for held messages that are gone.
	holdCheckInterval = time.Second
	// retryTime is how long a series of retries may go on.
	retryTime = time.Second
	// retryRest is how many times longer than a series of retries the rest after it is. Slow failures then leave most of
	// the time to other messages.
	retryRest = 4
)

// hold is the failed message of a record.
type hold struct {
	message  polling.Message // without its event, which may be large
	failures int
	failedAt time.Time
	since    time.Time // when the message was created, or else first failed
}

func (h hold) retryAt() time.Time { return h.failedAt.Add(retryPause(h.failures)) }

type holds map[polling.Record]hold

// seqs returns the numbers of the held messages in ascending order.
func (hs holds) seqs() (seqs []int64) {
	for _, h := range hs {
		seqs = append(seqs, h.message.Seq)
	}
	slices.Sort(seqs)
	return seqs
}

// toRetry returns the holds that have waited for half of their pause, the most urgent first. Taking them early lets
// many retries share one acquisition of the lease.
func (hs holds) toRetry() (ready []hold) {
	for _, h := range hs {
		if time.Since(h.failedAt) >= retryPause(h.failures)/2 {
			ready = append(ready, h)
		}
	}
	slices.SortFunc(ready, func(a, b hold) int { return a.retryAt().Compare(b.retryAt()) })
	return ready[:min(len(ready), polling.Window)]
}

// hold records that a message has failed in a page of its own. Reads then skip all messages of its record until the record is released.
func (r *relay) hold(ctx context.Context, m message, cause error) {
	h, isHeld := r.holds[m.Record]
	if !isHeld {
		h = hold{message: m.Message, since: m.entry.Event.CreatedTime}
		h.message.Event = ""
	}
	h.failures++
	h.failedAt = time.Now()
	if h.since.IsZero() {
		h.since = h.failedAt
	}
	r.holds[m.Record] = h
	r.outbox.Skip(maps.Keys(r.holds))
	r.reporter.noteFailure(cause, polling.Failure{Since: h.since, Seq: m.Seq})
	r.warn(ctx, "a delivery failed, and will be retried; the later messages of its record wait",
		"id", m.Record.ID(), "seq", m.Seq, "event", m.entry.Event.ID, "failures", h.failures, "error", cause)
}

func (r *relay) release(record polling.Record) {
	delete(r.holds, record)
	r.outbox.Skip(maps.Keys(r.holds))
	if len(r.holds) == 0 {
		r.failedRecords = 0
		r.reporter.clearFailure()
	}
}

// checkHolds releases the records whose failed message was discarded, or delivered by another process.
func (r *relay) checkHolds(ctx context.Context) {
	if len(r.holds) == 0 || time.Since(r.holdsCheckedAt) < holdCheckInterval {
		return
	}
	r.holdsCheckedAt = time.Now()
	remaining, err := r.outbox.Remaining(ctx, r.holds.seqs())
	if err != nil {
		r.requestFailed(ctx, err)
		return
	}
	for record, h := range r.holds {
		if !remaining[h.message.Seq] {
			r.release(record)
		}
	}
}

func (r *relay) isRetryDue() bool {
	now := time.Now()
	if now.Before(r.retriesRestEnd) {
		return false
	}
	for _, h := range r.holds {
		if !now.Before(h.retryAt()) {
			return true
		}
	}
	return false
}

// retryHeld delivers held messages one at a time, if a retry is due.
func (r *relay) retryHeld(ctx context.Context, t tenure) error {
	if !r.isRetryDue() {
		return nil
	}
	messages, err := r.readHeld(ctx, r.holds.toRetry())
	if err != nil {
		return err
	}
	began := time.Now()
	defer func() {
		rest := min(retryRest*time.Since(began), maxRetryPause)
		r.retriesRestEnd = time.Now().Add(rest)
	}()
	for _, m := range messages {
		if err := r.retry(ctx, t, m); err != nil {
			return err
		}
		if time.Since(began) >= retryTime {
			break
		}
	}
	return nil
}

func (r *relay) retry(ctx context.Context, t tenure, m message) error {
	if err := r.prepareCall(ctx, t); err != nil {
		return err
	}
	err := r.deliver(t.calling, []message{m})
	switch {
	case err == nil:
		r.release(m.Record)
		return nil
	case ctx.Err() != nil:
		return ctx.Err()
	}
	r.hold(ctx, m, err)
	if r.isInOutage() {
		return errOutage
	}
	return nil
}

// nextProbe returns the one hold to retry in an outage. The newest message gets every other turn, because what looks like
// an outage may be many bad messages, behind which a good one that has failed once would wait for long.
func (r *relay) nextProbe(ready []hold) hold {
	r.probesNewest = !r.probesNewest
	if r.probesNewest {
		return slices.MaxFunc(ready, func(a, b hold) int { return cmp.Compare(a.message.Seq, b.message.Seq) })
	}
	return ready[0]
}

// readHeld reads the held messages that fit into a page, and returns them in the order of wanted. In an outage it reads
// only one. It releases a record if the row with the held number is no longer the same message, or cannot be decoded.
func (r *relay) readHeld(ctx context.Context, wanted []hold) (messages []message, _ error) {
	if r.isInOutage() {
		wanted = []hold{r.nextProbe(wanted)} // In an outage, the first failure ends the retries anyway.
	}
	seqs := make([]int64, len(wanted))
	for i, h := range wanted {
		seqs[i] = h.message.Seq
	}
	page, err := r.outbox.Read(ctx, seqs)
	if err != nil {
		return nil, err
	}
	rows := make(map[int64]polling.Message, len(page))
	for _, row := range page {
		rows[row.Seq] = row
	}
	for _, h := range wanted {
		row, isRead := rows[h.message.Seq]
		if !isRead {
			continue
		}
		m, err := r.decode(row)
		if err != nil || !row.IsSame(h.message) {
			r.release(h.message.Record)
			continue
		}
		messages = append(messages, m)
	}
	return messages, nil
}
