package timeline

import (
	"fmt"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/store"
)

// Name is the event's kind, as mailboxes show it.
func (r Row) Name() string { return kindName(r.Kind) }

func kindName(kind string) string {
	return words.Kind(&store.InboxEntry{Send: store.Send{Event: store.Event{Kind: kind}}})
}

// Wait is the time since the event was due, failed attempts included, or "-" if it is not known.
func (r Row) Wait() string {
	if r.Due.IsZero() {
		return "-"
	}
	return Duration(r.wait())
}

// Duration is that of the committed attempt, or "-".
func (r Row) Duration() string {
	if r.Began.IsZero() {
		return "-"
	}
	return Duration(r.Took)
}

// Attempts counts the failed attempts and the committed one.
func (r Row) Attempts() int {
	if r.Parked {
		return r.Failed
	}
	return r.Failed + 1
}

// Duration rounds d for a table.
func Duration(d time.Duration) string {
	switch {
	case d < time.Millisecond:
		return "<1ms"
	case d < time.Second:
		return d.Round(time.Millisecond).String()
	case d < time.Minute:
		return d.Round(100 * time.Millisecond).String()
	}
	return words.Short(d)
}

// Note is a line under a row.
type Note struct {
	Text      string
	Execution string // an id that follows the text, if any
	IsError   bool
	Whole     string // the error, if Text has only a part of it
}

// Notes says what became of the event.
func (r Row) Notes() (notes []Note) {
	add := func(when bool, n Note) {
		if when {
			notes = append(notes, n)
		}
	}
	add(r.Replayed, Note{Text: "replayed"})
	add(r.Parked, Note{Text: "parked: " + r.Error, IsError: true})
	add(!r.Parked && r.Error != "", Note{Text: "last error: " + r.Error, IsError: true})
	add(r.OnFailure, Note{Text: "went to OnFailure"})
	add(r.Rejection != "", Note{Text: "rejected: " + r.Rejection, IsError: true})
	add(r.Skipped, Note{Text: "no handler ran"})
	for _, e := range r.Effects {
		notes = append(notes, Note{Text: e.text(), Execution: e.ID})
	}
	add(r.OmittedEffects > 0, Note{Text: fmt.Sprintf("… and %s more", words.Thousands(r.OmittedEffects))})
	add(r.OmittedBytes > 0, Note{Text: fmt.Sprintf("payload of %s bytes, not kept", words.Thousands(r.OmittedBytes))})
	status := "now " + strings.ToLower(string(r.Status))
	if r.StatusError != "" {
		status += ": " + r.StatusError
	}
	add(r.Status != "", Note{Text: status, IsError: r.StatusError != ""})
	return notes
}

func (e Effect) text() string {
	due := e.Due.UTC().Format(time.DateTime)
	switch {
	case e.Verb == Scheduled:
		return fmt.Sprintf("scheduled timer %s for %s", e.Name, due)
	case e.Verb == Stopped:
		return "stopped timer " + e.Name
	case e.Verb == Spawned:
		return "spawned " + e.Definition
	case e.Verb == Published:
		return "published to " + e.Name
	case !e.Due.IsZero():
		return fmt.Sprintf("%s %s, due %s, to %s", e.Verb, kindName(e.Name), due, e.Definition)
	}
	return fmt.Sprintf("%s %s to %s", e.Verb, kindName(e.Name), e.Definition)
}
