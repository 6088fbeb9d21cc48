package workspace

import (
	"context"
	"fmt"

	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/base/heldup"
	"github.com/quorate/quorate/internal/base/ids"
	"github.com/quorate/quorate/store/engine"
)

// Append is a validated and encoded list of entries for one log. Create it with
// [Store.PrepareAppend], and pass it to [Store.Apply] once. It shares no memory with the caller.
type Append struct {
	ref     Ref
	token   string
	records []record
	size    int

	// uncertain says that a request which carried it ended without a definite answer.
	uncertain bool
	// The position and time of its last event, once it is applied.
	head, ts, zone int64
}

// PrepareAppend validates and encodes entries for the log of the workspace ref. Nothing is written
// until you pass the result to [Store.Apply]. PrepareAppend can fail with [ErrInvalid], or with
// [ErrDuplicate] if two entries have the same id.
func (s *Store) PrepareAppend(ref Ref, entries ...Entry) (*Append, error) {
	if err := ref.check(); err != nil {
		return nil, err
	}
	if len(entries) > MaxEntries {
		return nil, invalid("entries", fmt.Sprintf("are %d, above the limit of %d", len(entries), MaxEntries))
	}
	a := &Append{ref: ref, token: ids.Random(), records: make([]record, len(entries))}
	for i, e := range entries {
		r, err := encode(e)
		if err != nil {
			return nil, err
		}
		a.records[i] = r
		a.size += r.size() + len(ref.Tenant) + len(ref.Workspace)
	}
	if len(entries) > 1 {
		seen := make(map[string]struct{}, len(entries))
		for _, e := range entries {
			if _, twice := seen[e.ID]; twice {
				return nil, &DuplicateError{ID: e.ID}
			}
			seen[e.ID] = struct{}{}
		}
	}
	return a, nil
}

// Ref identifies the workspace to whose log the entries are appended.
func (a *Append) Ref() Ref { return a.ref }

// Size returns the approximate number of bytes that the append adds to a request.
func (a *Append) Size() int { return a.size }

// Envelopes returns the appended events in order, with the positions and timestamps that the log
// gave them. Call it only after [Store.Apply] has reported success.
func (a *Append) Envelopes() []Envelope {
	out := make([]Envelope, len(a.records))
	for i := range a.records {
		out[i] = a.records[i].envelope(a.head-int64(len(a.records)-1-i), a.ts, a.zone)
	}
	return out
}

func (r record) id() engine.Value { return engine.Text(r.entry.ID) }

// Append atomically adds entries to the end of a log, in order, and returns them with their
// positions. All entries get the same timestamp. It takes one request, and never conflicts with
// other writes. An empty list does nothing.
//
// If an id is already in the log, Append fails with a [*DuplicateError], which has the stored event
// and tells whether all entries are stored already. After an [*UnknownError], append the same
// entries again to learn the outcome. Append can also fail with [ErrInvalid], [ErrNested],
// [ErrErased], [ErrUnavailable], [ErrClosed], an [engine.StatementError] or the context's error.
func (s *Store) Append(ctx context.Context, ref Ref, entries ...Entry) ([]Envelope, error) {
	if err := s.Outside(ctx); err != nil {
		return nil, err
	}
	a, err := s.PrepareAppend(ref, entries...)
	if err != nil || len(entries) == 0 {
		return nil, err
	}
	s.Apply(ctx, []*Append{a}, func(_ int, e error) { err = e })
	if err != nil {
		return nil, err
	}
	return a.Envelopes(), nil
}

// Apply sends a batch of appends from [Store.PrepareAppend] in one transaction. Before it returns,
// it calls report once for each append, on the calling goroutine, with the append's index and its
// error or nil. Appends to the same workspace are applied in order.
//
// Appends fail independently. A duplicate fails only its own append, and if the database rejects
// the batch, Apply splits it to find the offending append. If a response is lost, Apply resends the
// request. If ctx ends or the store's time limit passes before the outcome is known, the error is
// an [*UnknownError].
func (s *Store) Apply(ctx context.Context, appends []*Append, report func(i int, err error)) {
	ctx, cancel := context.WithTimeoutCause(ctx, s.timeout, failure.ErrTimeout)
	defer cancel()
	a := applier{s: s, ctx: ctx, all: appends, report: report, expired: make(map[Ref]string)}
	a.stage, a.handoff = heldup.Of(ctx)
	a.stage.State = max(a.stage.State, heldup.First)
	index := make([]int, 0, len(appends))
	for i, ap := range appends {
		if len(ap.records) == 0 {
			report(i, nil)
			continue
		}
		index = append(index, i)
	}
	a.applyAll(index)
}
