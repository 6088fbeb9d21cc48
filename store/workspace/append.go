package workspace

import (
	"context"
	"fmt"

	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/base/heldup"
	"github.com/quorate/quorate/internal/base/ids"
	"github.com/quorate/quorate/store/engine"
)

// Append is entries on their way to the end of a log, checked and encoded. It shares no
// memory with what the caller passed in. Make one with [Store.PrepareAppend] and send it
// with [Store.Apply], once.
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

// PrepareAppend checks and encodes entries. Errors: [ErrInvalid], and [ErrDuplicate] for
// an id that is given twice.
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

// Ref returns the workspace.
func (a *Append) Ref() Ref { return a.ref }

// Size is about how many bytes it takes on its way to the database.
func (a *Append) Size() int { return a.size }

// Envelopes returns the entries as they are in the log, in order. Call it only after
// Apply has reported success.
func (a *Append) Envelopes() []Envelope {
	out := make([]Envelope, len(a.records))
	for i := range a.records {
		out[i] = a.records[i].envelope(a.head-int64(len(a.records)-1-i), a.ts, a.zone)
	}
	return out
}

func (r record) id() engine.Value { return engine.Text(r.entry.ID) }

// Append adds entries to the end of a log, in order and all or none, and returns them as
// they are there. It is one request and never conflicts. All entries get the same time.
// No entries are no error.
//
// An id that is already in the log gives a [*DuplicateError], which says where the event
// is and whether it is the same one. So appending the same entries again settles an
// unknown outcome. Other errors: [ErrInvalid], [ErrNested], [ErrUnavailable],
// [ErrClosed], the context's, an [engine.StatementError], an [*UnknownError].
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

// Apply sends appends in one transaction and reports the verdict of each through report,
// by its position: nil if it was applied. It reports each one once, on the calling
// goroutine, and returns when all are reported. Appends to one workspace land in order.
//
// They fail one by one: a duplicate fails its own append only, and one that the database
// refuses is found by halving the batch. A request without a definite answer is sent
// again until there is one. If ctx ends or the store's time limit passes before that,
// the error is an [*UnknownError].
func (s *Store) Apply(ctx context.Context, appends []*Append, report func(i int, err error)) {
	ctx, cancel := context.WithTimeoutCause(ctx, s.timeout, failure.ErrTimeout)
	defer cancel()
	a := applying{s: s, ctx: ctx, all: appends, report: report, holds: make(map[Ref]*holdWatch)}
	a.stage, a.taker = heldup.Of(ctx)
	a.stage.State = max(a.stage.State, heldup.First)
	index := make([]int, 0, len(appends))
	for i, ap := range appends {
		if len(ap.records) == 0 {
			report(i, nil)
			continue
		}
		index = append(index, i)
	}
	a.finish(index)
}
