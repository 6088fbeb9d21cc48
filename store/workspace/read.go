package workspace

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// Query selects events from a log. The zero value selects all events.
type Query struct {
	// After selects only events with a greater position.
	After int64
	// Before, if not 0, selects only events with a lower position.
	Before int64
	// Types selects events with any of these types. Nil selects all events, but an empty slice
	// selects none.
	Types []string
	// Limit is how many events to return at most; 0 means all.
	Limit int
	// Last selects the last Limit events instead of the first. They are still returned in log
	// order.
	Last bool
}

func (q *Query) check() error {
	if q.After < 0 || q.Before < 0 || q.Limit < 0 {
		return invalid("Query", "has a negative bound")
	}
	return checkNames("Query.Types", q.Types)
}

// nothing reports whether no event can match.
func (q *Query) nothing() bool {
	emptyRange := q.Before > 0 && q.Before-1 <= q.After
	noTypes := q.Types != nil && len(q.Types) == 0
	return emptyRange || noTypes
}

func (q *Query) matches(e *Envelope) bool {
	inRange := e.Seq > q.After && (q.Before == 0 || e.Seq < q.Before)
	return inRange && (q.Types == nil || slices.Contains(q.Types, e.Type))
}

// maxTypes is up to how many types are found one by one in their index. A list of types gives no order
// there, so a database goes through the log for it.
const maxTypes = 100

// between takes the positions between which events are read.
const between = " AND seq>?3 AND seq<?4"

func (q *Query) statement(d engine.Dialect, ref Ref) engine.Statement {
	before := q.Before
	if before == 0 {
		before = math.MaxInt64
	}
	a, direction, limit := args(ref, engine.Int(q.After), engine.Int(before)), "", ""
	if q.Last {
		direction = " DESC"
	}
	if q.Limit > 0 {
		limit = " LIMIT " + param(&a, engine.Int(int64(q.Limit)))
	}
	first := " ORDER BY seq" + direction + limit
	log := selectEvents + "quorate_ws_events" + query.NoSortOn(d) + " WHERE " + ofWorkspace
	var sql string
	switch {
	case len(q.Types) == 0:
		sql = log + between + first
	case len(q.Types) <= maxTypes && d == engine.PostgreSQL:
		sql = selectEvents + forEach(list(&a, texts(q.Types))) + "(" + q.ofTypeOnPostgres(limit) + ") e WHERE true" + between + first
	case len(q.Types) == 1 || len(q.Types) > maxTypes:
		sql = log + between + " AND event_type IN (" + list(&a, texts(q.Types)) + ")" + first
	default:
		var each []string
		for _, name := range slices.Compact(slices.Sorted(slices.Values(q.Types))) {
			each = append(each, "SELECT seq FROM (SELECT seq FROM quorate_ws_events WHERE "+ofWorkspace+between+" AND event_type="+param(&a, engine.Text(name))+first+") t")
		}
		sql = log + " AND seq IN (" + strings.Join(each, " UNION ALL ") + first + ") ORDER BY seq+0" + direction
	}
	return engine.Statement{SQL: sql, Args: a}
}

// ofTypeOnPostgres selects the events of the type k.value, from the end at which q begins.
//
// Only BETWEEN keeps the primary key from having the same order. But with it, the server does not stop at the other end
// of the positions. So that end is left to the caller if a limit stops the server.
func (q *Query) ofTypeOnPostgres(limit string) string {
	const inIndex = "SELECT e.* FROM quorate_ws_events e" + query.NoSort + " WHERE " + ofWorkspace + " AND event_type BETWEEN k.value AND k.value"
	switch {
	case q.Limit == 0 && q.Before > 0: // any index keeps within these positions
		return "SELECT * FROM quorate_ws_events WHERE " + ofWorkspace + " AND event_type=k.value" + between + " OFFSET 0"
	case q.Limit > 0 && q.Last:
		return inIndex + " AND seq<?4 ORDER BY event_type DESC,seq DESC" + limit
	}
	return inIndex + " AND seq>?3 ORDER BY event_type,seq" + limit + " OFFSET 0"
}

// byID returns the statements that read events by id, one for each 500.
func (s *Store) byID(ref Ref, eventIDs []engine.Value) []engine.Statement {
	return s.byList(ref, "event_id", eventIDs)
}

func (s *Store) bySeq(ref Ref, seqs []int64) []engine.Statement {
	return s.byList(ref, "seq", query.Args(engine.Int, seqs...))
}

func (s *Store) byList(ref Ref, column string, values []engine.Value) (stmts []engine.Statement) {
	for part := range slices.Chunk(values, maxList) {
		a := args(ref)
		events := s.eventsWith(&a, column, part)
		stmts = append(stmts, engine.Statement{SQL: selectEvents + events, Args: a})
	}
	return stmts
}

// envelopes returns events in the order of the log.
func envelopes(found []stored) []Envelope {
	if len(found) == 0 {
		return nil
	}
	out := make([]Envelope, len(found))
	for i := range found {
		out[i] = found[i].Envelope
	}
	slices.SortFunc(out, func(a, b Envelope) int { return cmp.Compare(a.Seq, b.Seq) })
	return out
}

func checkNames(field string, names []string) error {
	for _, name := range names {
		if err := checkName(field, name); err != nil {
			return err
		}
	}
	return nil
}

// Read returns the events that q selects, in log order. A missing log reads as empty. The whole
// result is held in memory. Read can fail with [ErrInvalid], [ErrUnavailable], [ErrClosed] or the
// context's error.
func (s *Store) Read(ctx context.Context, ref Ref, q Query) ([]Envelope, error) {
	if err := q.check(); err != nil || q.nothing() {
		return nil, err
	}
	found, err := s.events(ctx, ref, q.statement(s.dialect(), ref))
	return envelopes(found), err
}

// ByID returns the events with the given ids in log order, omitting missing ones. It returns the
// same errors as [Store.Read].
func (s *Store) ByID(ctx context.Context, ref Ref, eventIDs ...string) ([]Envelope, error) {
	if err := checkNames("id", eventIDs); err != nil || len(eventIDs) == 0 {
		return nil, err
	}
	found, err := s.events(ctx, ref, s.byID(ref, texts(eventIDs))...)
	return envelopes(found), err
}

// At returns the events whose positions ([Envelope.Seq]) are in seqs, in log order. It ignores
// positions beyond the end of the log. It returns the same errors as [Store.Read].
func (s *Store) At(ctx context.Context, ref Ref, seqs ...int64) ([]Envelope, error) {
	if len(seqs) == 0 {
		return nil, nil
	}
	found, err := s.events(ctx, ref, s.bySeq(ref, seqs)...)
	return envelopes(found), err
}

func (s *Store) events(ctx context.Context, ref Ref, stmts ...engine.Statement) ([]stored, error) {
	if err := ref.checkStored(); err != nil {
		return nil, err
	}
	results, err := s.lookUp(ctx, stmts...)
	if err == nil {
		var found []stored
		if found, err = eventsOf(results); err == nil {
			return found, nil
		}
	}
	return nil, fmt.Errorf("read log of workspace %v: %w", ref, err)
}

// HeadSeq returns the position of a log's last event, or 0 if the log is empty.
func (s *Store) HeadSeq(ctx context.Context, ref Ref) (int64, error) {
	if err := ref.checkStored(); err != nil {
		return 0, err
	}
	results, err := s.lookUp(ctx, engine.Statement{SQL: sqlRow, Args: args(ref)})
	if err != nil {
		return 0, fmt.Errorf("read head of workspace %v: %w", ref, err)
	}
	row, err := rowOf(results)
	return row.seq, err
}

// Workspaces returns all workspaces that have at least one event, sorted by tenant and then by id.
func (s *Store) Workspaces(ctx context.Context) ([]Ref, error) {
	results, err := s.query(ctx, engine.Linearizable, engine.Statement{SQL: "SELECT tenant_id AS tenant_id,workspace_id AS workspace_id FROM quorate_ws_workspaces WHERE head_seq>0"})
	if err != nil {
		return nil, fmt.Errorf("read workspaces: %w", err)
	}
	r := rows{res: &results[0]}
	var out []Ref
	for r.next() {
		out = append(out, Ref{Tenant: r.text("tenant_id"), Workspace: r.text("workspace_id")})
	}
	slices.SortFunc(out, Ref.compare)
	return out, r.err
}
