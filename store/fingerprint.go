package store

import (
	"strings"
	"unicode/utf8"

	"github.com/quorate/quorate/internal/base/names"
	"github.com/quorate/quorate/internal/json/jsontext"
	"github.com/quorate/quorate/internal/sql/plan"
)

// After a failover or a restore a database hands out sequence numbers again, so a number
// alone does not identify a row of the inbox. Its fingerprint does: a short piece of the
// event's text that contains the id. It needs no column, so it works whoever wrote the row.

// fingerprintReach is how many bytes before and after the start of an id belong to the
// fingerprint, at most.
const fingerprintReach = 512

// fingerprint returns the piece of an event's stored text that identifies it. The text need
// not be valid JSON, or valid UTF-8.
func fingerprint(text string) string {
	// Events that Quorate encodes begin with their id, kind and time. The id alone is not enough, because a step that
	// runs again gives its events the same ids, but perhaps other data.
	if strings.HasPrefix(text, `{"id":"`) {
		if head, _, ok := strings.Cut(text[:min(len(text), fingerprintReach)], `,"received_time"`); ok && isPortable(head) {
			return jsontext.Detach(head, text)
		}
	}
	at := idOffset(text)
	before, after := text[max(at-fingerprintReach, 0):at], text[at:min(at+fingerprintReach, len(text))]
	if i := strings.LastIndexFunc(before, isLossy); i >= 0 {
		_, size := utf8.DecodeRuneInString(before[i:])
		before = before[i+size:]
	}
	if i := strings.IndexFunc(after, isLossy); i >= 0 {
		after = after[:i]
	}
	piece := text[at-len(before) : at+len(after)]
	if names.IsBlobLiteral(piece) {
		piece = piece[strings.IndexByte(piece, '\''):]
	}
	return strings.Clone(piece)
}

// idOffset returns where the value of an object's field "id" begins, or 0.
func idOffset(text string) int {
	s := jsontext.Scanner{Text: text}
	for separator := byte('{'); s.Next() == separator; separator = ',' {
		s.Pos++
		s.Next()
		key := s.Pos
		if s.Key() != nil {
			break
		}
		s.Next()
		if keyAt(text, key) == "id" {
			return s.Pos
		}
		if s.Value(maxDepth) != nil {
			break
		}
	}
	return 0
}

// isLossy reports whether a character may differ from the stored one, or cannot be sent
// back: rqlite returns U+FFFD for bytes that are not UTF-8.
func isLossy(r rune) bool { return r == 0 || r == utf8.RuneError }

// isPortable reports whether a text that was read finds its row again as a parameter.
func isPortable(text string) bool {
	wellEncoded := utf8.ValidString(text) && !strings.Contains(text, "\uFFFD")
	return wellEncoded && !strings.Contains(text, "\x00") && !names.IsBlobLiteral(text)
}

// row identifies the entry's row in the inbox. An entry that the application has constructed has only its sequence
// number.
func (e *InboxEntry) row() plan.InboxRow {
	row := plan.InboxRow{Seq: e.Seq, Fingerprint: e.fingerprint}
	if e.fingerprint != "" && isPortable(e.ExecutionID) {
		row.Execution = e.ExecutionID
	}
	return row
}
