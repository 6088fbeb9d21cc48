package main

import (
	"context"
	"errors"
	"math/rand/v2"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/bench/internal/trouble"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// caller is one of the crowd. It commits to executions that others want too, commits to one
// of its own, and sends events to that one.
type caller struct {
	*run
	p    *process
	rng  *rand.Rand
	mine own
}

// own is an execution that only one caller works on. Since its commits are
// built on the answers that this caller got, it never meets a conflict; unless the
// outcome of one is unknown, which then may take effect later.
type own struct {
	execution
	state *store.Execution // as last acknowledged
	base  mark
	spent bool // no more commits: one is unknown
}

func (c *caller) act(ctx context.Context) {
	c.renew()
	for ctx.Err() == nil {
		switch c.rng.IntN(5) {
		case 0, 1:
			c.contend()
		case 2, 3:
			c.work()
		default:
			c.send()
		}
		if c.mine.spent || c.rng.IntN(100) == 0 {
			c.renew()
		}
		retry.Sleep(ctx, time.Duration(c.rng.Int64N(int64(2*c.cfg.think+1))))
	}
}

// idle loads so rarely that its client can miss an election, and then ask a leader that has been deposed.
func (c *caller) idle(ctx context.Context) {
	for retry.Sleep(ctx, trouble.Between(c.rng, 500*time.Millisecond, 5*time.Second)) {
		c.load(c.contested(c.rng))
	}
}

// renew gives the caller a new execution of its own.
func (c *caller) renew() {
	x := c.journal.execution("own")
	c.mine = own{execution: x, state: newExecution(x.id)}
}

func newExecution(id string) *store.Execution {
	e := store.NewExecution("chaos")
	e.ID = id
	return e
}

// context returns the context of one call, which sometimes ends early.
func (c *caller) context() (context.Context, context.CancelFunc) {
	if c.rng.Float64() >= c.cfg.impatient {
		return context.Background(), func() {}
	}
	return context.WithTimeout(context.Background(), trouble.Between(c.rng, time.Millisecond, 60*time.Millisecond))
}

// contend loads an execution that others want too and commits on what it found.
func (c *caller) contend() {
	x := c.contested(c.rng)
	if e, base, ok := c.load(x); ok && c.rng.IntN(8) > 0 {
		c.commit(x, e, base, max(1, c.rng.IntN(8)-3))
	}
}

// work goes on with the caller's own execution.
func (c *caller) work() {
	m := &c.mine
	if m.base.version > 0 && c.rng.IntN(6) == 0 {
		e, base, ok := c.load(m.execution)
		if !ok {
			return
		}
		if base != m.base {
			c.report.Violated(wrongAnswer+": %s, which only one caller works on: loaded %s, acknowledged was %s", m.id, base, m.base)
			m.spent = true
			return
		}
		m.state = e
	}
	for _, a := range c.commit(m.execution, m.state.Clone(), m.base, max(1, c.rng.IntN(9)-4)) {
		switch {
		case a.verdict == acknowledged:
			m.state, m.base = a.state, mark{a.base.version + 1, a.number}
		case a.verdict == unknown:
			m.spent = true
		case a.verdict == conflict && !m.spent && a.base == m.base:
			c.report.Violated(conflictWithOneself+": %s: commit #%d on %s: %v", m.id, a.number, a.base, a.err)
			m.spent = true
		}
	}
}

// load loads an execution, sometimes together with the question whether it has
// processed the event of a commit. It returns false if the load failed.
func (c *caller) load(x execution) (e *store.Execution, at mark, loaded bool) {
	ctx, cancel := c.context()
	defer cancel()
	op := operation{kind: load, exec: x.number}
	if c.rng.IntN(3) == 0 {
		op.asked = c.journal.latestOf(x)
	}
	n := c.journal.begin(op)
	var processed bool
	var err error
	if op.asked > 0 {
		var l store.Loaded
		l, err = await(c.run, "load for event", c.submitLoadForEvent(ctx, x.id, processedID(op.asked)))
		e, processed = l.Execution, l.Processed
	} else if e, err = await(c.run, "load", c.submitLoad(ctx, x.id)); errors.Is(err, store.ErrNotFound) {
		e, err = nil, nil
	}
	if err == nil && e != nil {
		at, err = markOf(e)
	}
	verdict := c.outcome("loads", err)
	if errors.Is(err, store.ErrInvalidData) {
		c.report.Violated(wrongAnswer+": load of %s: %v", x.id, err)
	}
	c.journal.end(n, func(op *operation) { op.verdict, op.found, op.processed = verdict, at, processed })
	if e == nil {
		e = newExecution(x.id)
	}
	return e, at, verdict == acknowledged
}

// attempt is one commit of a chain and what came of it.
type attempt struct {
	number  int64
	base    mark
	sides   sides
	future  *actor.CommitFuture
	cancel  context.CancelFunc
	verdict verdict
	state   *store.Execution // if it was acknowledged
	err     error
}

// commit asks for a chain of commits, each built on the one before without
// waiting for it, and then waits for all.
func (c *caller) commit(x execution, e *store.Execution, base mark, depth int) []attempt {
	var chain []attempt
	for range depth {
		a := attempt{base: base, sides: sides(c.rng.IntN(256))}
		a.number = c.journal.begin(operation{kind: commit, exec: x.number, base: base, sides: a.sides})
		what, err := build(e, a.number, a.sides)
		if err != nil {
			panic(err) // a number always fits into a state that was loaded
		}
		var ctx context.Context
		ctx, a.cancel = c.context()
		a.future = c.submitCommit(ctx, what, depth == 1)
		chain = append(chain, a)
		if e = a.future.Next(); e == nil {
			break
		}
		base = mark{base.version + 1, a.number}
	}
	for i := range chain {
		c.settle(&chain[i])
	}
	return chain
}

// settle waits for a commit and enters what came of it.
func (c *caller) settle(a *attempt) {
	done, err := await(c.run, "commit", a.future)
	a.cancel()
	a.err, a.verdict = err, c.outcome("commits", err)
	ref, found := a.future.Ref(), unseen
	right := true // the answer is about this commit
	switch a.verdict {
	case acknowledged:
		c.gap.end()
		a.state = done.Execution()
		events := done.Outbox.Len == 0 || done.Outbox.Len == a.sides.emits()
		right = done.ID == ref.ID && done.Version == a.base.version+1 && done.Token == ref.Token && events
	case conflict:
		var ce *store.ConflictError
		if right = errors.As(err, &ce) && ce.ID == ref.ID && ce.Expected == a.base.version; right {
			found = max(ce.Found, 0)
		}
	case unknown:
		var ue *store.UnknownError
		right = !errors.As(err, &ue) || ue.Ref == ref
	}
	if !right {
		c.report.Violated(wrongAnswer+": commit #%d on %s of %s was answered %+v, %v", a.number, a.base, ref.ID, done, err)
	}
	c.journal.end(a.number, func(op *operation) {
		op.verdict, op.found.version = a.verdict, found
		if a.verdict == unknown {
			c.journal.unknown[a.number] = ref
		}
	})
	if a.verdict == acknowledged && done.Outbox.Len > 0 && c.rng.IntN(5) == 0 {
		// If the commit was told a wrong number, another event goes missing.
		_, err := await(c.run, "acknowledgement", c.p.async.AckOutbox(context.Background(), done.Outbox.At(0)))
		acked := c.outcome("acknowledgements of events", err)
		c.journal.end(a.number, func(op *operation) { op.acked = acked })
	}
}

// send sends a few events to the caller's own execution, without a commit. Such a sending cannot lose
// a compare-and-swap, so all that keeps one that is sent twice from taking effect twice is what the
// database remembers of it.
func (c *caller) send() {
	var sends []store.Send
	var numbers []int64
	for range 1 + c.rng.IntN(3) {
		n := c.journal.begin(operation{kind: send, exec: c.mine.number})
		numbers = append(numbers, n)
		sends = append(sends, store.Send{DefinitionID: "chaos", ExecutionID: c.mine.id, Event: store.Event{
			ID: messageID(n), Kind: "chaos", CreatedTime: c.p.clock.TimeOfDay()}})
	}
	ctx, cancel := c.context()
	defer cancel()
	_, err := await(c.run, "sending", c.p.async.Send(ctx, sends...))
	verdict := c.outcome("sendings", err)
	for _, n := range numbers {
		c.journal.end(n, func(op *operation) { op.verdict = verdict })
	}
}

// outcome reads what became of an operation out of its error, as a caller of the library has to, and
// counts it. After an operation that was refused it waits, to spare a store in trouble.
func (c *caller) outcome(what string, err error) verdict {
	v := refused
	switch {
	case err == nil:
		v = acknowledged
	case errors.Is(err, store.ErrOutcomeUnknown), errors.Is(err, engine.ErrApplied):
		v = unknown
	case errors.Is(err, store.ErrConflict):
		v = conflict
	}
	what += ": " + v.String()
	if v == refused {
		for _, known := range []error{
			store.ErrOverloaded, store.ErrClosed, engine.ErrNoLeader, store.ErrUnavailable, context.DeadlineExceeded,
		} {
			if errors.Is(err, known) {
				what += ", " + known.Error()
				break
			}
		}
		c.cfg.Progress.Note("%s: %v", what, err)
		retry.Sleep(context.Background(), trouble.Between(c.rng, 5*time.Millisecond, 25*time.Millisecond))
	}
	c.report.Count(what, 1)
	return v
}

// await waits for a future, a while longer than it may take at most.
func await[T any](r *run, what string, f actor.Awaitable[T]) (T, error) {
	ctx, cancel := context.WithTimeout(context.Background(), r.cfg.limit+r.cfg.slack)
	defer cancel()
	v, err := f.Await(ctx)
	if errors.Is(err, actor.ErrPending) {
		r.report.Violated(hungFuture+": a %s had no result %v after the store's time limit of %v", what, r.cfg.slack, r.cfg.limit)
	}
	return v, err
}
