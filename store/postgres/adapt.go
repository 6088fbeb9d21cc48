package postgres

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"strconv"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/quorate/quorate/internal/sql/appsql"
	"github.com/quorate/quorate/store/engine"
)

// Most of the application's arguments are sent as text, which the server converts. Bytes, JSON, times, durations and
// slices have no text that suits all types. Their encoding therefore adapts to the type of their parameter, as in pgx.

const (
	oidDate        = 1082
	oidTime        = 1083
	oidTimestamp   = 1114
	oidTimestampTZ = 1184
	oidInterval    = 1186
	oidUUID        = 2950
	oidFirstOwn    = 16384 // the lowest OID of a user-defined type
)

// adapts reports whether the encoding of st's argument i depends on the type of its parameter.
func adapts(st *engine.Statement, i int) bool {
	return st.Name == appsql.Name && !st.Args[i].IsNull() && !st.Args[i].IsUntyped()
}

func hasAdapting(st *engine.Statement) bool {
	for i := 0; st.Name == appsql.Name && i < len(st.Args); i++ {
		if adapts(st, i) {
			return true
		}
	}
	return false
}

// takesColumnTypes reports whether st is a statement of the application in which the server chooses a parameter's type.
// If it were prepared, it would keep that type after the column's type changes, and convert values twice.
func takesColumnTypes(st *engine.Statement) bool {
	for i := 0; isApplication(*st) && i < paramCount(st); i++ {
		if oid, _ := paramType(st, i); oid == 0 {
			return true
		}
	}
	return false
}

// parameter is the type that the server has chosen for a parameter.
type parameter struct {
	oid  uint32
	base uint32 // the base type if oid is a domain; otherwise oid
}

// appendAdapted appends the encoding of v for parameter p, and returns its format and the type to declare. The column's
// type may have changed since p was described. So a value that another type would misread is declared with the
// described type. Other values are declared as 0, which lets the server choose.
func appendAdapted(b []byte, v engine.Value, p parameter) (_ []byte, format int16, declared uint32) {
	oid := p.oid
	if nanos, ok := v.Int(); ok && p.base == oidInterval {
		// As text, PostgreSQL 14 takes only 32 bits of microseconds. The days and months that follow are zero.
		b = binary.BigEndian.AppendUint64(b, uint64(nanos/1000))
		return binary.BigEndian.AppendUint64(b, 0), formatBinary, oid
	} else if ok {
		return strconv.AppendInt(b, nanos, 10), formatText, oid
	}
	if text, ok := v.Text(); ok {
		if array, ok := appsql.ArrayText(text); ok {
			return append(b, array...), formatText, oid
		}
		if json, ok := appsql.JSONText(text); ok && p.base == oidBytes {
			return append(b, json...), formatBinary, 0
		} else if ok {
			return append(b, json...), formatText, oid
		}
		zoned, utc := appsql.TimeTexts(text)
		isDateOrTime := oid == oidDate || oid == oidTime || oid == oidTimestamp || oid == oidTimestampTZ
		if isDateOrTime || oid >= oidFirstOwn {
			return append(b, zoned...), formatText, 0
		}
		return append(b, utc...), formatText, 0
	}
	bytes, _ := v.Bytes()
	isBinaryUUID := p.base == oidUUID && len(bytes) == 16
	if p.base == oidBytes || p.base >= oidFirstOwn || isBinaryUUID {
		return append(b, bytes...), formatBinary, 0
	}
	return append(b, bytes...), formatText, oid
}

// describe returns the parameter types of the job's statements that have adapting arguments, keyed by their SQL. If
// there are such statements, that takes at least one round trip.
func (c *conn) describe(j *job) (map[string][]parameter, *failure) {
	oids, f := c.askTypes(j)
	if f != nil {
		_, f.inDescribe = errors.AsType[*engine.StatementError](f.err)
		return nil, f
	}
	if len(oids) == 0 {
		return nil, nil
	}
	types := make(map[string][]parameter, len(oids))
	for sql := range oids {
		for _, oid := range oids[sql] {
			base, f := c.baseType(oid)
			if f != nil {
				return nil, f
			}
			types[sql] = append(types[sql], parameter{oid: oid, base: base})
		}
	}
	return types, c.checkSlices(j, types)
}

// checkSlices refuses a slice for a parameter that is not an array. The slice's text could be misread as another value,
// as {} would be for JSON.
func (c *conn) checkSlices(j *job, types map[string][]parameter) *failure {
	for i := range j.stmts {
		st := &j.stmts[i]
		for n, p := range types[st.SQL] {
			text, _ := st.Args[n].Text()
			if _, isSlice := appsql.ArrayText(text); !isSlice || !adapts(st, n) {
				continue
			}
			isArray, f := c.isArray(p.base)
			if f != nil {
				return f
			}
			if !isArray {
				return invalidStatement(i, fmt.Errorf("argument %d is a slice, but its parameter is no array; for JSON, pass a json.RawMessage", n+1))
			}
		}
	}
	return nil
}

const sqlIsArray = `SELECT 1 FROM pg_catalog.pg_type WHERE oid=?::oid AND typcategory='A'`

// isArray reports whether oid is an array type. The connection caches only positive answers.
func (c *conn) isArray(oid uint32) (bool, *failure) {
	if slices.Contains(c.arrayTypes, oid) {
		return true, nil
	}
	found, f := c.askAboutType(sqlIsArray, oid)
	if len(found) > 0 {
		c.arrayTypes = append(c.arrayTypes, oid)
	}
	return len(found) > 0, f
}

func (c *conn) askAboutType(sql string, oid uint32) ([]engine.Value, *failure) {
	ask := engine.Statement{SQL: sql, Args: []engine.Value{engine.Int(int64(oid))}}
	results, f := c.run(&job{stmts: []engine.Statement{ask}, texts: []*text{parse(ask.SQL)}, outcomeIfLost: engine.NotApplied, unprepared: true})
	if f != nil {
		return nil, f
	}
	return results[0].Values, nil
}

const sqlBaseType = `WITH RECURSIVE t(id,base) AS (SELECT 0::oid,?::oid UNION ALL SELECT p.oid,p.typbasetype FROM pg_catalog.pg_type p,t WHERE p.oid=t.base)` +
	` SELECT id::bigint FROM t WHERE base=0`

// baseType returns the base type of a domain, and any other type unchanged. A base type never changes, so the
// connection caches it.
func (c *conn) baseType(oid uint32) (uint32, *failure) {
	if oid < oidFirstOwn {
		return oid, nil
	}
	if base, known := c.baseTypes[oid]; known {
		return base, nil
	}
	found, f := c.askAboutType(sqlBaseType, oid)
	if f != nil {
		return 0, f
	}
	if len(found) != 1 {
		return oid, nil // the type has just been dropped, so the server will refuse the statement
	}
	base, _ := found[0].Int()
	if c.baseTypes == nil {
		c.baseTypes = make(map[uint32]uint32)
	}
	c.baseTypes[oid] = uint32(base)
	return uint32(base), nil
}

// askTypes asks the server for the parameter types of each distinct statement that has adapting arguments. It returns
// their OIDs, keyed by the statement's SQL.
func (c *conn) askTypes(j *job) (types map[string][]uint32, f *failure) {
	var unknown []int
	for i := range j.stmts {
		st := &j.stmts[i]
		if _, seen := types[st.SQL]; seen || !hasAdapting(st) {
			continue
		}
		if types == nil {
			types = make(map[string][]uint32)
		}
		types[st.SQL], unknown = nil, append(unknown, i)
	}
	if len(unknown) == 0 {
		return types, nil
	}
	p := c.pg.StartPipeline(context.Background())
	defer func() {
		if err := p.Close(); err != nil && f == nil {
			f = c.broken(engine.NotApplied, err)
		}
	}()
	settings := c.sendSettings(p, j, nameLocal, nameLimit)
	for _, i := range unknown {
		p.SendPrepare("", j.texts[i].render(j.stmts[i].Args), nil)
	}
	if err := p.Sync(); err != nil {
		return nil, c.broken(engine.NotApplied, err)
	}
	if f := c.skipResults(p, settings); f != nil {
		return nil, f
	}
	for _, i := range unknown {
		got, err := p.GetResults()
		if err != nil {
			return nil, c.failed(i, len(j.stmts)+1, engine.NotApplied, err)
		}
		desc, ok := got.(*pgconn.StatementDescription)
		if !ok || len(desc.ParamOIDs) != len(j.stmts[i].Args) {
			return nil, c.broken(engine.NotApplied, unexpected("%T where a statement's description was expected", got))
		}
		types[j.stmts[i].SQL] = desc.ParamOIDs
	}
	return types, nil
}
