package rqlitetest

import (
	"net/http"
	"sync"
	"time"
)

// Entry is an entry of the request log. It describes a request and its outcome. An entry of kind [KindWire] describes
// an event on a connection instead, and has only Seq, Node, At and Outcome besides its Kind.
type Entry struct {
	Seq    int // counts from 1, in order of arrival
	Node   string
	Kind   Kind
	Method string
	Path   string
	Query  string      // raw query string
	Header http.Header // as received, including credentials
	Body   []byte      // nil if the body was not read
	At     time.Time
	Took   time.Duration // the time until the response was handed to the connection

	// Applied is the number of times that the request was applied to the database. It is 0 for a read or a rejected
	// write, and 2 for a duplicated write.
	Applied int
	// Status is the response's status code, or 0 if no response was sent.
	Status int
	// ServedBy is the response's X-Rqlite-Served-By header.
	ServedBy string
	// Fault is the name of the injected action that affected the request, or "" if there was none.
	Fault string
	// Outcome describes how the request ended: "answered", "answer cut", "connection reset", "connection closed" or
	// "hung". It is "open" while the request is being served, and "hanging" while it hangs.
	Outcome string
}

// requestLog keeps the last entries.
type requestLog struct {
	mu    sync.Mutex
	limit int
	seq   int
	list  []*Entry // a ring once it is full
	next  int
}

func newRequestLog(limit int) *requestLog { return &requestLog{limit: limit} }

// add appends the entry and numbers it.
func (l *requestLog) add(e *Entry) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.seq++
	e.Seq = l.seq
	switch {
	case l.limit == 0:
	case len(l.list) < l.limit:
		l.list = append(l.list, e)
	default:
		l.list[l.next] = e
		l.next = (l.next + 1) % l.limit
	}
}

// update changes an entry that may be read meanwhile.
func (l *requestLog) update(e *Entry, f func(*Entry)) {
	l.mu.Lock()
	defer l.mu.Unlock()
	f(e)
}

// note logs an event that is no request.
func (l *requestLog) note(n *Node, what string) {
	l.add(&Entry{Node: n.id, Kind: KindWire, At: time.Now(), Outcome: what})
}

func (l *requestLog) entries(keep func(*Entry) bool) []Entry {
	l.mu.Lock()
	defer l.mu.Unlock()
	out := make([]Entry, 0, len(l.list))
	for i := range l.list {
		e := l.list[(l.next+i)%len(l.list)]
		if keep == nil || keep(e) {
			out = append(out, *e)
		}
	}
	return out
}

func (l *requestLog) reset() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.list, l.next = nil, 0
}
