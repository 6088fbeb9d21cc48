package bounds

import (
	"errors"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/rivals"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// playStore uses the store without a fleet.
func (w *world) playStore() {
	ctx := w.ctx
	w.scene("store")
	s := must(store.New(ctx, w.eng, store.WithLogger(quiet)))
	defer func() { w.ok(s.Close()) }()

	x, event := store.NewExecution("plain"), must(store.NewEvent("sent", nil))
	timer := store.Timer{ExecutionID: x.ID, Path: "t", FireAt: time.Now()}
	first := &store.Commit{
		Execution: x, ProcessedEvent: "e1", Emits: []store.Emit{{Target: "plain", Event: event}}, Spawns: []store.Spawn{{ChildID: "child"}},
		Timers: []store.TimerOp{store.Schedule("t", timer.FireAt), store.Schedule("u", timer.FireAt)},
	}
	saved := must(s.Commit(ctx, first)).Execution()
	if _, err := s.Commit(ctx, first); !errors.Is(err, store.ErrConflict) {
		w.Errorf("the same commit again: %v", err)
	}
	must(s.Commit(ctx, &store.Commit{Execution: saved, Fires: []store.Timer{timer}, Timers: []store.TimerOp{store.CancelTimer("u")}}))
	must(s.LoadForEvent(ctx, "order/1", "e1"))
	must(s.IsProcessed(ctx, "order/1", "e1"))
	must(s.ForgetEvents(ctx, time.Now()))

	due := must(s.DueTimers(ctx, store.TimerQuery{}))
	must(s.DueTimers(ctx, store.TimerQuery{After: due[len(due)-1]}))
	w.ok(s.DeleteTimer(ctx, due[0]))
	w.ok(s.AckOutbox(ctx, must(s.PendingOutbox(ctx, store.OutboxQuery{}))[0].Seq))
	w.ok(s.AckSpawn(ctx, must(s.PendingSpawns(ctx, store.SpawnQuery{}))[0].Seq))

	w.playLostCreation()
	w.playTransaction()
	w.playExpiry()

	w.scene("outbox of one target")
	must(s.PendingOutbox(ctx, store.OutboxQuery{Target: "plain"}))
	w.playLoops(s)

	w.scene("edits of finished executions")
	failed := []store.Status{store.StatusFailed}
	for _, newestFirst := range []bool{false, true} {
		q := store.ListQuery{DefinitionID: "other", Status: failed, MovedSince: time.Now().Add(-40 * day), NewestFirst: newestFirst}
		if q.Cursor = must(s.List(ctx, q)).Next; q.Cursor == "" {
			w.Error("the edits were not found")
		}
		must(s.List(ctx, q))
	}
	must(s.Count(ctx, store.ListQuery{DefinitionID: "other", Status: failed, MovedSince: time.Now().Add(-40 * day), Limit: 100}))
	must(s.List(ctx, store.ListQuery{DefinitionID: "other", Status: failed, MovedSince: time.Now().Add(-day)}))
}

// playLostCreation resends a creation, repeats an event, and deletes the execution twice.
func (w *world) playLostCreation() {
	link := &wire.Wire{Engine: w.eng}
	s := must(store.New(w.ctx, link, store.WithLogger(quiet)))
	link.OnWrite(func([]engine.Statement, wire.Request) ([]engine.Result, error) {
		link.OnWrite(nil)
		return nil, wire.ErrLost
	})
	x := must(s.Commit(w.ctx, &store.Commit{Execution: store.NewExecution("plain"), ProcessedEvent: "e1"})).Execution()
	_, err := s.Update(w.ctx, x.ID, func(c *store.Commit) error {
		c.ProcessedEvent = "e1"
		return nil
	})
	if !errors.Is(err, store.ErrGone) {
		w.Errorf("the same event again: %v", err)
	}
	w.ok(s.Delete(w.ctx, x))
	if err := s.Delete(w.ctx, x); !errors.Is(err, store.ErrNotFound) {
		w.Errorf("the same deletion again: %v", err)
	}
}

// playTransaction changes, reads, creates and removes records together, and finds one absent. The first request is lost.
func (w *world) playTransaction() {
	w.scene("transaction")
	link := &wire.Wire{Engine: w.eng}
	synchronous := must(store.New(w.ctx, link, store.WithLogger(quiet)))
	s := must(actor.New(synchronous))
	defer func() { w.ok(errors.Join(s.Close(w.ctx), synchronous.Close())) }()
	type value struct{ N int }
	records := actor.RecordsOf[value](s, "plain")
	change := func(v *value, c *store.Commit) error {
		v.N++
		c.ProcessedEvent = store.NewID()
		return nil
	}
	for _, id := range []string{"changed", "read", "removed"} {
		must(records.Save(w.ctx, actor.Record[value]{ID: id}).Await(w.ctx))
	}
	link.OnWrite(func([]engine.Statement, wire.Request) ([]engine.Result, error) {
		link.OnWrite(nil)
		return nil, wire.ErrLost
	})
	must(s.Transact(w.ctx, func(tx *actor.Tx) error {
		in := records.In(tx)
		_, _ = in.Load("read")
		_, _ = in.Load("absent")
		return errors.Join(in.Update("changed", change), in.Upsert("created", change), in.Remove("removed"))
	}).Await(w.ctx))
}

// playExpiry lets the sweep delete an expired record, and then creates a record in place of another.
func (w *world) playExpiry() {
	w.scene("expiry")
	synchronous := must(store.New(w.ctx, w.eng, store.WithLogger(quiet)))
	s := must(actor.New(synchronous))
	defer func() { w.ok(errors.Join(s.Close(w.ctx), synchronous.Close())) }()
	x := store.NewExecution("plain")
	x.ExpiresAt = time.Now().Add(-time.Hour)
	must(synchronous.Commit(w.ctx, &store.Commit{Execution: x}))
	w.ok(hidden.Of(synchronous).Expiry().Sweep(w.ctx))
	x.ID = store.NewID()
	must(synchronous.Commit(w.ctx, &store.Commit{Execution: x}))
	must(actor.RecordsOf[struct{}](s, "plain").Save(w.ctx, actor.Record[struct{}]{ID: x.ID}).Await(w.ctx))
}

// playTurns requests a turn on a busy execution, and withdraws the request.
func (w *world) playTurns() {
	w.scene("turns")
	loser, winner := rivals.NewRequester(w.eng), rivals.NewRequester(w.eng)
	defer loser.Close(w.ctx)
	defer winner.Close(w.ctx)
	for version := range int64(100) {
		loser.Lost("busy", version)
		time.Sleep(250 * time.Millisecond)
		if winner.ReadOthers(w.ctx).Has("busy") {
			return
		}
	}
	w.Error("the request for a turn was not seen")
}
