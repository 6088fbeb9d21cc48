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

// errStored is the failure of reading what this package cannot have written.
var errStored = errors.New("the row in the database is not of a form this package writes")

// ElectionOptions set up an [Election]. The zero value means the defaults.
type ElectionOptions struct {
	// ID names this candidate for people: 1 to 200 bytes, as in a name. It need not be
	// unique, since a random part is added. The default is the host's name and the
	// process id.
	ID string

	// Lease is how long leadership outlives its last renewal in the database: nobody
	// else leads before that, unless the leader's process is seen to have died. The
	// default is 15 s. On rqlite it must be far longer than the clocks of the processes
	// differ, or see [WithoutSharedClock].
	Lease time.Duration

	// RenewDeadline is how long a leader believes in itself after it sent its last
	// successful renewal; then its work must stop. It has the rest of the Lease for
	// that. The default is two thirds of the Lease.
	RenewDeadline time.Duration

	// RetryInterval is the pause between renewals, and between a candidate's looks. It
	// varies by a tenth at random, and may be shorter by an eighth, so that those of
	// many elections go together. The default is a fifth of the RenewDeadline.
	RetryInterval time.Duration

	// Metadata is part of what others see of the [Leader].
	Metadata map[string]string

	// OnChange is called when this process begins or stops leading, and when it sees
	// another leader. Calls come one at a time, from a goroutine of the campaign, which
	// ends only after the last has returned. A state that did not last while OnChange
	// was busy may be left out.
	OnChange func(Change)

	// Retry is used if RetryInterval is zero.
	//
	// Deprecated: Set RetryInterval.
	Retry time.Duration
}

// Change is what [ElectionOptions.OnChange] reports.
type Change struct {
	// Leading says whether this process leads.
	Leading bool
	// Leader is who leads as far as this process knows, or the zero Leader.
	Leader Leader
}

// Term is one leadership of this process.
type Term struct {
	// Number is the fencing token of the leadership: see [Leader.Term]. Give it to
	// whatever must refuse the writes of leaders that have been succeeded.
	Number int64
	// Transitions is as in [Leader].
	Transitions int64
	// Acquired is when the term began, by the database's clock.
	Acquired time.Time
}

// Election is a candidate in an election: a name of which at most one process at a time
// leads. It is safe for concurrent use.
//
// At most one candidate leads as long as clocks run at about the same speed and nobody
// sets a shared clock forward by more than the Lease less the RenewDeadline (see
// [WithoutSharedClock]). A leader counts its time from before its renewal was sent, so
// it stops believing in itself before anybody else may take over. A process that is
// paused and resumes later finds that its term has ended in the first check after that,
// but it may still send a write that it was about to send. For that the Term's Number is
// a fencing token.
type Election struct {
	p        *Provider
	name     string
	opts     ElectionOptions
	metadata string

	mu      sync.Mutex
	holder  string // the identity; a new one after each release
	running bool
	term    *term         // that this process leads; nil if it does not
	seen    int64         // the greatest term seen
	leader  Leader        // as last seen; zero if nobody leads
	sitOut  time.Time     // no candidacy until then, after Resign
	turn    chan struct{} // closed, and replaced, when the term or the leader changes
}

// Election returns a candidate in the election of that name. It does nothing until
// [Election.Campaign] or [Election.Lead]. Names are 1 to 200 bytes: a letter or
// digit, then those and . _ : / -. Errors are [ErrInvalidName] and [ErrInvalid].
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
	o.RetryInterval = cmp.Or(o.RetryInterval, o.Retry, o.RenewDeadline/5)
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
	e := &Election{p: p, name: name, opts: o, metadata: string(metadata), turn: make(chan struct{})}
	e.newHolder()
	return e, nil
}

// newHolder gives the candidate a new identity and returns the old one.
func (e *Election) newHolder() string {
	old := e.holder
	e.holder = e.opts.ID + "#" + newToken()
	return old
}

// Holder returns the identity of this candidate: its ID, "#", and a random part that is
// new after each release.
func (e *Election) Holder() string {
	e.mu.Lock()
	defer e.mu.Unlock()
	return e.holder
}

// IsLeader reports whether this process leads now. It sends no request: it is true from the
// answer that made it leader until, at the latest, the RenewDeadline after it sent its
// last successful renewal.
func (e *Election) IsLeader() bool {
	_, ok := e.Term()
	return ok
}

// Term returns the term that this process leads now, and whether it does: see
// [Election.IsLeader].
func (e *Election) Term() (Term, bool) {
	e.mu.Lock()
	defer e.mu.Unlock()
	if t := e.current(); t != nil {
		return t.Term, true
	}
	return Term{}, false
}

// Leader asks the database who leads, and returns false if nobody does. Without a
// shared clock it returns the last leader that has not resigned, dead or alive. Errors
// are the engine's in an [*Error].
func (e *Election) Leader(ctx context.Context) (Leader, bool, error) {
	r, err := e.look(ctx)
	if err != nil || !e.live(r) {
		return Leader{}, false, err
	}
	return r.Leader, true, nil
}

// Resign ends the term that this process leads: first the term's context ends, then the
// lease is released, so that another may lead at once. A campaign under way goes on, but
// lets others go first, for two RetryIntervals. It returns [ErrNotHeld] if this process
// does not lead, [ErrLost] if another had taken over, and otherwise the engine's errors,
// after twice the provider's time limit at most. If the outcome is unknown, the lease
// ends by itself.
func (e *Election) Resign(ctx context.Context) error {
	e.mu.Lock()
	t := e.current()
	if t == nil {
		e.mu.Unlock()
		return &Error{"resign from election", e.name, ErrNotHeld}
	}
	e.sitOut = time.Now().Add(2 * e.opts.RetryInterval)
	e.endTerm(t, errResigned)
	holder := e.newHolder()
	e.mu.Unlock()
	return e.release(ctx, holder, t.Number)
}

// errResigned is the cause of a term's context that ends because its leader resigned.
var errResigned = fmt.Errorf("resigned: %w", context.Canceled)

// release vacates the row of a holder's term. If the answer is lost it sends the release
// again, for up to twice the provider's time limit, and the row reports whether an earlier
// one had worked.
func (e *Election) release(ctx context.Context, holder string, term int64) error {
	ok, unclear := false, false
	err := persist(ctx, 2*e.p.limit, func(ctx context.Context) (err error) {
		ok, err = e.vacate(ctx, holder, term)
		unclear = unclear || err != nil && engine.OutcomeOf(err) != engine.NotApplied
		return err
	})
	if ok || err != nil {
		return err
	}
	if unclear {
		r, err := e.look(ctx)
		switch {
		case err != nil:
			return doubtful(err)
		case r.isResignedBy(holder, term):
			return nil
		case r.Holder != holder:
			return &Error{"resign from election", e.name, &engine.Error{Op: "exec", Outcome: engine.Unknown, Err: errUntold}}
		}
	}
	return &Error{"resign from election", e.name, ErrLost}
}

// isResignedBy reports whether holder has given up that term. A term of 0 stands for any.
func (r *electionRow) isResignedBy(holder string, term int64) bool {
	isTerm := r.Term == term || term == 0
	return r.Holder == holder && isTerm && r.expires == 0
}
