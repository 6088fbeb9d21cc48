package asked

import (
	"encoding/json"
	"fmt"
	"slices"
	"time"
)

// What code asks for between Recall and its first Progress is either for the first page, which a later attempt skips, or
// comes before the loop, and is asked for again. No call tells which. The same goes for what other goroutines ask for.
// So such requests are kept, and this file finds those that a later attempt has made again.

// shape is what the requests of one line of code have in common.
func (r *Request) shape() string {
	return fmt.Sprintf("%s %q %q %q %q", r.Kind, r.SQL, r.Event.Definition, r.Event.Kind, r.Name)
}

// content is all that the code has said, but for times.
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

// page identifies the requests between two cursors. Those that none has covered have the number 0.
type page struct {
	attempt int64
	number  int
}

func (i *Item) page() page { return page{i.Attempt, i.Page} }

// usage is what is known of the requests of one shape.
type usage struct {
	perPage map[page]int
	// least is the fewest that a page has which is surely one of the loop, or 0 if no such page has any.
	least int
	// recurs tells that one attempt has made the very same request twice. So equal ones prove little.
	recurs bool
}

// census sorts the requests of all attempts.
type census struct {
	last   int64 // the attempt that has succeeded
	items  []*Item
	equals [][]*Item // by content, in the order of items
	usages map[*Item]*usage
	places map[*Item]int // within their pages
}

func takeCensus(items []*Item, last int64) *census {
	c := &census{last: last, items: items, usages: map[*Item]*usage{}, places: map[*Item]int{}}
	shapes, contents, sizes := map[string]*usage{}, map[string]int{}, map[page]int{}
	for _, item := range items {
		shape, content := item.shape(), item.content()
		if shapes[shape] == nil {
			shapes[shape] = &usage{perPage: map[page]int{}}
		}
		c.usages[item] = shapes[shape]
		shapes[shape].perPage[item.page()]++
		if item.Standing == Opening || item.Standing == Outside {
			c.places[item] = sizes[item.page()]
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
		isOfLoop := item.Standing == Skipped && item.Page > 0
		if n := u.perPage[item.page()]; isOfLoop && (u.least == 0 || n < u.least) {
			u.least = n
		}
	}
	for _, equals := range c.equals {
		if shareAnAttempt(equals) {
			c.usages[equals[0]].recurs = true
		}
	}
	return c
}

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

func hasStanding(s Standing) func(*Item) bool {
	return func(i *Item) bool { return i.Standing == s }
}

// repetitions returns the requests that only repeat one of another attempt.
func (c *census) repetitions() map[*Item]bool {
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

// areOneRequest reports whether equal requests are one that several attempts have made.
func (c *census) areOneRequest(equals []*Item) bool {
	first, u := equals[0], c.usages[equals[0]]
	differsInTime := func(i *Item) bool { return !haveSameTimes(first, i) }
	standsElsewhere := func(i *Item) bool {
		return i.Standing != Early && first.Standing != Early && c.places[i] != c.places[first]
	}
	isUnread := func(i *Item) bool { return i.Unread }
	opening := slices.IndexFunc(equals, hasStanding(Opening))
	switch {
	case len(equals) == 1, shareAnAttempt(equals), first.Kind == Entry:
		return false
	case first.Chosen: // an id cannot have two children
		return true
	case !slices.ContainsFunc(equals, c.isOfLast): // what comes before the loop, each attempt asks for
		return false
	case slices.ContainsFunc(equals, hasStanding(Skipped)), slices.ContainsFunc(equals, differsInTime):
		return false
	case slices.ContainsFunc(equals, hasStanding(Beside)):
		return !u.recurs
	case slices.ContainsFunc(equals, hasStanding(Early)) && !slices.ContainsFunc(equals, isUnread):
		return false
	case opening < 0, u.recurs && slices.ContainsFunc(equals, standsElsewhere):
		return false
	}
	// The first page has at least as many of this shape as the smallest of the others.
	return u.perPage[equals[opening].page()] > u.least
}

func (c *census) isOfLast(i *Item) bool { return i.Attempt == c.last }

// doubted returns a request that takes effect although it may repeat one of an earlier attempt, or nil. pages is how often
// the last attempt has moved a cursor, and pastPages how often the others have.
func (c *census) doubted(repeated map[*Item]bool, pages, pastPages int) *Request {
	// What the last attempt has asked for before its first cursor may be what an earlier one has asked for with any.
	mayRepeat := func(i *Item) bool {
		isOpening := i.Standing == Opening || i.Standing == Outside && pages == 0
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

	// With other values it takes a sign: there are pages which are no attempt's first, and none has such a request.
	openedBy, pastOpenings := map[int64]bool{}, map[*usage]bool{}
	for _, item := range c.items {
		if item.Standing == Opening {
			openedBy[item.Attempt] = true
			if !c.isOfLast(item) && !item.Unread {
				pastOpenings[c.usages[item]] = true
			}
		}
	}
	hasLaterPages := pages+pastPages > len(openedBy)
	for _, item := range c.items {
		u := c.usages[item]
		isOnlyInOpenings := pastOpenings[u] && u.least == 0
		if hasLaterPages && isOnlyInOpenings && item.Kind != Entry && mayRepeat(item) {
			return &item.Request
		}
	}
	return nil
}
