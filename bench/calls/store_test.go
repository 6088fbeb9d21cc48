//go:build extra

package calls

import (
	"context"
	"errors"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/store"
)

func (m *meter) openStore() *actor.Store {
	s := must(actor.New(must(store.New(m.Context(), m.far))))
	m.Cleanup(func() { check(errors.Join(s.Close(context.Background()), s.Sync().Close())) })
	return s
}

func (m *meter) object() store.Object { return must(store.NewObject(map[string]string{"v": m.value})) }

func (m *meter) execution(id string) *store.Execution {
	x := store.NewExecution("d")
	x.ID, x.Context = id, m.object()
	return x
}

// richCommit creates an execution with one row in each table that a commit can fill.
func (m *meter) richCommit(i int) *store.Commit {
	return &store.Commit{
		Execution: m.execution(id("x", i)),
		Emits:     []store.Emit{{Target: id("x", i), Event: must(store.NewEvent("e", nil))}},
		Spawns:    []store.Spawn{{ChildID: id("child", i)}},
	}
}

// send returns an event that is due later, because only such events have an index by execution.
func (m *meter) send(id string) store.Send {
	return store.Send{DefinitionID: "d", ExecutionID: id, Event: must(store.NewEvent("e", m.object())), At: time.Now().Add(time.Hour)}
}

func timer(i int) store.Timer {
	return store.Timer{ExecutionID: id("x", i), Path: "t", FireAt: time.Now()}
}

func ofID(id string) store.ListQuery { return store.ListQuery{IDPrefix: id, Limit: 10} }

func eventsOf(id string) store.InboxQuery { return store.InboxQuery{Executions: []string{id}} }

func touch(c *store.Commit) error {
	c.Execution.Priority++
	return nil
}

func actorCalls(m *meter) {
	ctx, s := m.Context(), m.openStore()
	m.sizedRow("actor.Store.Commit", func(i int) error { return await(s.Commit(ctx, m.richCommit(i))) })
	m.row("actor.Store.Save", func(i int) error { return await(s.Save(ctx, m.execution(id("saved", i)))) })
	m.sizedRow("actor.Store.Load", func(i int) error { return await(s.Load(ctx, id("x", i))) })
	m.row("actor.Store.LoadForEvent", func(i int) error { return await(s.LoadForEvent(ctx, id("x", i), "e")) })
	m.row("actor.Store.IsProcessed", func(i int) error { return await(s.IsProcessed(ctx, id("x", i), "e")) })
	m.sizedRow("actor.Store.Update", func(i int) error { return await(s.Update(ctx, id("x", i), touch)) })
	m.row("actor.Store.List", func(i int) error { return await(s.List(ctx, ofID(id("x", i)))) })
	m.row("actor.Store.Count", func(i int) error { return await(s.Count(ctx, ofID(id("x", i)))) })
	m.sizedRow("actor.Store.AppendTrace", func(i int) error { return await(s.AppendTrace(ctx, id("x", i), m.object())) })
	m.sizedRow("actor.Store.ReadTrace", func(i int) error { return await(s.ReadTrace(ctx, id("x", i))) })
	m.row("actor.Store.PendingOutbox", func(i int) error { return await(s.PendingOutbox(ctx, store.OutboxQuery{After: int64(i), Limit: 1})) })
	m.row("actor.Store.AckOutbox", func(i int) error { return await(s.AckOutbox(ctx, int64(i+1))) })
	m.row("actor.Store.PendingSpawns", func(i int) error { return await(s.PendingSpawns(ctx, store.SpawnQuery{After: int64(i), Limit: 1})) })
	m.row("actor.Store.AckSpawn", func(i int) error { return await(s.AckSpawn(ctx, int64(i+1))) })
	m.row("actor.Store.DueTimers", func(i int) error { return await(s.DueTimers(ctx, store.TimerQuery{After: timer(i)})) })
	m.row("actor.Store.DeleteTimer", func(i int) error { return await(s.DeleteTimer(ctx, timer(i))) })
	m.sizedRow("actor.Store.Send", func(i int) error { return await(s.Send(ctx, m.send(id("x", i)))) })
	m.row("actor.Store.SendOnce", func(i int) error { return await(s.SendOnce(ctx, "key", m.send(id("once", i)))) })
	m.sizedRow("actor.Store.Inbox", func(i int) error { return await(s.Inbox(ctx, eventsOf(id("x", i)))) })
}

func recordCalls(m *meter) {
	type value struct{ V string }
	ctx, s := m.Context(), m.openStore()
	set := actor.RecordsOf[value](s, "d")
	change := func(v *value, _ *store.Commit) error {
		v.V += "!"
		return nil
	}
	var records [subjects]actor.Record[value]
	m.sizedRow("actor.Records.Save", func(i int) error {
		return await(set.Save(ctx, actor.Record[value]{ID: id("x", i), Value: value{m.value}}))
	})
	m.row("actor.Records.Update", func(i int) error { return await(set.Update(ctx, id("x", i), change)) })
	m.row("actor.Records.Upsert", func(i int) error { return await(set.Upsert(ctx, id("new", i), change)) })
	m.row("actor.Records.UpdateRecord", func(i int) error { return await(set.UpdateRecord(ctx, id("x", i), change)) })
	m.row("actor.Records.UpsertRecord", func(i int) error { return await(set.UpsertRecord(ctx, id("x", i), change)) })
	m.row("actor.Store.Transact", func(i int) error {
		return await(s.Transact(ctx, func(tx *actor.Tx) error {
			return errors.Join(set.In(tx).Update(id("x", i), change), set.In(tx).Update(id("new", i), change))
		}, id("x", i), id("new", i)))
	})
	m.row("actor.Records.Remove", func(i int) error { return await(set.Remove(ctx, id("new", i))) })
	m.row("actor.Records.Load", func(i int) error { return into(&records[i])(set.Load(ctx, id("x", i)).Await(ctx)) })
	m.sizedRow("actor.Records.List", func(i int) error { return await(set.List(ctx, ofID(id("x", i)))) })
	m.row("actor.Records.All", func(i int) error { return first(set.All(ctx, ofID(id("x", i)))) })
	m.row("actor.Records.Delete", func(i int) error { return set.Delete(ctx, records[i]) })

	set = actor.RecordsOf[value](s, "keyed")
	if err := set.EnsureUnique(ctx, "V"); err != nil {
		m.Fatal(err)
	}
	m.row("actor.Records.Save/key", func(i int) error { return await(set.Save(ctx, actor.Record[value]{Value: value{id("key", i)}})) })
	m.row("actor.Records.LoadBy", func(i int) error { return await(set.LoadBy(ctx, "V", id("key", i))) })
	m.row("actor.Records.List/key", func(i int) error { return await(set.List(ctx, set.Where("V", id("key", i)))) })
	m.row("actor.Store.Transact/key", func(i int) error {
		return await(s.Transact(ctx, func(tx *actor.Tx) error {
			if _, err := set.In(tx).LoadBy("V", id("free", i)); !errors.Is(err, store.ErrNotFound) {
				return err
			}
			return set.In(tx).Upsert(id("taker", i), func(v *value, _ *store.Commit) error {
				v.V = id("free", i)
				return nil
			})
		}, id("taker", i)))
	})
	if err := set.EnsureIndex(ctx, "V desc"); err != nil {
		m.Fatal(err)
	}
	m.row("actor.Records.List/sorted", func(i int) error { return await(set.List(ctx, set.Where("V desc", id("key", i)))) })
	m.row("actor.Records.Count", func(i int) error { return await(set.Count(ctx, set.Where("V desc", id("key", i)))) })
	m.row("actor.Records.RemoveAll", func(i int) error { return errOf(set.RemoveAll(ctx, set.Where("V desc", id("key", i)))) })

	cache, err := set.Cache(ctx, actor.CacheConfig{})
	if err != nil {
		m.Fatal(err)
	}
	defer cache.Close()
	m.row("actor.Cache.Load", func(i int) error { return errOf(cache.Load(ctx, id("taker", i))) })
	m.row("actor.Cache.LoadBy", func(i int) error { return errOf(cache.LoadBy(ctx, "V", id("free", i))) })
	m.row("actor.Cache.Snapshot", func(int) error { return errOf(cache.Snapshot(ctx)) })
}

func storeCalls(m *meter) {
	async := m.openStore()
	ctx, s := m.Context(), async.Sync()
	var commits [subjects]store.Committed
	var loaded [subjects]*store.Execution
	var events [subjects][]store.InboxEntry
	m.sizedRow("store.Store.Commit", func(i int) error { return into(&commits[i])(s.Commit(ctx, m.richCommit(i))) })
	m.row("store.Store.Resolve", func(i int) error { return errOf(s.Resolve(ctx, commits[i].Ref())) })
	m.row("store.Store.Save", func(i int) error { return errOf(s.Save(ctx, m.execution(id("saved", i)))) })
	m.row("store.Store.Update", func(i int) error { return errOf(s.Update(ctx, id("x", i), touch)) })
	m.sizedRow("store.Store.Load", func(i int) error { return into(&loaded[i])(s.Load(ctx, id("x", i))) })
	m.row("store.Store.LoadForEvent", func(i int) error { return errOf(s.LoadForEvent(ctx, id("x", i), "e")) })
	m.row("store.Store.IsProcessed", func(i int) error { return errOf(s.IsProcessed(ctx, id("x", i), "e")) })
	m.sizedRow("store.Store.LoadMany", func(i int) error { return errOf(s.LoadMany(ctx, id("x", i), id("saved", i))) })
	m.row("store.Store.List", func(i int) error { return errOf(s.List(ctx, ofID(id("x", i)))) })
	m.row("store.Store.Count", func(i int) error { return errOf(s.Count(ctx, ofID(id("x", i)))) })
	m.row("store.Store.Errors", func(i int) error { return errOf(s.Errors(ctx, ofID(id("x", i)))) })
	m.row("store.Store.Children", func(i int) error { return errOf(s.Children(ctx, store.ChildQuery{ParentID: id("x", i)})) })
	m.row("store.Store.AppendTrace", func(i int) error { return s.AppendTrace(ctx, id("x", i), m.object()) })
	m.row("store.Store.ReadTrace", func(i int) error { return errOf(s.ReadTrace(ctx, id("x", i))) })
	m.row("store.Store.PendingOutbox", func(i int) error { return errOf(s.PendingOutbox(ctx, store.OutboxQuery{After: int64(i), Limit: 1})) })
	m.row("store.Store.AckOutbox", func(i int) error { return s.AckOutbox(ctx, int64(i+1)) })
	m.row("store.Store.PendingSpawns", func(i int) error { return errOf(s.PendingSpawns(ctx, store.SpawnQuery{After: int64(i), Limit: 1})) })
	m.row("store.Store.AckSpawn", func(i int) error { return s.AckSpawn(ctx, int64(i+1)) })
	m.row("store.Store.DueTimers", func(i int) error { return errOf(s.DueTimers(ctx, store.TimerQuery{After: timer(i)})) })
	m.row("store.Store.DeleteTimer", func(i int) error { return s.DeleteTimer(ctx, timer(i)) })
	m.prepare(func(i int) error { return await(async.Send(ctx, m.send(id("x", i)))) })
	m.row("store.Store.Inbox", func(i int) error { return into(&events[i])(s.Inbox(ctx, eventsOf(id("x", i)))) })
	m.sizedRow("store.Store.Waiting", func(i int) error { return errOf(s.Waiting(ctx, id("x", i), "d")) })
	m.row("store.Store.Checkpoints", func(i int) error { return errOf(s.Checkpoints(ctx, events[i][0], "")) })
	m.row("store.Store.Delete", func(i int) error { return s.Delete(ctx, loaded[i]) })
}
