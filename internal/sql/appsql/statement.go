// Package appsql checks and encodes an application's statements, so that they can share a
// transaction with the commits of others, and have one result on all nodes of rqlite.
package appsql

import (
	"bytes"
	"database/sql"
	"database/sql/driver"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/quorate/quorate/internal/base/names"
	"github.com/quorate/quorate/internal/base/nature"
	"github.com/quorate/quorate/store/engine"
)

// The names by which an engine knows the application's statements, which have to run as on its own
// connection.
const (
	// On PostgreSQL the arguments are untyped texts, but for those that depend on their parameter's
	// type: a blob is bytes, an integer a duration, and a typed text is for [JSONText],
	// [ArrayText] or else [TimeTexts].
	Name   = "application"
	TxName = "application in a workspace" // its arguments are the engine's values
	// NextName stands for Name in a batch for PostgreSQL, where the statements of another commit begin.
	NextName = "application, next commit"
	// OwnName stands for Name where the statements of a commit begin that has asked for a real transaction.
	OwnName = "application, own transaction"
)

// ErrUnshared is an engine's answer to a request with the statements of several commits, if its session cannot keep
// their settings, temporary tables or deferred constraints apart. None of them was sent.
var ErrUnshared = errors.New("the statements of several commits cannot share a transaction on this session")

// Statement is a statement with a copy of its arguments.
type Statement struct {
	SQL  string
	Args []any // each a driver.Value, a time.Duration, a json.RawMessage or an [Array]
	err  error
}

// New converts arguments as database/sql does. [Statement.Encode] reports those that are unfit.
func New(sql string, args []any) Statement {
	s := Statement{SQL: sql, Args: make([]any, len(args))}
	for i, arg := range args {
		var err error
		if s.Args[i], err = convert(arg); err != nil {
			s.err = fmt.Errorf("argument %d: %w", i+1, err)
			break
		}
	}
	return s
}

// convert returns a copy of an argument. It keeps the types whose meaning database/sql would lose.
func convert(arg any) (any, error) {
	switch v := arg.(type) {
	case json.RawMessage:
		if v != nil {
			return slices.Clone(v), nil
		}
	case time.Duration, Array:
		return v, nil
	case sql.Null[time.Duration]:
		if v.Valid {
			return v.V, nil
		}
	case sql.Null[*time.Duration]:
		if v.Valid {
			return convert(v.V)
		}
	case *time.Duration, **time.Duration, *sql.Null[time.Duration]:
		if p := reflect.ValueOf(v); !p.IsNil() {
			return convert(p.Elem().Interface())
		}
	}
	// Told by its name, since programs without SQLite must not import the driver.
	if t := reflect.TypeOf(arg); t != nil && t.Name() == "ZeroBlob" && t.PkgPath() == "github.com/ncruces/go-sqlite3" {
		return nil, errors.New("sqlite3.ZeroBlob is not supported: write zeroblob(?) and pass the length")
	}
	if isList(arg) {
		return arrayOf(reflect.ValueOf(arg))
	}
	v, err := driver.DefaultParameterConverter.ConvertValue(arg)
	if b, ok := v.([]byte); ok {
		v = bytes.Clone(b)
	}
	return v, err
}

// Encode returns the statement for an engine, or an [*engine.InvalidError].
func (s *Statement) Encode(traits *engine.Traits) (engine.Statement, error) {
	tooLarge := len(s.Args) > traits.MaxParams
	invalid := func(err error) (engine.Statement, error) {
		return engine.Statement{}, &engine.InvalidError{Field: "Exec", Reason: fmt.Sprintf("cannot run %.60q: %v", s.SQL, err), TooLarge: tooLarge}
	}
	if tooLarge {
		return invalid(fmt.Errorf("%d arguments, above the limit of %d", len(s.Args), traits.MaxParams))
	}
	if s.err != nil {
		return invalid(s.err)
	}
	sql, err := normalize(s.SQL, len(s.Args), traits.Dialect)
	if err == nil && traits.Dialect == engine.PostgreSQL {
		err = checkSettings(sql, s.Args)
	}
	if err != nil {
		return invalid(err)
	}
	args := make([]engine.Value, len(s.Args))
	for i, arg := range s.Args {
		if args[i], err = encode(arg, traits); err != nil {
			return invalid(fmt.Errorf("argument %d: %w", i+1, err))
		}
	}
	if nature.IsReplicated(*traits) { // its engine does this again, with the time at which it sends
		if _, err := Replicate(sql, args, Nodes{}); err != nil {
			return invalid(err)
		}
	}
	return engine.Statement{Name: Name, SQL: sql, Args: args}, nil
}

// encode refuses what an engine would refuse later, and with it the whole batch.
func encode(arg any, traits *engine.Traits) (engine.Value, error) {
	var value engine.Value
	switch v := arg.(type) {
	case nil:
		return engine.Null(), nil
	case []byte:
		if v == nil {
			return engine.Null(), nil
		}
		return engine.Blob(string(v)), nil
	case json.RawMessage:
		if traits.Dialect == engine.PostgreSQL && bytes.Contains(v, []byte(`\`)) { // bytea would read escapes
			return engine.Text(jsonMark + string(v)), checkText(string(v))
		}
		return encode(string(v), traits)
	case Array:
		if traits.Dialect != engine.PostgreSQL {
			return value, errors.New("only PostgreSQL takes a slice: pass JSON, and write IN (SELECT value FROM json_each(?))")
		}
		if v == "" {
			return engine.Null(), nil
		}
		return engine.Text(arrayMark + string(v)), checkText(string(v))
	case time.Duration:
		return engine.Int(int64(v)), nil
	case time.Time:
		utc := v.UTC().Format("2006-01-02T15:04:05.000000000Z") // a fixed width sorts as text
		if traits.Dialect == engine.PostgreSQL {
			return engine.Text(utc + " " + postgresTime(v)), nil
		}
		return encode(utc, traits)
	case bool:
		value = engine.Int(0)
		if v {
			value = engine.Int(1)
		}
	case int64:
		value = engine.Int(v)
	case float64:
		if math.IsNaN(v) || math.IsInf(v, 0) {
			return value, errors.New("the number is not finite")
		}
		value, arg = engine.Float(v), strconv.FormatFloat(v, 'f', -1, 64) // 1e+06 is no integer
	case string:
		if nature.IsReplicated(*traits) && names.IsBlobLiteral(v) {
			return value, errors.New("rqlite would take the text for a blob literal")
		}
		if err := checkText(v); err != nil {
			return value, err
		}
		value = engine.Text(v)
	case driver.Valuer: // the converter lets decimals pass
		inner, err := v.Value()
		if _, again := inner.(driver.Valuer); again || err != nil {
			return value, errors.Join(fmt.Errorf("%T has no plain value", v), err)
		}
		return encode(inner, traits)
	default:
		return value, fmt.Errorf("unsupported type %T", v)
	}
	if traits.Dialect == engine.PostgreSQL {
		return engine.Untyped(fmt.Sprint(arg)), nil
	}
	return value, nil
}

// jsonMark begins no time.
const jsonMark = "json "

// JSONText returns the JSON of an argument, if it is not a time.
func JSONText(arg string) (text string, ok bool) { return strings.CutPrefix(arg, jsonMark) }

// TimeTexts returns the forms of a time: for PostgreSQL's types of times, and for all others.
func TimeTexts(arg string) (zoned, utc string) {
	utc, zoned, _ = strings.Cut(arg, " ")
	return zoned, utc
}

// postgresTime keeps the zone, since a date and a timestamp without one take the time on its clock. The
// server would round where pgx cuts off, perhaps into the next day.
func postgresTime(t time.Time) string {
	const layout = "-01-02 15:04:05.000000-07:00:00"
	year, era := t.Year(), ""
	if year < 1 {
		year, era = 1-year, " BC"
	}
	return fmt.Sprintf("%04d%s%s", year, t.Format(layout), era)
}

func checkText(s string) error {
	if strings.IndexByte(s, 0) >= 0 || !utf8.ValidString(s) {
		return errors.New("the text has a NUL character or is not valid UTF-8")
	}
	return nil
}
