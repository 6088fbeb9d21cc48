package appsql

import (
	"crypto/rand"
	"encoding/binary"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"github.com/quorate/quorate/internal/sql/sqllex"
)

// A call that SQLite evaluates once becomes a constant, which the client draws. For a call in each row, SQL has no
// generator that the client could seed. So random() becomes a polynomial of the row's number or rowid, with random
// coefficients: any four rows get independent values, but these four give away the rest. That will not do for the tokens that are
// made with randomblob(). There, and where rows have no number, a guard fails the write if it has changed several rows.
//
// A row's number depends on the plan, and each node plans by statistics of its own. So the rowid is taken where there is one.

// GuardFailure says why a [Replicated.Guard] has failed.
const GuardFailure = "on rqlite, this statement cannot give several rows random values of their own: pass the values as arguments"

// failIfSeveral overflows if the statement before it has changed more than one row.
const failIfSeveral = `SELECT abs(-9223372036854775807-1) WHERE changes()>1`

const (
	rowNumber = `row_number() OVER ()`
	rowid     = `_rowid_`
	// In a table without rowids, rqlite takes this for a string, which counts as 0.
	rowidOrZero = `"_rowid_"`
)

// maxRandomBlob bounds the bytes that are written into a statement.
const maxRandomBlob = 64 << 20

var errRandomChoice = errors.New("on rqlite, random values cannot choose the rows here: use ORDER BY random() with LIMIT")

func (r *replicator) fixRandom(c call) error {
	here := r.tokens[c.first].place
	isOnlyReturned := func(p place) bool { return p.clause == inReturning }
	isWellFormed := c.function == "random" && len(c.args) == 0 || c.function == "randomblob" && len(c.args) == 1
	if !isWellFormed || isOnlyReturned(here) || here.within(isOnlyReturned) {
		return nil
	}
	// A subquery that refers to an outer row is run for each, and would repeat its values. That of an IN seldom
	// does, and is there to change several rows.
	if here.within(place.isPerRow) && r.hasColumns(here.query) && !r.is(here.query.open-1, "IN") {
		r.result.Guard = failIfSeveral
	}
	var text string
	var err error
	switch {
	case !here.isPerRow():
		text, err = r.randomConstant(c)
	case c.function == "randomblob":
		text, err = r.blobOfOneRow(c, here)
	default:
		var key string
		key, err = r.keyOfRow(here)
		text = randomOf(key)
		r.result.DrawsByRow = true
	}
	if err != nil {
		return err
	}
	if len(c.args) == 0 {
		r.replace(c.span, text)
	} else {
		r.replace(span{c.first, c.first + 1}, " coalesce("+text+",") // a parameter has to stay
	}
	return nil
}

// keyOfRow returns an expression that differs from row to row, and that SQLite allows here.
func (r *replicator) keyOfRow(here place) (string, error) {
	mayNumberRows := !here.query.writes && here.clause != inCondition && !here.inWindow
	table, readsOneTable := r.onlyTable(here.query)
	switch {
	case mayNumberRows && !(readsOneTable && r.hasRowids(here.query)):
		return r.numberRows(), nil
	case readsOneTable:
		return table + "." + rowid, nil
	case here.within(place.isPerRow):
		return "", errRandomChoice // The name alone might be the rowid of the outer row.
	case here.query.writes && here.clause == inValues:
		r.guardRowids(here.query)
		return rowidOrZero, nil
	}
	return rowid, nil
}

// hasRowids reports whether each row of a SELECT from one table is known to have a rowid.
func (r *replicator) hasRowids(q *query) bool {
	table := r.at(r.lastOfName(q.from + 1)).name()
	if r.isCommonTable(table) || r.mayMergeRows(q) {
		return false
	}
	r.result.DependsOnSchema = true
	return r.nodes.WithRowids[table]
}

// numberRows returns the expression for a row's number, and warns that the nodes may disagree on it.
func (r *replicator) numberRows() string {
	r.warn("a write to " + r.writtenTable() + " draws random values for rows that each node may read in another order;" +
		" choose the rows and values in Go, and pass them as arguments")
	return rowNumber
}

// ExplainKey adds the cause to SQLite's refusal of a statement with [Replicated.DrawsByRow], if that names what was put in.
func ExplainKey(refusal string) string {
	namesKey := strings.Contains(refusal, rowid) || strings.Contains(refusal, "window function")
	if !namesKey {
		return refusal
	}
	return GuardFailure + " (" + refusal + ")"
}

// hasColumns reports whether a subquery names anything that may be a column or a table.
func (ts tokens) hasColumns(q *query) bool {
	for i := q.open + 2; i < ts[q.open].partner; i++ {
		isFunction := ts.is(i+1, "(")
		// A name directly behind a value is an alias, an operator or the next keyword.
		followsValue := ts.is(i-1, ")", "NULL") || ts[i-1].kind == sqllex.Text || ts[i-1].kind == sqllex.Param || startsWithDigit(ts[i-1].text)
		isAliasOrType := ts.is(i-1, "AS", "COLLATE")
		isReserved := ts.is(i, "SELECT", "AS", "CASE", "WHEN", "THEN", "ELSE", "NOT", "NULL", "LIMIT")
		if ts[i].isName() && !isFunction && !followsValue && !isAliasOrType && !isReserved {
			return true
		}
	}
	return false
}

// randomConstant returns one value of a call.
func (r *replicator) randomConstant(c call) (string, error) {
	if c.function == "random" {
		return fmt.Sprintf("(0+%d)", int64(draw())), nil // ORDER BY would take a mere number for a column's
	}
	size, ok := r.constantSize(c)
	if !ok || size > maxRandomBlob {
		return "", errors.New("on rqlite, the size of randomblob() must be a number or an integer argument, of at most 64 MiB")
	}
	blob := make([]byte, max(size, 1))
	rand.Read(blob)
	return fmt.Sprintf("(x'%x')", blob), nil
}

func (r *replicator) constantSize(c call) (size int64, ok bool) {
	if len(c.args) != 1 {
		return 0, false
	}
	s := c.args[0]
	if v, ok := r.argument(s); ok {
		return v.Int()
	}
	size, err := strconv.ParseInt(r.tokens[s.first].text, 10, 64)
	return size, err == nil && s.first == s.last
}

// blobOfOneRow returns a value of randomblob() that is right if the statement changes one row.
func (r *replicator) blobOfOneRow(c call, here place) (string, error) {
	if here.clause != inValues {
		return "", errRandomChoice
	}
	r.result.Guard = failIfSeveral
	first, err := r.randomConstant(c)
	if err != nil || here.query.writes {
		return first, err
	}
	// With one value for all, an INSERT that ignores conflicts would add one row, and pass the guard.
	others, err := r.randomConstant(c)
	return "CASE " + r.numberRows() + " WHEN 1 THEN " + first + " ELSE " + others + " END", err
}

// guardRowids guards an UPDATE in case its rows have no rowid, or FROM makes the name ambiguous.
func (r *replicator) guardRowids(q *query) {
	if q.hasFrom || r.result.Guard == failIfSeveral {
		r.result.Guard = failIfSeveral
		return
	}
	r.result.Guard = failIfSeveral + ` AND (SELECT typeof(` + rowidOrZero + `) FROM ` + r.writtenTable() + ` LIMIT 1)='text'`
}

// randomOf returns an expression with 64 random bits for each value of key. It joins three polynomials, since
// SQLite's integers have room for products of 31 bits. Their primes differ, so that no two keys are the same for all.
func randomOf(key string) string {
	polynomial := func(prime uint64) string {
		sum := strconv.FormatUint(draw()%prime, 10)
		for range 3 {
			sum = fmt.Sprintf("(%s*(%s%%%d)+%d)%%%[3]d", sum, key, prime, draw()%prime)
		}
		return sum
	}
	return fmt.Sprintf("(((%s)<<33)|((%s&2147483647)<<2)|(%s&3))", polynomial(2147483647), polynomial(2147483629), polynomial(2147483587))
}

func draw() uint64 {
	var b [8]byte
	rand.Read(b[:])
	return binary.LittleEndian.Uint64(b[:])
}
