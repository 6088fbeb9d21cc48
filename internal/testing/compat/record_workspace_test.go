//go:build extra

package compat_test

import (
	"context"
	"testing"
	"time"

	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/coordination"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/workspace"
	"github.com/quorate/quorate/store/workspace/rules"
)

// c144bab has other names for these.
var newStore, newProvider = store.New, coordination.New

// The content of a workspace. What c144bab wrote reads the same once it is migrated.
var entries = []workspace.Entry{
	{ID: "e-1", Event: []byte(placed), Headers: map[string]string{"actor": `{"kind":"user","id":"u-1","name":"Zoë <\u0000>"}`, "correlation_id": "e-1"}},
	{ID: "e-2", Event: []byte(`{"type":"paid"}`), Headers: map[string]string{"actor": `{"kind":"system","name":"shop"}`, "correlation_id": "e-1",
		"causation": `{"firing_id":"f-1","run_id":"r-1","depth":1}`, "traceparent": "00-ab-cd-01"}},
}

func documents(ref workspace.Ref) map[string]workspace.Document {
	return map[string]workspace.Document{
		"rules:progress":     {Name: "remind", Value: []byte(`{"position":1,"cursor":2,"generation":1,"definition":"abc"}`)},
		"rules:schedule":     {Name: "nightly", Value: []byte(`{"position":2,"ticked_at":1583064000123456}`)},
		"rules:dead-letter":  {Name: "00000000000000000003", Value: []byte(`{"rule":"remind","seq":2,"error":"no total"}`)},
		"rules:state:remind": {Name: `["` + ref.Tenant + `"]`, Value: []byte(payload)},
		"rules:rule":         {Name: "remind", Value: []byte(`{"version":1,"status":"active","rule":` + payload + `,"provenance":null}`)},
	}
}

// r-2 is being executed, r-3 was abandoned.
var runs = []rules.Run{run("r-1", rules.Retrying, noon), run("r-2", rules.Running, noon.Add(100*year)), run("r-3", rules.Running, noon)}

func run(id string, status rules.Status, next time.Time) rules.Run {
	return rules.Run{ID: id, Rule: "remind", ScopeKey: "[]", FiredSeq: 1, Matched: []int64{1}, Status: status, Attempts: 2, NextAttemptAt: next, Error: "busy",
		Data: []byte(`{"checkpoint":` + payload + `,"correlation_id":"e-1","created_at":"2020-03-01T12:00:00.123456Z","depth":1,"updated_at":"2020-03-01T12:00:00.123456Z"}`)}
}

func writeWorkspaces(t *testing.T, eng engine.Engine) {
	ctx, now := t.Context(), noon
	ws := must(workspace.New(ctx, eng, workspace.WithClock(func() time.Time { return now })))(t)
	defer ws.Close()
	for _, ref := range []workspace.Ref{shop, other} {
		now = noon.In(india)
		must(ws.Append(ctx, ref, entries[0]))(t)
		now = noon
		must(ws.Append(ctx, ref, entries[1]))(t)
		check(t, ws.SaveCursor(ctx, ref, "mailer", 1))
		check(t, must(rules.New(ctx, ws))(t).Transact(ctx, ref, func(_ context.Context, tx *rules.Tx) error {
			for kind, doc := range documents(ref) {
				check(t, tx.Put(kind, doc))
			}
			return tx.SaveRuns(runs...)
		}))
	}
}
