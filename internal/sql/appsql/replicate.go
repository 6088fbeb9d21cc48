package appsql

import (
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/sql/sqllex"
	"github.com/quorate/quorate/store/engine"
)

// Each node of rqlite runs a write for itself, and one that was down runs it later. If the write reads the clock or
// draws a random value, the nodes get different rows; and if a constraint then fails on one of them, that node drops
// the whole request, with all commits in it. rqlite's own cure misses many calls, and prints the statement anew
// with each name in double quotes, where SQLite takes a misspelt one for a string. So the client turns it off, and
// sends what Replicate makes of the text. That changes only the calls concerned: see clock.go and random.go.

// Replicated is a write that has SQLite's result, and the same one on each node.
type Replicated struct {
	SQL string
	// Guard, if there is one, has to follow directly. It fails if the result cannot be right: see [GuardFailure].
	Guard string
	// DrawsByRow tells that random() now depends on the number or rowid of a row, which SQLite may refuse: see [ExplainKey].
	DrawsByRow bool
	// Warnings say what may differ between the nodes all the same.
	Warnings []string
	// DependsOnSchema tells that the text might be another if [Nodes] knew of a new index or table.
	DependsOnSchema bool
	// Indexed has the expressions that a CREATE INDEX gives to a function for times.
	Indexed []string
	// Names maps the name that SQLite gives a changed column of RETURNING, if that has no alias, to its name as written.
	Names map[string]string
}

// Nodes is what [Replicate] needs to know beside the statement.
type Nodes struct {
	Now time.Time
	// Indexed has the expressions of [Replicated.Indexed] in the database.
	Indexed map[string]bool
	// WithRowids has the names of the tables that have rowids, in lower case.
	WithRowids map[string]bool
}

// Replicate returns what to send to rqlite for a write or a schema statement, with the same arguments.
// Its error says why no text can be right.
func Replicate(sql string, args []engine.Value, nodes Nodes) (Replicated, error) {
	if !needsLook(sql) {
		return Replicated{SQL: sql}, nil
	}
	var result Replicated
	var text strings.Builder
	statements, rest := split(sql)
	for _, ts := range statements {
		if result.Guard != "" && !ts.is(0, ";") {
			return Replicated{}, errors.New("on rqlite, a statement with random values for its rows must be the last of its text")
		}
		count := min(ts.numberParameters(), len(args))
		r := replicator{tokens: ts, args: args[:count], nodes: nodes, result: &result}
		if err := r.run(); err != nil {
			return Replicated{}, err
		}
		ts.write(&text, false)
		args = args[count:]
	}
	result.SQL = sql
	if text.String()+rest != sql {
		result.SQL = text.String() // rqlite would count no rows for a statement before a comment
	}
	return result, nil
}

// sensitive has the functions and keywords whose value depends on the node.
var sensitive = []string{
	"date", "time", "datetime", "julianday", "unixepoch", "strftime", "timediff",
	"current_date", "current_time", "current_timestamp", "random", "randomblob", "total_changes",
}

// needsLook spares nearly all statements the cost of keeping their tokens.
func needsLook(sql string) bool {
	for l := (sqllex.Lexer{SQL: sql, SQLite: true}); l.Next(); {
		isName := l.Kind == sqllex.Quoted || l.Kind == sqllex.Word
		if isName && isSensitive(strings.Trim(sql[l.Start:l.End], "\"`[]")) {
			return true
		}
	}
	return false
}

func isSensitive(name string) bool {
	return slices.ContainsFunc(sensitive, func(s string) bool { return len(s) == len(name) && strings.EqualFold(s, name) })
}

// replicator changes one statement.
type replicator struct {
	tokens
	args   []engine.Value
	nodes  Nodes
	result *Replicated
	copied int // bytes of expressions that are sent twice
}

func (r *replicator) run() error {
	if !r.locate() {
		return errors.New("the brackets are nested too deeply")
	}
	kind, name := r.object()
	writesRows := slices.ContainsFunc(r.tokens, func(t token) bool { return t.word == "INTO" || t.word == "UPDATE" || t.word == "DELETE" })
	switch {
	case writesRows && r.is(0, "INSERT", "UPDATE", "DELETE", "REPLACE", "WITH"):
		return r.changeWrite()
	case kind == "TABLE" && r.is(name+1, "AS"):
		if err := r.changeWrite(); err != nil || r.result.Guard == "" {
			return err
		}
		return errors.New(GuardFailure) // SQLite does not count these rows
	case kind != "":
		r.checkSchema(kind, r.at(name).name())
	}
	return nil
}

// changeWrite goes backwards, so that the arguments of a call have been changed when it is.
func (r *replicator) changeWrite() error {
	for i := len(r.tokens) - 1; i >= 0; i-- {
		if r.isClockKeyword(i) {
			r.tokens[i].out = r.clockText(r.tokens[i].name())
		}
		c, ok := r.sensitiveCall(i)
		if !ok {
			continue
		}
		var err error
		switch c.function {
		case "total_changes":
			err = errors.New("on rqlite, total_changes() differs between the nodes")
		case "random", "randomblob":
			err = r.fixRandom(c)
		default:
			err = r.fixTime(c)
		}
		if err != nil {
			return err
		}
	}
	r.noteNames()
	return nil
}

func (r *replicator) sensitiveCall(i int) (call, bool) {
	if !r.is(i+1, "(") || !isSensitive(r.tokens[i].name()) {
		return call{}, false
	}
	return r.callAt(i)
}

// checkSchema notes the expressions of an index. It also warns of a trigger that differs between the nodes, since [Schema]
// cannot refuse Quorate's own writes that fire it.
func (r *replicator) checkSchema(kind, name string) {
	if strings.HasPrefix(name, "quorate_") {
		return
	}
	if kind == "TRIGGER" && r.varies(span{0, len(r.tokens) - 1}) {
		r.warn("the trigger " + name + " reads the clock or draws a random value; let it use a column that the statement sets")
	}
	for i := range r.tokens {
		if c, isCall := r.sensitiveCall(i); isCall && kind == "INDEX" {
			r.noteIndexed(c)
		}
	}
}

func (r *replicator) warn(text string) {
	if !slices.Contains(r.result.Warnings, text) {
		r.result.Warnings = append(r.result.Warnings, text)
	}
}

// argument returns the value of an expression that is just a parameter.
func (r *replicator) argument(s span) (engine.Value, bool) {
	n := r.tokens[s.first].number
	if s.first != s.last || n < 1 || n > len(r.args) {
		return engine.Value{}, false
	}
	return r.args[n-1], true
}
