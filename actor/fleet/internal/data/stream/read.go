package stream

import (
	"context"
	"encoding/json"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/store"
)

// One request reads up to maxPositions streams. They share pagePlaces, but each gets minSpan, which is
// more than the largest row takes.
const (
	maxPositions = 64
	pagePlaces   = 1024
	minSpan      = 128
)

// position is where a follower stands.
type position struct {
	id string
	cursor
}

// page is what follows a position.
type page struct {
	rows []row
	// more tells that the stream may have had further rows, and gap that it lacked the row of the position.
	more, gap bool
	// finished is the version of the execution if it had finished, or else 0.
	finished int64
	// stored tells that the execution was there. Only a read knows.
	stored bool
	// parked is the number of one of its parked events, or 0.
	parked int64
	// local tells that the rows come from a writer of this process.
	local bool
}

// read returns a page for each position, from one snapshot.
func read(ctx context.Context, s *store.Store, from []position) ([]page, error) {
	span := int64(max(minSpan, pagePlaces/len(from)))
	places := make([]tables.StreamPlace, len(from))
	for i, p := range from {
		places[i] = tables.StreamPlace{ID: p.id, Place: p.place}
		if p.token == "" {
			places[i].Place = tables.FirstPlace
		}
	}
	// Followers get only what a failover to a synchronous standby would keep.
	found, err := tables.Streams{Store: s}.Pages(enginectx.Replicated.Mark(ctx), places, span)
	if err != nil {
		return nil, err
	}
	pages, ends := make([]page, len(from)), make([]int64, len(from))
	for i, f := range found {
		pages[i] = page{finished: f.Finished, stored: f.Stored, parked: f.Parked}
		for _, r := range f.Rows {
			pages[i].rows = append(pages[i].rows, rowOf(r))
		}
		ends[i] = f.End
	}
	for i := range pages {
		p := &pages[i]
		slices.SortFunc(p.rows, func(a, b row) int { return int(a.place - b.place) })
		p.more = len(p.rows) > 0 && ends[i] >= p.rows[0].place+span
		switch {
		case from[i].token == "":
		case len(p.rows) > 0 && p.rows[0].cursor == from[i].cursor:
			p.rows = p.rows[1:]
		default:
			*p = page{gap: true}
		}
	}
	return pages, nil
}

// end is where a stream goes on. The zero value is that of an empty one.
type end struct {
	place  int64
	behind string // the token of its last row
}

// readEnd returns the end of an event's stream, and the token of the row at a place. The error is
// [store.ErrGone] if the event is not in the inbox.
func readEnd(ctx context.Context, s *store.Store, e *store.InboxEntry, place int64) (_ end, token string, _ error) {
	found, token, err := tables.Streams{Store: s}.End(enginectx.Replicated.Mark(ctx), e, place)
	return end{found.Place, found.Behind}, token, err
}

// Latest returns the last 20 entries of a stream, in order. One that cannot be read has only its cursor.
func Latest(ctx context.Context, s *store.Store, id string) (entries []Entry[json.RawMessage], _ error) {
	rows, err := tables.Streams{Store: s}.Latest(enginectx.Replicated.Mark(ctx), id)
	for _, r := range slices.Backward(rows) {
		e, _ := Decode[json.RawMessage](id, cursor{r.Place, r.Token}, r.Entry)
		entries = append(entries, e)
	}
	return entries, err
}

func rowOf(r tables.StreamRow) row { return row{cursor{r.Place, r.Token}, r.Entry} }
