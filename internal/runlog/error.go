package runlog

import (
	"errors"
	"slices"
	"strings"

	"github.com/quorate/quorate/store/engine"
)

// ErrCancelled is flow.ErrCancelled. Errors are stored by their texts, so this one must never change.
var ErrCancelled = errors.New("the run was cancelled")

// Error is what is stored of an error.
type Error struct {
	Text string `json:"text"`
	// Causes are the texts of the errors that it wrapped.
	Causes []string `json:"causes,omitempty"`
}

const (
	maxText   = 4 << 10
	maxCause  = 256
	maxCauses = 32
)

// NewError returns what is stored of err.
func NewError(err error) *Error {
	e := &Error{Text: cut(err.Error(), maxText)}
	e.collect(err)
	return e
}

// collect adds the innermost causes first, since those are the sentinels.
func (e *Error) collect(err error) {
	switch err := err.(type) {
	case nil:
		return
	case *Error:
		for _, cause := range err.Causes {
			e.add(cause)
		}
	case interface{ Unwrap() error }:
		e.collect(err.Unwrap())
	case interface{ Unwrap() []error }:
		for _, inner := range err.Unwrap() {
			e.collect(inner)
		}
	}
	e.add(err.Error())
}

func (e *Error) add(text string) {
	if len(e.Causes) < maxCauses && !e.has(text) {
		e.Causes = append(e.Causes, cut(text, maxCause))
	}
}

func (e *Error) has(text string) bool {
	return e.Text == text || slices.Contains(e.Causes, cut(text, maxCause))
}

func (e *Error) Error() string { return e.Text }

// Is matches by text, which is all that another process can know of an error. What became of a write
// inside a run says nothing about the call that awaits the run, so outcomes never match.
func (e *Error) Is(target error) bool {
	return !slices.Contains([]error{engine.ErrApplied, engine.ErrNotApplied, engine.ErrOutcomeUnknown}, target) && e.has(target.Error())
}

func cut(text string, limit int) string {
	text = strings.ToValidUTF8(strings.ReplaceAll(text, "\x00", "\uFFFD"), "\uFFFD")
	if len(text) > limit {
		return strings.ToValidUTF8(text[:limit-3], "") + "..."
	}
	return text
}
