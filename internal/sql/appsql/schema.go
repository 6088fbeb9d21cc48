package appsql

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/sql/sqllex"
)

// Defaults, checks, triggers and views run on each node of rqlite, where no client can give them a time or a random
// value. They cannot be rewritten either, since a constant would give every row the same token. So a write that reaches
// one is refused.

const varies = "reads the clock or draws a random value, which differs between the nodes of rqlite"

// Schema has what the application's tables, views and triggers add to a write. The zero value is an empty schema, and
// no method changes a value.
type Schema struct {
	tables   []table // and views
	triggers []trigger
}

type table struct {
	name            string
	varyingDefaults []string // the names of their columns
	varyingChecks   []string // the first words of their definitions: for a column, its name
	primaryKey      []string // nil if it is not known
	replaces        bool     // a key has ON CONFLICT REPLACE
	view            effects
}

// trigger is a trigger, or the action of a foreign key.
type trigger struct {
	name  string // empty for an action
	owner string // the table with which it is dropped
	on    write
	body  effects
}

// Run returns the schema as the statements in sql leave it. It fails if one of them would reach a default, check,
// trigger or view that differs between the nodes.
func (s Schema) Run(sql string) (Schema, error) {
	if !s.varies() && !ChangesSchema(sql) {
		return s, nil
	}
	statements, _ := split(sql)
	for _, ts := range statements {
		if !ts.locate() {
			return s, errors.New("the brackets are nested too deeply")
		}
		kind, name := ts.object()
		isCopyOfRows := kind == "TABLE" && ts.is(name+1, "AS")
		var err error
		switch {
		case isCopyOfRows, ts.is(0, "INSERT", "UPDATE", "DELETE", "REPLACE", "WITH"):
			var own effects
			own.add(ts)
			err = s.check(own, false, map[string]bool{})
		case ts.is(0, "CREATE"):
			s = s.create(ts, kind, name)
		case ts.is(0, "ALTER"):
			s, err = s.alter(ts, name)
		case ts.is(0, "DROP") && ts.is(2, "IF"):
			s, err = s.drop(ts.at(1).word, ts.tableAt(4))
		case ts.is(0, "DROP"):
			s, err = s.drop(ts.at(1).word, ts.tableAt(2))
		}
		if err != nil {
			return s, err
		}
	}
	return s, nil
}

// ChangesSchema reports whether a text has a CREATE, ALTER or DROP.
func ChangesSchema(sql string) bool { return hasKeyword(sql, "CREATE", "ALTER", "DROP") }

// DefinesForeignKey reports whether a text has a REFERENCES clause.
func DefinesForeignKey(sql string) bool { return hasKeyword(sql, "REFERENCES") }

// hasKeyword is for words that SQLite never takes for names.
func hasKeyword(sql string, words ...string) bool {
	for l := (sqllex.Lexer{SQL: sql, SQLite: true}); l.Next(); {
		if l.Kind == sqllex.Word && slices.ContainsFunc(words, func(w string) bool { return strings.EqualFold(w, sql[l.Start:l.End]) }) {
			return true
		}
	}
	return false
}

func (s Schema) varies() bool {
	return slices.ContainsFunc(s.tables, func(t table) bool { return t.view.varies || len(t.varyingDefaults)+len(t.varyingChecks) > 0 }) ||
		slices.ContainsFunc(s.triggers, func(t trigger) bool { return t.body.varies })
}

func (s Schema) table(name string) (t table, exists bool) {
	if i := slices.IndexFunc(s.tables, func(t table) bool { return t.name == name }); i >= 0 {
		return s.tables[i], true
	}
	return table{name: name}, false
}

// check follows effects through the schema. seen has the views and triggers that it has entered, which may form a cycle.
// inheritsReplace tells that a write with OR REPLACE has fired e, whose writes then replace too.
func (s Schema) check(e effects, inheritsReplace bool, seen map[string]bool) error {
	enter := func(key string, inner effects, replaces bool) error {
		key = fmt.Sprint(key, " ", replaces)
		if seen[key] {
			return nil
		}
		seen[key] = true
		return s.check(inner, replaces, seen)
	}
	for _, name := range e.reads {
		t, _ := s.table(name)
		if t.view.varies {
			return fmt.Errorf("the view %s %s: put the view's query into the statement", name, varies)
		}
		if err := enter("view "+name, t.view, false); err != nil {
			return err
		}
	}
	for _, w := range e.writes {
		t, _ := s.table(w.table)
		w.replaces = w.replaces || inheritsReplace
		if len(t.varyingChecks) > 0 && (w.verb == "INSERT" || w.verb == "UPDATE") {
			return varyingCheckError(t)
		}
		for _, column := range t.varyingDefaults {
			if w.verb == "INSERT" && !w.sets(column) {
				return fmt.Errorf("the default of %s.%s %s: set that column in the INSERT", w.table, column, varies)
			}
		}
		for i, fired := range s.triggers {
			if !fired.isFiredBy(w, t) {
				continue
			}
			if fired.body.varies {
				return fmt.Errorf("the trigger %s %s: drop the trigger and set the column in the statement, or let the trigger use a column that the statement sets", fired.name, varies)
			}
			err := enter(fmt.Sprint("trigger ", i), fired.body, w.replaces && !fired.isAction())
			if err != nil && !fired.isAction() {
				return fmt.Errorf("in the trigger %s, %w", fired.name, err)
			} else if err != nil {
				return err
			}
		}
	}
	return nil
}

func varyingCheckError(t table) error {
	return fmt.Errorf("a CHECK of %s %s: let it compare with a column that the statement sets", t.name, varies)
}

func (t trigger) isAction() bool { return t.name == "" }

// isFiredBy reports whether w, a write on target, may fire t.
func (t trigger) isFiredBy(w write, target table) bool {
	if t.on.table != w.table {
		return false
	}
	watched := t.on.columns
	if t.isAction() {
		// REPLACE and DROP TABLE delete rows without the table's triggers, but with the actions of foreign keys.
		if t.on.verb == "DELETE" {
			return w.verb == "DELETE" || w.verb == "DROP" || w.replaces || target.replaces
		}
		if watched == nil {
			watched = target.primaryKey
		}
		if watched != nil { // An integer key has these names too.
			watched = slices.Concat(watched, []string{"rowid", "oid", "_rowid_"})
		}
	}
	return t.on.verb == w.verb && (watched == nil || slices.ContainsFunc(watched, w.sets))
}

// create keeps an object that exists, as IF NOT EXISTS does.
func (s Schema) create(ts tokens, kind string, nameAt int) Schema {
	name := ts.at(nameAt).name()
	t, exists := s.table(name)
	switch {
	case strings.HasPrefix(name, "quorate_"):
	case kind == "TRIGGER":
		if !slices.ContainsFunc(s.triggers, func(t trigger) bool { return t.name == name }) {
			s.triggers = append(slices.Clip(s.triggers), ts.trigger(nameAt))
		}
	case exists:
	case kind == "VIEW":
		t.view.add(ts)
		s.tables = append(slices.Clip(s.tables), t)
	case kind == "TABLE" && ts.is(nameAt+1, "("):
		s = s.withColumns(t, ts, span{nameAt + 2, ts[nameAt+1].partner - 1})
	}
	return s
}

// withColumns adds the definitions of columns and constraints in list to t.
func (s Schema) withColumns(t table, ts tokens, list span) Schema {
	start := list.first // of the current definition
	var parent write
	var childKey []string
	for i := list.first; i <= list.last; i++ {
		switch {
		case ts[i].partner > 0:
			i = ts[i].partner
		case ts.is(i, ","):
			start = i + 1
		case ts.is(i, "DEFAULT") && i < list.last && ts.variesAt(i+1):
			t.varyingDefaults = append(slices.Clip(t.varyingDefaults), ts[start].name())
		case ts.is(i, "CHECK") && i < list.last && ts.variesAt(i+1):
			t.varyingChecks = append(slices.Clip(t.varyingChecks), ts[start].name())
		case ts.is(i, "CONFLICT") && ts.is(i+1, "REPLACE") && !ts.is(i-2, "NULL"):
			t.replaces = true
		case ts.is(i, "PRIMARY") && ts.is(i+2, "("):
			t.primaryKey = ts.namesIn(i + 2)
		case ts.is(i, "PRIMARY"):
			t.primaryKey = []string{ts[start].name()}
		case ts.is(i, "FOREIGN") && ts.is(i+2, "("):
			childKey = ts.namesIn(i + 2)
		case ts.is(i, "REFERENCES"):
			if !ts.is(start, "CONSTRAINT", "FOREIGN", "PRIMARY", "UNIQUE", "CHECK") {
				childKey = []string{ts[start].name()}
			}
			parent = write{table: ts.tableAt(i + 1)}
			if ts.is(i+2, "(") {
				parent.columns = ts.namesIn(i + 2)
			}
		case ts.is(i, "DELETE", "UPDATE") && ts.is(i+1, "CASCADE", "SET"):
			parent.verb = ts[i].word
			child := write{verb: "UPDATE", table: t.name, columns: childKey}
			if ts.is(i, "DELETE") && ts.is(i+1, "CASCADE") {
				child.verb = "DELETE"
			}
			s.triggers = append(slices.Clip(s.triggers), trigger{owner: t.name, on: parent, body: effects{writes: []write{child}}})
		}
	}
	others := slices.DeleteFunc(slices.Clone(s.tables), func(other table) bool { return other.name == t.name })
	s.tables = append(others, t)
	return s
}

// trigger reads a CREATE TRIGGER.
func (ts tokens) trigger(nameAt int) trigger {
	t := trigger{name: ts.at(nameAt).name()}
	i := nameAt + 1
	for ts.is(i, "BEFORE", "AFTER", "INSTEAD", "OF") {
		i++
	}
	t.on.verb = ts.at(i).word
	for i++; ts.is(i, "OF", ","); i += 2 {
		t.on.columns = append(t.on.columns, ts.at(i+1).name())
	}
	t.on.table = ts.tableAt(i + 1)
	t.owner = t.on.table
	// The WHEN clause goes with the first statement.
	for start := i; i < len(ts); i++ {
		if ts.is(i, ";") {
			statement := slices.Clone(ts[start:i])
			statement.locate()
			t.body.add(statement)
			start = i + 1
		}
	}
	return t
}

// alter follows the changes by which a migration gives a table other columns or names.
func (s Schema) alter(ts tokens, nameAt int) (Schema, error) {
	t, _ := s.table(ts.at(nameAt).name())
	column := nameAt + 2
	if ts.is(column, "COLUMN") {
		column++
	}
	switch {
	case ts.is(nameAt+1, "ADD"):
		s = s.withColumns(t, ts, span{column, len(ts) - 1})
		// SQLite tests the existing rows against the new column's checks.
		if added, _ := s.table(t.name); len(added.varyingChecks) > len(t.varyingChecks) {
			return s, varyingCheckError(t)
		}
		return s, nil
	case ts.is(nameAt+1, "RENAME") && ts.is(nameAt+2, "TO"):
		return s.rename(t.name, ts.at(nameAt+3).name()), nil
	}
	old := ts.at(column).name()
	follow := func(columns []string) []string {
		if !slices.Contains(columns, old) {
			return columns
		}
		columns = slices.DeleteFunc(slices.Clone(columns), func(name string) bool { return name == old })
		if ts.is(nameAt+1, "RENAME") {
			columns = append(columns, ts.at(column+2).name())
		}
		return columns
	}
	t.varyingDefaults = follow(t.varyingDefaults)
	t.varyingChecks = follow(t.varyingChecks)
	t.primaryKey = follow(t.primaryKey)
	s = s.editWrites(t.name, func(w *write) { w.columns = follow(w.columns) })
	return s.withColumns(t, nil, span{0, -1}), nil
}

// editWrites edits the writes on a table that fire triggers, or that triggers make. The result has its own triggers.
func (s Schema) editWrites(table string, edit func(*write)) Schema {
	s.triggers = slices.Clone(s.triggers)
	for i := range s.triggers {
		t := &s.triggers[i]
		if t.on.table == table {
			edit(&t.on)
		}
		t.body.writes = slices.Clone(t.body.writes)
		for k := range t.body.writes {
			if t.body.writes[k].table == table {
				edit(&t.body.writes[k])
			}
		}
	}
	return s
}

func (s Schema) rename(from, to string) Schema {
	s = s.editWrites(from, func(w *write) { w.table = to })
	s.tables = slices.Clone(s.tables)
	var names []*string
	for i := range s.tables {
		names = append(names, &s.tables[i].name)
	}
	for i := range s.triggers {
		names = append(names, &s.triggers[i].owner)
	}
	for _, name := range names {
		if *name == from {
			*name = to
		}
	}
	return s
}

func (s Schema) drop(kind, name string) (Schema, error) {
	switch kind {
	case "TRIGGER":
		s.triggers = slices.DeleteFunc(slices.Clone(s.triggers), func(t trigger) bool { return t.name == name })
	case "TABLE", "VIEW":
		dropping := effects{writes: []write{{verb: "DROP", table: name}}}
		if err := s.check(dropping, false, map[string]bool{}); err != nil {
			return s, err
		}
		s.tables = slices.DeleteFunc(slices.Clone(s.tables), func(t table) bool { return t.name == name })
		s.triggers = slices.DeleteFunc(slices.Clone(s.triggers), func(t trigger) bool { return t.owner == name })
	}
	return s, nil
}
