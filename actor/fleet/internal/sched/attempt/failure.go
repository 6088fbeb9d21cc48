package attempt

import (
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// FailureKind is what a failure means for its event.
type FailureKind uint8

// The kinds.
const (
	Retry       FailureKind = iota // counts as an attempt
	Permanent                      // makes this attempt the last
	Snooze                         // the handler wants it again later
	Unhandled                      // another program has to handle it
	Unreadable                     // the execution cannot be read
	Unreachable                    // the database did not answer
	Declined                       // the fallback does not take it, so it is parked as if there were none
)

// Policy is the options of a handler, a publisher or a workflow's step.
type Policy struct {
	MaxAttempts      int
	Backoff, Timeout time.Duration
	Halt             bool
	SharedCommit     bool // of a step
	// Schedule takes the place of doubling Backoff, or is nil.
	Schedule Schedule
}

// Schedule returns the backoff after an attempt, from 1, that has failed with an error. It returns false if it has none.
type Schedule func(attempt int, err error) (time.Duration, bool)

// Failure is why an event was not handled, and what its handler's options say about that.
type Failure struct {
	Kind FailureKind
	Err  error
	// Text is stored with the event.
	Text string
	// Backoff is the wait after the first attempt, or that of a Snooze.
	Backoff     time.Duration
	Schedule    Schedule
	MaxAttempts int
	// HasFallback tells that after the last attempt the event is not parked but exhausted: its row
	// keeps Reason, and the Executor calls another handler for it, whose attempts and crashes count anew.
	HasFallback bool
	Reason      string
}

const (
	// maxBackoff is where doubling ends, unless the first backoff is longer.
	maxBackoff        = 5 * time.Minute
	unreadableBackoff = 30 * time.Second
)

// NextRow returns the row of an event after a failure. random is from 0 up to 1.
func (f Failure) NextRow(e store.InboxEntry, now time.Time, random float64) store.InboxEntry {
	previousError, _ := inboxrow.SplitNote(e.Error)
	e.Error, e.Crashes, e.RetryAt = inboxrow.Failure(f.Text), 0, time.Time{}
	switch f.Kind {
	case Unhandled:
		e.Passed = true
		if e.Attempts > 0 && previousError != "" {
			e.Error = strings.TrimSuffix(previousError, "\n"+f.Text) + "\n" + f.Text
		}
	case Snooze:
		e.RetryAt = now.Add(f.Backoff)
		if e.Attempts > 0 && previousError != "" { // the last failure is what operators want to know
			e.Error = previousError
		}
	case Unreadable: // it never parks, but shows as failing
		e.RetryAt, e.Attempts = now.Add(unreadableBackoff), max(1, e.Attempts)
	case Declined:
		e.Parked, e.ExhaustedAfter, e.ExhaustedBy = true, 0, ""
	default:
		isLast, goesToFallback := f.IsLast(&e), f.goesToFallback(&e)
		if e.ExhaustedAfter == 0 { // from then on the failures are those of the fallback
			e.MaxAttempts = f.MaxAttempts
			e.EarlierErrors = earlierErrors(&e, previousError)
		}
		e.Attempts++
		switch {
		case goesToFallback:
			e.ExhaustedAfter, e.ExhaustedBy = e.Attempts, f.Reason
		case isLast:
			e.Parked = true
		default:
			e.RetryAt = now.Add(f.backoffAfter(e.Attempts-e.ExhaustedAfter, random))
		}
	}
	return e
}

// earlierErrors returns those of an event that fails again. before is the error that its row has had so far.
func earlierErrors(e *store.InboxEntry, previousError string) string {
	if e.Attempts == 0 { // the text is not that of a failure
		return strings.Join(inboxrow.EarlierErrors(e.EarlierErrors), "\n") // a replay may have added one too many
	}
	return inboxrow.AddEarlierError(e.EarlierErrors, previousError)
}

// IsLast reports whether the failure ends the attempts of an event, whose row does not count the failure yet.
func (f Failure) IsLast(e *store.InboxEntry) bool {
	attempt := e.Attempts - e.ExhaustedAfter + 1
	return f.Kind == Permanent || f.Kind == Retry && attempt >= f.MaxAttempts
}

// exhausts reports whether the failure hands such an event to its fallback.
func (f Failure) goesToFallback(e *store.InboxEntry) bool {
	return f.IsLast(e) && f.HasFallback && e.ExhaustedAfter == 0
}

// backoffAfter returns the wait after an attempt. What a schedule says gets no jitter, since a server may have asked
// for just that time.
func (f Failure) backoffAfter(attempt int, random float64) time.Duration {
	if f.Schedule != nil {
		if wait, ok := f.Schedule(attempt, f.Err); ok {
			return wait
		}
	}
	wait := f.Backoff
	for n := 1; n < attempt && wait > 0 && wait < maxBackoff; n++ {
		wait = min(2*wait, maxBackoff)
	}
	return wait - time.Duration(random*float64(min(wait, maxBackoff)/2))
}

// fail records the failure of a handler. It does not count if the handler had to stop, if the event is
// gone, or if somebody else has changed the execution meanwhile.
func (a *Attempt) handleFailure(e *store.InboxEntry, err error) {
	if a.Host.Cancelled() {
		a.result.RowsMayBeStale = true
		return
	}
	f := a.Executor.Classify(e, err)
	if f.Kind == Unreachable {
		a.holdAfterRequestError(err)
		return
	}
	if remaining, _ := a.fetchEvents([]sched.Event{sched.Reread(e)}, nil); len(remaining) == 0 {
		return
	}
	switch isCurrent, err := a.Executor.IsStateCurrent(); {
	case err != nil:
		a.holdAfterRequestError(err)
	case !isCurrent:
		a.holdAfterRequestError(store.ErrConflict)
	default:
		a.storeFailure(e, f)
	}
}

// Persister is an Executor that can repeat a write while the database refuses it for reasons of its own. A failure that
// is not stored would be tried again at once, as the same attempt.
type Persister interface {
	Persist(write func() error) error
}

func (a *Attempt) persist(write func() error) error {
	if p, ok := a.Executor.(Persister); ok {
		return p.Persist(write)
	}
	return write()
}

func (a *Attempt) storeFailure(e *store.InboxEntry, f Failure) {
	next := f.NextRow(*e, a.Host.Now(), a.Host.Random())
	if next.Parked {
		if err := a.Executor.BeforePark(e, f); err != nil {
			a.holdAfterRequestError(err)
			return
		}
	}
	if f.Kind == Unhandled { // also if the response is lost
		a.result.Sharing, a.result.Hold = sched.Shared, sched.Delegated
	}
	a.markedRows = slices.DeleteFunc(a.markedRows, func(row *store.InboxEntry) bool { return row.Seq == e.Seq }) // this write replaces its marks
	if err := a.persist(func() error { return a.Host.Defer(next) }); err != nil {
		a.holdAfterRequestError(err)
		next.RetryAt = a.Host.Now() // it keeps its place, and the next task reads what was stored
		a.result.Changed = append(a.result.Changed, &next)
		return
	}
	a.Host.Failed(&next, f)
	if next.Parked {
		a.result.Gone = append(a.result.Gone, e.Seq)
	} else {
		a.result.Changed = append(a.result.Changed, &next)
	}
}
