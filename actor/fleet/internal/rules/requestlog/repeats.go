package requestlog

import (
	"encoding/json"
	"fmt"
	"slices"
	"time"
)

// A request between Recall and the first Progress has one of two meanings. Either it belongs to the first page, which a
// later attempt skips, or it precedes the loop, and a later attempt makes it again. The calls do not show which, nor do
// they for the requests of other goroutines. Such requests are therefore saved, and this file finds the ones that a
// later attempt has made again.

// shape returns a key that all requests from one line of code share.
func (r *Request) shape() string {
	return fmt.Sprintf("%s %q %q %q %q", r.Kind, r.SQL, r.Event.Definition, r.Event.Kind, r.Name)
}

// content returns a key of everything that the code has specified in the request, except times.
func (r *Request) content() string {
	execution := r.Event.Execution
	if r.Kind == Child && !r.Chosen {
		execution = ""
	}
	args := make(Args, len(r.Args))
	for i, arg := range r.Args {
		if _, isTime := arg.(time.Time); !isTime {
			args[i] = arg
		}
	}
	encoded, _ := json.Marshal(args) // the step has checked them
	return fmt.Sprintf("%s %q %q %q %q %q %q %s", r.shape(), execution, r.Event.Data, r.Value, r.Zone, r.Status, r.Reason, encoded)
}

// Describe names a request for a log, without its values.
func (r *Request) Describe() string {
	switch r.Kind {
	case Exec:
		return fmt.Sprintf("the statement %.60q", r.SQL)
	case Entry:
		return "an entry of the stream"
	}
	return fmt.Sprintf("an event of the kind %q for %q", r.Event.Kind, r.Event.Definition)
}

func (i *Item) times() []time.Time {
	times := []time.Time{i.Event.Due.time()}
	for _, arg := range i.Args {
		if t, isTime := arg.(time.Time); isTime {
			times = append(times, t)
		}
	}
	return times
}

// clockSlack is how long code may take between reading the clock and making its request.
const clockSlack = 5 * time.Second

// haveSameTimes reports whether the times of two requests are equal, or equally far from when each was made.
func haveSameTimes(a, b *Item) bool {
	elapsed := time.Duration(b.At-a.At) * time.Millisecond
	return slices.EqualFunc(a.times(), b.times(), func(ta, tb time.Time) bool {
		return ta.Equal(tb) || ta.Add(elapsed).Sub(tb).Abs() <= clockSlack
	})
}

// page identifies the requests between two cursors. Requests that no cursor has covered have the number 0.
type page struct {
	attempt int64
	number  int
}

func (i *Item) page() page { return page{i.Attempt, i.Page} }

// usage is what is known of the requests of one shape.
type usage struct {
	perPage map[page]int
	// minPerLoopPage is the smallest count among the pages that certainly belong to the loop, or 0 if none of them has
	// this shape.
	minPerLoopPage int
	// recurs is true if one attempt has made an identical request twice. Equal requests then prove little.
	recurs bool
}

// requestIndex groups the requests of all attempts by shape and by content.
type requestIndex struct {
	last           int64 // the attempt that has succeeded
	items          []*Item
	equals         [][]*Item // by content, in the order of items
	usages         map[*Item]*usage
	positionInPage map[*Item]int // each item's position within its page
}

func indexRequests(items []*Item, last int64) *requestIndex {
	c := &requestIndex{last: last, items: items, usages: map[*Item]*usage{}, positionInPage: map[*Item]int{}}
	shapes, contents, sizes := map[string]*usage{}, map[string]int{}, map[page]int{}
	for _, item := range items {
		shape, content := item.shape(), item.content()
		if shapes[shape] == nil {
			shapes[shape] = &usage{perPage: map[page]int{}}
		}
		c.usages[item] = shapes[shape]
		shapes[shape].perPage[item.page()]++
		if item.Coverage == BeforeFirstCursor || item.Coverage == Uncovered {
			c.positionInPage[item] = sizes[item.page()]
			sizes[item.page()]++
		}
		if _, known := contents[content]; !known {
			contents[content] = len(c.equals)
			c.equals = append(c.equals, nil)
		}
		c.equals[contents[content]] = append(c.equals[contents[content]], item)
	}
	for _, item := range items {
		u := c.usages[item]
		isOfLoop := item.Coverage == Skipped && item.Page > 0
		if n := u.perPage[item.page()]; isOfLoop && (u.minPerLoopPage == 0 || n < u.minPerLoopPage) {
			u.minPerLoopPage = n
		}
	}
	for _, equals := range c.equals {
		if shareAnAttempt(equals) {
			c.usages[equals[0]].recurs = true
		}
	}
	return c
}

// shareAnAttempt reports whether two of the items come from the same attempt.
func shareAnAttempt(items []*Item) bool {
	seen := map[int64]bool{}
	for _, item := range items {
		if seen[item.Attempt] {
			return true
		}
		seen[item.Attempt] = true
	}
	return false
}

func hasCoverage(s Coverage) func(*Item) bool {
	return func(i *Item) bool { return i.Coverage == s }
}

// repetitions returns the requests that only repeat one of another attempt.
func (c *requestIndex) repetitions() map[*Item]bool {
	repeated := map[*Item]bool{}
	for _, equals := range c.equals {
		if !c.areOneRequest(equals) {
			continue
		}
		for _, item := range equals[1:] {
			repeated[item] = true
		}
		for _, item := range equals {
			c.usages[item].perPage[item.page()]--
		}
	}
	return repeated
}

// areOneRequest reports whether equal requests are really one request that several attempts have made.
func (c *requestIndex) areOneRequest(equals []*Item) bool {
	first, u := equals[0], c.usages[equals[0]]
	differsInTime := func(i *Item) bool { return !haveSameTimes(first, i) }
	hasOtherPosition := func(i *Item) bool {
		return i.Coverage != Early && first.Coverage != Early && c.positionInPage[i] != c.positionInPage[first]
	}
	isUnread := func(i *Item) bool { return i.Unread }
	opening := slices.IndexFunc(equals, hasCoverage(BeforeFirstCursor))
	switch {
	case len(equals) == 1, shareAnAttempt(equals), first.Kind == Entry:
		return false
	case first.Chosen: // an id cannot have two children
		return true
	case !slices.ContainsFunc(equals, c.isOfLast): // every attempt makes the requests that precede the loop
		return false
	case slices.ContainsFunc(equals, hasCoverage(Skipped)), slices.ContainsFunc(equals, differsInTime):
		return false
	case slices.ContainsFunc(equals, hasCoverage(OtherGoroutine)):
		return !u.recurs
	case slices.ContainsFunc(equals, hasCoverage(Early)) && !slices.ContainsFunc(equals, isUnread):
		return false
	case opening < 0, u.recurs && slices.ContainsFunc(equals, hasOtherPosition):
		return false
	}
	// Without the request, the first page must still have as many of this shape as the smallest of the other pages.
	return u.perPage[equals[opening].page()] > u.minPerLoopPage
}

func (c *requestIndex) isOfLast(i *Item) bool { return i.Attempt == c.last }

// possibleRepetition returns a request that takes effect although it may repeat a request of an earlier attempt, or
// nil. pages is how often the last attempt has moved a cursor, and pastPages how often the earlier attempts have.
func (c *requestIndex) possibleRepetition(repeated map[*Item]bool, pages, pastPages int) *Request {
	// A request before the last attempt's first cursor may repeat a request from any page of an earlier attempt.
	mayRepeat := func(i *Item) bool {
		isOpening := i.Coverage == BeforeFirstCursor || i.Coverage == Uncovered && pages == 0
		countsTwice := i.Kind.Adds() || i.Kind == Entry
		return c.isOfLast(i) && isOpening && !repeated[i] && countsTwice
	}
	isOfPastPage := func(i *Item) bool { return !c.isOfLast(i) && i.Page > 0 && !i.Unread }
	for _, equals := range c.equals {
		own := slices.IndexFunc(equals, mayRepeat)
		if own >= 0 && slices.ContainsFunc(equals, isOfPastPage) && !shareAnAttempt(equals) {
			return &equals[own].Request
		}
	}

	// A request with other values is suspect only if its shape occurs just in first pages, although later pages exist.
	openedBy, pastOpenings := map[int64]bool{}, map[*usage]bool{}
	for _, item := range c.items {
		if item.Coverage == BeforeFirstCursor {
			openedBy[item.Attempt] = true
			if !c.isOfLast(item) && !item.Unread {
				pastOpenings[c.usages[item]] = true
			}
		}
	}
	hasLaterPages := pages+pastPages > len(openedBy)
	for _, item := range c.items {
		u := c.usages[item]
		isOnlyInOpenings := pastOpenings[u] && u.minPerLoopPage == 0
		if hasLaterPages && isOnlyInOpenings && item.Kind != Entry && mayRepeat(item) {
			return &item.Request
		}
	}
	return nil
}
