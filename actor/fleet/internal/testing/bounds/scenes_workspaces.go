package bounds

import (
	"context"
	"errors"
	"time"

	"github.com/quorate/quorate/store/workspace"
	"github.com/quorate/quorate/store/workspace/rules"
)

func (w *world) playWorkspaces() {
	ctx, ref := w.ctx, workspace.Ref{Tenant: "t", Workspace: "w"}
	w.scene("workspaces")
	s := must(workspace.New(ctx, w.eng, workspace.WithLogger(quiet)))
	defer func() { w.ok(s.Close()) }()
	entry := func() workspace.Entry { return must(workspace.NewEntry("new", none{})) }

	must(s.Append(ctx, ref, entry()))
	must(s.ByID(ctx, ref, "e1", "e2"))
	must(s.At(ctx, ref, 1, 2))
	for _, types := range [][]string{nil, {"new"}, {"odd"}, {"new", "newer"}, {"odd", "even"}} {
		must(s.Read(ctx, ref, workspace.Query{Types: types, Limit: 10}))
		must(s.Read(ctx, ref, workspace.Query{Types: types, Limit: 10, Last: true}))
	}
	w.ok(s.SaveCursor(ctx, ref, "c", 1))
	must(s.Cursor(ctx, ref, "c"))
	must(s.Get(ctx, ref, "state", "d1", "d2"))
	w.ok(s.Transact(ctx, ref, func(ctx context.Context, tx *workspace.Tx) error {
		must(tx.Get(ctx, "state", "d1", "d2"))
		must(tx.List(ctx, "few"))
		w.ok(workspace.Save(tx, "state", "d1", 1))
		w.ok(tx.Delete("state", "d2"))
		w.ok(tx.Clear("few"))
		return tx.Append(ctx, entry())
	}))
	waiting, cancel := context.WithTimeout(ctx, 3*time.Second)
	defer cancel()
	for range s.Subscribe(waiting, ref, must(s.HeadSeq(ctx, ref))) { // it polls until its context ends
	}

	w.followLog(s, ref)

	w.scene("rules")
	runs := must(rules.New(ctx, s))
	w.ok(runs.Transact(ctx, ref, func(ctx context.Context, tx *rules.Tx) error {
		must(tx.ScopeRuns(ctx, "remind", "busy"))
		_, _, err := tx.Run(ctx, "pending1")
		w.ok(err)
		return tx.SaveRuns(rules.Run{ID: "next", Rule: "remind", ScopeKey: "busy", Status: rules.Pending, FiredSeq: int64(w.n) + 1, NextAttemptAt: time.Now().Add(-2 * day)})
	}))
	remind := []string{"remind"}
	for _, p := range []rules.Policy{{}, {Ordered: remind}, {Ordered: remind, Blocking: remind}} {
		must(runs.Due(ctx, time.Now(), 10, p))
	}
	must(runs.Runs(ctx, ref, rules.Filter{Limit: 10}))
	must(runs.Runs(ctx, ref, rules.Filter{ID: "succeeded1", Limit: 10}))

	w.scene("search or read all")
	must(runs.Runs(ctx, ref, rules.Filter{Status: rules.Dead, Limit: 10}))
	must(s.Workspaces(ctx))
	must(s.Documents(ctx, ref, "state"))

	w.scene("erase a workspace")
	must(s.AcquireLease(ctx, ref, "key", "holder", time.Minute))
	w.ok(s.Erase(ctx, workspace.Ref{Tenant: "t", Workspace: "old/1"}))
	w.ok(s.Erase(ctx, ref))
}

// followLog reads the first pages of a long log. The consumer loses twice, so it also places a hold.
func (w *world) followLog(s *workspace.Store, ref workspace.Ref) {
	w.scene("follow a log")
	for e, err := range s.Subscribe(w.ctx, ref, 0) {
		w.ok(err)
		if e.Seq == 100 {
			break
		}
	}
	rival := must(workspace.New(w.ctx, w.eng, workspace.WithLogger(quiet)))
	defer func() { w.ok(rival.Close()) }()
	calls, enough := 0, errors.New("enough")
	err := s.Consume(w.ctx, ref, "c", func(_ context.Context, _ *workspace.Tx, events []workspace.Envelope) error {
		calls++
		if calls <= 2 {
			return rival.Transact(w.ctx, ref, func(_ context.Context, tx *workspace.Tx) error { return workspace.Save(tx, "state", "d1", 1) })
		}
		if events[0].Seq > 500 {
			return enough
		}
		return nil
	})
	if err != enough {
		w.ok(err)
	}
}
