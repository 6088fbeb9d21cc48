package runlog

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/json/jsontext"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store"
)

// The buffer is an object in the execution that holds entries by index. A buffered entry overrides its row, which is
// older or not written yet.

// maxBuffer is the size in bytes beyond which rewriting the buffer costs more than writing rows. It is
// also too small for a value that would be nested too deep there.
const maxBuffer = 1 << 10

// bufferLimit leaves most of a small MaxState to the rest of the execution.
func bufferLimit(s *store.Store) int { return min(maxBuffer, hidden.Of(s).Limits().MaxState/16) }

// addToBuffer stores the changed entries in the execution, which every commit writes anyway. If they do not fit, it
// empties the buffer and returns all of its entries as rows.
func addToBuffer(x *store.Execution, changed []*Entry, limit int) ([]plan.JournalRow, error) {
	rows, err := appendBuffered(make([]plan.JournalRow, 0, 16), x)
	if err != nil || len(changed) == 0 {
		return nil, err
	}
	rows = slices.DeleteFunc(rows, func(row plan.JournalRow) bool {
		return slices.ContainsFunc(changed, func(e *Entry) bool { return int64(e.Index) == row.Place })
	})
	for _, e := range changed {
		rows = append(rows, plan.JournalRow{Place: int64(e.Index), Data: e.encode()})
	}
	size := 0
	for _, row := range rows {
		size += len(row.Data)
	}
	if size > limit {
		return slices.Clone(rows), record.SetRunBuffer(x, nil)
	}
	text := append(make(json.RawMessage, 0, size+12*len(rows)+2), '{')
	for i, row := range rows {
		if i > 0 {
			text = append(text, ',')
		}
		text = strconv.AppendInt(append(text, '"'), row.Place, 10)
		text = append(append(text, `":`...), row.Data...)
	}
	return nil, record.SetRunBuffer(x, append(text, '}'))
}

// Buffered returns the entries that are in x itself, and not in the table yet.
func Buffered(x *store.Execution) ([]plan.JournalRow, error) { return appendBuffered(nil, x) }

// appendBuffered appends the entries in x's buffer to rows.
func appendBuffered(rows []plan.JournalRow, x *store.Execution) ([]plan.JournalRow, error) {
	broken := func(why any) error {
		return &store.InvalidDataError{ID: x.ID, Reason: fmt.Sprint("the buffer of the journal: ", why)}
	}
	buffer, err := record.RunBuffer(x)
	if err != nil {
		return nil, broken(err)
	}
	for key, data := range jsontext.Parts(buffer.Raw()) {
		index, err := strconv.ParseInt(jsontext.Unquote(key), 10, 32)
		if err != nil || index < 0 || slices.ContainsFunc(rows, func(row plan.JournalRow) bool { return row.Place == index }) {
			return nil, broken(fmt.Sprintf("bad or repeated place %.50s", key))
		}
		rows = append(rows, plan.JournalRow{Place: index, Data: data})
	}
	return rows, nil
}
