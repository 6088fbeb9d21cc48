package store

import (
	"encoding/json"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/quorate/quorate/internal/base/names"
	"github.com/quorate/quorate/internal/json/jsontext"
)

// Summary holds the fields of an execution that [Store.List] returns. The store sets its times from
// the clock of the committing process. If another service wrote the execution, the times come from
// its JSON, and are zero if they are missing there.
type Summary struct {
	ID, DefinitionID    string
	Status              Status
	Outcome, ActivePath string
	// Error is the beginning of the execution's error, up to 200 bytes.
	Error    string
	Version  int64
	ParentID string
	// CreatedAt is when the execution was created, and MovedAt is when it last changed. FinishedAt
	// is when it finished, or zero if it has not.
	CreatedAt, MovedAt, FinishedAt time.Time
}

// Lists never touch the states, which may be large. What they need stands beside the
// state, in columns that are indexed and in one that is not:
//
//   - quorate_list: the status, with a mark behind it if the execution has a parent
//   - quorate_moved: when it finished; before that, when it last moved, up to movedStep late
//   - quorate_summary: other fields of a [Summary]
//
// One index serves lists in the order of ids, the other lists in the order of time. The
// application's labels, the parent and the error are in a table of their own, quorate_labels:
// most executions have none of them, or set them once.
//
// An index costs a page for each of its columns that is assigned, even if nothing changes. So a commit assigns status
// and definition only if they may have changed. The exact time of the last move is in the commit's token. Both
// indexes begin with definition and status, so a list over all definitions looks into one of them once for each
// definition.
//
// Programs in other languages write only id, definition_id, data and version. All other columns have defaults, and
// must stay right when a row is written without them. So quorate_listed holds the version that the columns for lists
// belong to. When somebody else moves the version, the two differ, and a trigger fills the columns from the JSON.
// commit_token is then older than the version, but the compare-and-swap tests both. doc.go has the contract,
// and golden_test.go keeps the JSON as others read it.

const childMark = "+"

// listKey returns the value of quorate_list.
func listKey(status Status, parent string) string {
	if parent != "" {
		return string(status) + childMark
	}
	return string(status)
}

// movedStep is how far quorate_moved may lag, in microseconds. A busy execution then updates the time
// index once in this period, rather than with each commit.
const movedStep = int64(10 * time.Minute / time.Microsecond)

// sortTimeAfter returns the value of quorate_moved after a commit of e with the given list key.
func (b *base) sortTimeAfter(e *Execution, list string, now int64) int64 {
	if ended := e.FinishedAt.UnixMicro(); e.Status.Finished() && b.moved < ended && ended <= now {
		return now // a reused id may begin and end a run in one commit
	}
	staysInList := b.moved != 0 && b.list == list
	movedLately := max(now-b.moved, b.moved-now) < movedStep
	if staysInList && (e.Status.Finished() || movedLately) {
		return b.moved
	}
	return now
}

// lastMoved returns the exact time of an execution's last commit, which is the beginning of its token.
// Early releases wrote random tokens, so a time is ignored unless it is between moved and latest.
func lastMoved(moved int64, token string, latest int64) int64 {
	if len(token) == 32 {
		if ms, err := strconv.ParseInt(token[:12], 16, 64); err == nil && ms*1000 > moved && ms*1000 < latest {
			return ms * 1000
		}
	}
	return moved
}

func fromMicros(n int64) time.Time {
	if n == 0 {
		return time.Time{}
	}
	return time.UnixMicro(min(max(n, firstMilli*1000), lastMilli*1000)).UTC()
}

// maxError is how much of an error lists show, and group by, in bytes.
const maxError = 200

// summaryOf returns the value of quorate_summary: a JSON array of the outcome, active path, parent and
// error. It returns "" if all are empty.
func summaryOf(e *Execution) string {
	hasResult := e.Outcome != "" || e.Error != ""
	if !hasResult && e.ActivePath == "" && e.ParentID == "" {
		return ""
	}
	var scratch [256]byte
	b := append(scratch[:0], '[')
	b = append(jsontext.AppendQuoted(b, e.Outcome), ',')
	b = append(jsontext.AppendQuoted(b, e.ActivePath), ',')
	b = jsontext.AppendQuoted(b, e.ParentID)
	if e.Error != "" {
		b = jsontext.AppendQuoted(append(b, ','), cut(e.Error))
	}
	b = append(b, ']')
	return string(b)
}

// cut truncates an error to maxError bytes, at a character boundary.
func cut(text string) string {
	if len(text) <= maxError {
		return text
	}
	n := maxError
	for !utf8.RuneStart(text[n]) {
		n--
	}
	return text[:n]
}

// readSummary is the inverse of summaryOf. An element that is not a string is read as "".
func (s *Summary) readSummary(summary string) {
	var fields [4]any
	if summary == "" || json.Unmarshal([]byte(summary), &fields) != nil {
		return
	}
	s.Outcome, _ = fields[0].(string)
	s.ActivePath, _ = fields[1].(string)
	s.ParentID, _ = fields[2].(string)
	s.Error, _ = fields[3].(string)
}

// The store sets these labels automatically.
const (
	labelParent = ".parent"
	labelError  = ".error"
)

// ErrorGroup normalises an error message by replacing each word that contains a digit with #.
// Messages that differ only in numbers and ids thus give the same result. Lists and counts use it
// to group errors.
//
// The groups are coarse, because they are stored in an index: a result is cut after 200 bytes, and text
// without spaces or punctuation is one word. Compare [Execution.Error] before you change a whole group.
func ErrorGroup(text string) string {
	var b strings.Builder
	for text != "" && b.Len() < maxError {
		n := strings.IndexFunc(text, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
		switch {
		case n == 0:
			_, n = utf8.DecodeRuneInString(text)
		case n < 0:
			n = len(text)
		}
		if strings.ContainsFunc(text[:n], unicode.IsDigit) {
			b.WriteByte('#')
		} else {
			b.WriteString(text[:n])
		}
		text = text[n:]
	}
	group := cut(strings.ReplaceAll(b.String(), "\x00", "\uFFFD")) // PostgreSQL cannot hold a NUL
	if names.IsBlobLiteral(group) {
		return "-" + group // rqlite would take it for a blob
	}
	return group
}
