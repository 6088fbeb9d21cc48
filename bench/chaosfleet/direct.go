package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/bench/internal/trouble"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// A teller has WithDirectCalls. One goroutine gives it rising numbers: by calls and sends that overlap, and now and
// then through a second store, of whose events the owner knows as little as of another process's.

const (
	teller      = "teller"
	callsDirect = "calls in effect that were never stored"
	// calmLeases is for how many leases tellers are visited again, once the faults have stopped and the backlog is gone.
	calmLeases = 2
)

func (w *worker) defineTeller() {
	fleet.OnCall(fleet.Define[state](w.f, teller), known, func(_ context.Context, s *fleet.Step[state], e item) (int, error) {
		w.tellers.Store(s.ID, true)
		if s.State.Got = append(s.State.Got, e.N); rand.IntN(30) == 0 {
			return 0, errChance
		}
		return e.N, nil
	}, fleet.WithDirectCalls())
}

// tendTellers visits tellers during the load, and again after it. A call is direct only while its process has caught up,
// which a slow machine reaches minutes after the load has ended.
func (w *worker) tendTellers(busy, alive context.Context) {
	w.visitTellers(busy, alive, "busy")
	for w.hasBacklog(alive) {
		if !retry.Sleep(alive, w.Lease/4) {
			return
		}
	}
	calm, cancel := context.WithTimeout(alive, calmLeases*w.Lease)
	defer cancel()
	w.visitTellers(calm, alive, "calm")
}

// hasBacklog reports whether events may still wait for others than the tellers, whom other processes visit already.
func (w *worker) hasBacklog(ctx context.Context) bool {
	res, err := w.f.Store().Sync().Engine().Query(ctx, engine.Linearizable, []engine.Statement{{
		SQL: "SELECT 1 FROM quorate_inbox WHERE parked<>1 AND definition_id<>?1 LIMIT 1", Args: []engine.Value{engine.Text(teller)},
	}})
	return err != nil || res[0].Len() > 0
}

// visitTellers goes to new ones until ctx ends, and stays with those that this process has. It awaits all calls while alive lasts.
func (w *worker) visitTellers(ctx, alive context.Context, phase string) {
	second, err := actor.New(w.f.Store().Sync())
	if err != nil {
		w.tell(line{Kind: "wrong", Text: fmt.Sprintf("a second store: %v", err)})
		return
	}
	defer second.Close(alive)
	var visits sync.WaitGroup
	defer visits.Wait()
	for k := 0; retry.Sleep(ctx, 200*time.Millisecond); k++ {
		id := fmt.Sprintf("%s/%s.%s.%d", teller, w.Name, phase, k)
		visits.Go(func() {
			for n, here := 0, true; here && n < 30 && retry.Sleep(ctx, 10*time.Millisecond); _, here = w.tellers.Load(id) {
				n = w.visit(alive, second, id, n)
			}
		})
	}
}

// visit gives a teller a few numbers from n on, and returns the next.
func (w *worker) visit(ctx context.Context, second *actor.Store, id string, n int) int {
	l := line{Kind: teller, Execution: id}
	note := func(n int, err error) {
		switch {
		case err == nil:
			l.OK = append(l.OK, n)
		case errors.Is(err, store.ErrOutcomeUnknown):
			l.Unknown = append(l.Unknown, n)
		default:
			l.Refused = append(l.Refused, n)
		}
	}
	if rand.IntN(5) == 0 {
		e, _ := store.NewEvent(known, item{n})
		_, err := second.Send(ctx, store.Send{DefinitionID: teller, ExecutionID: id, Event: e}).Await(ctx)
		note(n, err)
		n++
	}
	method, awaits := fleet.NewMethod[item, int](w.f, teller, known), []func(){}
	for range 1 + rand.IntN(5)/2 {
		if this := n; rand.IntN(5) == 0 {
			sent := method.Send(ctx, id, item{n})
			awaits = append(awaits, func() { _, err := sent.Await(ctx); note(this, err) })
		} else {
			began := time.Now()
			call := method.Call(ctx, id, item{n})
			awaits = append(awaits, func() {
				got, err := call.Await(ctx)
				if note(this, err); err == nil && got != this {
					w.tell(line{Kind: "wrong", Text: fmt.Sprintf("call %d of %s was answered with %d", this, id, got)})
				} else if errors.Is(err, fleet.ErrNoReply) {
					w.tell(line{Kind: unreplied, Missed: missedReply{id, this, span{From: began, To: time.Now()}}})
				}
			})
		}
		n++
	}
	for _, await := range awaits {
		await()
	}
	w.tell(l)
	return n
}

// judgeTellers checks that what was acknowledged took effect in its order, and nothing that was refused. That
// nothing did twice is checked for all executions.
func judgeTellers(sent map[string]*sending, left *remains, report *trouble.Report) {
	got := make(map[string][]int)
	for _, r := range left.rows {
		got[r.id] = r.state.Got
	}
	for id, s := range sent {
		var kept []int
		for _, n := range got[id] {
			if slices.Contains(s.ok, n) {
				kept = append(kept, n)
			} else if slices.Contains(s.refused, n) {
				report.Violated("number %d of %s was refused, and took effect", n, id)
			}
			if !slices.Contains(left.stored[id], n) {
				report.Count(callsDirect, 1)
			}
		}
		if report.Count("numbers that tellers acknowledged", len(s.ok)); !slices.Equal(kept, s.ok) {
			report.Violated("%s: acknowledged were %s", id, difference(s.ok, kept, "in effect"))
		}
	}
}
