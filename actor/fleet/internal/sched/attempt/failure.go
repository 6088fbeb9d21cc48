package attempt

import (
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// FailureKind determines what happens to an event after a failure.
type FailureKind uint8

// The kinds of failure.
const (
	Retry           FailureKind = iota // counts as an attempt, and the event is retried if it has attempts left
	Permanent                          // counts as the event's last attempt
	Snooze                             // the handler asked to be called again later; does not count as an attempt
	Unhandled                          // this program cannot handle the event, so it is delegated
	Unreadable                         // the execution cannot be decoded; the event waits, and is never parked
	Unreachable                        // the database did not answer; nothing is stored
	FallbackRefused                    // the fallback handler refused the event, which is parked as if it had none
)

// Policy holds the options of a handler, a publisher or a workflow's step.
type Policy struct {
	MaxAttempts      int
	Backoff, Timeout time.Duration
	Halt             bool
	SharedCommit     bool // applies only to steps
	// HasDefaultAttempts is true if the program has not chosen MaxAttempts. Running out of them then says nothing but
	// that an outage was long, so it must not make a workflow compensate. A step does not run out of them at all.
	HasDefaultAttempts bool
	// Schedule, if not nil, replaces the doubling of Backoff.
	Schedule Schedule
}

// Schedule returns the backoff after an attempt has failed with err. Attempts are numbered from 1. If it returns false,
// the default backoff applies.
type Schedule func(attempt int, err error) (time.Duration, bool)

// Failure describes why an event was not handled, together with the options of its handler that decide what follows.
type Failure struct {
	Kind FailureKind
	Err  error
	// Text is the error text that is stored in the event's row.
	Text string
	// Backoff is the wait after the first attempt. For a Snooze, it is the wait that the handler asked for.
	Backoff     time.Duration
	Schedule    Schedule
	MaxAttempts int
	// HasFallback is true if the event has a fallback (OnFailure) handler. After its last attempt the event is then
	// marked as exhausted instead of being parked, and the Executor calls the fallback. The fallback's attempts and
	// crashes are counted from zero.
	HasFallback bool
	// Reason is stored in the row as ExhaustedBy when the event goes to its fallback.
	Reason string
	// Labels are those that the failed attempt of a job has set. They are stored in the row if it is parked.
	Labels map[string]string
}

const (
	// maxBackoff limits the doubling of a backoff. A first backoff that is longer is used as it is.
	maxBackoff = 5 * time.Minute
	// unreadableBackoff is the wait before an unreadable execution is loaded again.
	unreadableBackoff = 30 * time.Second
)

// NextRow returns the row e as it must be stored after this failure. random, in [0, 1), determines the jitter of the
// backoff. The crash score is reset, because the process has survived the attempt.
func (f Failure) NextRow(e store.InboxEntry, now time.Time, random float64) store.InboxEntry {
	previousError, _ := inboxrow.SplitNote(e.Error)
	hasEarlierFailure := e.Attempts > 0 && previousError != ""
	e.Error = inboxrow.Failure(f.Text)
	e.Crashes = 0
	e.RetryAt = time.Time{}
	switch f.Kind {
	case Unhandled:
		e.Passed = true
		// Keep the error of the last real attempt, and add this text to it only once.
		if hasEarlierFailure {
			realError := strings.TrimSuffix(previousError, "\n"+f.Text)
			e.Error = realError + "\n" + f.Text
		}
	case Snooze:
		e.RetryAt = now.Add(f.Backoff)
		// The error of the last real attempt is more useful to operators than the text of a snooze.
		if hasEarlierFailure {
			e.Error = previousError
		}
	case Unreadable:
		e.RetryAt = now.Add(unreadableBackoff)
		if e.Attempts < 1 {
			e.Attempts = 1 // One attempt is counted, so that operators see the event as failing.
		}
	case FallbackRefused:
		e.Parked = true
		e.ExhaustedAfter, e.ExhaustedBy = 0, "" // The event is parked as if it had never gone to its fallback.
	default:
		f.countAttempt(&e, previousError, now, random)
	}
	return e
}

// countAttempt adds a failed attempt to the row e. It then passes the event to its fallback, parks it, or sets its
// backoff. previousError is the error text that the row had before this failure.
func (f Failure) countAttempt(e *store.InboxEntry, previousError string, now time.Time, random float64) {
	// IsLast and goesToFallback expect the row without this attempt, so they are called before it is counted.
	isLast := f.IsLast(e)
	goesToFallback := f.goesToFallback(e)
	// MaxAttempts and EarlierErrors describe the original handler, so a failure of the fallback leaves them unchanged.
	if e.ExhaustedAfter == 0 {
		e.MaxAttempts = f.MaxAttempts
		e.EarlierErrors = earlierErrors(e, previousError)
	}
	e.Attempts++
	switch {
	case goesToFallback:
		e.ExhaustedAfter, e.ExhaustedBy = e.Attempts, f.Reason
	case isLast:
		e.Parked = true
	default:
		e.RetryAt = now.Add(f.backoffAfter(attemptsOfCurrentHandler(e), random))
	}
}

// attemptsOfCurrentHandler returns the number of attempts that e has had, or only those of its fallback handler once it
// has gone there.
func attemptsOfCurrentHandler(e *store.InboxEntry) int { return e.Attempts - e.ExhaustedAfter }

// earlierErrors returns the new value of EarlierErrors for an event that has just failed. That is the old list plus
// previousError, the error text that the row had until now. e.Attempts must not include the new failure yet.
func earlierErrors(e *store.InboxEntry, previousError string) string {
	// Without an earlier attempt, previousError does not describe a failure, and is not added. The list still goes
	// through inboxrow.EarlierErrors, which limits its length, because a replay appends an error without counting them.
	if e.Attempts == 0 {
		return strings.Join(inboxrow.EarlierErrors(e.EarlierErrors), "\n")
	}
	return inboxrow.AddEarlierError(e.EarlierErrors, previousError)
}

// IsLast reports whether this failure uses up the last attempt of e. The row e must not include the failure yet.
func (f Failure) IsLast(e *store.InboxEntry) bool {
	thisAttempt := attemptsOfCurrentHandler(e) + 1
	isOutOfRetries := f.Kind == Retry && thisAttempt >= f.MaxAttempts
	return f.Kind == Permanent || isOutOfRetries
}

// goesToFallback reports whether this failure passes e to its fallback handler. The row e must not include the failure
// yet.
func (f Failure) goesToFallback(e *store.InboxEntry) bool {
	// ExhaustedAfter is set when an event goes to its fallback, which happens only once.
	hasUnusedFallback := f.HasFallback && e.ExhaustedAfter == 0
	return hasUnusedFallback && f.IsLast(e)
}

// backoffAfter returns the wait after the given attempt. A wait from f.Schedule is used as it is, because a server may
// have asked for exactly that time. Otherwise the wait begins at f.Backoff, and doubles with each attempt up to
// maxBackoff. Jitter then shortens it by up to half, but by no more than half of maxBackoff.
func (f Failure) backoffAfter(attempt int, random float64) time.Duration {
	if f.Schedule != nil {
		if wait, ok := f.Schedule(attempt, f.Err); ok {
			return wait
		}
	}
	wait := f.Backoff
	for range attempt - 1 {
		if wait <= 0 || wait >= maxBackoff {
			break
		}
		wait = min(2*wait, maxBackoff)
	}
	maxJitter := min(wait, maxBackoff) / 2
	return wait - time.Duration(random*float64(maxJitter))
}

// handleFailure stores err as a failure of the event e, but only after ruling out that something other than the handler
// is at fault. It stores nothing if the task was cancelled, the database is unreachable, the event no longer exists, or
// someone else has changed the execution since it was loaded. An event that still exists is then tried again, and no
// attempt is counted.
func (a *Attempt) handleFailure(e *store.InboxEntry, err error) {
	if a.Host.Cancelled() {
		a.result.RowsMayBeStale = true // The execution may have ended, or moved to another process.
		return
	}
	f := a.Executor.Classify(e, err)
	if f.Kind == Unreachable {
		a.holdAfterRequestError(err)
		return
	}
	// The row is read again only to check that it exists. If it is gone or the read fails, fetchEvents returns no
	// event, and has recorded the reason in the result.
	remaining, _ := a.fetchEvents([]sched.Event{sched.Reread(e)}, nil)
	if len(remaining) == 0 {
		return
	}
	isCurrent, err := a.Executor.IsStateCurrent()
	switch {
	case err != nil:
		a.holdAfterRequestError(err)
	case !isCurrent:
		a.holdAfterRequestError(store.ErrConflict)
	default:
		a.storeFailure(e, f)
	}
}

// Persister is implemented by an Executor that can retry a write while the database is temporarily refusing writes. The
// attempt uses it to store a failure. If that write were given up, the event would run again without its backoff, and
// the failed attempt would not be counted.
type Persister interface {
	Persist(write func() error) error
}

// persist calls write, with retries if the executor is a Persister.
func (a *Attempt) persist(write func() error) error {
	if p, ok := a.Executor.(Persister); ok {
		return p.Persist(write)
	}
	return write()
}

// withLabels returns the row e as it is written: see [inboxrow.EncodeLabels].
func (f Failure) withLabels(e store.InboxEntry) store.InboxEntry {
	if e.Parked && e.ExhaustedAfter == 0 {
		e.ExhaustedBy = inboxrow.EncodeLabels(f.Labels)
	}
	return e
}

// storeFailure writes the failure f to the row of e, which may park or delegate the event. It then reports the failure
// to operators, and the changed row to the scheduler. If a database request fails, the event is tried again later.
func (a *Attempt) storeFailure(e *store.InboxEntry, f Failure) {
	next := f.NextRow(*e, a.Host.Now(), a.Host.Random())
	if next.Parked {
		if err := a.Executor.BeforePark(e, f); err != nil {
			a.holdAfterRequestError(err)
			return
		}
	}
	// The write below delegates an unhandled event. The result says so even if that write fails, because only its
	// response may have been lost.
	if f.Kind == Unhandled {
		a.result.Sharing = sched.Shared
		a.result.Hold = sched.AwaitsOtherProgram
	}
	// This write replaces any marks in the row, so clearMarks must not write the row again.
	a.markedRows = slices.DeleteFunc(a.markedRows, func(row *store.InboxEntry) bool { return row.Seq == e.Seq })
	if err := a.persist(func() error { return a.Host.Defer(f.withLabels(next)) }); err != nil {
		a.holdAfterRequestError(err)
		// The write may have been applied or not, which the next task finds out by reading the row. With this RetryAt,
		// the scheduler treats the event as tried, so that no ordinary event overtakes it, but waits for no backoff.
		next.RetryAt = a.Host.Now()
		a.reportChanged(&next)
		return
	}
	a.Host.Failed(&next, f)
	if next.Parked {
		a.result.Gone = append(a.result.Gone, e.Seq)
	} else {
		a.reportChanged(&next)
	}
}
