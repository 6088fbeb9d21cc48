package stream

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// A stream is read again after a quarter of the time that its follower has waited, within these bounds.
const (
	minPause = 20 * time.Millisecond
	maxPause = 250 * time.Millisecond
	// While the writer is in this process, reads only find the end. The first waits for localPause after a row,
	// and for writePause while the next is on its way.
	localPause = 100 * time.Millisecond
	writePause = time.Second
)

// recentRows is how many rows a stream keeps for followers that were busy when those came.
const recentRows = 8

// Hub brings rows to the followers of one process. What the process writes itself is handed over in memory.
// For all else one poller reads on behalf of those that wait. A follower that is busy has no buffer here, and
// nobody waits for it. The zero value is ready, and without followers it does nothing.
type Hub struct {
	mu       sync.Mutex
	followed map[string]*followed // by id
	poller   *poller              // nil without followers
	closed   bool
	trouble  error // of the last poll
	polling  sync.WaitGroup
}

type followed struct {
	followers int
	waits     map[*wait]bool
	recent    []plan.StreamRow
	// Until awaited, this process expects to deliver the row that follows the token behind.
	behind  string
	awaited time.Time
	// committed tells that the writer is done, and that a follower which was busy has yet to look for the end.
	committed bool
}

// wait is a follower that waits for its next page.
type wait struct {
	position
	since, due time.Time
	// An execution that has finished at the version notOver is no news before recheck.
	notOver int64
	recheck time.Time
	// wantsAnyPage asks for the result of the next read, even if that has no news.
	wantsAnyPage bool
	// stored tells that a read has found the execution.
	stored bool
	// parked is [page.parked] of the last read, and examined when it last looked for a standstill.
	parked   int64
	examined time.Time

	done chan struct{}
	page page
	err  error
}

type poller struct {
	stop  context.CancelFunc
	timer *time.Timer
	alarm time.Time // of the timer; zero while it reads
}

// join registers a follower, which has to leave unless this fails.
func (h *Hub) join(s *store.Store, id string) error {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.closed {
		return store.ErrClosed
	}
	if h.poller == nil {
		ctx, stop := context.WithCancel(context.Background())
		p := &poller{stop: stop, timer: time.NewTimer(time.Hour)}
		h.poller, h.followed, h.trouble = p, make(map[string]*followed), nil
		h.polling.Go(func() { h.poll(ctx, s, p) })
	}
	if h.followed[id] == nil {
		h.followed[id] = &followed{waits: make(map[*wait]bool)}
	}
	h.followed[id].followers++
	return nil
}

func (h *Hub) leave(id string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.followed[id].followers--
	if h.followed[id].followers == 0 {
		delete(h.followed, id)
	}
	if len(h.followed) == 0 {
		h.poller.stop()
		h.poller = nil
	}
}

// await returns the next page. With fresh it takes nothing from memory that came before the call.
func (h *Hub) await(ctx context.Context, w *wait, fresh bool) (page, error) {
	h.add(w, fresh)
	select {
	case <-w.done:
	case <-ctx.Done():
		h.mu.Lock()
		defer h.mu.Unlock()
		delete(h.followed[w.id].waits, w)
		return page{}, failure.WithEnd(ctx, h.trouble)
	}
	return w.page, w.err
}

func (h *Hub) add(w *wait, fresh bool) {
	w.done = make(chan struct{})
	h.mu.Lock()
	defer h.mu.Unlock()
	f := h.followed[w.id]
	f.waits[w] = true
	if h.closed {
		h.end(w, page{}, store.ErrClosed)
		return
	}
	if n := len(f.recent); n > 0 && !fresh {
		if rows := chain(f.recent, w.token); len(rows) > 0 {
			h.end(w, page{rows: rows, local: true}, nil)
			return
		} else if f.recent[n-1].Place > w.place {
			w.due = time.Now()
		}
	}
	if f.committed {
		f.committed, w.due = false, time.Now()
	}
	h.schedule(w.due)
}

// chain returns the rows that follow a token without a gap.
func chain(recent []plan.StreamRow, token string) (rows []row) {
	for _, r := range recent {
		if r.Behind == token {
			rows, token = append(rows, row{cursor{r.Place, r.Token}, r.Entry}), r.Token
		}
	}
	return rows
}

// announce tells of a row that is about to be sent.
func (h *Hub) announce(id string, r plan.StreamRow) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if f := h.followed[id]; f != nil {
		f.behind, f.awaited = r.Behind, time.Now().Add(writePause)
	}
}

// deliver hands over a row that is known to be stored.
func (h *Hub) deliver(id string, r plan.StreamRow) {
	h.mu.Lock()
	defer h.mu.Unlock()
	f := h.followed[id]
	if f == nil {
		return
	}
	if len(f.recent) == recentRows {
		f.recent = slices.Delete(f.recent, 0, 1)
	}
	f.recent, f.awaited = append(f.recent, r), time.Time{}
	for w := range f.waits {
		if w.token == r.Behind {
			h.end(w, page{rows: []row{{cursor{r.Place, r.Token}, r.Entry}}, local: true}, nil)
		} else if w.token != r.Token {
			w.due = time.Now()
			h.schedule(w.due)
		}
	}
}

// Committed tells that a writer of this process has finished its execution.
func (h *Hub) Committed(id string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if f := h.followed[id]; f != nil {
		f.committed = len(f.waits) < f.followers
		for w := range f.waits {
			w.due = time.Now()
			h.schedule(w.due)
		}
	}
}

// end gives a follower its result, unless it waits no longer. It is called with the lock held, and so are
// schedule and due.
func (h *Hub) end(w *wait, p page, err error) {
	if f := h.followed[w.id]; f != nil && f.waits[w] {
		delete(f.waits, w)
		w.page, w.err = p, err
		close(w.done)
	}
}

// schedule asks for a poll no later than at.
func (h *Hub) schedule(at time.Time) {
	if p := h.poller; at.Before(p.alarm) {
		p.alarm = at
		p.timer.Reset(time.Until(at))
	}
}

// due returns the followers to read for now, and when the next one is due.
func (h *Hub) due(now time.Time) (due map[position][]*wait, next time.Time) {
	due, next = make(map[position][]*wait), now.Add(time.Hour)
	for _, f := range h.followed {
		for w := range f.waits {
			pause := min(max(now.Sub(w.since)/4, minPause), maxPause)
			if now.Before(f.awaited) && f.behind == w.token {
				w.due = now.Add(maxPause)
			}
			if w.due.Sub(now) <= pause/2 { // a little early, so that followers share reads
				due[w.position], w.due = append(due[w.position], w), now.Add(pause)
			} else if w.due.Before(next) {
				next = w.due
			}
		}
	}
	return due, next
}

func (h *Hub) poll(ctx context.Context, s *store.Store, p *poller) {
	for {
		h.mu.Lock()
		if ctx.Err() != nil { // the followers may be another poller's
			h.mu.Unlock()
			return
		}
		due, next := h.due(time.Now())
		p.alarm = time.Time{}
		if len(due) == 0 {
			p.alarm = next
			p.timer.Reset(time.Until(next))
		}
		h.mu.Unlock()
		for from := range slices.Chunk(slices.Collect(maps.Keys(due)), maxPositions) {
			pages, err := read(ctx, s, from)
			if ctx.Err() == nil {
				h.settle(from, due, pages, err)
			}
		}
		if len(due) == 0 {
			select {
			case <-p.timer.C:
			case <-ctx.Done():
			}
		}
	}
}

// settle passes on what a read has found. Followers wait through an outage.
func (h *Hub) settle(from []position, due map[position][]*wait, pages []page, err error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.trouble = err
	for i, at := range from {
		for _, w := range due[at] {
			switch {
			case isLasting(err):
				h.end(w, page{}, err)
			case err == nil && w.isNews(&pages[i]):
				h.end(w, pages[i], nil)
			}
		}
	}
}

// The bounds of the pause between two looks for a standstill that nothing in a page points to.
const (
	minExamination = 5 * time.Second
	maxExamination = time.Minute
)

// shouldExamine reports whether the execution of a page may have come to a standstill, or may not be there at all.
func (w *wait) shouldExamine(p *page) bool {
	if p.local || p.more {
		return false
	}
	if p.parked != 0 && p.parked != w.parked {
		return true
	}
	quiet := time.Since(w.since)
	isOpen := p.parked != 0 || p.finished == 0
	return isOpen && quiet >= minExamination && time.Since(w.examined) >= min(quiet/2, maxExamination)
}

func (w *wait) isNews(p *page) bool {
	if w.wantsAnyPage || w.shouldExamine(p) {
		return true
	}
	if len(p.rows) > 0 || p.gap || p.stored != w.stored {
		return true
	}
	return p.finished > 0 && (p.finished != w.notOver || !time.Now().Before(w.recheck))
}

// isLasting reports whether a read would fail again.
func isLasting(err error) bool {
	if failure.Refused(err) && !engine.HeldUp(err) {
		return true
	}
	return errors.Is(err, store.ErrClosed) || errors.Is(err, engine.ErrUnauthorized) || errors.Is(err, engine.ErrTooLarge)
}

// Close ends all followers, and waits for the poller.
func (h *Hub) Close() {
	defer h.polling.Wait()
	h.mu.Lock()
	defer h.mu.Unlock()
	h.closed = true
	if h.poller != nil {
		h.poller.stop()
	}
	for _, f := range h.followed {
		for w := range f.waits {
			h.end(w, page{}, store.ErrClosed)
		}
	}
}
