package runlog

import (
	"context"
	"errors"
	"io/fs"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/store/engine"
)

// ErrCancelled is flow.ErrCancelled. Errors are stored by their texts, so this one must never change.
var ErrCancelled = errors.New("the run was cancelled")

// Error is what is stored of an error.
type Error struct {
	Text string `json:"text"`
	// Causes are the texts of the errors that it wrapped.
	Causes []string `json:"causes,omitempty"`
	// Typed are the wrapped errors that can be rebuilt with their types, the outermost first.
	Typed []Typed `json:"typed,omitempty"`

	original error `json:"-"` // nil once the error has been read from the database
}

const (
	maxText   = 4 << 10
	maxCause  = 256
	maxCauses = 32
)

// NewError returns the stored form of err.
func NewError(err error) *Error {
	e := &Error{Text: errortext.Shorten(storable(err.Error()), maxText-len("…")), original: err}
	e.collect(err)
	for _, sentinel := range commonSentinels {
		if errors.Is(err, sentinel) {
			e.add(sentinel.Error())
		}
	}
	e.collectTyped(err)
	return e
}

// collect adds the texts of err and its causes. The innermost causes come first, since they are the sentinels.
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
		e.Causes = append(e.Causes, truncate(text, maxCause))
	}
}

func (e *Error) has(text string) bool {
	return e.Text == text || slices.Contains(e.Causes, truncate(text, maxCause))
}

func (e *Error) Error() string { return e.Text }

// Is matches by text, which is all that another process can know of an error. The outcome of a write inside a run says
// nothing about the call that awaits the run, so the errors in outcomes never match.
func (e *Error) Is(target error) bool {
	text, ok := textOf(target)
	if slices.Contains(outcomes, target) {
		return false
	}
	return ok && e.has(text) || e.matchesByIsMethod(target)
}

// textOf returns the text of target, and false if its Error method panics. That can happen with a target such as
// &MyError{}, for an Is method that compares only types.
func textOf(target error) (text string, ok bool) {
	defer func() { _ = recover() }()
	return target.Error(), true
}

var outcomes = []error{engine.ErrApplied, engine.ErrNotApplied, engine.ErrOutcomeUnknown}

// commonSentinels are the sentinels that errors of the standard library match through an Is method.
var commonSentinels = []error{fs.ErrNotExist, fs.ErrExist, fs.ErrPermission, errors.ErrUnsupported, context.Canceled, context.DeadlineExceeded}

// Learn returns a copy of e that matches target, if the original error matches target and e does not. Otherwise it
// returns nil.
func (e *Error) Learn(target error) *Error {
	text, ok := textOf(target)
	if !ok || e.original == nil || slices.Contains(outcomes, target) {
		return nil
	}
	onlyOriginalMatches := !e.Is(target) && errors.Is(e.original, target)
	if !onlyOriginalMatches {
		return nil
	}
	extended := *e
	extended.Causes = append(slices.Clip(e.Causes), truncate(text, maxCause))
	return &extended
}

// truncate makes text storable, and shortens it to limit bytes.
func truncate(text string, limit int) string {
	if text = storable(text); len(text) > limit {
		return strings.ToValidUTF8(text[:limit-3], "") + "..."
	}
	return text
}

func storable(text string) string {
	return strings.ToValidUTF8(strings.ReplaceAll(text, "\x00", "\uFFFD"), "\uFFFD")
}
