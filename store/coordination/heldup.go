package coordination

import (
	"context"
	"maps"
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

// heldNames remembers the names whose operations were recently held up. A lease counts from the time of its request,
// so callers retry such operations themselves. The retries are detached, so that they do not hold up a batch each
// time.
type heldNames struct {
	mu    sync.Mutex
	names map[string]heldName
	swept time.Time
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
