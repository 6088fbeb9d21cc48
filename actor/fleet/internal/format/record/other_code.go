package record

import (
	"errors"
	"strings"

	"github.com/quorate/quorate/internal/json/statejson"
	"github.com/quorate/quorate/internal/sql/inboxrow"
)

// These errors leave the event of a run to other processes. Their texts are a stored format, like those in reason.go.
var (
	// ErrOtherCode is for a lenient run. It rests on a guess, which the same process may revise.
	ErrOtherCode = errors.New("waits for a program whose code matches the journal")
	// ErrOtherVersion means that a process does not serve the run's version, or that its code for that version does not
	// fit the journal. That cannot change while the process lives.
	ErrOtherVersion = errors.New("the run waits for other code")
)

// ErrOtherInput leaves any event to a process whose type has the fields of its data. Its text is stored too.
var ErrOtherInput = errors.New("waits for a program that knows the stored input")

// TypeAwaited returns the mismatch and its fix from the error in an event's row, if the event waits for a program with
// another type for its input or its execution's state. Otherwise it returns "".
func TypeAwaited(text string) string {
	err, detail, _ := strings.Cut(lastReason(text), ": ")
	if err == ErrOtherInput.Error() || err == statejson.ErrMismatch.Error() {
		return detail
	}
	return ""
}

// WaitsForVersion reports whether the error in an event's row is [ErrOtherVersion].
func WaitsForVersion(text string) bool {
	return strings.HasPrefix(lastReason(text), ErrOtherVersion.Error())
}

// CodeAwaited returns the mismatch and its fix from the error in an event's row, if the event's run waits for other
// code. Otherwise it returns "".
func CodeAwaited(text string) string {
	err, detail, _ := strings.Cut(lastReason(text), ": ")
	if err == ErrOtherCode.Error() || err == ErrOtherVersion.Error() {
		return detail
	}
	return ""
}

// lastReason returns the line of a row's error that says why its event was left to other processes, or "" while a
// handler runs. The error of an earlier attempt may precede that line.
func lastReason(text string) string {
	failure, note := inboxrow.SplitNote(text)
	if note != "" {
		return ""
	}
	return failure[strings.LastIndexByte(failure, '\n')+1:]
}
