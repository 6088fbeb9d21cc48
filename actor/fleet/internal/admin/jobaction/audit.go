package jobaction

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/report/auditlog"
	"github.com/quorate/quorate/actor/fleet/internal/report/overtime"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
)

// DoAndRecord is [Action.Do] with an entry in the audit log, unless there is nothing to change. The entry is written before the
// first change, since the process may be killed halfway. unrecorded is the error of the log, which does not stop the action.
func (a Action) DoAndRecord(ctx context.Context, who, via string) (o Outcome, unrecorded, err error) {
	s := a.Mender.Store.Sync()
	entry := auditlog.Change{Who: who, Via: via, Action: string(a.Verb), Target: a.target()}
	var begun auditlog.Begun
	a.begin = func(ids []string) {
		entry.Executions = ids
		begun, _ = auditlog.Begin(ctx, s, entry) // its end is still recorded
	}
	began := time.Now()
	o, err = a.Do(ctx)
	if entry.Executions == nil {
		return o, nil, err
	}
	if o.Changed > 0 && len(o.Rerunnable) > 0 {
		o.Undo, unrecorded = a.noteCancellation(ctx, tables.Cancellation{Began: began, Jobs: o.cancelled})
	}
	entry.Changed, entry.Undo = o.Changed, o.Undo
	for _, id := range o.IDs {
		entry.Executions = addID(entry.Executions, id, mostIDs)
	}
	return o, errors.Join(unrecorded, begun.End(ctx, s, entry, err)), err
}

// noteCancellation returns the id under which it has stored c. An action that was stopped can be undone too.
func (a Action) noteCancellation(ctx context.Context, c tables.Cancellation) (id string, _ error) {
	ctx, release := overtime.After(ctx, overtime.ForReport)
	defer release()
	id = rand.Text()[:12]
	if err := (tables.Cancellations{Store: a.Mender.Store.Sync()}).Note(ctx, id, c); err != nil {
		return "", fmt.Errorf("store the jobs for an undo: %w", err)
	}
	return id, nil
}

// target describes the action's filters and options for the audit log.
func (a Action) target() string {
	parts := append([]string{"jobs"}, a.Query.AuditFilters()...)
	if fields := a.Mender.AcceptsLossOf; len(fields) > 0 {
		parts = append(parts, fmt.Sprintf("accept-loss %q", strings.Join(fields, ",")))
	}
	if a.Rate > 0 {
		parts = append(parts, fmt.Sprintf(`rate "%.4g/s"`, a.Rate))
	}
	return strings.Join(parts, ", ")
}
