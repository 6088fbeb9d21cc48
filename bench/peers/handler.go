package main

import (
	"encoding/hex"
	"math/rand/v2"
	"sync/atomic"
	"time"
)

// event is the first or the second of an entity.
type event struct {
	Entity string `json:"entity,omitempty"`
	Seq    int    `json:"seq,omitempty"` // 1 or 2
	N      int    `json:"n"`             // among all events

	Payload string        `json:"payload,omitempty"`
	Work    time.Duration `json:"work,omitempty"` // the CPU time that its handler uses
}

func newEvent(entity, seq int) event {
	return event{Entity: scatter(entity), Seq: seq, N: 2*entity + seq - 1}
}

// state is what an entity stores: 512 bytes as JSON.
type state struct {
	Seen int    `json:"seen"` // a digit for each event: 12 after both in order
	Pad  string `json:"pad"`
}

const padBytes = 512 - len(`{"seen":12,"pad":""}`)

// handler is what all systems call for an event. It notes when that first happened.
type handler struct {
	noise  string
	picked []atomic.Pointer[time.Time] // by event
	count  atomic.Int64                // of events that were picked up
}

func newHandler(entities int) *handler {
	noise := make([]byte, 1<<15)
	_, _ = rand.NewChaCha8([32]byte{}).Read(noise) // never fails
	return &handler{noise: hex.EncodeToString(noise), picked: make([]atomic.Pointer[time.Time], 2*entities)}
}

// handle replaces the whole state.
func (h *handler) handle(e event, s state) state {
	if h.picked[e.N].CompareAndSwap(nil, new(time.Now())) {
		h.count.Add(1)
	}
	if e.Work > 0 {
		compute(e.Work)
	}
	return state{10*s.Seen + e.Seq, h.noise[e.N%128*padBytes:][:padBytes]}
}

// firstPickup returns when the first event of some entities was handled, once all were.
func (h *handler) firstPickup(of group) time.Time {
	first := time.Now()
	for n := 2 * of.from; n < 2*of.to; n++ {
		if t := *h.picked[n].Load(); t.Before(first) {
			first = t
		}
	}
	return first
}
