package inboxrow

import (
	"fmt"
	"regexp"
	"strings"
	"time"
)

// A handler that runs for long is not late. It renews a note in its event's row, and the status of a fleet skips
// events whose note is fresh.

// While a handler runs for long, the last line of its row's error says so. It is for people. The
// scheduler takes it as a hint that a try for the execution's lock would be in vain.
var notePattern = regexp.MustCompile(`^running since \d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ in process \d+ on \S*$`)

// NoteStart begins such a line.
const NoteStart = "running since "

// Note returns the line that says where a handler runs.
func Note(since time.Time, pid int, host string) string {
	return fmt.Sprintf(NoteStart+"%s in process %d on %s", since.UTC().Format(time.RFC3339), pid, strings.Join(strings.Fields(host), "-"))
}

// What may follow a note. It has no space, so that release 0.3 takes it for a part of the host's name.
const (
	// UntilMark goes before the time up to which the note holds.
	UntilMark = ",until="
	hungMark  = ",hung"
)

const (
	// NoteInterval is how often the note of a handler is renewed.
	NoteInterval = time.Minute
	// UntilOffset is how far the first letter of what [Until] returns is from its last, for SQL.
	UntilOffset = "26"
	// UntilNever is greater than all that Until returns.
	UntilNever = UntilMark + "9"
	// SQLHung selects the rows whose note says so.
	SQLHung = `error LIKE '%` + hungMark + `'`
)

// Until returns the end of a note that holds up to a time. These texts are ordered as their times.
func Until(t time.Time) string { return UntilMark + t.UTC().Format(time.RFC3339) }

// Vouched adds to a note that its handler keeps to its timeout. That lapses unless it is renewed, as after a crash.
func Vouched(note string, now time.Time) string { return note + Until(now.Add(2*NoteInterval)) }

// Hung adds to a note that its handler goes on after its timeout.
func Hung(note string) string { return note + hungMark }

// IsHung reports whether a note says so.
func IsHung(note string) bool { return strings.HasSuffix(note, hungMark) }

// SaysRunning reports whether a note tells that its handler runs now. One that has lapsed was left by a crash.
func SaysRunning(note string, now time.Time) bool {
	at := strings.LastIndex(note, UntilMark)
	if at < 0 {
		return note != ""
	}
	return note[at:] >= Until(now)
}

// Describe returns a note for a sentence.
func Describe(note string) string {
	if IsHung(note) {
		return strings.TrimSuffix(note, hungMark) + ", and ignores its timeout"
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

// WithNote replaces the note of a row's error text. An empty note removes it.
func WithNote(stored, note string) string {
	text, _ := SplitNote(stored)
	if text == "" || note == "" {
		return text + note
	}
	return text + "\n" + note
}
