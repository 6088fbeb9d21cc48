// Package query runs the reads that are no part of the store's API. It gives the rows of any read, and the
// pieces of SQL that many share.
package query

import (
	"context"
	"fmt"
	"time"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/store/engine"
)

// Row is one of a result. A value that is missing, null or of another type reads as zero.
type Row []engine.Value

// At returns the value of a column.
func (r Row) At(column int) engine.Value {
	if column >= len(r) {
		return engine.Value{}
	}
	return r[column]
}

// Int returns the integer in a column.
func (r Row) Int(column int) int64 {
	if n, ok := r.At(column).Int(); ok {
		return n
	}
	return 0
}

// Text returns the text or blob in a column.
func (r Row) Text(column int) string { s, _ := r.At(column).Bytes(); return s }

// RowsOf returns those of some results.
func RowsOf(results ...engine.Result) (rows []Row) {
	for at := range results {
		for i := range results[at].Len() {
			rows = append(rows, results[at].Row(i))
		}
	}
	return rows
}

// FirstOf returns the first row of a result, or nil.
func FirstOf(result engine.Result) Row {
	if result.Len() == 0 {
		return nil
	}
	return result.Row(0)
}

// Store is what a read needs of a store.Store.
type Store interface {
	Engine() engine.Engine
	TimeLimit() time.Duration
}

// All runs statements on the latest state, and returns a result for each. An error has the name of the first.
func All(ctx context.Context, s Store, stmts ...engine.Statement) ([]engine.Result, error) {
	return AllAt(ctx, s, engine.Linearizable, stmts...)
}

// AllAt is like [All], but reads at the given consistency level.
func AllAt(ctx context.Context, s Store, level engine.Consistency, stmts ...engine.Statement) ([]engine.Result, error) {
	if len(stmts) == 0 {
		return nil, nil
	}
	ctx, cancel := context.WithTimeout(ctx, s.TimeLimit())
	defer cancel()
	results, err := s.Engine().Query(enginectx.ByIndex.Mark(ctx), level, stmts)
	if err == nil && len(results) != len(stmts) {
		err = engine.ErrProtocol
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", stmts[0].Name, err)
	}
	return results, nil
}

// Rows is All for one statement.
func Rows(ctx context.Context, s Store, name, sql string, args ...engine.Value) ([]Row, error) {
	results, err := All(ctx, s, engine.Statement{Name: name, SQL: sql, Args: args})
	return RowsOf(results...), err
}

// First returns the first of Rows, or nil.
func First(ctx context.Context, s Store, name, sql string, args ...engine.Value) (Row, error) {
	rows, err := Rows(ctx, s, name, sql, args...)
	if len(rows) == 0 {
		return nil, err
	}
	return rows[0], nil
}
