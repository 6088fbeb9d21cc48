package main

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/quorate/quorate/bench/internal/meter"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// event is what is sent.
type event struct {
	To   string `json:"to"`
	Nth  int    `json:"nth"` // of its execution
	From int    `json:"from"`
	N    int    `json:"n"` // of its sender
}

// eventState is what the handler changes, all of it each time.
type eventState struct {
	Events int    `json:"events"`
	Wrong  int    `json:"wrong"` // how many came out of order
	Pad    string `json:"pad"`
}

// load is what a round sends, and the handler of it.
type load struct {
	op      *op
	env     *environment
	driver  driver
	senders []*sender
	hot     string    // the execution of opEventHot
	since   time.Time // latencies count from here, or from when the event was sent if that is later
}

// sender is one caller.
type sender struct {
	*load
	from, sent int

	mu      sync.Mutex
	pending map[int]time.Time // when events were sent that were not handled yet
	latency histogram
	done    chan struct{} // rings when none is pending any more
}

func newLoad(env *environment, o *op, callers int) *load {
	l := &load{op: o, env: env, senders: make([]*sender, callers), hot: store.NewID()}
	for i := range l.senders {
		l.senders[i] = &sender{load: l, from: i, pending: make(map[int]time.Time), done: make(chan struct{}, 1)}
	}
	return l
}

// handle changes the state of an execution and tells the sender. It may run again for an event.
func (l *load) handle(state *eventState, e event) {
	now := time.Now()
	if l.op != opEventHot && e.Nth != state.Events {
		state.Wrong++
	}
	state.Events++
	state.Pad = l.env.data.text(l.env.data.state)
	l.handled(e, now)
}

// handled ends an event's latency.
func (l *load) handled(e event, now time.Time) {
	s := l.senders[e.From]
	s.mu.Lock()
	defer s.mu.Unlock()
	sent, pending := s.pending[e.N]
	if !pending {
		return
	}
	if sent.Before(l.since) {
		sent = l.since
	}
	s.latency.record(now.Sub(sent), 1)
	if delete(s.pending, e.N); len(s.pending) == 0 {
		select {
		case s.done <- struct{}{}:
		default:
		}
	}
}

// send sends an execution's events.
func (s *sender) send(ctx context.Context, to string, due time.Time) error {
	for nth := range s.op.events {
		e := event{To: to, Nth: nth, From: s.from, N: s.sent}
		s.sent++
		s.mu.Lock()
		s.pending[e.N] = time.Now()
		s.mu.Unlock()
		if err := s.driver.send(ctx, due, e); err != nil {
			return err
		}
	}
	return nil
}

// wait waits until all that was sent is handled.
func (s *sender) wait(ctx context.Context) error {
	for {
		s.mu.Lock()
		left := len(s.pending)
		s.mu.Unlock()
		if left == 0 {
			return nil
		}
		select {
		case <-s.done:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// sendFor lets each sender send to one execution after the other, and wait each time until
// that is handled.
func (l *load) sendFor(ctx context.Context, d time.Duration) error {
	begin := time.Now()
	return l.each(func(s *sender) error {
		for turn := s.from; turn == s.from || time.Since(begin) < d; turn += len(l.senders) {
			if l.op == opEventPickup || l.op == opEventRemote {
				due := time.Duration(turn) * time.Second / pickupRate
				if due > d {
					return nil
				}
				retry.Sleep(ctx, due-time.Since(begin))
			}
			to := l.hot
			if l.op != opEventHot {
				to = store.NewID()
			}
			if err := s.send(ctx, to, time.Time{}); err != nil {
				return err
			}
			if err := s.wait(ctx); err != nil {
				return err
			}
		}
		return nil
	})
}

// pickupRate is how many events are sent in a second where only their latency matters.
const pickupRate = 200

// sendAll sends to as many executions as -ids says, without waiting until it is handled.
func (l *load) sendAll(ctx context.Context, due time.Time) error {
	return l.each(func(s *sender) error {
		for i := s.from; i < l.env.cfg.ids; i += len(l.senders) {
			if err := s.send(ctx, store.NewID(), due); err != nil {
				return err
			}
		}
		return nil
	})
}

func (l *load) each(do func(s *sender) error) error {
	var g errgroup.Group
	for _, s := range l.senders {
		g.Go(func() error { return do(s) })
	}
	return g.Wait()
}

// settle waits until all that was sent has taken effect.
func (l *load) settle(ctx context.Context) error {
	if err := l.each(func(s *sender) error { return s.wait(ctx) }); err != nil {
		return err
	}
	for {
		idle, err := l.driver.idle(ctx)
		if idle || err != nil {
			return err
		}
		retry.Sleep(ctx, time.Millisecond)
	}
}

// measure runs the op. The clock starts when the warm-up is over, or when what waits may be
// handled, and stops when all events have taken effect. run starts the driver.
func (l *load) measure(ctx context.Context, run func()) (*round, error) {
	cfg := l.env.cfg
	var begin meter.Usage
	var err error
	switch l.op {
	case opEventBacklog:
		err = l.sendAll(ctx, time.Time{})
		begin, l.since = meter.Read(), time.Now()
		run()
	case opTimers:
		// Far enough ahead for the slowest database to take them all before.
		l.since = time.Now().Add(time.Second + time.Duration(cfg.ids)*time.Millisecond/2)
		run()
		err = l.sendAll(ctx, l.since)
		if late := time.Since(l.since); late > 0 && err == nil {
			err = fmt.Errorf("the timers were due %v before all were set", late)
		}
		retry.Sleep(ctx, time.Until(l.since))
		begin = meter.Read()
	default:
		run()
		err = errors.Join(l.sendFor(ctx, cfg.warmup), l.settle(ctx))
		for _, s := range l.senders {
			s.latency = histogram{}
		}
		begin = meter.Read()
		if err == nil {
			err = l.sendFor(ctx, cfg.window())
		}
	}
	if err == nil {
		err = l.settle(ctx)
	}
	r := &round{used: meter.Read().Since(begin)}
	for _, s := range l.senders {
		r.latency.merge(&s.latency)
		r.allOps += uint64(s.sent)
	}
	for _, n := range r.latency {
		r.ops += uint64(n)
	}
	return r, err
}

// verify checks that each event took effect once, and in order.
func (l *load) verify(ctx context.Context, eng engine.Engine, definition string) error {
	sent := 0
	for _, s := range l.senders {
		sent += s.sent
	}
	events := l.op.events
	if l.op == opEventHot {
		events = sent
	}
	results, err := eng.Query(ctx, engine.Linearizable, []engine.Statement{{
		SQL:  "SELECT COUNT(*) AS n FROM executions WHERE definition_id=? AND data LIKE ?",
		Args: []engine.Value{engine.Text(definition), engine.Text(fmt.Sprintf(`%%"events":%d,"wrong":0,%%`, events))},
	}})
	if err != nil {
		return fmt.Errorf("verifying: %w", err)
	}
	if right, _ := results[0].Row(0)[0].Int(); right != int64(sent/events) {
		return fmt.Errorf("verifying: %d executions have handled their events once and in order, not %d", right, sent/events)
	}
	return nil
}
