package client

import (
	"encoding/base64"
	"errors"
	"fmt"
	"math"
	"strings"
	"unsafe"

	"github.com/quorate/quorate/internal/json/jsontext"
	"github.com/quorate/quorate/store/engine"
)

// A faulty server must not be able to exhaust the client's memory. So the decoder counts a result's values, and checks
// them against the limit, before it allocates them.

// DecodeError reports a value that could not be read exactly from rqlite's response, such as bytes that rqlite has corrupted.
// It is wrapped in an [*engine.Error] that matches [engine.ErrProtocol].
type DecodeError struct {
	// Statement is the position of the statement in the request.
	Statement int
	// Column is the name of the column.
	Column string
	// Problem says what is wrong with the value.
	Problem string
}

// Error returns a message that says which statement and column could not be decoded, and why.
func (e *DecodeError) Error() string {
	return fmt.Sprintf("statement %d, column %q: %s", e.Statement, e.Column, e.Problem)
}

// readProbeResults is [format.readResults] for the client's own requests, whose responses are small.
func readProbeResults(body []byte, statements int) ([]engine.Result, *failure) {
	return format{}.readResults(body, statements, maxProbeResponse)
}

// readResults decodes a response with status 200 into one result per statement, or returns the failure that it reports.
// The results may take up to memory bytes.
func (f format) readResults(body []byte, statements int, memory int64) ([]engine.Result, *failure) {
	d, err := decodeBody(body, statements, memory, f)
	switch {
	case errors.Is(err, engine.ErrTooLarge):
		return nil, &failure{reason: engine.ErrTooLarge, err: err}
	case err != nil:
		return nil, &failure{reason: engine.ErrProtocol, err: err}
	case d.hasRequestError:
		return nil, classifyRequestError(d.requestError)
	case d.failedIndex >= 0:
		// A server that rolls back runs no further statement.
		rollsBack := d.failedIndex == len(d.results)-1
		return nil, classifyStatement(d.failedIndex, d.statementError, rollsBack)
	case len(d.results) != statements:
		return nil, &failure{reason: engine.ErrProtocol, err: fmt.Errorf("%d results for %d statements", len(d.results), statements)}
	case d.valueError != nil:
		return nil, &failure{outcome: engine.Applied, reason: engine.ErrProtocol, err: d.valueError}
	}
	return d.results, nil
}

// decodedBody is the content of a response of /db/execute or /db/query.
type decodedBody struct {
	results []engine.Result

	failedIndex    int    // position of the first result that holds an error, or -1
	statementError string // that result's error message

	requestError    string // the top-level error message
	hasRequestError bool

	// valueError is the first value that could not be represented. The rest of the
	// response is decoded nevertheless, since it says whether a write was applied.
	valueError *DecodeError
}

// decodeBody parses a response to want statements. It fails if the JSON is malformed, or with [engine.ErrTooLarge] if
// the results need more than memory bytes. Errors that the server reports are part of the result.
//
// Integers never pass through a float64, so they stay exact. Strings are copied, so data may be reused.
func decodeBody(data []byte, want int, memory int64, f format) (decodedBody, error) {
	p := parser{memoryLeft: memory, format: f}
	p.Text = unsafe.String(unsafe.SliceData(data), len(data)) // This is safe, because the results hold only copies.
	out := decodedBody{failedIndex: -1}
	sawResults := false
	err := p.object(func(key string) error {
		switch key {
		case "results":
			if sawResults {
				return p.Fail("two lists of results")
			}
			sawResults = true
			out.results = make([]engine.Result, 0, min(want, 1024))
			return p.array(func() error {
				if len(out.results) == want {
					return p.Fail("more results than statements")
				}
				return p.result(&out)
			})
		case "error":
			s, null, err := p.stringOrNull()
			if err == nil && !null {
				out.requestError, out.hasRequestError = s, true
			}
			return err
		}
		return p.skip()
	})
	if err != nil {
		return decodedBody{}, err
	}
	if err := p.Finish(); err != nil {
		return decodedBody{}, err
	}
	if !sawResults && !out.hasRequestError {
		return decodedBody{}, p.Fail("neither results nor an error")
	}
	return out, nil
}

// result reads one element of "results".
func (p *parser) result(out *decodedBody) error {
	index := len(out.results)
	var (
		res              engine.Result
		affinities       []affinity
		sawCols          bool
		deferredValuesAt = -1 // where "values" is, if it came before "columns" or "types"
		sawType          bool
	)
	err := p.object(func(key string) error {
		switch key {
		case "columns":
			if sawCols {
				return p.Fail("two lists of columns")
			}
			sawCols = true
			if p.null() {
				return nil
			}
			res.Columns = []string{}
			return p.array(func() error {
				if len(res.Columns) == maxColumns {
					return p.Fail("more columns than SQLite allows")
				}
				s, err := p.string()
				if err == nil {
					res.Columns = append(res.Columns, s)
					err = p.reserve(columnSize)
				}
				return err
			})
		case "types":
			sawType = true
			if p.null() {
				return nil
			}
			return p.array(func() error {
				if len(affinities) == maxColumns {
					return p.Fail("more types than SQLite allows columns")
				}
				s, err := p.string()
				affinities = append(affinities, affinityOf(s))
				return err
			})
		case "values":
			if p.null() {
				return nil
			}
			if !sawCols || !sawType {
				deferredValuesAt = p.Pos
				return p.skip()
			}
			return p.rows(out, index, &res, affinities)
		case "last_insert_id":
			n, err := p.integer()
			res.LastInsertID = n
			return err
		case "rows_affected":
			n, err := p.integer()
			res.RowsAffected = n
			return err
		case "error":
			s, null, err := p.stringOrNull()
			if err == nil && !null && out.failedIndex < 0 {
				out.failedIndex, out.statementError = index, s
			}
			return err
		}
		return p.skip()
	})
	if err != nil {
		return err
	}
	if deferredValuesAt >= 0 {
		end := p.Pos
		p.Pos = deferredValuesAt
		if err := p.rows(out, index, &res, affinities); err != nil {
			return err
		}
		p.Pos = end
	}
	out.results = append(out.results, res)
	return nil
}

// maxColumns is the most that SQLite can be built to allow (sqlite.org/limits.html).
const maxColumns = 32767

// These are the sizes of a value and a column in memory, without their texts.
const (
	valueSize  = int(unsafe.Sizeof(engine.Value{}))
	columnSize = 2 * int(unsafe.Sizeof("")) // the list of columns grows by doubling
)

// rows reads the rows of a result.
func (p *parser) rows(out *decodedBody, index int, res *engine.Result, affinities []affinity) error {
	width := len(res.Columns)
	if len(affinities) != 0 && len(affinities) != width {
		return p.Fail("columns and types differ in number")
	}
	if res.Values != nil {
		return p.Fail("two lists of values")
	}
	n := p.countValues(width)
	if err := p.reserve(n * valueSize); err != nil {
		return err
	}
	res.Values = make([]engine.Value, 0, n)
	return p.array(func() error {
		col := 0
		err := p.array(func() error {
			if col >= width {
				return p.Fail("more values than columns")
			}
			columnAffinity := affinityOther
			if len(affinities) != 0 {
				columnAffinity = affinities[col]
			}
			v, problem, err := p.value(columnAffinity)
			if err != nil {
				return err
			}
			if problem != "" && out.valueError == nil {
				out.valueError = &DecodeError{Statement: index, Column: res.Columns[col], Problem: problem}
			}
			res.Values = append(res.Values, v)
			col++
			return nil
		})
		if err == nil && col != width {
			err = p.Fail("fewer values than columns")
		}
		return err
	})
}

// affinity is what a column's declared type says about its values.
type affinity uint8

const (
	affinityOther affinity = iota // text, JSON, or no declared type
	affinityNumeric
	affinityInt
	affinityReal
	affinityBlob
)

// affinityOf follows SQLite's rules of column affinity, whose order matters
// (sqlite.org/datatype3.html, section 3.1). A type of an expression is one of
// "integer", "real", "text", "blob".
func affinityOf(decl string) affinity {
	s := strings.ToLower(decl)
	switch {
	case strings.Contains(s, "int"):
		return affinityInt
	case strings.Contains(s, "char"), strings.Contains(s, "clob"), strings.Contains(s, "text"), s == "json", s == "":
		return affinityOther
	case strings.Contains(s, "blob"):
		return affinityBlob
	case strings.Contains(s, "real"), strings.Contains(s, "floa"), strings.Contains(s, "doub"):
		return affinityReal
	}
	return affinityNumeric
}

// value reads a value of a row. A problem, if not empty, says why the value
// cannot be represented.
func (p *parser) value(columnAffinity affinity) (v engine.Value, problem string, err error) {
	switch p.Next() {
	case '"':
		from := p.Pos
		s, err := p.string()
		if err != nil {
			return v, "", err
		}
		if p.format.refusesReplaced && hasReplacedBytes(p.Text[from:p.Pos]) {
			return v, "rqlite has replaced bytes that are not UTF-8: select hex() of the value instead", nil
		}
		if p.format.refusesBase64 && columnAffinity != affinityOther && isBase64(s) {
			return v, ambiguousBlob, nil
		}
		if columnAffinity == affinityBlob && !p.format.blobArrays {
			// Blobs arrive in base64. A text in a blob column does not, and is
			// rarely valid base64.
			if b, err := base64.StdEncoding.Strict().DecodeString(s); err == nil {
				return engine.Blob(string(b)), "", nil
			}
		}
		return engine.Text(s), "", nil
	case 'n':
		return engine.Null(), "", p.skip()
	case 't':
		return engine.Int(1), "", p.skip()
	case 'f':
		return engine.Int(0), "", p.skip()
	case '[':
		return p.blob()
	case '{':
		return v, "not a scalar", p.skip()
	}
	text, err := p.number()
	if err != nil {
		return v, "", err
	}
	v, problem = numberValue(text, columnAffinity)
	return v, problem, nil
}

// numberValue converts a JSON number to a value, or returns why it cannot.
//
// rqlite prints whole reals like integers, so the column's affinity decides between the two. But rqlite takes the type
// of an expression from its first row, so a column of reals may also hold integers. A number that is too large to be an
// exact real therefore stays an integer.
func numberValue(text string, columnAffinity affinity) (engine.Value, string) {
	n, isInt := jsontext.Integer(text)
	whole := !strings.ContainsAny(text, ".eE")
	tooLargeForReal := n > 1<<53 || n < -1<<53
	looksInteger := whole && (columnAffinity != affinityReal || tooLargeForReal)
	if isInt && (columnAffinity == affinityInt || looksInteger) {
		return engine.Int(n), ""
	}
	f, ok := jsontext.Float(text)
	overflowsInteger := columnAffinity == affinityInt && f == math.Trunc(f)
	if !ok || overflowsInteger {
		return engine.Null(), "a number is out of range"
	}
	return engine.Float(f), ""
}

// integer reads a counter: an integer, or null for 0.
func (p *parser) integer() (int64, error) {
	if p.null() {
		return 0, nil
	}
	text, err := p.number()
	if err != nil {
		return 0, err
	}
	n, ok := jsontext.Integer(text)
	if !ok {
		return 0, p.Fail("a counter that is not an int64")
	}
	return n, nil
}
