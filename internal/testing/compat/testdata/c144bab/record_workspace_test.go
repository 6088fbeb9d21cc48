package compat_test

// This file took the place of ../../record_workspace_test.go when c144bab wrote its fixtures.

import (
	"context"
	"testing"
	"time"

	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/coordination"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/workspace"
)

var newStore, newProvider = store.Open, coordination.Open

func writeWorkspaces(t *testing.T, eng engine.Engine) {
	ctx, now := t.Context(), noon.In(india)
	ws := must(workspace.Open(ctx, eng, workspace.WithClock(func() time.Time { return now })))(t)
	defer ws.Close()
	for _, ref := range []workspace.Ref{shop, other} {
		now = noon.In(india)
		must(ws.Append(ctx, ref, workspace.Entry{ID: "e-1", Actor: workspace.User("u-1", "Zoë <\x00>"), Event: []byte(placed)}))(t)
		now = now.Add(-time.Hour) // behind the log
		must(ws.Append(ctx, ref, workspace.Entry{ID: "e-2", Actor: workspace.System("shop"), CorrelationID: "e-1", TraceParent: "00-ab-cd-01",
			Causation: &workspace.Causation{FiringID: "f-1", RunID: "r-1", Depth: 1}, Event: []byte(`{"type":"paid"}`)}))(t)
		now = noon
		check(t, ws.SaveCursor(ctx, ref, "mailer", 1))
		check(t, ws.Transact(ctx, ref, func(ctx context.Context, tx *workspace.Tx) error {
			check(t, tx.SaveProgress(ctx, "remind", workspace.Progress{Cursor: 2, Generation: 1, Definition: "abc"}))
			check(t, tx.SaveSchedule(ctx, "nightly", noon))
			check(t, tx.DeadLetter(workspace.DeadLetter{Rule: "remind", Seq: 2, Error: "no total"}))
			check(t, tx.SaveStates("remind", workspace.State{ScopeKey: `["` + ref.Tenant + `"]`, Value: []byte(payload)}))
			check(t, tx.SaveStoredRule(ctx, workspace.StoredRule{Name: "remind", Version: 1, Status: workspace.RuleActive, Rule: []byte(payload)}))
			run := func(id string, status workspace.RunStatus, next time.Time) workspace.Run {
				return workspace.Run{ID: id, Rule: "remind", ScopeKey: "[]", FiredSeq: 1, Matched: []int64{1}, Status: status, Attempts: 2,
					NextAttemptAt: next, Error: "busy", CorrelationID: "e-1", Depth: 1, CreatedAt: noon, UpdatedAt: noon, Checkpoint: []byte(payload)}
			}
			return tx.SaveRuns(ctx, run("r-1", workspace.RunRetrying, noon), run("r-2", workspace.RunRunning, noon), run("r-3", workspace.RunRunning, noon.Add(100*year)))
		}))
		must(ws.AcquireLease(ctx, ref, workspace.RunLease("r-2"), "worker", 100*year))(t)
		must(ws.AcquireLease(ctx, ref, "expired", "worker", time.Second))(t)
	}
}
