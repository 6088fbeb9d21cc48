package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"

	"github.com/quorate/quorate/bench/internal/zipf"
)

// A load is an operation, and what it needs from a session. The operation gets a row that no other caller has got.
type load struct {
	name                     string
	do                       func(c *caller, ctx context.Context, own *row) error
	suits                    func(*session) bool
	needsIndexes, needsOrder bool

	// These are nil if the load has no form with futures.
	begin        func(c *caller, ctx context.Context, own *row) (await func() error)
	suitsFutures func(*session) bool
}

var swapLoad = &load{
	name: "cas", do: (*caller).swapRow, suits: func(s *session) bool { return s.swap != nil },
	begin: (*caller).beginSwapRow, suitsFutures: func(s *session) bool { return s.beginSwap != nil },
}

var loads = []*load{
	swapLoad,
	{
		name: "load", do: (*caller).loadRow, suits: func(s *session) bool { return s.load != nil },
		begin: (*caller).beginLoadRow, suitsFutures: func(s *session) bool { return s.beginLoad != nil },
	},
	{
		name: "update", do: (*caller).addToRow, suits: canAdd,
		begin: (*caller).beginAddToRow, suitsFutures: func(s *session) bool { return s.beginAdd != nil },
	},
	{name: "ycsb-a", do: ycsb(0.5, (*caller).putRow), suits: canPut},
	{name: "ycsb-b", do: ycsb(0.95, (*caller).putRow), suits: canPut},
	{name: "ycsb-f", do: ycsb(0.5, (*caller).addToRow), suits: canAdd},
	{name: "counter", do: (*caller).addToFirst, suits: canAdd},
	{name: "transfer", do: (*caller).transferAny, suits: canTransfer},
	{name: "transfer-one", do: (*caller).transferToLast, suits: canTransfer},
	{name: "list", do: (*caller).listAny, suits: func(s *session) bool { return s.list != nil }},
	{name: "load-by", do: (*caller).loadRowByName, suits: func(s *session) bool { return s.loadBy != nil }, needsIndexes: true},
	{name: "where", do: (*caller).listAnyByGroup, suits: func(s *session) bool { return s.where != nil }, needsIndexes: true},
	{name: "sorted", do: (*caller).listAnyByRank, suits: func(s *session) bool { return s.sorted != nil }, needsOrder: true},
}

func canAdd(s *session) bool      { return s.add != nil }
func canPut(s *session) bool      { return s.put != nil }
func canTransfer(s *session) bool { return s.transfer != nil }

func findLoad(name string) (*load, error) {
	if i := slices.IndexFunc(loads, func(l *load) bool { return l.name == name }); i >= 0 {
		return loads[i], nil
	}
	return nil, fmt.Errorf("there is no load %q", name)
}

// A caller is one goroutine of a turn.
type caller struct {
	*ledger
	*session
	random  *rand.Rand
	turnEnd <-chan struct{}
}

var errStillWaiting = errors.New("the turn ended during the wait for a lock")

func (c *caller) loadRow(ctx context.Context, r *row) error {
	done := c.beginRead(r)
	return done(c.load(ctx, r.key))
}

func (c *caller) beginLoadRow(ctx context.Context, r *row) func() error {
	done := c.beginRead(r)
	await := c.beginLoad(ctx, r.key)
	return func() error { return done(await()) }
}

func (c *caller) loadRowByName(ctx context.Context, r *row) error {
	done := c.beginRead(r)
	return done(c.loadBy(ctx, r.key))
}

func (c *caller) swapRow(ctx context.Context, r *row) error {
	old, done := c.beginWrite(r, 1)
	return done(c.swap(ctx, r.key, old, old.plus(1)))
}

func (c *caller) beginSwapRow(ctx context.Context, r *row) func() error {
	old, done := c.beginWrite(r, 1)
	await := c.beginSwap(ctx, r.key, old, old.plus(1))
	return func() error { return done(await()) }
}

func (c *caller) putRow(ctx context.Context, r *row) error {
	old, done := c.beginWrite(r, 0)
	return done(c.put(ctx, r.key, old.plus(0)))
}

func (c *caller) addToRow(ctx context.Context, r *row) error {
	if err := c.lock(r); err != nil {
		return err
	}
	defer c.unlock(r)
	_, done := c.beginWrite(r, 1)
	return done(c.add(ctx, r.key))
}

func (c *caller) beginAddToRow(ctx context.Context, r *row) func() error {
	_, done := c.beginWrite(r, 1)
	await := c.beginAdd(ctx, r.key)
	return func() error { return done(await()) }
}

func (c *caller) addToFirst(ctx context.Context, _ *row) error { return c.addToRow(ctx, &c.rows[0]) }

func ycsb(readShare float64, write func(*caller, context.Context, *row) error) func(*caller, context.Context, *row) error {
	return func(c *caller, ctx context.Context, _ *row) error {
		r := &c.rows[zipf.Index(c.random, len(c.rows))]
		if c.random.Float64() < readShare {
			return c.loadRow(ctx, r)
		}
		return write(c, ctx, r)
	}
}

func (c *caller) transferAny(ctx context.Context, _ *row) error {
	half := len(c.rows) / 2
	return c.move(ctx, c.shuffled[c.random.IntN(half)], c.shuffled[half+c.random.IntN(half)])
}

func (c *caller) transferToLast(ctx context.Context, _ *row) error {
	last := len(c.rows) - 1
	return c.move(ctx, c.shuffled[c.random.IntN(last)], c.shuffled[last])
}

// move cannot deadlock, because no load uses a row both as from and as to.
func (c *caller) move(ctx context.Context, from, to *row) error {
	for _, r := range []*row{from, to} {
		if err := c.lock(r); err != nil {
			return err
		}
		defer c.unlock(r)
	}
	_, debited := c.beginWrite(from, -1)
	_, credited := c.beginWrite(to, 1)
	debit, credit, err := c.transfer(ctx, from.key, to.key)
	return credited(credit, debited(debit, err))
}

func (c *caller) listAny(ctx context.Context, _ *row) error { return c.readGroup(ctx, c.list) }

func (c *caller) listAnyByGroup(ctx context.Context, _ *row) error { return c.readGroup(ctx, c.where) }

func (c *caller) listAnyByRank(ctx context.Context, _ *row) error { return c.readGroup(ctx, c.sorted) }

func (c *caller) readGroup(ctx context.Context, read func(context.Context, string) ([]record, error)) error {
	group := c.random.IntN(len(c.rows) / groupSize)
	found, err := read(ctx, prefixOf(group))
	if err == nil {
		c.checkGroup(group, found)
	}
	return err
}

// lock admits one update of a row at a time, unless the session does that. A thousand callers would otherwise mostly retry.
func (c *caller) lock(r *row) error {
	if c.queuesUpdates {
		return nil
	}
	select {
	case r.lock <- struct{}{}: // A free lock is taken even after the turn's end.
		return nil
	default:
	}
	select {
	case r.lock <- struct{}{}:
		return nil
	case <-c.turnEnd:
		return errStillWaiting
	}
}

func (c *caller) unlock(r *row) {
	if !c.queuesUpdates {
		<-r.lock
	}
}
