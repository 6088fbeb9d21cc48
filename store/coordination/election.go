package coordination

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"sync"
	"time"
	"unicode/utf8"

	"github.com/quorate/quorate/store/engine"
)

// errStored is the error for a row that this package cannot have written.
var errStored = errors.New("the row in the database has an unknown format; another program may have changed it")

// ElectionOptions configures an [Election]. A zero field selects its default.
type ElectionOptions struct {
	// ID is a human-readable name for this candidate, and must follow the package's rules for
	// names. It need not be unique, because a random suffix is added. The default is the host name
	// and process id.
	ID string

	// Lease is how long other candidates wait after the leader's last renewal before they take
	// over, unless they see that its process has died. The default is 15 s.
	Lease time.Duration

	// RenewDeadline is how long a leader keeps leading after it sent its last successful renewal.
	// Its work must then stop within the rest of the Lease. The default is two thirds of Lease.
	RenewDeadline time.Duration

	// RetryInterval is the time between a leader's renewals, and between a candidate's polls. It
	// has 10% jitter, and may be shortened by an eighth so that several elections can share a
	// request. The default is a fifth of RenewDeadline.
	RetryInterval time.Duration

	// Metadata is published to other processes as [Leader.Metadata] while this candidate leads.
	Metadata map[string]string

	// OnChange is called when this process starts or stops leading, and when it sees a new leader.
	// Calls are made one at a time, and the campaign does not end until the last one has returned.
	// Intermediate states may be skipped while OnChange is busy.
	OnChange func(Change)
}

// Change describes who leads an election after a change. It is passed to
// [ElectionOptions.OnChange].
type Change struct {
	// Leading says whether this process leads.
	Leading bool
	// Leader is the current leader as far as this process knows, or the zero value.
	Leader Leader
}

// Term is an uninterrupted period during which this process is the leader.
type Term struct {
	// Number is the term's fencing token: see [Leader.Term]. Pass it to any resource that must
	// reject writes from former leaders.
	Number int64
	// Transitions counts how often leadership has passed to a different holder.
	Transitions int64
	// Acquired is when the term began, by the database's clock.
	Acquired time.Time
}

// Election is this process's candidacy in a named leader election. Create it with
// [Provider.Election]. It is safe for concurrent use.
//
// At most one candidate leads at a time, because a leader steps down before any other may take
// over. This assumes that clocks run at about the same rate, and that a shared clock never jumps
// forward by more than Lease minus RenewDeadline (see [WithoutSharedClock]).
//
// A leader that was paused notices the end of its term at its next check, but may send a write
// before that. Use [Term.Number] as a fencing token to reject such writes.
type Election struct {
	p        *Provider
	name     string
	opts     ElectionOptions
	metadata string

	mu          sync.Mutex
	holder      string // the candidate's identity, which is replaced at each release
	running     bool
	term        *term         // the current term, or nil if this process does not lead
	maxTerm     int64         // the greatest term number seen so far
	leader      Leader        // the leader as last seen; zero if nobody leads
	pausedUntil time.Time     // after Resign, the candidate does not compete before this time
	changed     chan struct{} // closed, and replaced, when the term or the leader changes
}

// Election returns a candidate for the named election. It does nothing until you call
// [Election.Campaign] or [Election.Lead]. The package comment gives the rules for names. Election
// can fail with [ErrInvalidName] or [ErrInvalid].
func (p *Provider) Election(name string, o ElectionOptions) (*Election, error) {
	if err := checkName("election", name); err != nil {
		return nil, err
	}
	if o.ID == "" {
		host, _ := os.Hostname()
		if o.ID = fmt.Sprintf("%s-%d", host, os.Getpid()); checkName("candidate", o.ID) != nil {
			o.ID = fmt.Sprintf("process-%d", os.Getpid())
		}
	}
	if err := checkName("candidate", o.ID); err != nil {
		return nil, err
	}
	o.Lease = cmp.Or(o.Lease, 15*time.Second)
	o.RenewDeadline = cmp.Or(o.RenewDeadline, o.Lease*2/3)
	o.RetryInterval = cmp.Or(o.RetryInterval, o.RenewDeadline/5)
	switch {
	case o.RetryInterval <= 0:
		return nil, invalid("ElectionOptions.RetryInterval", "is not positive")
	case o.RenewDeadline <= o.RetryInterval:
		return nil, invalid("ElectionOptions.RenewDeadline", "is not greater than RetryInterval")
	case o.Lease <= o.RenewDeadline:
		return nil, invalid("ElectionOptions.Lease", "is not greater than RenewDeadline")
	case o.Lease > maxLease:
		return nil, invalid("ElectionOptions.Lease", "is longer than a year")
	}
	for k, v := range o.Metadata {
		if !utf8.ValidString(k) || !utf8.ValidString(v) {
			return nil, invalid("ElectionOptions.Metadata", "is not valid UTF-8")
		}
	}
	o.Metadata = maps.Clone(o.Metadata)
	metadata, err := json.Marshal(o.Metadata)
	if err != nil {
		return nil, invalid("ElectionOptions.Metadata", err.Error())
	}
	if o.Metadata == nil {
		metadata = []byte("{}")
	}
	e := &Election{p: p, name: name, opts: o, metadata: string(metadata), changed: make(chan struct{})}
	e.newHolder()
	return e, nil
}

// newHolder gives the candidate a new identity and returns the old one.
func (e *Election) newHolder() string {
	old := e.holder
	e.holder = e.opts.ID + "#" + newToken()
	return old
}

// Holder returns this candidate's unique identity: [ElectionOptions.ID], "#" and a random suffix.
// The suffix changes each time the candidate releases the leadership.
func (e *Election) Holder() string {
	e.mu.Lock()
	defer e.mu.Unlock()
	return e.holder
}

// IsLeader reports whether this process is currently the leader, without querying the database. If
// renewals of the lease fail, it becomes false within [ElectionOptions.RenewDeadline] of sending
// the last successful one.
func (e *Election) IsLeader() bool {
	_, ok := e.Term()
	return ok
}

// Term returns this process's current period of leadership, with its fencing token. It returns
// false if this process is not the leader: see [Election.IsLeader].
func (e *Election) Term() (Term, bool) {
	e.mu.Lock()
	defer e.mu.Unlock()
	if t := e.current(); t != nil {
		return t.Term, true
	}
	return Term{}, false
}

// Leader reads the current leader from the database, and returns false if there is none. With
// [WithoutSharedClock], it returns the last leader that has not resigned, even if that process has
// died. Any error is an [*Error] that wraps the engine's error.
func (e *Election) Leader(ctx context.Context) (Leader, bool, error) {
	r, err := e.readRow(ctx)
	if err != nil || !e.live(r) {
		return Leader{}, false, err
	}
	return r.Leader, true, nil
}

// Resign gives up leadership. It cancels the context that [Election.Lead] passed to its function,
// and then releases the lease, so that another candidate can take over immediately. If
// [Election.Campaign] or Lead is running, it competes again after twice
// [ElectionOptions.RetryInterval].
//
// Resign blocks for at most twice the provider's time limit ([WithTimeLimit]). It fails with
// [ErrNotHeld] if this process is not the leader, with [ErrLost] if another has already taken over,
// or with an error from the engine. If the outcome is unknown, the lease still expires normally.
func (e *Election) Resign(ctx context.Context) error {
	e.mu.Lock()
	t := e.current()
	if t == nil {
		e.mu.Unlock()
		return &Error{"resign from election", e.name, ErrNotHeld}
	}
	e.pausedUntil = time.Now().Add(2 * e.opts.RetryInterval)
	e.endTerm(t, errResigned)
	holder := e.newHolder()
	e.mu.Unlock()
	return e.release(ctx, holder, t.Number)
}

// errResigned is the cause of a term's context that ends because its leader resigned.
var errResigned = fmt.Errorf("resigned: %w", context.Canceled)

// release ends a holder's term in the database. If the response is lost, it resends the request for up to twice the
// provider's time limit. It then reads the row to find out whether an earlier request succeeded.
func (e *Election) release(ctx context.Context, holder string, term int64) error {
	ok, unclear := false, false
	err := resendUntilDefinite(ctx, 2*e.p.limit, func(ctx context.Context) (err error) {
		ok, err = e.vacate(ctx, holder, term)
		unclear = unclear || err != nil && engine.OutcomeOf(err) != engine.NotApplied
		return err
	})
	if ok || err != nil {
		return err
	}
	if unclear {
		r, err := e.readRow(ctx)
		switch {
		case err != nil:
			return asUnknownOutcome(err)
		case r.isResignedBy(holder, term):
			return nil
		case r.Holder != holder:
			return &Error{"resign from election", e.name, &engine.Error{Op: "exec", Outcome: engine.Unknown, Err: errOutcomeOverwritten}}
		}
	}
	return &Error{"resign from election", e.name, ErrLost}
}

// isResignedBy reports whether holder has released that term. A term of 0 matches any term.
func (r *electionRow) isResignedBy(holder string, term int64) bool {
	isTerm := r.Term == term || term == 0
	return r.Holder == holder && isTerm && r.expires == 0
}
