package workspace

import "time"

const (
	// maxConsumed is the most events that a consumer handles in one transaction.
	maxConsumed = 1000
	// pageTime is how much longer than a single event a page may take, with its commit, and still grow.
	pageTime = 500 * time.Millisecond
	// pageFactor is by how much a page grows at most, and by how much it shrinks after a failure.
	pageFactor = 8
)

// pageSizer chooses how many events a consumer's next page may have. The first page has one.
//
// A page that was on time at least doubles, and a late one shrinks in proportion. No size is final,
// because only another size tells a cost per page from a cost per event. If the cost per page rises,
// pages shrink until one has a single event, which measures that cost again.
type pageSizer struct {
	events int

	current int // the events of the page that is being handled
	began   time.Time
	// single is the time of the last page with one event. A smaller page would not save that time.
	single time.Duration
}

// begin notes that the handler gets a page of n events.
func (p *pageSizer) begin(n int) { p.current, p.began = n, time.Now() }

// handled notes that the handler has returned. It may have been cut short, so the page cannot grow yet.
func (p *pageSizer) handled() { p.events = min(p.current, p.fitting(time.Since(p.began))) }

// committed notes that the page is done.
func (p *pageSizer) committed() {
	took := time.Since(p.began)
	if p.current == 1 {
		p.single = took
	}
	p.single = min(p.single, 2*took) // a much quicker page shows that it had met a stall
	p.events = min(pageFactor*p.current, p.fitting(took))
}

// fitting returns the size of the next page, given the time of the current one.
func (p *pageSizer) fitting(took time.Duration) int {
	allowed := p.single + pageTime
	n := int64(allowed) * int64(p.current) / int64(max(took, 1))
	if took <= allowed {
		n = max(n, 2*int64(p.current))
	}
	return int(min(max(n, 1), maxConsumed))
}

// shrink reports whether the next page can be smaller than the last.
func (p *pageSizer) shrink() bool {
	canShrink := max(p.events, p.current) > 1
	p.events, p.current = max(p.events/pageFactor, 1), 0
	return canShrink
}
