//go:build extra

package model

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"path"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
)

// TestChains plays chains of jobs that fail, send mails, replace themselves and change their tenant, against a postBook.
func TestChains(t *testing.T) {
	testkit.Slow(t)
	refusals := 0
	for seed := range testkit.Size[uint64](8, 60) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
				refusals += playChains(t, f, rand.New(rand.NewPCG(seed, 13)))
			})
		})
	}
	if refusals == 0 && !t.Failed() {
		t.Error("too little was done: no erasure was refused")
	}
}

func generateChain(r *rand.Rand) []hop {
	under := func() *string { return pick(r, nil, nil, nil, nil, new(""), new("acme/"), new("globex/")) }
	chain := make([]hop, 1+r.IntN(4))
	dependsOnSender := false // Once and For must then name their scope.
	for i := range chain {
		h := hop{Via: pick(r, viaEnqueue, viaEnqueueTo, viaSendTo, viaReplacing), Under: under(), Failures: r.IntN(3)}
		h.ID = pick(r, "", "acme/", "acme/eu/", "globex/") + pick(r, "ann", "bob")
		dependsOnSender = h.Via == viaSendTo || h.Via == viaReplacing || dependsOnSender && h.Under == nil
		for range r.IntN(4) {
			mail := posting{pick(r, viaEnqueue, viaOnce, viaFor, viaEnqueueTo), under()}
			if dependsOnSender && mail.Under == nil && (mail.Via == viaOnce || mail.Via == viaFor) {
				mail.Under = new("acme/")
			}
			h.Mails = append(h.Mails, mail)
		}
		chain[i] = h
	}
	return chain
}

// chainWork is the input of a job: the rest of its chain, and a prefix whose erasure by the last job must be refused.
type chainWork struct {
	Hops   []hop
	Erases string
}

// chainProgram is the code of the chains.
type chainProgram struct {
	*fleet.Fleet
	hops  *fleet.Method[chainWork, struct{}]
	mails *fleet.Method[struct{}, struct{}]
}

func playChains(t *testing.T, f *fleettest.Fleet, r *rand.Rand) (refusals int) {
	var mu sync.Mutex
	sent, book := make(map[string]int), postBook{make(map[string]int), make(map[[2]string]bool)}
	p := &chainProgram{Fleet: f.Fleet}
	p.hops = harness.PlainJob(f.Fleet, "hop", p.run)
	p.mails = harness.PlainJob(f.Fleet, "mail", func(ctx context.Context, _ struct{}) error {
		mu.Lock()
		defer mu.Unlock()
		prefix, _ := path.Split(fleet.Current(ctx).ID)
		sent[prefix]++
		return nil
	})
	var all []chainWork
	for range 5 {
		w := chainWork{Hops: append([]hop{{Via: viaEnqueue}}, generateChain(r)...)}
		if last := book.follow(w.Hops); last.isInherited {
			w.Erases = last.prefix
			refusals++
		}
		all = append(all, w)
		must(t, p.start(t.Context(), w))
		f.Advance(20 * time.Second)
	}
	f.Advance(5 * time.Minute)
	mu.Lock()
	defer mu.Unlock()
	if !maps.Equal(sent, book.mails) {
		script, _ := json.Marshal(all)
		t.Errorf("the mails by prefix are %v, want %v: %s", sent, book.mails, script)
	}
	return refusals
}

func (p *chainProgram) run(ctx context.Context, w chainWork) error {
	h := w.Hops[0]
	for _, mail := range h.Mails {
		if err := enqueueVia(ctx, mail, p.mails, struct{}{}, fleet.At(time.Now().Add(3*time.Minute))); err != nil {
			return err
		}
	}
	if fleet.Current(ctx).Attempt <= h.Failures {
		return harness.ErrOutage
	}
	if len(w.Hops) > 1 {
		return p.start(ctx, chainWork{w.Hops[1:], w.Erases})
	}
	if w.Erases == "" {
		return nil
	}
	if _, err := p.ErasePrefix(ctx, w.Erases); !errors.Is(err, store.ErrInvalid) {
		return fleet.Permanent(fmt.Errorf("the erasure was not refused: %v", err))
	}
	return nil
}

func (p *chainProgram) start(ctx context.Context, w chainWork) error {
	h := w.Hops[0]
	switch own := fleet.Current(ctx).ID; h.Via {
	case viaSendTo:
		return fleet.SendTo(ctx, p.hops, h.ID, w)
	case viaReplacing:
		_, err := p.Cancel(ctx, "hop", own).Await(ctx)
		return errors.Join(err, fleet.SendTo(ctx, p.hops, own, w))
	}
	return enqueueVia(ctx, posting{h.Via, h.Under}, p.hops, w)
}

func enqueueVia[In any](ctx context.Context, p posting, m *fleet.Method[In, struct{}], in In, opts ...fleet.SendOption) error {
	if p.Under != nil {
		opts = append(opts, fleet.Under(*p.Under))
	}
	switch p.Via {
	case viaEnqueueTo:
		_, err := fleet.EnqueueTo(ctx, m, in, opts...)
		return err
	case viaOnce:
		opts = append(opts, fleet.Once("invoice-1"))
	case viaFor:
		opts = append(opts, fleet.For("ann"))
	}
	_, err := m.Enqueue(ctx, in, opts...).Await(ctx)
	return err
}
