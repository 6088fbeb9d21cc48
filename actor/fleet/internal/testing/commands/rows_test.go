package commands

import (
	"cmp"
	"database/sql"
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/ncruces/go-sqlite3/driver"

	"github.com/quorate/quorate/actor/fleet/internal/report/auditlog"
)

// The sides may have other schemas, and their workers have written at other times. So only the changes of rows are compared,
// without what differs from run to run, and only in the fields that the earlier release has.

// bookkeeping are the tables and columns that say nothing about work: tokens, and what is derived for indexes.
var bookkeeping = []string{"sqlite_sequence", "quorate_sent", "commit_token", "quorate_before", "quorate_list", "quorate_listed", "quorate_summary", "seq", "token"}

// A row is one of a table, without its bookkeeping.
type row struct {
	table string
	// owner is the execution that it belongs to, or else its table.
	owner string
	// name tells it from the owner's other rows in the table.
	name string
	// seq is the sequence number of an event.
	seq     string
	columns map[string]string
}

// A snapshot is a database.
type snapshot struct {
	tables []string
	rows   map[string]row // by what identifies a row while it changes
}

// A change is one to a row, or to one of its fields.
type change struct {
	owner string
	// place is the table, or the table and the field.
	place string
	text  string
}

func readSnapshot(file string) (snapshot, error) {
	db, err := driver.Open(file)
	if err != nil {
		return snapshot{}, err
	}
	defer db.Close()
	s := snapshot{rows: make(map[string]row)}
	keys, err := readRows(db, `SELECT t.name AS name,group_concat(c.name) FILTER (WHERE c.pk>0) AS key FROM sqlite_schema t,pragma_table_info(t.name) c WHERE t.type='table' GROUP BY 1`)
	if err != nil {
		return s, err
	}
	for _, table := range keys {
		if slices.Contains(bookkeeping, table["name"]) {
			continue
		}
		s.tables = append(s.tables, table["name"])
		columns := "*"
		if table["name"] == "quorate_inbox" {
			columns += ",event->>'kind' AS event_kind,event->>'id' AS event_id"
		}
		rows, err := readRows(db, `SELECT `+columns+` FROM `+table["name"])
		if err != nil {
			return s, err
		}
		for _, columns := range rows {
			s.add(table["name"], strings.Split(table["key"], ","), columns)
		}
	}
	return s, nil
}

// readRows returns the rows of a query by the names of their columns. Null is the empty text.
func readRows(db *sql.DB, query string) (all []map[string]string, _ error) {
	rows, err := db.Query(query)
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	names, err := rows.Columns()
	if err != nil {
		return nil, err
	}
	values := make([]sql.NullString, len(names))
	targets := make([]any, len(names))
	for i := range values {
		targets[i] = &values[i]
	}
	for rows.Next() {
		if err := rows.Scan(targets...); err != nil {
			return nil, err
		}
		columns := make(map[string]string, len(names))
		for i, name := range names {
			columns[name] = values[i].String
		}
		all = append(all, columns)
	}
	return all, rows.Err()
}

func (s snapshot) add(table string, key []string, columns map[string]string) {
	r := row{table: table, owner: cmp.Or(columns["execution_id"], columns["parent_id"], table), columns: make(map[string]string)}
	if table == "executions" {
		r.owner = columns["id"]
	}
	if table == "trace" && r.owner == auditlog.ID { // It has the command's own words.
		return
	}
	for name, value := range columns {
		if !slices.Contains(bookkeeping, name) {
			r.columns[name] = value
		}
	}
	var identity []string
	for _, name := range key {
		identity = append(identity, columns[name])
	}
	if table == "quorate_inbox" { // A replay gives an event another number.
		r.name, r.seq = columns["event_kind"], columns["seq"]
		identity = []string{r.owner, columns["definition_id"], columns["name"], columns["event_id"]}
	}
	id := table + " " + strings.Join(identity, " ")
	for s.rows[id].table != "" {
		id += " again"
	}
	s.rows[id] = r
}

// fields returns the values of the columns. One with a JSON object has a field for each path, such as data.history.key.
func (r row) fields() map[string]string {
	fields := make(map[string]string)
	for name, value := range r.columns {
		flatten(fields, name, value)
	}
	return fields
}

func flatten(fields map[string]string, path, value string) {
	var object map[string]json.RawMessage
	if !strings.HasPrefix(value, "{") || json.Unmarshal([]byte(value), &object) != nil {
		fields[path] = value
		return
	}
	for name, inner := range object {
		flatten(fields, path+"."+name, string(inner))
	}
}

// changesTo returns what has happened between two snapshots of one database.
func (s snapshot) changesTo(after snapshot) (changes []change) {
	for id, r := range s.rows {
		if _, stays := after.rows[id]; !stays {
			changes = append(changes, change{r.owner, r.table, r.title() + " is removed"})
		}
	}
	for id, r := range after.rows {
		old, existed := s.rows[id]
		if existed && maps.Equal(old.columns, r.columns) {
			continue
		}
		before, now := old.fields(), r.fields()
		if !existed {
			changes = append(changes, change{r.owner, r.table, r.title() + " is added"})
		}
		set := func(field, value string) {
			field = randomWord.ReplaceAllString(field, "ID")
			changes = append(changes, change{r.owner, r.table + "." + field, fmt.Sprintf("%s: %s is %s", r.title(), field, value)})
		}
		for field, value := range now {
			was, had := before[field]
			if !had || was != value && steady(was) != steady(value) {
				set(field, count.ReplaceAllString(steady(value), "N"))
			}
		}
		for field := range before {
			if _, stays := now[field]; !stays {
				set(field, "removed")
			}
		}
	}
	return changes
}

func (r row) title() string { return strings.TrimSpace(r.table + " " + r.name) }

var (
	randomWord = regexp.MustCompile(`[0-9a-f]{20,}|[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}`)
	unixTime   = regexp.MustCompile(`\b\d{10}(\d{3}|\d{6})?(\.\d+)?\b`)
	textTime   = regexp.MustCompile(`\d{4}-\d\d-\d\dT[\d:.]+(Z|[+-][\d:]+)`)
	// Versions and sequence numbers depend on how each side's worker has batched its commits.
	count = regexp.MustCompile(`\b[1-9]\d*\b`)
)

// soon lies after all that happens during the test, and before the ends of the waits that populate has begun.
var soon = time.Now().Add(100 * time.Hour).Unix()

// steady returns a value without its random ids. Of a time it tells only whether that is far ahead.
func steady(value string) string {
	value = randomWord.ReplaceAllString(value, "ID")
	value = textTime.ReplaceAllString(value, "TIME")
	return unixTime.ReplaceAllStringFunc(value, func(digits string) string {
		if seconds, _ := strconv.ParseInt(digits[:10], 10, 64); seconds > soon {
			return "LATER"
		}
		return "TIME"
	})
}
