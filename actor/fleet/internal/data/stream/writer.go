package stream

import (
	"context"
	"errors"
	"slices"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// ErrSuperseded is the error of a writer whose execution may have another one by now.
var ErrSuperseded = errors.New("another attempt may be under way")

// Writer appends to the stream of an event's execution, while that event is handled. It is for one
// goroutine at a time.
type Writer struct {
	Store *actor.Store
	Hub   *Hub
	Event store.InboxEntry
	// Parent is [plan.StreamRow.Parent].
	Parent string

	end    *end // nil if it has to be read
	marked bool
	// stored is the place behind the last row that it knows to be its own, and unsure are the tokens of those that it has sent since.
	stored int64
	unsure []string
}

// ExpectEmpty spares the read before the first row. If the stream has rows after all, that row is refused and sent again.
func (w *Writer) ExpectEmpty() { w.end = new(end) }

// End returns the place behind the last row that it has seen, or 0 if it does not know that.
func (w *Writer) End() int64 {
	switch {
	case w.end != nil:
		return w.end.place
	case len(w.unsure) == 0:
		// A failed request has cleared the end, but no row of this writer can follow its last confirmed one.
		return w.stored
	default:
		return 0
	}
}

// Overtaken reports whether the stream has a row at a place, or the event is gone.
func (w *Writer) Overtaken(ctx context.Context, place int64) (bool, error) {
	_, token, err := readEnd(ctx, w.Store.Sync(), &w.Event, place)
	if errors.Is(err, store.ErrGone) {
		return true, nil
	}
	return token != "", err
}

// Append is an entry on its way. Set Entry and Entitled, and give it to [Writer.Try] until it is settled.
type Append struct {
	Entry string
	// Entitled reports whether no later attempt has begun. It is asked after the end was read, so a row that
	// comes late is either before all of the next attempt's, or refused.
	Entitled func() bool

	sent plan.StreamRow // the last one that may have been written
}

// Uncertain reports whether the entry may be stored although Try has failed.
func (a *Append) Uncertain() bool { return a.sent.Token != "" }

// Try stores an entry once, however often it is called. After [store.ErrGone] and [ErrSuperseded] another try
// is in vain.
func (w *Writer) Try(ctx context.Context, a *Append) error {
	for {
		if w.end == nil {
			end, token, err := readEnd(ctx, w.Store.Sync(), &w.Event, a.sent.Place)
			if a.Uncertain() && token == a.sent.Token {
				w.confirm(a.sent)
				return nil
			}
			if err != nil {
				return err
			} else if w.stored > 0 && end.place > w.stored && !slices.Contains(w.unsure, end.behind) {
				return ErrSuperseded // whatever its lease says: a process whose clock is ahead takes that too early
			}
			w.end = &end
			if end.behind != a.sent.Behind { // The stream has another end now, so the row that was sent will never be written.
				a.sent = plan.StreamRow{}
			}
		}
		if !a.Entitled() {
			return ErrSuperseded
		}
		if written, err := w.send(ctx, a); written || err != nil {
			return err
		}
	}
}

func (w *Writer) send(ctx context.Context, a *Append) (bool, error) {
	row := a.sent
	if !a.Uncertain() {
		places := int64(len(a.Entry)+placeBytes-1) / placeBytes
		row = plan.StreamRow{Place: w.end.place, Next: w.end.place + places, Token: NewToken(), Behind: w.end.behind, Parent: w.Parent, Entry: a.Entry}
	}
	write, written, err := hidden.Of(w.Store.Sync()).PrepareAppend(&w.Event, row, w.marked)
	if err != nil {
		return false, err
	}
	w.Hub.announce(w.Event.ExecutionID, row)
	switch err = hidden.Of(w.Store).Write(ctx, "emit", write); {
	case err == nil && written():
		w.end, w.marked = &end{row.Next, row.Token}, true
		w.confirm(row)
		return true, nil
	case err == nil, engine.OutcomeOf(err) != engine.NotApplied: // an earlier copy of the request may have written it
		if !a.Uncertain() {
			w.unsure = append(w.unsure, row.Token)
		}
		a.sent = row
	}
	w.end = nil
	return false, err
}

// confirm notes that a row of its own is stored, and gives it to the followers in this process.
func (w *Writer) confirm(row plan.StreamRow) {
	w.stored, w.unsure = row.Next, nil
	w.Hub.deliver(w.Event.ExecutionID, row)
}
