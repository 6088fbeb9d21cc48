package workspace

import (
	"encoding/json"
	"fmt"
	"strconv"
	"strings"

	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// rows walks over a result by the names of its columns. err keeps the first thing that
// is not as it should be.
type rows struct {
	res *engine.Result
	row []engine.Value
	at  int // the next row
	err error
}

func (r *rows) next() bool {
	if r.err != nil || r.at >= r.res.Len() {
		return false
	}
	r.row = r.res.Row(r.at)
	r.at++
	return true
}

// first moves to the row of a result that must have one.
func (r *rows) first() {
	if !r.next() {
		r.err = errProtocol("query", engine.NotApplied, "a row is missing")
		r.row = make([]engine.Value, len(r.res.Columns))
	}
}

func (r *rows) value(name string) engine.Value {
	if i := r.res.Column(name); i >= 0 {
		return r.row[i]
	}
	return engine.Null()
}

func (r *rows) check(ok bool, name string) {
	if !ok && r.err == nil {
		r.err = errProtocol("query", engine.NotApplied, fmt.Sprintf("column %q is missing or of another kind", name))
	}
}

func (r *rows) int(name string) int64 {
	n, ok := r.value(name).Int()
	r.check(ok, name)
	return n
}

func (r *rows) text(name string) string {
	s, ok := r.value(name).Text()
	r.check(ok, name)
	return s
}

// stored is an event as it is in the database.
type stored struct {
	Envelope
	token   string
	headers string
}

const selectEvents = `SELECT seq AS seq,ts AS ts,zone AS zone,token AS token,event_id AS event_id,event_type AS event_type,headers AS headers,event AS event FROM `

func (r *rows) event() stored {
	e := stored{token: r.text("token"), headers: r.text("headers")}
	e.Seq, e.TS = r.int("seq"), instant(r.int("ts"), r.int("zone"))
	e.ID, e.Type, e.Event = r.text("event_id"), r.text("event_type"), json.RawMessage(r.text("event"))
	if e.headers != "" {
		if err := json.Unmarshal([]byte(e.headers), &e.Headers); err != nil && r.err == nil {
			r.err = fmt.Errorf("stored event %q: %w", e.ID, err)
		}
	}
	return e
}

// same reports whether what is stored is the record's event, its time aside.
func (e *stored) same(r *record) bool {
	return e.Type == r.typ && e.headers == r.headers && string(e.Event) == r.event
}

func eventsOf(results []engine.Result) ([]stored, error) {
	n := 0
	for i := range results {
		n += results[i].Len()
	}
	out := make([]stored, 0, n)
	for i := range results {
		r := rows{res: &results[i]}
		for r.next() {
			out = append(out, r.event())
		}
		if r.err != nil {
			return nil, r.err
		}
	}
	return out, nil
}

const ofWorkspace = `tenant_id=?1 AND workspace_id=?2`

// args begins the parameters of a statement about a workspace.
func args(ref Ref, more ...engine.Value) []engine.Value {
	return append(append(make([]engine.Value, 0, 2+len(more)), engine.Text(ref.Tenant), engine.Text(ref.Workspace)), more...)
}

// maxList is how many values a list in a statement holds at most.
const maxList = 500

// list returns the parameters for values, which it adds to args. It repeats the last
// one until their number is a power of two, so that there are few texts to prepare.
// There must be at least one value.
func list(args *[]engine.Value, values []engine.Value) string {
	n := 1
	for n < len(values) {
		n *= 2
	}
	var b strings.Builder
	for i := range n {
		*args = append(*args, values[min(i, len(values)-1)])
		b.WriteString(",?")
		b.WriteString(strconv.Itoa(len(*args)))
	}
	return b.String()[1:]
}

// withKeys returns what follows FROM for the rows of a table that meet a condition, and whose column is in a list. The
// condition and the column make a unique key.
func withKeys(d engine.Dialect, table, condition, column, keys string) string {
	if d == engine.PostgreSQL {
		return forEach(keys) + "(SELECT e.* FROM " + table + " e" + query.NoSort + " WHERE " + condition +
			" AND " + column + " BETWEEN k.value AND k.value ORDER BY " + column + " LIMIT 1) e"
	}
	return table + " WHERE " + condition + " AND " + column + " IN (" + keys + ")"
}

// forEach has PostgreSQL run the subquery that follows for each k.value of a list. With IN it may read a whole workspace.
func forEach(values string) string {
	return "(SELECT DISTINCT unnest(ARRAY[" + values + "])) k(value) CROSS JOIN LATERAL "
}

// eventsWith returns what follows FROM for the events of a workspace that have some ids or positions, which it adds to args.
func (s *Store) eventsWith(args *[]engine.Value, column string, values []engine.Value) string {
	return withKeys(s.dialect(), "quorate_ws_events", ofWorkspace, column, list(args, values))
}

func (s *Store) dialect() engine.Dialect { return s.eng.Traits().Dialect }

// param adds a value to args and returns its place.
func param(args *[]engine.Value, v engine.Value) string {
	*args = append(*args, v)
	return "?" + strconv.Itoa(len(*args))
}

func texts(values []string) []engine.Value { return query.Args(engine.Text, values...) }
