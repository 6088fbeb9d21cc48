package coordination

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/heldup"
)

// sendDetached sends operations in the background, in a request that does not count towards the limit on batches in
// flight.
func (q *requestQueue) sendDetached(ctx context.Context, ops []*operation, stage heldup.Stage) {
	for _, o := range ops {
		if o.done == nil {
			o.done = q.Detach(&o.Ticket)
		}
	}
	go q.run(ctx, nil, ops, stage)
}

// sharesRowWith reports whether all these operations lock the same row first, so that splitting them would free none.
func (o *operation) sharesRowWith(others ...*operation) bool {
	return !slices.ContainsFunc(others, func(other *operation) bool { return o.isSet || other.isSet || o.order != other.order })
}

// byRow divides sorted operations into groups that share their row.
func byRow(ops []*operation) (groups [][]*operation) {
	for len(ops) > 0 {
		n := 1
		for n < len(ops) && ops[0].sharesRowWith(ops[n]) {
			n++
		}
		groups, ops = append(groups, ops[:n]), ops[n:]
	}
	return groups
}

// sendHeld detaches an operation whose row was held up. One request at a time waits for the row, and the operations
// that arrive meanwhile share the next.
func (q *requestQueue) sendHeld(ctx context.Context, o *operation, stage heldup.Stage) {
	if o.isSet {
		q.sendDetached(ctx, []*operation{o}, stage)
		return
	}
	o.done = q.Detach(&o.Ticket)
	if isFirst := q.held.enqueue(o); !isFirst {
		return
	}
	go func() {
		for ops := q.held.next(o.order, q.maxBytes); len(ops) > 0; ops = q.held.next(o.order, q.maxBytes) {
			q.run(ctx, nil, ops, stage)
		}
	}()
}

// heldNames remembers the names whose operations were recently held up. A lease counts from the time of its request,
// so callers retry such operations themselves. The retries are detached, so that they do not hold up a batch each
// time.
type heldNames struct {
	mu    sync.Mutex
	names map[string]heldName
	swept time.Time

	waiting map[string][]*operation // a name is present while a goroutine sends its operations
}

type heldName struct {
	stage heldup.Stage
	at    time.Time
}

// heldFor is how long a name is remembered.
const heldFor = 2 * time.Second

func (h *heldNames) get(name string) (heldup.Stage, bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	n, ok := h.names[name]
	return n.stage, ok && time.Since(n.at) < heldFor
}

func (h *heldNames) set(name string, stage heldup.Stage) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.names == nil {
		h.names = make(map[string]heldName)
	}
	if time.Since(h.swept) >= heldFor {
		h.swept = time.Now()
		maps.DeleteFunc(h.names, func(_ string, n heldName) bool { return time.Since(n.at) >= heldFor })
	}
	h.names[name] = heldName{stage, time.Now()}
}

func (h *heldNames) forget(name string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	delete(h.names, name)
}

// enqueue reports whether the caller must send the operations of this name.
func (h *heldNames) enqueue(o *operation) (isFirst bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.waiting == nil {
		h.waiting = make(map[string][]*operation)
	}
	ops, isSending := h.waiting[o.order]
	h.waiting[o.order] = append(ops, o)
	return !isSending
}

// next returns the operations for a name's next request. After an empty result, the next enqueue is the first again.
func (h *heldNames) next(name string, maxBytes int) []*operation {
	h.mu.Lock()
	defer h.mu.Unlock()
	ops := h.waiting[name]
	if len(ops) == 0 {
		delete(h.waiting, name)
		return nil
	}
	n := 1
	for size := ops[0].Size; n < min(len(ops), maxOperations) && size+ops[n].Size <= maxBytes; n++ {
		size += ops[n].Size
	}
	h.waiting[name] = ops[n:]
	return ops[:n]
}
