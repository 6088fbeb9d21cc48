package inboxrow

import (
	"fmt"
	"regexp"
	"strings"
	"time"
)

// While a handler runs for long, the last line of its row's error says so. It is for people: the
// scheduler decides nothing by it.
var notePattern = regexp.MustCompile(`^running since \d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ in process \d+ on \S*$`)

// Note returns the line that says where a handler runs.
func Note(since time.Time, pid int, host string) string {
	return fmt.Sprintf("running since %s in process %d on %s", since.UTC().Format(time.RFC3339), pid, strings.Join(strings.Fields(host), "-"))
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
