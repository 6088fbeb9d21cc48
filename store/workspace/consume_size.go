package workspace

import "time"

const (
	// maxConsumed is the most events that a consumer handles in one transaction.
	maxConsumed = 1000
	// pageTime is about how long the handler and the commit should take for a page.
	pageTime = 500 * time.Millisecond
	// pageFactor is by how much a page grows at most, and by how much it shrinks after a failure.
	pageFactor = 8
)

// pageSizer chooses how many events a consumer's next page may have. The first page has one.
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
func (p *pageSizer) handled() { p.events = min(p.current, p.fitting()) }

// committed notes that the page is done.
func (p *pageSizer) committed() {
	if p.current == 1 {
		p.single = time.Since(p.began)
	}
	p.events = min(pageFactor*p.current, p.fitting())
}

// fitting returns how many events fit into the time of a page, at the pace of the current one.
func (p *pageSizer) fitting() int {
	allowed := min(max(pageTime, 2*p.single), holdTime/2)
	n := allowed * time.Duration(p.current) / max(time.Since(p.began), 1)
	return int(min(max(n, 1), maxConsumed))
}

// shrink reports whether the next page can be smaller than the last.
func (p *pageSizer) shrink() bool {
	canShrink := max(p.events, p.current) > 1
	p.events, p.current = max(p.events/pageFactor, 1), 0
	return canShrink
}
