// Package scrub makes texts of servers and transports fit to be quoted in errors
// and logs. Such a text may repeat a credential, forge lines of a log, or be as
// long as the server likes.
//
//	s := scrub.New(password, user+":"+password)
//	err := errors.New(s.Text(message))
//
// Secrets are removed before a text is shortened. The other way round, half a secret could stay.
package scrub

import (
	"errors"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

const (
	// maxText is the length of the longest text that Text returns.
	maxText = 1 << 10

	// maxRead is how much of a text is considered. It is more than maxText, since
	// white space and hidden secrets shrink it.
	maxRead = 4 * maxText

	hidden = "[redacted]"
	more   = "..."
)

// Scrubber knows the secrets of one database. A nil Scrubber knows none. It is
// safe for concurrent use.
type Scrubber struct {
	needles []needle
	first   [256]bool // bytes with which a needle may begin, escaped or not
}

// New returns a Scrubber that hides secrets. Empty ones are ignored.
//
// A secret of one to three bytes is hidden only where it stands alone, not inside
// a word or a number, and not in base64: otherwise a password "a" would make every
// error unreadable. So give the password together with the user's name as well, as
// Basic authentication sends it: "user:password" is longer.
func New(secrets ...string) *Scrubber {
	s := new(Scrubber)
	for _, secret := range secrets {
		if secret != "" {
			s.add(secret)
		}
	}
	return s
}

// Text returns raw without secrets, on one line, printable, valid UTF-8, and at most
// 1 KiB long. It hides secrets as they are and as they are usually written: with
// percent escapes, with escapes of JSON and of programming languages, as HTML, in
// base64, whole or in part, and with two of these on top of each other. Its cost does
// not depend on the length of raw.
func (s *Scrubber) Text(raw string) string {
	cut := len(raw) > maxRead
	text := raw[:min(len(raw), maxRead)]
	if s == nil {
		text = clean(text)
	} else {
		// Cleaning may put the pieces of a secret together.
		text = s.hide(clean(s.hide(text, cut)), false)
	}
	if len(text) <= maxText && !cut {
		return text
	}
	text = text[:min(len(text), maxText-len(more))]
	for !utf8.ValidString(text) { // the cut is inside a character
		text = text[:len(text)-1]
	}
	return text + more
}

// Error returns an error with the text of err as [Scrubber.Text] returns it. It
// matches, by errors.Is and errors.As, what err matches. It has no Unwrap method, so
// that printing a chain of errors never shows the original texts. An err that
// needs no scrubbing is returned as it is.
func (s *Scrubber) Error(err error) error {
	if err == nil {
		return nil
	}
	raw := err.Error()
	text := s.Text(raw)
	if text == raw {
		return err
	}
	return &scrubbed{text: text, err: err}
}

type scrubbed struct {
	text string
	err  error
}

func (e *scrubbed) Error() string        { return e.text }
func (e *scrubbed) GoString() string     { return "scrub.Error(" + strconv.Quote(e.text) + ")" }
func (e *scrubbed) Is(target error) bool { return errors.Is(e.err, target) }
func (e *scrubbed) As(target any) bool   { return errors.As(e.err, target) }

// clean puts a text on one line: each run of white space becomes one space, and what
// is invisible, steers a terminal or changes the direction of writing becomes "?".
func clean(text string) string {
	var b strings.Builder
	b.Grow(len(text))
	space := false
	for _, r := range text {
		if unicode.IsSpace(r) {
			space = b.Len() > 0
			continue
		}
		if space {
			b.WriteByte(' ')
			space = false
		}
		if r == utf8.RuneError || !unicode.IsPrint(r) {
			r = '?'
		}
		b.WriteRune(r)
	}
	return b.String()
}
