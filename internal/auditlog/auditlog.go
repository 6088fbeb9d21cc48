// Package auditlog writes the log of operators' changes. Package oncall reads it.
package auditlog

import (
	"context"
	"encoding/json"
	"errors"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/errortext"
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/store"
)

const (
	// ID is the trace that holds the log. The fleet reserves this id for its settings.
	ID = record.SettingsID
	// MaxChanges is how many entries are kept.
	MaxChanges = 1000

	maxText = 500
)

// Change is an entry of the audit log. Its JSON is a stored format.
type Change struct {
	At     time.Time `json:"at"`
	Who    string    `json:"who"`
	Via    string    `json:"via"`
	Action string    `json:"action"`
	// Target is the arguments or filters. It never has an event's data.
	Target string `json:"target"`
	// Executions are the first hundred that were selected.
	Executions []string `json:"executions,omitempty"`
	// Changed is how many executions, events or definitions are known to have changed.
	Changed int    `json:"changed"`
	Error   string `json:"error,omitempty"`
	// Unknown tells that more may have changed.
	Unknown bool `json:"unknown,omitempty"`
}

// Record logs a change that has ended with outcome, even if that is the end of ctx.
func Record(ctx context.Context, s *store.Store, c Change, outcome error) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 10*time.Second)
	defer cancel()
	c.At, c.Who, c.Target = time.Now().UTC(), shorten(c.Who), shorten(c.Target)
	if outcome != nil {
		c.Error = shorten(errortext.FirstLine(outcome.Error()))
		c.Unknown = errors.Is(outcome, store.ErrOutcomeUnknown) || errors.Is(outcome, context.Canceled) || errors.Is(outcome, context.DeadlineExceeded)
	}
	encoded, err := json.Marshal(c)
	if err != nil {
		return err
	}
	entry, err := store.ParseObject(string(encoded))
	if err != nil {
		return err
	}
	// A store of its own keeps the application's WithTraceMax from trimming the log.
	log, err := store.New(ctx, s.Engine(), store.WithMustExist(), store.WithTraceMax(MaxChanges))
	if err != nil {
		return err
	}
	return log.AppendTrace(ctx, ID, entry)
}

func shorten(text string) string {
	if len(text) > maxText {
		return strings.ToValidUTF8(text[:maxText], "") + "…"
	}
	return text
}
