package coordination

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/retry"
	"github.com/quorate/quorate/store/engine"
)

// SlotsOptions set up [Slots]. The zero value means the defaults.
type SlotsOptions struct {
	// Lease is how long the slots of a process that dies stay taken, unless another on its
	// host notices before. The default is 15 s.
	Lease time.Duration

	// Interval is the pause between two looks at who is there, which is one read. The
	// default is a second.
	Interval time.Duration
}

// Slots shares a fixed number of slots evenly among the processes that want them, so that
// each part of some work, such as the records whose ids hash to a number, has one owner. It
// is safe for concurrent use. See [Provider.Slots].
//
// Each slot is a [Lock], and each process that takes part a reader of an [RWLock]. From
// these every process works out its share: it gives back what it has above that, and takes
// free slots up to it.
type Slots struct {
	p     *Provider
	name  string
	opts  SlotsOptions
	locks []*Lock
	query engine.Statement // reads the rows of all slots; its first argument is missing
	seen  rwWatch          // of the other processes

	mu      sync.Mutex
	told    time.Time // when it was last said that slots were lost
	running bool
	mine    map[int]context.CancelCauseFunc // asks for a slot back; nil once it has
}

// Slot is a slot that this process holds.
type Slot struct {
	// Number is from 0 to the number of slots less 1.
	Number int
	// Token is the fencing token: it grows each time the slot is taken.
	Token int64
	// Abandoned tells that the last holder did not release it: it died, or lost its lease.
	Abandoned bool

	held *Held
}

// Valid reports whether the slot is certainly held at this moment. That may be so for a
// while after its context has ended.
func (s *Slot) Valid() bool { return s.held.Valid() }

// Lease returns a context that ends when the lease is lost or released, but not when others
// should have the slot: work that still finishes something then must stop.
func (s *Slot) Lease() context.Context { return s.held.Context() }

// Slots returns n slots, from 1 to 1024, under a name. All processes must agree on n. Nothing
// is sent before [Slots.Run]. Errors are [ErrInvalidName] and [ErrInvalid].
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
	s := &Slots{p: p, name: "~" + name, opts: o, mine: make(map[int]context.CancelCauseFunc)}
	var params strings.Builder
	for i := range n {
		l := &Lock{p: p, name: s.name + "/" + strconv.Itoa(i), opts: lock}
		s.locks = append(s.locks, l)
		s.query.Args = append(s.query.Args, engine.Text(l.name))
		params.WriteString(",?" + strconv.Itoa(i+2))
	}
	s.query.SQL = slotsSQL + params.String()[1:] + ")"
	return s, nil
}

const slotsSQL = `SELECT name,token,version,lease_us,CASE WHEN deadline_us>?1 THEN 1 ELSE 0 END AS live FROM quorate_locks WHERE name IN (`

// errGivenBack is the cause of the context of a slot that others should have.
var errGivenBack = fmt.Errorf("the slot is given back: %w", context.Canceled)

// Run takes part until ctx ends. It calls work for each slot that this process takes, on a
// goroutine of its own, and releases the slot when work returns.
//
// The context of work ends when ctx does or when others should have the slot; then work
// should finish what it has begun and return soon, and the lease is renewed until it has.
// The context also ends, with the cause [ErrLost], when the lease is lost: then another
// process may have the slot already. If work returns earlier, the slot is taken again after
// an Interval, by any process.
//
// When ctx ends, Run waits for work and returns the context's cause. It survives errors of
// the database, which it logs. Otherwise it returns [ErrReentrant] if it is under way
// already, and [ErrClosed] when the provider or the engine is closed.
func (s *Slots) Run(ctx context.Context, work func(ctx context.Context, slot *Slot)) error {
	if work == nil {
		return invalid("work", "is nil")
	}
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
	var tasks sync.WaitGroup
	defer tasks.Wait()
	var member *ReadHeld
	defer func() { // before the slots are free, so that the others know their new shares
		if member != nil {
			s.released(member.Release(context.WithoutCancel(ctx)))
		}
	}()
	for failing := false; ctx.Err() == nil; {
		err := s.join(ctx, &member)
		if err == nil {
			err = s.balance(ctx, member, func(i int, abandoned bool) { tasks.Go(func() { s.hold(ctx, i, abandoned, work) }) })
		}
		if errors.Is(err, ErrClosed) {
			stop(err)
			break
		}
		if err != nil && !failing && ctx.Err() == nil {
			s.p.log.Warn("coordination: the slots cannot be shared again while the database does not answer", "slots", s.name[1:], "error", err)
		}
		failing = err != nil
		retry.Sleep(ctx, s.p.nextTick(s.opts.Interval))
	}
	return context.Cause(ctx)
}

// join makes this process a member, unless it is.
func (s *Slots) join(ctx context.Context, member **ReadHeld) error {
	if *member != nil && (*member).Valid() {
		return nil
	}
	m, err := (&RWLock{p: s.p, name: s.name, opts: s.locks[0].opts}).AcquireRead(ctx)
	if err == nil {
		*member = m
	}
	return err
}

// balance gives back what is above this process's share, and takes free slots up to it.
func (s *Slots) balance(ctx context.Context, member *ReadHeld, take func(i int, abandoned bool)) error {
	rows, slots, err := s.look(ctx)
	if err != nil {
		return &Error{"look at slots", s.name[1:], err}
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	var working []int // not those that are being given back
	for _, i := range slices.Sorted(maps.Keys(s.mine)) {
		if s.mine[i] != nil {
			working = append(working, i)
		}
	}
	share := s.share(rows, member.token)
	for len(working) > share {
		last := working[len(working)-1]
		working = working[:len(working)-1]
		s.mine[last](errGivenBack)
		s.mine[last] = nil
	}
	for _, i := range rand.Perm(len(s.locks)) { // so that processes rarely want the same
		if _, busy := s.mine[i]; busy {
			continue
		}
		row, l := slots[s.locks[i].name], s.locks[i]
		free := l.seen.idle(row.version) >= row.lease || !row.live
		if len(working) < share && (free || dead(row.token)) {
			s.mine[i] = func(error) {}
			working = append(working, i)
			take(i, row.token != "")
		}
	}
	return nil
}

// share returns how many slots this process should have. The members are ranked by their
// tokens, and what cannot be divided goes to the first.
func (s *Slots) share(rows *rwRows, token string) int {
	s.seen.ready(rows, rwWriting)
	members, rank := 1, 0
	for _, h := range rows.holders {
		if h.kind != kindReader || h.token == token || !h.live || slices.Contains(s.seen.dead, h) {
			continue
		}
		members++
		if h.token < token {
			rank++
		}
	}
	share := len(s.locks) / members
	if rank < len(s.locks)%members {
		share++
	}
	return share
}

// look reads, in one request, the members, and the slots by the names of their locks. A slot
// that was never taken has no row.
func (s *Slots) look(ctx context.Context) (*rwRows, map[string]lockRow, error) {
	query := s.query
	query.Args = append([]engine.Value{s.p.judge()}, query.Args...)
	res, err := s.p.lookTogether(ctx, append(s.p.rwLookStatements(s.name), query))
	if err != nil {
		return nil, nil, err
	}
	slots := make(map[string]lockRow, res[2].Len())
	for i := range res[2].Len() {
		row := res[2].Fields(i, 5)
		name, _ := row[0].Text()
		r := lockRow{lease: microseconds(row[3]), live: isOne(row[4])}
		r.token, _ = row[1].Text()
		r.version, _ = row[2].Int()
		slots[name] = r
	}
	return parseRWRows(res), slots, nil
}

// hold takes a slot, works while it has it, and gives it back.
func (s *Slots) hold(ctx context.Context, i int, abandoned bool, work func(context.Context, *Slot)) {
	defer func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		delete(s.mine, i)
	}()
	held, err := s.locks[i].TryAcquire(ctx)
	if err != nil {
		return // another was faster, or the next look fails too
	}
	defer func() { s.released(held.Release(context.WithoutCancel(ctx))) }()
	ctx, end := context.WithCancelCause(ctx)
	defer end(nil)
	defer context.AfterFunc(held.Context(), func() { end(ErrLost); s.lost() })()
	s.mu.Lock()
	wanted := s.mine[i] != nil
	if wanted {
		s.mine[i] = end
	}
	s.mu.Unlock()
	if wanted && ctx.Err() == nil {
		work(ctx, &Slot{Number: i, Token: held.Token(), Abandoned: abandoned, held: held})
	}
}

// isSlot reports whether a lock is one of a slot: no caller's name begins like theirs.
func isSlot(lock string) bool { return lock[0] == '~' }

// lost says that slots were lost, once for those that were lost together.
func (s *Slots) lost() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if now := time.Now(); now.Sub(s.told) > s.opts.Interval {
		s.told = now
		s.p.log.Warn("coordination: slots are lost, since their leases were not renewed in time", "slots", s.name[1:])
	}
}

// released logs the failure of a release.
func (s *Slots) released(err error) {
	if err != nil && !errors.Is(err, ErrNotHeld) {
		s.p.log.Warn("coordination: a slot was not released, so its lease has to end", "slots", s.name[1:], "error", err)
	}
}
