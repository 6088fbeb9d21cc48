package store

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store/engine"
)

// Read is a validated read of one execution. Create it with a method such as [Store.PrepareLoad],
// and pass it to [Store.Fetch] once.
type Read struct {
	kind      readKind
	id, event string

	knownBefore  knownVersion // of the execution, when the read was sent
	exec         *Execution
	processed    bool
	stamp        rowStamp
	withheldSize int64 // the size of an execution that the answer has left out
}

// rowStamp tells the states of an execution's row apart. It is zero if there is no row.
type rowStamp struct{ version, created int64 }

type readKind uint8

const (
	readLoad readKind = iota
	readLoadForEvent
	readIsProcessed
)

// Loaded is the result of [Store.LoadForEvent].
type Loaded struct {
	// Execution is the execution, or nil if there is none.
	Execution *Execution
	// Processed reports whether a commit has recorded the event in [Commit.ProcessedEvent]. It is
	// false if the execution does not exist.
	Processed bool
}

// Loaded returns the result of r. Call it after [Store.Fetch] has reported success. If r was
// created by [Store.PrepareIsProcessed], use only the result's Processed field. Each call returns
// an independent copy.
func (r *Read) Loaded() Loaded {
	if r.exec == nil {
		return Loaded{Processed: r.processed}
	}
	return Loaded{Execution: r.exec.Clone(), Processed: r.processed}
}

// PrepareLoad prepares a read for [Store.Fetch] that loads the execution with the given id, like
// [Store.Load]. It does not block. Any error is an [*InvalidError].
func (s *Store) PrepareLoad(id string) (*Read, error) {
	if err := s.limits.name("id", id); err != nil {
		return nil, err
	}
	return &Read{kind: readLoad, id: id}, nil
}

// PrepareLoadForEvent is like [Store.PrepareLoad], but the read also checks whether the execution
// has processed an event, like [Store.LoadForEvent]. event is the [Event.ID].
func (s *Store) PrepareLoadForEvent(id, event string) (*Read, error) {
	return s.prepareForEvent(readLoadForEvent, id, event)
}

// PrepareIsProcessed prepares a read for [Store.Fetch] that checks whether the execution with the
// given id has processed an event, like [Store.IsProcessed]. event is the [Event.ID]. The answer is
// the field Processed of [Read.Loaded].
func (s *Store) PrepareIsProcessed(id, event string) (*Read, error) {
	return s.prepareForEvent(readIsProcessed, id, event)
}

func (s *Store) prepareForEvent(kind readKind, id, event string) (*Read, error) {
	if err := cmp.Or(s.limits.name("id", id), s.limits.name("event", event)); err != nil {
		return nil, err
	}
	return &Read{kind: kind, id: id, event: event}, nil
}

// Load returns the execution with the given id, using one read at the level [engine.Linearizable].
//
// It returns a [*NotFoundError] if the execution does not exist, and an [*InvalidDataError] if the
// stored data cannot be decoded. It can also fail with a [*RolledBackError], an [*InvalidError],
// [ErrUnavailable], [ErrClosed] or the context's error.
func (s *Store) Load(ctx context.Context, id string) (*Execution, error) {
	r, err := s.PrepareLoad(id)
	if err != nil {
		return nil, err
	}
	if err := s.fetchThrottled(ctx, r); err != nil {
		return nil, err
	}
	return r.exec, nil
}

// LoadForEvent loads the execution with the given id and checks whether it has already processed an
// event, both on one snapshot. event is the event's id, as recorded by [Commit.ProcessedEvent]. If
// the execution does not exist, the result's Execution is nil and there is no error. Other errors
// are the same as for [Store.Load].
func (s *Store) LoadForEvent(ctx context.Context, id, event string) (Loaded, error) {
	r, err := s.PrepareLoadForEvent(id, event)
	if err != nil {
		return Loaded{}, err
	}
	if err := s.fetchThrottled(ctx, r); err != nil {
		return Loaded{}, err
	}
	return Loaded{Execution: r.exec, Processed: r.processed}, nil
}

// IsProcessed reports whether the execution with the given id has already processed an event. event
// is the event's id, which a commit records by setting [Commit.ProcessedEvent]. It can fail with an
// [*InvalidError], [ErrUnavailable], [ErrClosed] or the context's error.
func (s *Store) IsProcessed(ctx context.Context, id, event string) (bool, error) {
	r, err := s.PrepareIsProcessed(id, event)
	if err != nil {
		return false, err
	}
	if err := s.fetchThrottled(ctx, r); err != nil {
		return false, err
	}
	return r.processed, nil
}

// LoadMany loads several executions from one snapshot, and returns them in the order of ids. A
// missing execution is nil, without an error. An execution with invalid data is also nil, and the
// error wraps an [*InvalidDataError] for it. LoadMany can also fail as a whole, with the other
// errors of [Store.Load], and then returns no executions.
func (s *Store) LoadMany(ctx context.Context, ids ...string) ([]*Execution, error) {
	reads := make([]*Read, len(ids))
	for i, id := range ids {
		r, err := s.PrepareLoad(id)
		if err != nil {
			return nil, fmt.Errorf("id %d: %w", i, err)
		}
		reads[i] = r
	}
	out := make([]*Execution, len(ids))
	var invalid []error
	var failed error
	s.Fetch(ctx, reads, func(i int, err error) {
		switch {
		case err == nil:
			out[i] = reads[i].exec
		case errors.Is(err, ErrNotFound):
		case errors.Is(err, ErrInvalidData):
			invalid = append(invalid, err)
		default:
			failed = err
		}
	})
	if failed != nil {
		return nil, failed
	}
	return out, errors.Join(invalid...)
}

// fetchThrottled sends a read of one execution. A node of rqlite keeps two connections to its file, and parses the whole schema
// for each further one. So it answers many reads sooner if they come a few at a time. Other reads may be slow by
// their nature, and stay out of the window.
func (s *Store) fetchThrottled(ctx context.Context, r *Read) error {
	if s.loads == nil {
		return s.fetchOne(ctx, r)
	}
	return s.limited(ctx, func(ctx context.Context) (err error) {
		s.loads.Do(ctx, func() (answered bool) {
			err = s.fetchOne(ctx, r)
			return err == nil || errors.Is(err, ErrNotFound)
		})
		return err
	})
}

func (s *Store) fetchOne(ctx context.Context, r *Read) (err error) {
	s.Fetch(ctx, []*Read{r}, func(_ int, e error) { err = e })
	return err
}

// fetchOnce sends reads in one request. It returns those whose executions were withheld,
// and reports the others.
func (s *Store) fetchOnce(reads []*Read, q fetchQuery, report func(i int, err error)) (large []largeValue) {
	if len(reads) == 0 {
		return nil
	}
	d := s.traits.Dialect
	loads, forEvent, ledger := plan.Rows{Text: plan.Load[d]}, plan.Rows{Text: plan.LoadForEvent[d]}, plan.Rows{Text: plan.IsProcessed}
	byID := make([]int, 0, len(reads)) // positions of the loads
	for i, r := range reads {
		*r = Read{kind: r.kind, id: r.id, event: r.event}
		if r.kind != readIsProcessed {
			r.knownBefore = s.versions.lookup(r.id)
		}
		switch r.kind {
		case readLoad:
			byID = append(byID, i)
		case readLoadForEvent:
			forEvent.Args = append(forEvent.Args, engine.Int(int64(i)), engine.Text(r.id), engine.Text(r.event))
		case readIsProcessed:
			ledger.Args = append(ledger.Args, engine.Int(int64(i)), engine.Text(r.id), engine.Text(r.event))
		}
	}
	slices.SortFunc(byID, func(i, j int) int { return strings.Compare(reads[i].id, reads[j].id) })
	for n, i := range byID {
		if n == 0 || reads[i].id != reads[byID[n-1]].id {
			loads.Args = append(loads.Args, engine.Text(reads[i].id))
		}
	}
	var stmts []engine.Statement
	for _, r := range []*plan.Rows{&loads, &forEvent, &ledger} {
		if len(r.Args) > 0 {
			stmts = r.Emit(stmts, &s.traits)
		}
	}
	results, err := q.run(stmts)
	if err != nil {
		for i := range reads {
			report(i, fmt.Errorf("load: %w", err))
		}
		return nil
	}
	errs := make(map[int]error)
	stray := false
	for _, r := range []*plan.Rows{&loads, &forEvent, &ledger} {
		for k := range r.Count {
			if err := take(reads, byID, r == &loads, r == &ledger, &results[r.First+k], errs, &stray); err != nil {
				for i := range reads {
					report(i, fmt.Errorf("load: %w", err))
				}
				return nil
			}
		}
	}
	for i, r := range reads {
		if r.exec != nil && errs[i] == nil {
			version, created := r.exec.Version, r.exec.base.created
			if errs[i] = s.versions.detectRollback(s.log, r.id, r.knownBefore, version, created); errs[i] == nil {
				s.versions.acknowledge(r.id, version, created)
			}
		}
		switch {
		case errs[i] != nil:
			report(i, errs[i])
		case r.withheldSize > 0 && q.withholds:
			large = append(large, largeValue{int64(i), r.withheldSize})
		case r.withheldSize > 0:
			report(i, &engine.Error{Op: "query", Outcome: engine.NotApplied, Reason: engine.ErrProtocol, Err: errors.New("the answer lacks the execution's data")})
		case r.kind == readLoad && r.exec == nil && stray:
			// In a table that others made, ids may compare in ways of their own.
			report(i, &InvalidDataError{ID: r.id, Reason: "the id in the row is another text, or none"})
		case r.kind == readLoad && r.exec == nil:
			report(i, &NotFoundError{ID: r.id})
		default:
			report(i, nil)
		}
	}
	return large
}

// take puts the rows of one result into the reads they are for. byID holds the
// positions of the loads, in the order of their ids; stray is set if there is a row
// with an id that none of them asked for. It returns an error if the result as a
// whole cannot be understood.
func take(reads []*Read, byID []int, load, ledger bool, res *engine.Result, errs map[int]error, stray *bool) error {
	names := []string{"n", "version", "token", "data", "definition", "created", "moved", "processed"}
	switch {
	case load:
		names = names[:7]
		names[0] = "id"
	case ledger:
		names = names[:1]
	}
	cols, err := columns(res, names...)
	if err != nil {
		return err
	}
	next, withheld := 0, res.Column("withheld")
	for i := range res.Len() {
		row := res.Row(i)
		if load {
			id, _ := row[cols[0]].Bytes()
			// The rows come in the order of the ids in practice, but nothing promises
			// it.
			if next == len(byID) || reads[byID[next]].id != id {
				var found bool
				next, found = slices.BinarySearchFunc(byID, id, func(i int, id string) int { return strings.Compare(reads[i].id, id) })
				if !found {
					*stray = true
					continue
				}
			}
			for ; next < len(byID) && reads[byID[next]].id == id; next++ {
				if err := reads[byID[next]].decodeRow(row, &cols, withheldSize(row, withheld)); err != nil {
					errs[byID[next]] = err
				}
			}
			continue
		}
		n, ok := row[cols[0]].Int()
		if !ok || n < 0 || n >= int64(len(reads)) {
			return &engine.Error{Op: "query", Outcome: engine.NotApplied, Reason: engine.ErrProtocol, Err: fmt.Errorf("column %q does not name a row that was asked for", names[0])}
		}
		r := reads[n]
		if ledger {
			r.processed = true
			continue
		}
		if err := r.decodeRow(row, &cols, withheldSize(row, withheld)); err != nil {
			errs[int(n)] = err
			continue
		}
		p, _ := row[cols[7]].Int()
		r.processed = p != 0
	}
	return nil
}

// decodeRow puts one row of executions into the read.
func (r *Read) decodeRow(row []engine.Value, cols *[9]int, withheld int64) error {
	version, ok := row[cols[1]].Int()
	if !ok {
		return &InvalidDataError{ID: r.id, Reason: invalidVersion}
	}
	created, _ := row[cols[5]].Int()
	r.stamp, r.withheldSize = rowStamp{version, created}, withheld
	if withheld > 0 {
		return nil
	}
	data, ok := row[cols[3]].Bytes()
	if !ok {
		return &InvalidDataError{ID: r.id, Reason: "data is not text"}
	}
	e, err := decode(r.id, data, version)
	if err != nil {
		return err
	}
	token, ok := row[cols[2]].Bytes()
	// The row's own definition, which others may have written differently from the
	// JSON's.
	definition, _ := row[cols[4]].Bytes()
	moved, _ := row[cols[6]].Int()
	if ok {
		e.base = base{token: token, definition: definition, list: listKey(e.Status, e.ParentID), parent: e.ParentID, err: e.Error, created: created, moved: moved}
	}
	r.exec = e
	return nil
}

// decode decodes one row. Should the decoder panic on some input, that fails
// this row and none beside it.
func decode(id, data string, version int64) (e *Execution, err error) {
	defer func() {
		if p := recover(); p != nil {
			e, err = nil, &InvalidDataError{ID: id, Reason: fmt.Sprintf("decoding panicked: %v", p)}
		}
	}()
	return decodeExecution(id, data, version)
}
