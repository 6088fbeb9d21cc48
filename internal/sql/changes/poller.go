package changes

import (
	"cmp"
	"context"
	"log/slog"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/singleflight"

	"github.com/quorate/quorate/internal/base/bell"
	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/retry"
)

const (
	// interval is the time between two polls for the changes of other processes.
	interval = 100 * time.Millisecond
	// busyInterval is that time for a definition that has changed within the last busyTime.
	busyInterval = 25 * time.Millisecond
	busyTime     = 500 * time.Millisecond
	// gathering is the pause after a round with news, in which watchers come back, and commits add up.
	gathering = 10 * time.Millisecond
	// maxReads bounds the reads that share a request.
	maxReads = 128
	// warnAfter is how many rounds in a row must fail before an outage is logged.
	warnAfter = 3
)

// poller reads in rounds, each for all watchers that wait. Watchers with equal cursors share a read, and those that have
// caught up in one round have equal cursors. A watcher that is busy with a batch has no read, so it delays nobody.
type poller struct {
	reader
	log      *slog.Logger
	ctx      context.Context
	stop     context.CancelFunc
	stopped  chan struct{}
	wake     chan struct{}
	enabling singleflight.Group

	mu          sync.Mutex
	definitions map[string]*watched
	reads       map[readKey]*read
}

// watched is a definition with watchers.
type watched struct {
	watchers  int
	commits   uint64    // counts those of this process
	changedAt time.Time // when a watcher last got a change
}

func (w *watched) isBusy() bool { return time.Since(w.changedAt) < busyTime }

type readKey struct {
	position, unlisted, listed string
	stage                      stage
	isFirst, isIdle            bool
}

// read is the next page of some watchers.
type read struct {
	key     readKey
	at      cursor
	waiters int
	// commits is the definition's count when the read was last sent. Before that, it is that of the watcher's last read.
	commits uint64
	page    page
	done    chan struct{}
}

// isOver reports whether the watchers get the read's page. Idle ones keep waiting for news.
func (r *read) isOver() bool { return !r.key.isIdle || r.page.err != nil || r.page.hasNews }

func startPoller(rd reader, log *slog.Logger) *poller {
	p := &poller{
		reader: rd, log: log, stopped: make(chan struct{}), wake: make(chan struct{}, 1),
		definitions: make(map[string]*watched), reads: make(map[readKey]*read),
	}
	p.ctx, p.stop = context.WithCancel(context.Background())
	go p.run()
	return p
}

// addWatchers changes the number of a definition's watchers, and returns the number of definitions that have any.
func (p *poller) addWatchers(definition string, n int) int {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.definitions[definition] == nil {
		p.definitions[definition] = &watched{}
	}
	w := p.definitions[definition]
	w.watchers += n
	if w.watchers == 0 {
		delete(p.definitions, definition)
	}
	return len(p.definitions)
}

func (p *poller) committed(definition string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if w := p.definitions[definition]; w != nil {
		w.commits++
		bell.Ring(p.wake)
	}
}

// next returns the read of a watcher's next page, and waits out an outage. If its last read was complete, the watcher is
// idle, and waits for news.
func (p *poller) next(ctx context.Context, at cursor, last *lastRead) (*read, error) {
	for {
		r, err := p.await(ctx, at, last)
		if ctx.Err() != nil || !mayPass(err) { // The poller pauses between the tries.
			return r, err
		}
	}
}

func (p *poller) await(ctx context.Context, at cursor, last *lastRead) (*read, error) {
	key := readKey{
		position: at.String(), unlisted: at.unlisted.digest(), listed: at.listed, stage: at.stage,
		isFirst: last == nil, isIdle: last != nil && last.isComplete,
	}
	p.mu.Lock()
	r := p.reads[key]
	if r == nil {
		r = &read{key: key, at: at, done: make(chan struct{})}
		if last != nil {
			r.commits = last.commits
		}
		p.reads[key] = r
		bell.Ring(p.wake)
	}
	r.waiters++
	p.mu.Unlock()
	select {
	case <-r.done:
		return r, r.page.err
	case <-ctx.Done():
		p.mu.Lock()
		defer p.mu.Unlock()
		r.waiters--
		return nil, retry.Ended(ctx)
	}
}

// occasion is why a round begins. Each also serves the reads of those before it.
type occasion int

const (
	asked    occasion = iota // by a watcher that is not idle, or by a commit of this process
	busyPoll                 // for the definitions that have changed lately
	fullPoll
)

func (p *poller) run() {
	defer close(p.stopped)
	tick, busyTick := time.NewTicker(interval), time.NewTicker(busyInterval)
	defer tick.Stop()
	defer busyTick.Stop()
	pauses, failures := retry.Pauses(), 0
	for pause := time.Duration(0); retry.Sleep(p.ctx, pause); {
		due, quiet := p.takeDue(p.awaitOccasion(tick.C, busyTick.C))
		hasNews, outage := p.round(due, quiet)
		switch {
		case len(due)+len(quiet) == 0:
			pause = 0
		case outage == nil:
			pause, failures = 0, 0
			if hasNews {
				pause = gathering
			}
			pauses.Reset()
		default:
			pause = pauses.NextBackOff()
			failures++
			if failures == warnAfter {
				p.log.Warn("quorate: watchers wait for the database", "error", outage)
			}
		}
	}
}

// awaitOccasion waits until the next round is due, and returns why. It also returns when the poller stops.
func (p *poller) awaitOccasion(tick, busyTick <-chan time.Time) occasion {
	if !p.isAnyBusy() {
		busyTick = nil
	}
	select {
	case <-tick:
		return fullPoll
	case <-busyTick:
		return busyPoll
	case <-p.wake:
	case <-p.ctx.Done():
	}
	return asked
}

func (p *poller) isAnyBusy() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, w := range p.definitions {
		if w.isBusy() {
			return true
		}
	}
	return false
}

// takeDue returns the reads for the next round. The quiet ones probably have no news.
func (p *poller) takeDue(why occasion) (due, quiet []*read) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for key, r := range p.reads {
		if r.waiters == 0 || !key.isIdle { // A watcher that starts must not join a read that has been sent.
			delete(p.reads, key)
		}
		if r.waiters == 0 {
			continue
		}
		w := p.definitions[r.at.Definition]
		switch {
		case !key.isIdle, r.commits != w.commits, why >= busyPoll && w.isBusy():
			r.commits = w.commits
			due = append(due, r)
		case why == fullPoll:
			quiet = append(quiet, r)
		}
	}
	return due, quiet
}

// round serves the due reads, and those quiet ones that have news. It returns the error of an outage.
func (p *poller) round(due, quiet []*read) (hasNews bool, _ error) {
	changed, outage := p.withNews(enginectx.Poll.Mark(p.ctx), quiet)
	for reads := range slices.Chunk(slices.Concat(due, changed), maxReads) {
		// A watcher's first read must see all acknowledged writes. Any snapshot that has its mark will do for the others.
		isPoll := !slices.ContainsFunc(reads, func(r *read) bool { return r.key.isFirst })
		p.serve(p.ctx, reads, isPoll)
		hasNews = hasNews || slices.ContainsFunc(reads, (*read).isOver)
		outage = cmp.Or(p.finish(reads), outage)
	}
	return hasNews, outage
}

// finish hands the pages to their watchers. It returns the error of an outage.
func (p *poller) finish(reads []*read) (outage error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, r := range reads {
		if !r.isOver() {
			continue
		}
		if r.key.isIdle {
			delete(p.reads, r.key)
		}
		if w := p.definitions[r.at.Definition]; w != nil && r.at.stage == following && len(r.page.rows) > 0 {
			w.changedAt = time.Now()
		}
		if mayPass(r.page.err) {
			outage = r.page.err
		}
		close(r.done)
	}
	return outage
}
