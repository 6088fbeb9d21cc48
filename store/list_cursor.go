package store

import (
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"hash/fnv"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/quorate/quorate/internal/sql/facts"
	"github.com/quorate/quorate/store/engine"
)

// maxCursorID is the size of the longest id in a cursor. Only other services can write longer ids.
const maxCursorID = 64 << 10

// filterHash identifies the filters of a query, so that a cursor is refused with any other filters. It leaves out
// From and Before, which a program may compute from the present time.
func filterHash(q *ListQuery) uint64 {
	h := fnv.New64a()
	statuses := slices.Clone(q.Status)
	slices.Sort(statuses)
	labels := slices.DeleteFunc(slices.Clone(q.Labels), func(l Label) bool { return l.Name == facts.LabelUnexpired })
	fmt.Fprintf(h, "%q %q %t %q %q %q %d %d", slices.Compact(statuses), q.DefinitionID, q.RootsOnly, q.ParentID, labels, q.Error, q.FinishedBefore.UnixMicro(), q.NotMovedSince.UnixMicro())
	if q.IDPrefix != "" || q.NewestFirst || !q.MovedSince.IsZero() { // as in 0.13, whose cursors stay valid during an upgrade
		fmt.Fprintf(h, " %q %t %d", q.IDPrefix, q.NewestFirst, q.MovedSince.UnixMicro())
	}
	if q.Reverse {
		fmt.Fprint(h, " reverse")
	}
	return h.Sum64()
}

// keyEnd separates a sorted key from the id in a cursor. No key contains it.
const keyEnd = "\x00"

// takeCursor validates the query's cursor, and stores the position that it encodes in l.
func (l *listBuilder) takeCursor() (err error) {
	if l.query.Cursor == "" {
		return nil
	}
	if l.cursorTime, l.cursorID, err = parseCursor(l.query.Cursor, filterHash(l.query)); err != nil {
		return err
	}
	if l.isOrderedByKey() {
		l.cursorKey, l.cursorID, _ = strings.Cut(l.cursorID, keyEnd)
	}
	// Other services may have written an id that Quorate would refuse, and the list must be able to
	// continue after it. So only ids that the database cannot store are refused.
	isStorable := !strings.Contains(l.cursorID, "\x00") && utf8.ValidString(l.cursorID) && utf8.ValidString(l.cursorKey)
	if l.dialect == engine.PostgreSQL && !isStorable {
		return &InvalidError{Field: "Cursor", Reason: "holds an id that PostgreSQL cannot hold"}
	}
	return nil
}

// cursorAfter returns the cursor of a page that ends with a row.
func (l *listBuilder) cursorAfter(row listedRow) string {
	last := row.ID
	if l.isOrderedByKey() {
		last = row.sortKey + keyEnd + last
	}
	if l.isDescending() && len(last) > maxCursorID { // makeCursor would round the id up, so the next page would repeat it.
		last = strings.ToValidUTF8(last[:maxCursorID], "")
	}
	return makeCursor(row.sortTime, last, filterHash(l.query))
}

// makeCursor encodes the sort time and the id of a page's last execution, in URL-safe base64. A
// checksum covers both and the filters. Without it, a truncated cursor would silently restart at an
// earlier id.
func makeCursor(moved int64, last string, filter uint64) string {
	if len(last) > maxCursorID {
		// The id is too long for a cursor, so the list continues after all ids with the same beginning.
		last = strings.ToValidUTF8(last[:maxCursorID-utf8.UTFMax], "") + string(utf8.MaxRune)
	}
	b := append(binary.BigEndian.AppendUint64(nil, uint64(moved)), last...)
	sum := fnv.New64a()
	sum.Write(b)
	return base64.RawURLEncoding.EncodeToString(binary.BigEndian.AppendUint64(b, sum.Sum64()^filter))
}

// parseCursor is the inverse of makeCursor.
func parseCursor(cursor string, filter uint64) (moved int64, last string, err error) {
	b, _ := base64.RawURLEncoding.DecodeString(cursor)
	// The id lies between 8 bytes of time and 8 bytes of checksum. Encoding the cursor again validates it.
	if end := len(b) - 8; end >= 8 {
		moved, last = int64(binary.BigEndian.Uint64(b)), string(b[8:end])
	}
	if makeCursor(moved, last, filter) != cursor {
		return 0, "", &InvalidError{Field: "Cursor", Reason: "was not returned by a list with these filters; use the same filters, or start again without a cursor"}
	}
	return moved, last, nil
}
