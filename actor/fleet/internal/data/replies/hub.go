// Package replies brings replies to the calls of one process. A reply that this process has committed
// is handed over in memory. For all others, one poller reads on behalf of every waiting call.
//
// The poller reads up to 2,048 calls a request, so that distance costs many callers no more than one. Replies are rows of quorate_replies, and the processes with handlers
// for calls remove the expired ones every 10 seconds.
//
// A reply is written by whatever removes the call's event: the step's commit, or a drop for strays and discards. So a
// call has at most one. A parked call has none: its caller is told of the parked row, and a replay can still produce
// a reply. A call with neither event nor reply is reported as lost.
//
// The call that starts a run outlives its event. The execution notes the call, and whichever commit ends the run
// writes the reply.
package replies

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store"
)

// State is how a call stands.
type State uint8

// The states.
const (
	Waiting  State = iota
	Answered       // Text is the reply
	Parked         // Text is the event's error
	Lost           // there is neither an event nor a reply
	Aborted        // this process waits no longer, because of Err
)

// Result is what is known of a call.
type Result struct {
	State State
	Text  string
	Err   error
}

// Call is a call that waits. Set the exported fields and give it to [Hub.Add].
type Call struct {
	Definition, Execution, ID string
	// Since hides replies that had expired by then: they answer an earlier use of the call's key.
	Since time.Time
	// Starts tells that it may start the run of a workflow.
	Starts bool
	// Event is the id of the event of a call with a key, and empty for others.
	Event string
	// MayBeRefused tells that its key may belong to another request. It then gets no reply unless its send succeeds.
	MayBeRefused bool
	// Repeat is called once, in a goroutine of its own, if the key of such a call has the passing rejection of another
	// event. It sends the event again, and ends with [Hub.Sent] or [Hub.Abort].
	Repeat func(rejection string)

	done     chan struct{}
	result   Result
	early    Result      // a reply from memory, which may come before the send has ended
	sent     time.Time   // zero until the event is stored
	next     time.Time   // of its next read
	eager    int         // how many more reads may follow at eagerPause
	examined time.Time   // for a parked child, last; only polls use it
	stop     func() bool // stops watching its context
}

// Done is closed when the call has its result.
func (c *Call) Done() <-chan struct{} { return c.done }

// Result may be called once Done is closed.
func (c *Call) Result() Result { return c.result }

// A call is read again after a quarter of its age, within these bounds.
const (
	minPause = 2 * time.Millisecond
	maxPause = 500 * time.Millisecond
)

// While replies come promptly, a call that waits alone has its first reads at a shorter pause.
const (
	eagerPause = 80 * time.Microsecond
	maxEager   = 12
)

// auditAfter is the age from which a call is checked for being lost, and the least time between checks.
const auditAfter = time.Second

// Hub holds the calls that wait. The zero value is ready, and without calls it does nothing.
type Hub struct {
	mu      sync.Mutex
	store   *store.Store
	calls   map[string][]*Call // by id; repetitions share one
	closed  bool
	trouble error // of the last poll
	prompt  bool  // the last reply that was read took no more than one pause

	timer     *time.Timer
	alarm     time.Time          // zero if the timer is not set
	interrupt context.CancelFunc // nil unless a poll is under way
	polls     sync.WaitGroup
	nextAudit time.Time
}

// Add registers a call before its event is sent. It reports false if the hub is closed.
func (h *Hub) Add(s *store.Store, c *Call) bool {
	c.done = make(chan struct{})
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.closed {
		return false
	}
	if h.calls == nil {
		h.store, h.calls = s, make(map[string][]*Call)
	}
	h.calls[c.ID] = append(h.calls[c.ID], c)
	return true
}

// Watch aborts a call when ctx ends, with what explain makes of that and the last poll's error.
func (h *Hub) Watch(ctx context.Context, c *Call, explain func(why, trouble error) error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if c.result.State == Waiting && ctx.Done() != nil {
		c.stop = context.AfterFunc(ctx, func() { h.Abort(c, explain(retry.Ended(ctx), h.Trouble())) })
	}
}

// Trouble returns the error of the last poll.
func (h *Hub) Trouble() error {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.trouble
}

// Sent tells that the call's event is stored. local means that this process expects to commit the reply.
func (h *Hub) Sent(c *Call, local bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.end(c, c.early)
	if c.result.State != Waiting {
		return
	}
	c.sent = time.Now()
	switch {
	case !c.next.IsZero(): // Check came first
	case local:
		c.next = c.sent.Add(maxPause)
	case h.prompt && len(h.calls) == 1:
		c.next, c.eager = c.sent, maxEager
	default:
		c.next = c.sent.Add(minPause)
	}
	h.schedule(c.next)
}

// Deliver hands over replies that are known to be stored. A call still waits for its send: if the caller
// went on and deleted the execution, a repetition of that request would be accepted again.
func (h *Hub) Deliver(replies []store.Reply) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, r := range replies {
		for _, c := range slices.Backward(h.calls[r.CallID]) { // end removes them
			result := Result{State: Answered, Text: r.Data.Raw()}
			if c.isForEarlierTry(result) { // the key may have been freed since, which only a read tells
				continue
			}
			c.early = result
			if !c.sent.IsZero() {
				h.end(c, c.early)
			}
		}
	}
}

// Check has a call read at once, because something has probably happened to it.
func (h *Hub) Check(id string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, c := range h.calls[id] {
		c.next = time.Now()
		h.schedule(c.next)
	}
}

// Abort ends a call, unless it has a result.
func (h *Hub) Abort(c *Call, err error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if !c.MayBeRefused {
		h.end(c, c.early)
	}
	h.end(c, Result{State: Aborted, Err: err})
}

var errClosed = fmt.Errorf("%w (%w)", store.ErrClosed, store.ErrOutcomeUnknown)

// Close aborts all calls and waits for the poller.
func (h *Hub) Close() {
	defer h.polls.Wait()
	h.mu.Lock()
	defer h.mu.Unlock()
	all := h.calls
	h.closed, h.calls = true, nil
	for _, calls := range all {
		for _, c := range calls {
			h.end(c, Result{State: Aborted, Err: errClosed})
		}
	}
	if h.timer != nil {
		h.timer.Stop()
	}
	if h.interrupt != nil {
		h.interrupt()
	}
}

// end is called with the lock held. A call's first result counts.
func (h *Hub) end(c *Call, r Result) {
	if c.result.State != Waiting || r.State == Waiting {
		return
	}
	if others := slices.DeleteFunc(h.calls[c.ID], func(other *Call) bool { return other == c }); len(others) > 0 {
		h.calls[c.ID] = others
	} else {
		delete(h.calls, c.ID)
	}
	if c.stop != nil {
		c.stop()
	}
	c.result = r
	close(c.done)
}

// schedule asks for a poll no later than at. It is called with the lock held.
func (h *Hub) schedule(at time.Time) {
	if h.interrupt != nil || !h.alarm.IsZero() && !at.Before(h.alarm) {
		return // each poll schedules the next
	}
	h.alarm = at
	if h.timer == nil {
		h.timer = time.AfterFunc(time.Until(at), h.poll)
	} else {
		h.timer.Reset(time.Until(at))
	}
}

func (h *Hub) poll() {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.closed || h.interrupt != nil {
		return
	}
	h.polls.Add(1)
	defer h.polls.Done()
	h.alarm, h.interrupt = time.Time{}, cancel
	began := time.Now()
	due, audit, eager := h.due(began)
	budget := maxExamined
	for calls := range slices.Chunk(due, widePage) {
		h.mu.Unlock()
		if eager {
			nap()
		}
		results, err := read(ctx, h.store, calls, audit)
		if audit && err == nil {
			budget -= findParkedChildren(ctx, h.store, calls, results, budget)
		}
		h.mu.Lock()
		h.trouble = err
		for i, c := range calls {
			if err == nil && c.mustRepeat(results[i]) {
				go c.Repeat(results[i].Text)
				c.Repeat, c.sent, c.next = nil, time.Time{}, time.Time{}
			} else if err == nil {
				if results[i].State == Answered {
					h.prompt = began.Sub(c.sent) < 2*minPause
				}
				h.end(c, results[i])
			} else if errors.Is(err, store.ErrClosed) {
				h.end(c, Result{State: Aborted, Err: errClosed})
			}
		}
	}
	if audit { // which goes through the backlog
		h.nextAudit = time.Now().Add(min(max(auditAfter, 20*time.Since(began)), time.Minute))
	}
	h.interrupt = nil
	for c := range h.stored {
		h.schedule(c.next)
	}
}

// due returns the calls to read now, whether to look for lost ones, and whether the read has yet to wait for eagerPause.
func (h *Hub) due(now time.Time) (calls []*Call, audit, eager bool) {
	if !now.Before(h.nextAudit) {
		for c := range h.stored {
			audit = audit || now.Sub(c.sent) >= auditAfter
		}
	}
	for c := range h.stored {
		age := now.Sub(c.sent)
		pause := min(max(age/4, minPause), maxPause)
		if eager = c.eager > 0 && len(h.calls) == 1 && age < minPause; eager {
			calls, c.next, c.eager = append(calls, c), now, c.eager-1
		} else if c.next.Sub(now) <= pause/2 || audit && age >= auditAfter { // a little early, so that calls share reads
			calls, c.next = append(calls, c), now.Add(pause)
		}
	}
	return calls, audit, eager
}

// stored yields the calls whose events are stored.
func (h *Hub) stored(yield func(*Call) bool) {
	for _, calls := range h.calls {
		for _, c := range calls {
			if !c.sent.IsZero() && !yield(c) {
				return
			}
		}
	}
}
