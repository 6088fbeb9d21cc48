package oncall

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/errortext"
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// Audit lists operators' changes, the newest first.
var Audit = List[Change]{
	Title: "Audit log", Empty: "No change is recorded.",
	About:    "Changes made with the CLI and the web UI, the newest first. The latest 1,000 are kept.",
	Headings: []string{"Time", "Operator", "Change", "Result"},
	read:     changes,
}

const (
	// auditID is the trace that holds the log. The fleet reserves this id for its settings.
	auditID = record.SettingsID

	maxChanges = 1000
	maxIDs     = 100
	maxText    = 500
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

// Cells implements [Row].
func (c Change) Cells() []string {
	if c.At.IsZero() {
		return []string{"-", "-", "-", c.Error}
	}
	result := fmt.Sprintf("%d changed", c.Changed)
	if c.Unknown {
		result += ", then an unknown outcome: " + c.Error
	} else if c.Error != "" {
		result += ", then failed: " + c.Error
	}
	return []string{c.At.Format(stamp), c.Who + " (" + c.Via + ")", c.Action + " " + c.Target, result}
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
	log, err := store.New(ctx, s.Engine(), store.WithMustExist(), store.WithTraceMax(maxChanges))
	if err != nil {
		return err
	}
	return log.AppendTrace(ctx, auditID, entry)
}

func shorten(text string) string {
	if len(text) > maxText {
		return strings.ToValidUTF8(text[:maxText], "") + "…"
	}
	return text
}

// IDs returns the Executions of a change to executions.
func IDs(found []store.Summary) (ids []string) {
	for _, it := range found[:min(len(found), maxIDs)] {
		ids = append(ids, it.ID)
	}
	return ids
}

// Receivers returns the Executions of a change to events. Call it while they still wait.
func Receivers(ctx context.Context, s *store.Store, seqs []int64) (ids []string, err error) {
	if len(seqs) == 0 {
		return nil, nil
	}
	var args []engine.Value
	for _, seq := range seqs[:min(len(seqs), maxIDs)] {
		args = append(args, engine.Int(seq))
	}
	rows, err := query(ctx, s, 1, `SELECT DISTINCT execution_id FROM quorate_inbox WHERE seq IN (?`+strings.Repeat(",?", len(args)-1)+`) ORDER BY 1`, args...)
	for _, row := range rows {
		ids = append(ids, text(row[0]))
	}
	return ids, err
}

func changes(ctx context.Context, s *store.Store, q Query) (found []Change, err error) {
	sql, args := `SELECT idx,entry FROM trace WHERE execution_id=?`, []engine.Value{engine.Text(auditID)}
	if q.Execution != "" {
		quoted, _ := json.Marshal(q.Execution) // a string always encodes
		sql, args = sql+" AND "+contains("entry", "?"), append(args, engine.Text(string(quoted)))
		q.Limit = maxChanges // the text may be in another field
	}
	rows, err := query(ctx, s, 2, sql+` ORDER BY idx DESC LIMIT ?`, append(args, engine.Int(int64(q.Limit)))...)
	for _, row := range rows {
		var c Change
		if json.Unmarshal([]byte(text(row[1])), &c) != nil || c.At.IsZero() {
			found = append(found, Change{Error: fmt.Sprintf("entry %d is unreadable", integer(row[0]))})
		} else if q.Execution == "" || slices.Contains(c.Executions, q.Execution) {
			found = append(found, c)
		}
	}
	return found, err
}
