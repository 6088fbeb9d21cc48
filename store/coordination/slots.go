package coordination

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store/engine"
)

// Each process ranks the members by their tokens, and computes its share from its rank. It normally reads the slots
// only while it has less than its share. A process that leaves releases its membership first, so that the others know
// their new shares before its slots are free.

// SlotsOptions configures [Slots]. A zero field selects its default.
type SlotsOptions struct {
	// Lease is how long a dead process keeps its slots, unless a process on the same host notices
	// its death earlier. The default is 15 s.
	Lease time.Duration

	// Interval is how often this process checks whether other processes have joined or left. The
	// default is one second. One read serves all of a provider's Slots that have the same Interval.
	// Use the same value in all processes, because each relies on the others to announce the
	// changes that they detect.
	Interval time.Duration

	// Split gives every process work even if there are more processes than slots, by dividing a
	// slot's keys among several processes. Call [Slot.Has] to check whether this process owns a
	// key. Each part of a divided slot has its own sequence of fencing tokens, so do not compare
	// tokens between parts. All processes must use the same value for Split.
	Split bool
}

// Slots distributes a fixed number of partitions, called slots, evenly among the participating
// processes. Hash each record's id to a slot to give the record a single owner. Create a Slots with
// [Provider.Slots]. It is safe for concurrent use.
//
// Each slot is a [Lock]. Processes count each other by holding read locks on a shared [RWLock].
// Each process computes its fair share of the slots from that count, releases any surplus, and
// takes free slots until it has its share. One lease covers all of a provider's slots, so renewing
// it does not write a row per slot.
type Slots struct {
	forFleet
	p    *Provider
	name string
	opts SlotsOptions
	n    int
	lock LockOptions

	// Owned by Run.
	roster roster
	locks  map[part]*Lock
	anchor *anchor
	begin  beginFunc
	tasks  sync.WaitGroup // acquisitions, tenures and releases

	mu         sync.Mutex
	lossLogged time.Time // when logLoss last logged
	running    bool
	heldParts  map[part]context.CancelCauseFunc // each function requests a handover; nil once it has been called
	releasing  map[*anchor][]*Slot              // the slots whose release has not been sent yet
}

// forFleet holds the features that only the fleet's worker can use.
type forFleet = hidden.Field[struct {
	// WantsBundle asks for the bundle: see slots_bundle.go.
	WantsBundle bool
	// Run is [Slots.Run] without a goroutine for each slot.
	Run func(context.Context, beginFunc) error
}]

// Slot is one partition of the work that [Slots] distributes among processes. [Slots.Run] passes a
// Slot to its work function for each partition that this process takes.
type Slot struct {
	// Number is the slot's index, starting at 0.
	Number int
	// Token is the fencing token: it grows each time the slot is taken.
	Token int64
	// Abandoned reports that the previous holder died or lost its lease, instead of releasing the
	// slot.
	Abandoned bool

	part   part
	lock   *Lock
	held   *Held
	anchor *anchor
}

// Valid reports whether this process definitely still holds the slot. When the slot should move to
// another process, [Slots.Run] cancels the context of its work function, but Valid remains true
// until that function returns or the lease is lost.
func (s *Slot) Valid() bool { return s.held.Valid() && s.anchor.Valid() }

// Lease returns a context that ends when the slot's lease is lost or released. Unlike the context
// that [Slots.Run] passes to work, it does not end when a handover is requested. Use it to finish
// work during a handover.
func (s *Slot) Lease() context.Context { return s.held.Context() }

// Slots returns a named set of n slots, where n is from 1 to 1024. All processes must use the same
// n. The database is not contacted until [Slots.Run]. Slots can fail with [ErrInvalidName] or
// [ErrInvalid].
func (p *Provider) Slots(name string, n int, o SlotsOptions) (*Slots, error) {
	if err := checkName("slots", name); err != nil {
		return nil, err
	}
	if n < 1 || n > 1024 {
		return nil, invalid("n", "is not between 1 and 1024")
	}
	o.Interval = cmp.Or(o.Interval, time.Second)
	if o.Interval < time.Millisecond || o.Interval > maxLease {
		return nil, invalid("SlotsOptions.Interval", "is not between 1 ms and a year")
	}
	lock := LockOptions{Lease: o.Lease, RetryInterval: o.Interval, KeepAlive: true}
	if err := lock.complete("SlotsOptions"); err != nil {
		return nil, err
	}
	s := &Slots{
		p: p, name: "~" + name, opts: o, n: n, lock: lock, locks: make(map[part]*Lock), heldParts: make(map[part]context.CancelCauseFunc),
		releasing: make(map[*anchor][]*Slot),
	}
	hidden.Of(&s.forFleet).Run = s.run
	return s, nil
}

const slotsSQL = `SELECT name,token,version,lease_us,CASE WHEN deadline_us>?1 THEN 1 ELSE 0 END AS live,fence FROM quorate_locks WHERE name>=?2 AND name<?3`

// errHandover is the cause with which a slot's context ends when the slot should move to another process.
var errHandover = fmt.Errorf("the slot is given back: %w", context.Canceled)

// Run participates in the distribution of slots until ctx ends. It calls work in a new goroutine
// for each slot that this process takes, and releases the slot when work returns.
//
// The context passed to work ends when ctx ends, or when the slot should move to another process.
// work should then finish promptly, and the lease is renewed until it does. If the lease is lost,
// the context ends with the cause [ErrLost], and another process may already have the slot. If work
// returns by itself, any process can take the slot after one Interval.
//
// When ctx ends, Run waits for all calls to work, and returns the context's cause. Database errors
// are logged and retried. Run returns [ErrReentrant] if it is already running, and [ErrClosed] if
// the provider or the engine is closed. It also fails if the server is too old for leases.
func (s *Slots) Run(ctx context.Context, work func(ctx context.Context, slot *Slot)) error {
	if work == nil {
		return invalid("work", "is nil")
	}
	return s.run(ctx, func(ctx context.Context, slot *Slot, done func()) {
		go func() {
			defer done()
			work(ctx, slot)
		}()
	})
}

func (s *Slots) run(ctx context.Context, begin beginFunc) error {
	s.mu.Lock()
	if s.running {
		s.mu.Unlock()
		return &Error{"run slots", s.name[1:], ErrReentrant}
	}
	s.running = true
	s.mu.Unlock()
	defer func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.running = false
	}()
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	defer s.dropAnchor(ctx)
	s.begin = begin
	defer s.tasks.Wait()
	var member *ReadHeld
	defer func() { // before the slots are free, so that the others know their new shares
		if member != nil {
			s.logReleaseError(member.Release(context.WithoutCancel(ctx)))
			s.p.slots.announce()
		}
	}()
	for failing := false; ctx.Err() == nil; {
		err := s.join(ctx, &member)
		if err == nil {
			err = s.readMembers(ctx, member)
		}
		if err == nil {
			err = s.balance(ctx)
		}
		// A process that has joined before can wait, because a cluster in the midst of an upgrade may elect a newer leader.
		cannotJoin := member == nil && errors.Is(err, failure.ErrRowsMissing)
		if errors.Is(err, ErrClosed) || cannotJoin {
			stop(err)
			break
		}
		if err != nil && !failing && ctx.Err() == nil {
			s.p.log.Warn("coordination: failed to rebalance slots; retrying until the database answers", "slots", s.name[1:], "error", err)
		}
		failing = err != nil
		s.awaitNextRound(ctx, member, failing)
	}
	return context.Cause(ctx)
}

// dropAnchor stops using the anchor. Either the anchor has ended, or s no longer holds any slot under it.
func (s *Slots) dropAnchor(ctx context.Context) {
	if s.anchor != nil {
		s.logReleaseError(s.p.anchors.release(ctx, s.anchor))
		s.anchor = nil
	}
}

// join ensures that this process has a valid anchor and a valid membership.
func (s *Slots) join(ctx context.Context, member **ReadHeld) (err error) {
	if s.anchor == nil || !s.anchor.Valid() {
		s.dropAnchor(ctx)
		if s.anchor, err = s.p.anchors.acquire(ctx, s.lock); err != nil {
			return err
		}
	}
	if *member != nil && (*member).Valid() {
		return nil
	}
	m, err := (&RWLock{p: s.p, name: s.name, opts: s.lock}).AcquireRead(ctx)
	if err == nil {
		*member = m
	}
	return err
}

// auditIntervals is the average number of intervals after which some member of a name reads all members although it has
// seen no change. That read finds a process whose arrival was not announced.
const auditIntervals = 15

// awaitNextRound waits until this process must read the members and rebalance again.
func (s *Slots) awaitNextRound(ctx context.Context, member *ReadHeld, failing bool) {
	poll := failing || s.roster.skewed()
	share := s.roster.share(len(s.parts()))
	_, members := s.roster.rank()
	untilAudit := auditIntervals/2 + rand.IntN((2*members-1)*auditIntervals)
	s.p.slots.wait(ctx, s.opts.Interval, &slotWaiter{
		name: s.name, epoch: s.roster.epoch, probed: s.roster.probed(),
		due: func() bool {
			untilAudit--
			mustRead := poll || untilAudit < 0
			if mustRead || ctx.Err() != nil || !member.Valid() {
				return true
			}
			s.mu.Lock()
			defer s.mu.Unlock()
			return s.countHeld() < share
		},
	})
}

// readMembers brings the roster up to date.
func (s *Slots) readMembers(ctx context.Context, member *ReadHeld) error {
	res, processes, err := s.p.readInGroup(ctx, []engine.Statement{{SQL: epochSQL}, statement(memberRowsSQL, engine.Text(s.name), s.p.expiryCutoff())})
	if err != nil {
		return &Error{"look at slots", s.name[1:], err}
	}
	if s.roster.update(member.token, parseEpoch(&res[0]), &res[1], processes) {
		s.p.slots.announce()
	}
	return nil
}

// countHeld counts the slots that this process holds or is acquiring, except those that it is handing over. The caller
// must hold s.mu.
func (s *Slots) countHeld() (n int) {
	for _, handOver := range s.heldParts {
		if handOver != nil {
			n++
		}
	}
	return n
}

// balance hands over the slots beyond this process's share, and starts acquiring free slots until it has its share.
func (s *Slots) balance(ctx context.Context) error {
	if len(s.roster.others) > 0 {
		hidden.Of(s).WantsBundle = false
	}
	parts := s.parts()
	share := s.roster.share(len(parts))
	missing := share - s.releaseSurplus(parts, share)
	if missing == 0 && !s.roster.skewed() {
		return nil
	}
	rows, processes, err := s.readParts(ctx)
	if err != nil {
		return &Error{"look at slots", s.name[1:], err}
	}
	if hidden.Of(s).WantsBundle && isAnyTaken(rows) {
		hidden.Of(s).WantsBundle = false
		return s.balance(ctx)
	}
	if row := rows[bundle]; row.live && !processes.dead(row.token) {
		return nil
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	var free []part
	for _, p := range parts {
		if _, busy := s.heldParts[p]; busy {
			continue
		}
		if s.locks[p] == nil {
			s.locks[p] = &Lock{p: s.p, name: s.lockName(p), opts: s.lock}
		}
		row := rows[p]
		expired := s.locks[p].seen.unchangedFor(row.token, row.version) >= row.lease || !row.live
		if expired || missing > 0 && processes.dead(row.token) {
			free = append(free, p)
		}
	}
	if len(parts) > s.n {
		free = s.orderByRank(parts, free, rows)
	} else {
		free = s.preferred(free)
	}
	var alone, set []*Slot
	for _, p := range free {
		if missing == 0 || s.holdsPartOf(p.slot) {
			continue
		}
		s.heldParts[p] = func(error) {}
		missing--
		s.locks[p].anchor = s.anchor
		slot := &Slot{Number: p.slot, Abandoned: rows[p].token != "", part: p, lock: s.locks[p], anchor: s.anchor}
		// Only a single lock can be taken from a dead holder before its deadline, and the bundle has a check of its own.
		if rows[p].live || p == bundle {
			alone = append(alone, slot)
		} else {
			set = append(set, slot)
		}
	}
	s.takeEach(ctx, alone)
	if len(set) > 0 {
		s.tasks.Go(func() { s.takeSet(ctx, set) })
	}
	return nil
}

// readParts reads the rows of all parts. It first frees every part whose anchor has ended, including parts that this
// process does not need, because another member may be unable to free them.
func (s *Slots) readParts(ctx context.Context) (map[part]lockRow, *liveness, error) {
	first, last := s.lockRange()
	res, processes, err := s.p.readInGroup(ctx, append(s.partsQuery(first, last), s.p.anchors.query()))
	if err != nil {
		return nil, nil, err
	}
	rows := s.partRows(res)
	var anchors []string
	for _, row := range rows {
		if token, tied := row.anchor(); tied && token != s.anchor.token {
			anchors = append(anchors, token)
		}
	}
	if freed, err := s.p.anchors.reclaim(ctx, first, last, anchors, &res[1], processes); !freed {
		return rows, processes, err
	}
	if res, processes, err = s.p.readInGroup(ctx, s.partsQuery(first, last)); err != nil {
		return nil, nil, err
	}
	return s.partRows(res), processes, nil
}

// holdsPartOf reports whether this process holds or is acquiring any part of the slot, or the bundle. The check
// prevents two concurrent calls of work for one slot number. The caller must hold s.mu.
func (s *Slots) holdsPartOf(slot int) bool {
	for p := range s.heldParts {
		if p.slot == slot || p == bundle {
			return true
		}
	}
	return false
}

// releaseSurplus starts the handover of the parts that this process holds beyond its share. It keeps at most share of
// them, in the order of parts, and returns how many it kept. A held part that is not in parts is always handed over.
func (s *Slots) releaseSurplus(parts []part, share int) int {
	s.mu.Lock()
	defer s.mu.Unlock()
	keep := make(map[part]bool)
	for _, p := range parts {
		if s.heldParts[p] != nil && len(keep) < share {
			keep[p] = true
		}
	}
	for p, handOver := range s.heldParts {
		if handOver != nil && !keep[p] {
			handOver(errHandover)
			s.heldParts[p] = nil
		}
	}
	return len(keep)
}

// preferred returns the free slots in the order in which this process takes them. The range that corresponds to its
// rank comes first, and each of the two groups is shuffled. Processes therefore rarely compete for the same slot.
func (s *Slots) preferred(free []part) []part {
	rank, members := s.roster.rank()
	var own, rest []part
	for _, i := range rand.Perm(len(free)) {
		if p := free[i]; p.slot*members/s.n == rank {
			own = append(own, p)
		} else {
			rest = append(rest, p)
		}
	}
	return slices.Concat(own, rest)
}

func (s *Slots) lockName(p part) string { return s.name + "/" + p.String() }

// lockRange returns the bounds of the lock names of all parts. The colon sorts directly after the digits.
func (s *Slots) lockRange() (first, last string) { return s.name + "/0", s.name + "/:" }

func (s *Slots) partsQuery(from, to string) []engine.Statement {
	return []engine.Statement{statement(slotsSQL, s.p.expiryCutoff(), engine.Text(from), engine.Text(to))}
}

// partRows decodes the result of partsQuery. A part that was never taken has no row.
func (s *Slots) partRows(res []engine.Result) map[part]lockRow {
	rows := make(map[part]lockRow, res[0].Len())
	for i := range res[0].Len() {
		row := res[0].Fields(i, 6)
		name, _ := row[0].Text()
		r := lockRow{lease: microseconds(row[3]), live: isOne(row[4])}
		r.token, _ = row[1].Text()
		r.version, _ = row[2].Int()
		r.fence, _ = row[5].Int()
		if p, ok := parsePart(strings.TrimPrefix(name, s.name+"/")); ok { // otherwise the row belongs to Slots with a longer name
			rows[p] = r
		}
	}
	return rows
}

// isSlot reports whether a lock name belongs to [Slots]: it names a slot, a membership or an anchor. Callers' names
// cannot begin with ~.
func isSlot(lock string) bool { return lock[0] == '~' }

// logLoss logs that slots were lost, at most once per interval, because slots are usually lost together.
func (s *Slots) logLoss() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if now := time.Now(); now.Sub(s.lossLogged) > s.opts.Interval {
		s.lossLogged = now
		s.p.log.Warn("coordination: slots are lost, since their leases were not renewed in time", "slots", s.name[1:])
	}
}

// logReleaseError logs the error of a release, unless it is nil or the lease was no longer held.
func (s *Slots) logReleaseError(err error) {
	if err != nil && !errors.Is(err, ErrNotHeld) {
		s.p.log.Warn("coordination: failed to release a slot; its next owner must wait for the lease to expire", "slots", s.name[1:], "error", err)
	}
}
