package jobaction

import (
	"context"
	"fmt"
	"strings"

	"github.com/quorate/quorate/actor/fleet/internal/report/auditlog"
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
	o, err = a.Do(ctx)
	if entry.Executions == nil {
		return o, nil, err
	}
	entry.Changed = o.Changed
	for _, id := range o.IDs {
		entry.Executions = addID(entry.Executions, id, mostIDs)
	}
	return o, begun.End(ctx, s, entry, err), err
}

// target describes the action's filters and rate for the audit log.
func (a Action) target() string {
	parts := append([]string{"jobs"}, a.Query.AuditFilters()...)
	if a.Rate > 0 {
		parts = append(parts, fmt.Sprintf(`rate "%.4g/s"`, a.Rate))
	}
	return strings.Join(parts, ", ")
}
