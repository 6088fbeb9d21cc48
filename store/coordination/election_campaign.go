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

// term is the state of a [Term] in which this process leads.
type term struct {
	Term
	ctx    context.Context
	end    context.CancelCauseFunc
	sent   time.Time   // when the last successful claim or renewal was sent
	expiry *time.Timer // ends the term at the renew deadline
}

// current returns the term in which this process leads, or nil. It first ends a term that has expired. The caller must
// hold e.mu.
func (e *Election) current() *term {
	if e.term != nil && e.isExpired(e.term) {
		e.endTerm(e.term, ErrLost)
	}
	return e.term
}

// isExpired reports whether the term's renew deadline has passed. With a shared clock, the lease expires by the wall
// clock, which continues while a machine is suspended. The monotonic clock does not, so the term expires as soon as
// either clock has passed the deadline.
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

// enter begins a campaign, which must end with exit. It fails with [ErrReentrant] if a campaign is already running.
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
	// The campaign outlives ctx, so that it renews the lease until fn has returned.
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

// campaign competes in the election until ctx ends. The contexts of its terms inherit their values from values.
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
	readsFirst   bool    // read the row before each claim; false at first, when a leader is unlikely
	mayHoldLease bool    // a claim may have won in the database without starting a term here
	seenRow      watched // the leader's row

	failingSince time.Time // when the current series of errors began, or zero
	lastLogged   time.Time
}

// logEvery is how often a persistent error is logged.
const logEvery = 30 * time.Second

// logResult logs a failed attempt, at most once per logEvery, and the first success after a failure.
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

// attempt renews the lease if this process leads. Otherwise it claims a new term, unless it has read that another
// leader is live. It returns how long to wait before the next attempt.
func (c *candidate) attempt(ctx context.Context) (time.Duration, error) {
	next := c.p.nextTick(c.opts.RetryInterval)
	c.mu.Lock()
	t, maxTerm, holder := c.current(), c.maxTerm, c.holder
	rest := time.Until(c.pausedUntil)
	c.mu.Unlock()
	if t == nil && rest > 0 {
		return rest, nil
	}
	// The timeout leaves time for another attempt before the renew deadline.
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
		// The database has granted a term that claimTerm could not start. Release it, so that any candidate can lead.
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

// nextTick returns a pause of about d. The pause has jitter, and is shortened by up to an eighth so that it ends on a
// grid that all elections and slots of the provider share. Those that wake together get the same jitter, so once they
// have shared a request, they continue to do so. Each provider has a different grid.
func (p *Provider) nextTick(d time.Duration) time.Duration {
	step := max(int64(d)/8, 1)
	now := time.Now().UnixNano() + p.phase
	u := rand.New(rand.NewPCG(uint64(now/step), uint64(p.phase))).Float64()*2 - 1
	wait := int64(d) + int64(u*jitter*float64(d))
	return time.Duration(wait - (now+wait)%step)
}

// claimTerm claims a new term, or renews t if t is not nil. It then starts, extends or ends this process's term
// according to the response. unchanged is the revision at which the leader was seen to be dead, or noRevision.
func (c *candidate) claimTerm(ctx context.Context, holder string, t *term, maxTerm int64, unchanged revision) error {
	held := int64(0)
	if t != nil {
		held = t.Number
	}
	sent := time.Now()
	r, err := c.Election.acquireOrRenew(ctx, holder, held, maxTerm, unchanged)
	if err != nil {
		c.mayHoldLease = c.mayHoldLease || engine.OutcomeOf(err) != engine.NotApplied
		// If requests arrive but responses are lost, repeated claims would renew a lease that the candidate does not
		// know of. From now on it therefore reads the row first.
		c.readsFirst = true
		return err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.holder != holder {
		return nil // Resign was called in the meantime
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
		// The response arrived after the renew deadline, or the renewal does not count: see isProlonged.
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

// endIfExpired is called by the term's timer. It ends the term, or resets the timer if the term has just been renewed.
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

// timeLeft returns how long the term lasts unless it is renewed.
func (e *Election) timeLeft(t *term) time.Duration {
	return time.Until(t.sent.Add(e.opts.RenewDeadline))
}

// endTerm ends the term, unless it has already ended. The caller must hold e.mu.
func (e *Election) endTerm(t *term, cause error) {
	t.expiry.Stop()
	t.end(cause)
	if e.term == t {
		e.term, e.leader = nil, Leader{}
		e.notifyChange()
	}
}

// notifyChange wakes the goroutines that wait for a change of term or leader. The caller must hold e.mu.
func (e *Election) notifyChange() {
	close(e.changed)
	e.changed = make(chan struct{})
}

func (e *Election) leads() bool {
	e.mu.Lock()
	defer e.mu.Unlock()
	return e.term != nil
}

// assessRow decides from a row that was just read whether a claim can succeed. isAvailable is true unless another
// candidate has a live lease. If the leader is dead although its deadline has not passed, unchanged is the revision at
// which it was seen, and otherwise noRevision. If isAvailable is false, wait is the time until the lease can expire.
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
	return noRevision, wait + jittered(c.opts.RetryInterval, jitter)/8, false // spreads the candidates' claims
}

// recordLeader records the term and the leader of a row that was just read.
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

// stop ends the term, first in this process and then in the database. It also releases a lease that a claim may have
// won without starting a term.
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
		number = 0 // any term, because the number that the claim won is unknown
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(c.values), c.opts.RenewDeadline/2)
	defer cancel()
	if err := c.release(ctx, holder, number); err != nil && !errors.Is(err, ErrLost) {
		c.p.log.Warn("coordination: failed to release leadership; the next leader must wait for the lease to expire", "election", c.name, "error", err)
	}
}

// reportChanges calls OnChange whenever the state differs from the last one that it reported. When quit is closed, it
// reports any final change and returns.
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
