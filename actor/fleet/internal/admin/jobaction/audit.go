package jobaction

import (
	"context"
	"fmt"
	"strconv"
	"strings"

	"github.com/quorate/quorate/actor/fleet/internal/report/auditlog"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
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

// target returns the filters, without the texts that may be a customer's.
func (a Action) target() string {
	q, parts := a.Query, []string{"jobs"}
	add := func(name, value string) {
		if value != "" {
			parts = append(parts, name+" "+strconv.Quote(value))
		}
	}
	for _, state := range q.States {
		add("state", string(state))
	}
	add("definition", q.Definition)
	add("prefix", q.Prefix)
	add("id", strings.Join(q.IDs, " "))
	add("parent", q.Parent)
	for _, label := range q.Labels {
		add("label", label.Name+"="+auditlog.Withheld)
	}
	if q.Search+q.Error+q.Cause != "" {
		add("text", auditlog.Withheld)
	}
	if !q.Since.IsZero() {
		add("since", words.Stamp(q.Since))
	}
	if a.Rate > 0 {
		add("rate", fmt.Sprintf("%.4g/s", a.Rate))
	}
	return strings.Join(parts, ", ")
}
