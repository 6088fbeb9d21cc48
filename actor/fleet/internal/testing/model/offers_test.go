//go:build extra

package model

import (
	"math/rand/v2"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// Where all processes serve one line, owners delegate the events that are next, and any process takes them under a lock. A
// script has one worker at a time, and so no line. But it can have the rows that an owner leaves who dies with its offers open.

// addOffers may take the worker away around a late send, so that an operator's action meets its offer.
func (s *script) addOffers(r *rand.Rand) {
	s.offers = r.IntN(2) == 0
	for i, st := range slices.Backward(s.steps) {
		if s.offers && st.verb == send && st.in == 0 && r.IntN(2) == 0 {
			action := step{verb: pick(r, cancel, cancel, terminate, suspend, discard, erase), id: st.id}
			s.steps = slices.Replace(s.steps, i, i+1, step{verb: down}, st, action, step{verb: up})
			return
		}
	}
}

// offerFronts makes those rows if no worker runs, and tells of them.
func (d *driver) offerFronts() (text string) {
	if !d.offers || d.worker.stop != nil {
		return ""
	}
	for _, id := range d.ids() {
		in := d.seen[id]
		if in == nil {
			continue
		}
		at := slices.IndexFunc(in.Waiting, func(e store.InboxEntry) bool { return !e.Parked })
		if at < 0 || !d.mayBeOffered(id, &in.Waiting[at]) {
			continue
		}
		offer := in.Waiting[at]
		offer.Passed = true
		get(hidden.Of(d.client.Store()).Defer(d.ctx, offer).Await(d.ctx))
		text += "on offer: " + id + "\n"
	}
	return text
}

func (d *driver) mayBeOffered(id string, e *store.InboxEntry) bool {
	isOrdinary := (e.Event.Kind == fleet.Start || e.Event.Kind == "note") && !e.Replayed && e.Crashes == 0
	isDue := !e.At.After(time.Now()) && !e.RetryAt.After(time.Now())
	isPutOff := e.Attempts == 0 && !e.RetryAt.IsZero()
	return isOrdinary && isDue && !isPutOff && (e.At.IsZero() || d.isJob(id))
}
