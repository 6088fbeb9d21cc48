package inboxrow

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// A handler that runs for long is not late. It renews a note in its event's row, and the status of a fleet skips
// events whose note is fresh.

// While a handler runs for long, the last line of its row's error says so. It is for people. The
// scheduler takes it as a hint that a try for the execution's lock would be in vain.
var notePattern = regexp.MustCompile(`^` + noteShape + `$`)

// noteShape means the same to Go and to PostgreSQL.
const noteShape = NoteStart + `[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*`

// NoteStart begins such a line.
const NoteStart = "running since "

// Note returns the line that says where a handler runs.
func Note(since time.Time, pid int, host string) string {
	return fmt.Sprintf(NoteStart+"%s in process %d on %s", since.UTC().Format(time.RFC3339), pid, strings.Join(strings.Fields(host), "-"))
}

// What may follow a note. It has no space.
const (
	// UntilMark goes before the time up to which the note holds.
	UntilMark = ",until="
	HungMark  = ",hung"
)

const (
	// NoteInterval is how often the note of a handler is renewed.
	NoteInterval = time.Minute
	// UntilOffset is how far the first letter of what [Until] returns is from its last, for SQL.
	UntilOffset = "26"
	// UntilNever is greater than all that Until returns.
	UntilNever = UntilMark + "9"
)

// Until returns the end of a note that holds up to a time. These texts are ordered as their times.
func Until(t time.Time) string { return UntilMark + t.UTC().Format(time.RFC3339) }

// Vouched adds to a note that its handler keeps to its timeout. That lapses unless it is renewed, as after a crash.
func Vouched(note string, now time.Time) string { return note + Until(now.Add(2*NoteInterval)) }

// Hung adds to a note that its handler goes on after its timeout.
func Hung(note string) string { return note + HungMark }

// IsHung reports whether a note says so.
func IsHung(note string) bool { return strings.HasSuffix(note, HungMark) }

// SaysRunning reports whether a note tells that its handler runs now. One that has lapsed was left by a crash.
func SaysRunning(note string, now time.Time) bool {
	if !HasUntil(note) {
		return note != ""
	}
	return note[len(note)-untilLength:] >= Until(now)
}

var untilLength = len(Until(time.Time{}))

// HasUntil reports whether a note ends with the time up to which it holds. SQL looks for that time at the end alone.
func HasUntil(note string) bool {
	return len(note) >= untilLength && strings.HasPrefix(note[len(note)-untilLength:], UntilMark)
}

// Describe returns a note for a sentence.
func Describe(note string) string {
	if IsHung(note) {
		return strings.TrimSuffix(note, HungMark) + ", and ignores its timeout"
	}
	note, _, _ = strings.Cut(note, UntilMark)
	return note
}

// Readable returns a row's error text with its note as people read it.
func Readable(stored string) string {
	_, note := SplitNote(stored)
	return WithNote(stored, Describe(note))
}

// SplitNote separates a row's error text from its note. Either may be empty.
func SplitNote(stored string) (text, note string) {
	i := strings.LastIndexByte(stored, '\n')
	if last := stored[i+1:]; notePattern.MatchString(last) {
		return stored[:max(i, 0)], last
	}
	return stored, ""
}

// SQLNote is the note that [SplitNote] finds in a column, or null.
func SQLNote(d engine.Dialect, column string) string {
	note := `substring(` + column + ` FROM E'(?:^|\n)(` + noteShape + `)$')`
	if d == engine.SQLite {
		const (
			two   = `[0-9][0-9]`
			shape = NoteStart + two + two + `-` + two + `-` + two + `T` + two + `:` + two + `:` + two + `Z in process [0-9]* on *`
			// A star takes anything, so these rule out a space in the host's name and a letter in the number.
			isLoose = `l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *'`
		)
		lastLine := `substr(` + column + `,length(rtrim(` + column + `,replace(` + column + `,char(10),'')))+1)`
		note = `(SELECT l FROM (SELECT ` + lastLine + ` AS l) WHERE l GLOB '` + shape + `' AND NOT (` + isLoose + `))`
	}
	return `CASE WHEN ` + query.Instr(d) + `(` + column + `,'` + NoteStart + `')>0 THEN ` + note + ` END`
}

// SQLWithoutNote is the text that [SplitNote] finds in a column. It is null if that is empty.
func SQLWithoutNote(d engine.Dialect, column string) string {
	// With a line break in front, each note has one before it that is dropped with it.
	lined := query.Char(d) + `(10)||` + column
	kept := `substr(` + lined + `,1,length(` + column + `)-coalesce(length(` + SQLNote(d, column) + `),-1))`
	return `nullif(substr(` + kept + `,2),'')`
}

// Failure returns the text of an error as its row keeps it. One whose last line reads like a note, as when it quotes
// another row, gets a space at its end. Then no release takes it for one.
func Failure(text string) string {
	if _, note := SplitNote(text); note != "" {
		return text + " "
	}
	return text
}

// Attempt is what a note says of the handler that has written it.
type Attempt struct {
	Since time.Time
	PID   int
	Host  string
}

// AttemptOf reads a note. It returns the zero value for anything else.
func AttemptOf(note string) Attempt {
	if !notePattern.MatchString(note) {
		return Attempt{}
	}
	since, rest, _ := strings.Cut(strings.TrimPrefix(note, NoteStart), " in process ")
	pid, host, _ := strings.Cut(rest, " on ")
	var a Attempt
	a.Since, _ = time.Parse(time.RFC3339, since)
	a.PID, _ = strconv.Atoi(pid)
	a.Host, _, _ = strings.Cut(strings.TrimSuffix(host, HungMark), UntilMark)
	return a
}

// WithNote replaces the note of a row's error text. An empty note removes it.
func WithNote(stored, note string) string {
	text, _ := SplitNote(stored)
	if text == "" || note == "" {
		return text + note
	}
	return text + "\n" + note
}
