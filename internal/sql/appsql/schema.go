package appsql

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/sql/sqllex"
)

// Defaults, triggers and views run on each node of rqlite, where no client can give them a time or a random value. They
// cannot be rewritten either, since a constant would give every row the same token. So a write that reaches one is
// refused.

// Schema has what the application's tables, views and triggers add to a write. The zero value is an empty schema, and
// no method changes a value.
type Schema struct {
	tables   []table // and views
	triggers []trigger
}

type table struct {
	name            string
	varyingDefaults []string // the names of their columns
	view            effects
}

// trigger is a trigger, or the action of a foreign key.
type trigger struct {
	name  string // empty for an action
	owner string // the table with which it is dropped
	on    write
	body  effects
}

// Run returns the schema as the statements in sql leave it. It fails if one of them would reach a default, trigger or
// view that differs between the nodes.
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
		switch {
		case isCopyOfRows, ts.is(0, "INSERT", "UPDATE", "DELETE", "REPLACE", "WITH"):
			var own effects
			own.add(ts)
			if err := s.check(own, map[string]bool{}); err != nil {
				return s, err
			}
		case ts.is(0, "CREATE"):
			s = s.create(ts, kind, name)
		case ts.is(0, "ALTER"):
			s = s.alter(ts, name)
		case ts.is(0, "DROP") && ts.is(2, "IF"):
			s = s.drop(ts.at(1).word, ts.tableAt(4))
		case ts.is(0, "DROP"):
			s = s.drop(ts.at(1).word, ts.tableAt(2))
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
	return slices.ContainsFunc(s.tables, func(t table) bool { return t.view.varies || len(t.varyingDefaults) > 0 }) ||
		slices.ContainsFunc(s.triggers, func(t trigger) bool { return t.body.varies })
}

func (s Schema) table(name string) (t table, exists bool) {
	if i := slices.IndexFunc(s.tables, func(t table) bool { return t.name == name }); i >= 0 {
		return s.tables[i], true
	}
	return table{name: name}, false
}

// check follows effects through the schema. seen has the views and triggers that it has entered, which may form a cycle.
func (s Schema) check(e effects, seen map[string]bool) error {
	const varies = "reads the clock or draws a random value, which differs between the nodes of rqlite"
	enter := func(key string, inner effects) error {
		if seen[key] {
			return nil
		}
		seen[key] = true
		return s.check(inner, seen)
	}
	for _, name := range e.reads {
		t, _ := s.table(name)
		if t.view.varies {
			return fmt.Errorf("the view %s %s: put the view's query into the statement", name, varies)
		}
		if err := enter("view "+name, t.view); err != nil {
			return err
		}
	}
	for _, w := range e.writes {
		t, _ := s.table(w.table)
		for _, column := range t.varyingDefaults {
			if w.verb == "INSERT" && !w.sets(column) {
				return fmt.Errorf("the default of %s.%s %s: set that column in the INSERT", w.table, column, varies)
			}
		}
		for i, fired := range s.triggers {
			if !fired.isFiredBy(w) {
				continue
			}
			if fired.body.varies {
				return fmt.Errorf("the trigger %s %s: let the trigger use a column that the statement sets", fired.name, varies)
			}
			err := enter(fmt.Sprint("trigger ", i), fired.body)
			if err != nil && fired.name != "" {
				return fmt.Errorf("in the trigger %s, %w", fired.name, err)
			} else if err != nil {
				return err
			}
		}
	}
	return nil
}

func (t trigger) isFiredBy(w write) bool {
	return t.on.verb == w.verb && t.on.table == w.table && (t.on.columns == nil || slices.ContainsFunc(t.on.columns, w.sets))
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
	for i := list.first; i <= list.last; i++ {
		switch {
		case ts[i].partner > 0:
			i = ts[i].partner
		case ts.is(i, ","):
			start = i + 1
		case ts.is(i, "DEFAULT") && i < list.last && ts.varies(span{i + 1, max(i+1, ts[i+1].partner)}):
			t.varyingDefaults = append(slices.Clip(t.varyingDefaults), ts[start].name())
		case ts.is(i, "REFERENCES"):
			parent = write{table: ts.tableAt(i + 1)}
			if ts.is(i+2, "(") {
				parent.columns = ts.namesIn(i + 2)
			}
		case ts.is(i, "DELETE", "UPDATE") && ts.is(i+1, "CASCADE", "SET"):
			parent.verb = ts[i].word
			child := write{verb: "UPDATE", table: t.name}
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

// alter follows the changes by which a migration gives a table other defaults.
func (s Schema) alter(ts tokens, nameAt int) Schema {
	t, _ := s.table(ts.at(nameAt).name())
	column := nameAt + 2
	if ts.is(column, "COLUMN") {
		column++
	}
	switch {
	case ts.is(nameAt+1, "ADD"):
		return s.withColumns(t, ts, span{column, len(ts) - 1})
	case ts.is(nameAt+1, "RENAME") && ts.is(nameAt+2, "TO"):
		return s.rename(t.name, ts.at(nameAt+3).name())
	}
	if i := slices.Index(t.varyingDefaults, ts.at(column).name()); i >= 0 {
		t.varyingDefaults = slices.Delete(slices.Clone(t.varyingDefaults), i, i+1)
		if ts.is(nameAt+1, "RENAME") {
			t.varyingDefaults = append(t.varyingDefaults, ts.at(column+2).name())
		}
	}
	return s.withColumns(t, nil, span{0, -1})
}

func (s Schema) rename(from, to string) Schema {
	s.tables, s.triggers = slices.Clone(s.tables), slices.Clone(s.triggers)
	var names []*string
	for i := range s.tables {
		names = append(names, &s.tables[i].name)
	}
	for i := range s.triggers {
		names = append(names, &s.triggers[i].owner, &s.triggers[i].on.table)
	}
	for _, name := range names {
		if *name == from {
			*name = to
		}
	}
	return s
}

func (s Schema) drop(kind, name string) Schema {
	switch kind {
	case "TRIGGER":
		s.triggers = slices.DeleteFunc(slices.Clone(s.triggers), func(t trigger) bool { return t.name == name })
	case "TABLE", "VIEW":
		s.tables = slices.DeleteFunc(slices.Clone(s.tables), func(t table) bool { return t.name == name })
		s.triggers = slices.DeleteFunc(slices.Clone(s.triggers), func(t trigger) bool { return t.owner == name })
	}
	return s
}
