package topic

import (
	"sync"
	"time"
)

const (
	// interval is how long after a broadcast notifications may be narrowed.
	interval = 250 * time.Millisecond
	// deadline is when a broadcast is sent by itself, because no commit came to carry it.
	deadline = 300 * time.Millisecond
	// overlap is how much later than a narrowed notification a broadcast may be reported that came first.
	overlap = 20 * time.Millisecond
)

// Pacer has a broadcast follow each narrowed notification within 300 ms, for listeners that know no
// topics. It is safe for concurrent use, and the zero value is ready.
type Pacer struct {
	mu                  sync.Mutex
	broadcast, narrowed time.Time // the last of each
	owed                func()    // sends the broadcast; nil if none is owed
	timer               *time.Timer
	sent                chan struct{} // closed when the last broadcast of Flush has ended
}

// MayNarrow reports whether the next notification may be narrowed to its topics.
func (p *Pacer) MayNarrow() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return time.Since(p.broadcast) < interval
}

// Narrowed records a narrowed notification. send is called unless a broadcast follows in time.
func (p *Pacer) Narrowed(send func()) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.owed == nil {
		p.timer = time.AfterFunc(deadline-time.Since(p.broadcast), p.Flush)
	}
	p.narrowed, p.owed = time.Now(), send
}

// SawBroadcast records a broadcast by any process. So senders that listen share their broadcasts.
func (p *Pacer) SawBroadcast() {
	p.mu.Lock()
	defer p.mu.Unlock()
	switch p.broadcast = time.Now(); {
	case p.owed == nil:
	case p.broadcast.Sub(p.narrowed) < overlap:
		p.timer.Reset(deadline)
	default:
		p.timer.Stop()
		p.owed = nil
	}
}

// Flush sends the broadcast now, if one is owed, or else waits for the one in flight.
func (p *Pacer) Flush() {
	p.mu.Lock()
	send := p.owed
	if send != nil {
		p.timer.Stop()
		p.owed, p.broadcast, p.sent = nil, time.Now(), make(chan struct{})
	}
	sent := p.sent
	p.mu.Unlock()
	if send != nil {
		defer close(sent)
		send()
	} else if sent != nil {
		<-sent
	}
}
