package coordination

import (
	"context"
	"errors"
	"math/rand/v2"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store/engine"
)

// term is a leadership of this process.
type term struct {
	Term
	ctx    context.Context
	end    context.CancelCauseFunc
	sent   time.Time   // before the last successful renewal was sent
	expiry *time.Timer // ends the term at the renew deadline
}

// current returns the term that this process leads, or nil. It ends one whose time has
// passed. The lock is held.
func (e *Election) current() *term {
	if e.term != nil && e.isExpired(e.term) {
		e.endTerm(e.term, ErrLost)
	}
	return e.term
}

// over reports whether the term's time has passed. With a shared clock the lease ends by
// the time of day, which goes on while a machine is suspended; the monotonic clock does
// not. So whichever says so first counts.
func (e *Election) isExpired(t *term) bool {
	now, d := time.Now(), e.opts.RenewDeadline
	return now.Sub(t.sent) >= d || !e.p.noSharedClock && now.Round(0).Sub(t.sent.Round(0)) >= d
}

// Campaign takes part in the election until ctx ends. It tries to become the leader, renews the
// lease, and tries again after losing it. Database errors are logged and retried. To run work only
// while leading, use [Election.Lead] instead.
//
// When ctx ends, Campaign steps down, spends at most half of RenewDeadline releasing the lease, and
// returns the context's cause. It returns [ErrReentrant] if this Election is already campaigning.
// It returns [ErrClosed] if the provider or the engine is closed, so end campaigns before you close
// those. It also fails if the server is too old for leases.
func (e *Election) Campaign(ctx context.Context) error {
	if err := e.enter(); err != nil {
		return err
	}
	return e.campaign(ctx, ctx)
}

// enter makes sure that there is one campaign at a time.
func (e *Election) enter() error {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.running {
		return &Error{"campaign in election", e.name, ErrReentrant}
	}
	e.running = true
	return nil
}

func (e *Election) exit() {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.running = false
}

// Lead campaigns like [Election.Campaign], and calls fn on the calling goroutine each time this
// process becomes the leader. If fn returns during its term, Lead releases the lease and returns
// fn's error. A panic in fn also releases the lease.
//
// If leadership is lost, fn's context is cancelled with the cause [ErrLost], no later than
// [ElectionOptions.RenewDeadline] after the last successful renewal was sent. fn must then return
// before the lease expires, because another process can take over at that point. Lead ignores fn's
// result, and campaigns again.
//
// When ctx ends, fn's context ends too. Lead keeps renewing the lease until fn returns, so that no
// other leader starts early. It then releases the lease, and returns the context's cause.
//
// Like Campaign, Lead can also fail with [ErrReentrant] or [ErrClosed].
func (e *Election) Lead(ctx context.Context, fn func(ctx context.Context, t Term) error) error {
	if fn == nil {
		return invalid("fn", "is nil")
	}
	if err := e.enter(); err != nil {
		return err
	}
	// The campaign goes on while fn comes to its end.
	running, stop := context.WithCancel(context.WithoutCancel(ctx))
	ended := make(chan error, 1)
	go func() {
		defer close(ended)
		ended <- e.campaign(running, ctx)
	}()
	defer func() {
		stop()
		for range ended {
		}
	}()
	for {
		e.mu.Lock()
		t, changed := e.term, e.changed
		e.mu.Unlock()
		if t != nil && ctx.Err() == nil {
			if done, err := leadTerm(ctx, t, fn); done {
				return err
			}
			continue
		}
		select {
		case <-changed:
		case err := <-ended:
			return err
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
}

// leadTerm runs fn in a term and reports whether it returned before the term ended.
func leadTerm(ctx context.Context, t *term, fn func(context.Context, Term) error) (bool, error) {
	work, end := context.WithCancelCause(ctx)
	defer end(nil)
	defer context.AfterFunc(t.ctx, func() { end(context.Cause(t.ctx)) })()
	err := fn(work, t.Term)
	return ctx.Err() == nil && t.ctx.Err() == nil, err
}

// campaign stands until ctx ends; values is the context that terms take values
// from.
func (e *Election) campaign(ctx, values context.Context) error {
	defer e.exit()
	if e.opts.OnChange != nil {
		var reporter sync.WaitGroup
		quit := make(chan struct{})
		reporter.Go(func() { e.reportChanges(quit) })
		defer reporter.Wait()
		defer close(quit)
	}
	c := candidate{Election: e, values: context.WithoutCancel(values)}
	defer c.stop()
	for hasLed := false; ; hasLed = hasLed || c.leads() {
		wait, err := c.attempt(ctx)
		// A process that has led before can wait, because a cluster in the midst of an upgrade may elect a newer leader.
		cannotLead := !hasLed && errors.Is(err, failure.ErrRowsMissing)
		switch {
		case ctx.Err() != nil:
			return context.Cause(ctx)
		case errors.Is(err, ErrClosed), cannotLead:
			return err
		}
		c.logResult(err)
		if !retry.Sleep(ctx, wait) {
			return context.Cause(ctx)
		}
	}
}

// candidate is the state of one campaign.
type candidate struct {
	*Election
	values       context.Context
	readsFirst   bool    // it looks before it stands; at first nobody is likely to lead
	mayHoldLease bool    // a candidacy whose answer was lost may have been won
	seenRow      watched // the leader's row

	failingSince time.Time // when errors began
	lastLogged   time.Time
}

// logEvery is how often something that goes on failing is logged.
const logEvery = 30 * time.Second

func (c *candidate) logResult(err error) {
	now := time.Now()
	switch {
	case err == nil && !c.failingSince.IsZero():
		c.p.log.Info("coordination: the database answers again", "election", c.name, "after", now.Sub(c.failingSince))
		c.failingSince = time.Time{}
	case err == nil:
	case c.failingSince.IsZero() || now.Sub(c.lastLogged) >= logEvery:
		if c.failingSince.IsZero() {
			c.failingSince = now
		}
		c.lastLogged = now
		c.p.log.Warn("coordination: an attempt to lead or renew failed", "election", c.name, "error", err)
	}
}

// attempt renews, or looks and stands if it is worth it. It returns how long to
// wait before the next attempt.
func (c *candidate) attempt(ctx context.Context) (time.Duration, error) {
	next := c.p.nextTick(c.opts.RetryInterval)
	c.mu.Lock()
	t, maxTerm, holder := c.current(), c.maxTerm, c.holder
	rest := time.Until(c.pausedUntil)
	c.mu.Unlock()
	if t == nil && rest > 0 {
		return rest, nil
	}
	// A request that takes longer is given up, which leaves time to ask again before the
	// deadline.
	ctx, cancel := context.WithTimeout(ctx, c.opts.RenewDeadline/3)
	defer cancel()
	if t == nil && c.readsFirst {
		r, err := c.readRow(ctx)
		if err != nil {
			return next, err
		}
		if unchanged, wait, isAvailable := c.assessRow(r, holder); !isAvailable {
			c.recordLeader(r)
			return min(next, wait), nil
		} else if err := c.claimTerm(ctx, holder, nil, maxTerm, unchanged); err == nil && c.leads() {
			return next, nil
		} else if err != nil {
			return next, err
		}
	} else if err := c.claimTerm(ctx, holder, t, maxTerm, noRevision); err != nil || c.leads() {
		return next, err
	}
	r, err := c.readRow(ctx)
	if err != nil {
		return next, err
	}
	c.readsFirst = true
	if r.Holder == holder && r.expires != 0 {
		// It won a term that it could not believe in. It gives the lease back, so that anybody can lead.
		c.mu.Lock()
		c.newHolder()
		c.mu.Unlock()
		_, err := c.vacate(ctx, holder, 0)
		return next, err
	}
	_, wait, _ := c.assessRow(r, holder)
	c.recordLeader(r)
	return min(next, wait), nil
}

// nextTick returns a pause of about d: with jitter, and shorter by up to an eighth. It
// ends on a grid that all elections and slots of the provider share, and those that wake
// together get the same jitter. So what falls together once goes in one request from then
// on, while other processes have other grids.
func (p *Provider) nextTick(d time.Duration) time.Duration {
	step := max(int64(d)/8, 1)
	now := time.Now().UnixNano() + p.phase
	u := rand.New(rand.NewPCG(uint64(now/step), uint64(p.phase))).Float64()*2 - 1
	wait := int64(d) + int64(u*jitter*float64(d))
	return time.Duration(wait - (now+wait)%step)
}

// stand sends a candidacy, or the renewal of t, and enters or prolongs the term
// that was won.
func (c *candidate) claimTerm(ctx context.Context, holder string, t *term, maxTerm int64, unchanged revision) error {
	held := int64(0)
	if t != nil {
		held = t.Number
	}
	sent := time.Now()
	r, err := c.Election.acquireOrRenew(ctx, holder, held, maxTerm, unchanged)
	if err != nil {
		c.mayHoldLease = c.mayHoldLease || engine.OutcomeOf(err) != engine.NotApplied
		// If requests arrive and answers do not, a candidate must not keep a lease
		// of which it does not know: from now on it looks first.
		c.readsFirst = true
		return err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.holder != holder {
		return nil // it has resigned since
	}
	if r == nil {
		if t != nil {
			c.endTerm(t, ErrLost)
		}
		return nil
	}
	c.maxTerm = max(c.maxTerm, r.Term)
	fresh := &term{Term: Term{Number: r.Term, Transitions: r.Transitions, Acquired: r.Acquired}, sent: sent}
	if c.isExpired(fresh) || !c.p.isProlonged(int64((r.remaining-c.opts.Lease)/time.Microsecond)) {
		// The answer came too late to believe in it, or the lease ends sooner than asked.
		c.mayHoldLease = true
		return nil
	}
	if t != nil && r.Term == t.Number {
		if c.term == t {
			t.sent = sent
			t.expiry.Reset(c.timeLeft(t))
			c.leader = r.Leader
		}
		return nil
	}
	if t != nil {
		c.endTerm(t, ErrLost) // the row was deleted
	}
	c.mayHoldLease = false
	fresh.ctx, fresh.end = context.WithCancelCause(c.values)
	fresh.expiry = time.AfterFunc(c.timeLeft(fresh), func() { c.endIfExpired(fresh) })
	c.term, c.leader = fresh, r.Leader
	c.notifyChange()
	return nil
}

// burn ends the term at its deadline, unless it was prolonged just then.
func (e *Election) endIfExpired(t *term) {
	e.mu.Lock()
	defer e.mu.Unlock()
	switch {
	case e.isExpired(t):
		e.endTerm(t, ErrLost)
	case e.term == t:
		t.expiry.Reset(e.timeLeft(t))
	}
}

// left is how long the term lasts unless it is renewed.
func (e *Election) timeLeft(t *term) time.Duration {
	return time.Until(t.sent.Add(e.opts.RenewDeadline))
}

// endTerm ends the term, if it has not ended. The lock is held.
func (e *Election) endTerm(t *term, cause error) {
	t.expiry.Stop()
	t.end(cause)
	if e.term == t {
		e.term, e.leader = nil, Leader{}
		e.notifyChange()
	}
}

// changed wakes those who wait for a change. The lock is held.
func (e *Election) notifyChange() {
	close(e.changed)
	e.changed = make(chan struct{})
}

func (e *Election) leads() bool {
	e.mu.Lock()
	defer e.mu.Unlock()
	return e.term != nil
}

// judge says whether a row, just read, is worth standing for: nobody's lease lives. If
// the leader is dead although its lease has not ended, unchanged is the revision at which it
// was seen, else never. Otherwise wait is how long the row is surely not worth it.
func (c *candidate) assessRow(r *electionRow, holder string) (unchanged revision, wait time.Duration, isAvailable bool) {
	if r.Holder == "" || r.expires == 0 || r.Holder == holder {
		return noRevision, 0, true
	}
	wait = r.Lease - c.seenRow.unchangedFor(r.Holder, r.version)
	if !c.p.noSharedClock && r.remaining <= 0 {
		return noRevision, 0, true
	}
	if wait <= 0 || dead(r.Holder) {
		return c.seenRow.revision, 0, true
	}
	if !c.p.noSharedClock {
		wait = min(wait, r.remaining)
	}
	return noRevision, wait + jittered(c.opts.RetryInterval, jitter)/8, false // not all at once
}

// saw notes who leads.
func (e *Election) recordLeader(r *electionRow) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.maxTerm = max(e.maxTerm, r.Term)
	if e.term != nil {
		return
	}
	var l Leader
	if e.live(r) && r.Holder != e.holder {
		l = r.Leader
	}
	was := e.leader
	e.leader = l
	if was.Holder != l.Holder || was.Term != l.Term {
		e.notifyChange()
	}
}

// stop ends the term, first here and then in the database.
func (c *candidate) stop() {
	c.mu.Lock()
	t, number := c.term, int64(0)
	if t != nil {
		number = t.Number
		c.endTerm(t, errResigned)
	}
	c.leader = Leader{}
	if t == nil && !c.mayHoldLease {
		c.mu.Unlock()
		return
	}
	holder := c.newHolder()
	c.mu.Unlock()
	if c.mayHoldLease {
		number = 0 // whichever term the lost answer was about
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(c.values), c.opts.RenewDeadline/2)
	defer cancel()
	if err := c.release(ctx, holder, number); err != nil && !errors.Is(err, ErrLost) {
		c.p.log.Warn("coordination: failed to release leadership; the next leader must wait for the lease to expire", "election", c.name, "error", err)
	}
}

// report calls OnChange for what has changed since it was called last.
func (e *Election) reportChanges(quit <-chan struct{}) {
	var last Change
	for ending := false; ; {
		e.mu.Lock()
		now, changed := Change{Leading: e.term != nil, Leader: e.leader}, e.changed
		e.mu.Unlock()
		if now.Leading != last.Leading || now.Leader.Holder != last.Leader.Holder || now.Leader.Term != last.Leader.Term {
			e.opts.OnChange(now)
			last = now
		}
		if ending {
			return
		}
		select {
		case <-changed:
		case <-quit:
			ending = true
		}
	}
}
