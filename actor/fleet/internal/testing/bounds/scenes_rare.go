package bounds

import (
	"context"
	"time"

	format "github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/internal/sql/commitwatch"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/coordination"
	"github.com/quorate/quorate/store/engine"
)

// playRare gives the pin the statements that the other scenes send only by chance, or never.
func (w *world) playRare() {
	traits := w.eng.Traits()
	w.texts.add(plan.Catalog(&traits)...)
	w.noteSendsOfApplications(traits.Dialect)
	if traits.Dialect == engine.PostgreSQL {
		w.texts.add(engine.Statement{Name: "transactions", SQL: commitwatch.OpenTransactions})
	}
	// Many statements of these packages follow a race or a death.
	for _, folder := range []string{"store/coordination", "store/workspace", "store/workspace/rules"} {
		for _, sql := range constantStatements(folder, traits.Dialect) {
			w.texts.add(engine.Statement{SQL: sql})
		}
	}

	w.scene("") // the fleet bounds these by where it stands
	w.readInEachWay()
	w.useTables()
	w.renewKeysAndExpireStrays()

	if traits.Dialect == engine.SQLite {
		w.own(`ANALYZE quorate_schema`) // the provider removes that
	}

	w.scene("locks that are renewed together")
	p := must(coordination.New(w.ctx, w.eng, coordination.WithLogger(quiet)))
	defer func() { w.ok(p.Close(context.Background())) }()
	for _, name := range []string{"one", "two", "three"} {
		must(must(p.Lock(name, coordination.LockOptions{KeepAlive: true})).Acquire(w.ctx))
	}
	time.Sleep(30 * time.Second)
}

// noteSendsOfApplications notes those that an application runs in a transaction of its own.
func (w *world) noteSendsOfApplications(d engine.Dialect) {
	names := plan.Unqualified
	sends := []plan.Send{{Definition: "order", ID: "order/1", Event: `{"meta":{"` + plan.TransactionKey + `":""}}`}}
	plain := &plan.Write{Plain: &plan.Plain{Sends: sends}}
	once := &plan.Write{Plain: &plan.Plain{Sends: sends}}
	once.SetKey(time.Now(), "paid", "key")

	w.texts.add(plan.SendWithin(plain, d, names, "?")...)
	w.texts.add(plan.SendWithin(once, d, names, "?")...)
	w.texts.add(plan.EnqueueWithin(once, d, names, "?")...)
	claimer := plan.Claimer{Dialect: d, Tables: names}
	claim := plan.Send{Event: sends[0].Event, Claim: &plan.Claim{}}
	w.texts.add(claimer.Within(claim)...)
	w.texts.add(claimer.Repeatable("token", claim)...)
	w.texts.add(plan.SendAllWithin(sends, d, names)...)
	if d == engine.PostgreSQL {
		w.texts.add(plan.SendAllOnceWithin([]*plan.Write{once}, names)...)
	}
}

// readInEachWay sends the reads whose form depends on the slots that a process has at the moment, and on which events meet.
func (w *world) readInEachWay() {
	s := must(store.New(w.ctx, w.eng, store.WithLogger(quiet)))
	defer func() { w.ok(s.Close()) }()
	now, behind := time.Now(), &store.InboxEntry{}
	var queries []store.InboxQuery
	for _, slots := range [][]int64{{1}, {1, 2, 3, 4, 5, 6, 7, 8, 9, 10}} {
		for _, after := range []int64{0, 1} {
			q := store.InboxQuery{Slots: slots, After: after, Until: now, Limit: 1}
			queries = append(queries, q)
		}
		queries = append(queries, store.InboxQuery{Delayed: true, Slots: slots, Until: now}, store.InboxQuery{Delayed: true, Slots: slots, Until: now, Behind: behind})
	}
	for _, behind := range []*store.InboxEntry{nil, behind} {
		queries = append(queries, store.InboxQuery{Delayed: true, Behind: behind}, store.InboxQuery{Delayed: true, Executions: []string{"x"}, Until: now, Behind: behind})
	}
	queries = append(queries, store.InboxQuery{Seqs: []int64{1}}, store.InboxQuery{Seqs: []int64{1}, After: 1})
	for _, q := range queries {
		q.Limit = 1
		must(hidden.Of(s).Poll(w.ctx, nil, q))
	}
	for _, q := range append(queries, store.InboxQuery{Seqs: []int64{1}, Parked: true}) {
		must(s.Inbox(w.ctx, q))
	}
	for _, q := range []store.ChildQuery{{}, {Running: true}, {Running: true, IDs: []string{"x"}}} {
		q.ParentID = "x"
		must(s.Children(w.ctx, q))
	}
}

// useTables sends the statements of package tables that only a mend or an erasure needs.
func (w *world) useTables() {
	s := must(store.New(w.ctx, w.eng, store.WithLogger(quiet)))
	defer func() { w.ok(s.Close()) }()
	must(tables.Executions{Store: s}.Raw(w.ctx, "x"))
	must(tables.Permits{Store: s}.Groups(w.ctx, tables.PermitKey{}, 1))
	must(tables.AuditLog{Store: s}.Replace(w.ctx, "x", "y"))
	must(tables.Inbox{Store: s}.Prioritized(w.ctx, []string{"mail"}, time.Now(), 1000))
	must(tables.Inbox{Store: s}.PlainStarts(w.ctx, []tables.Ref{{Definition: "mail", ID: "x"}}, 100))
	_, _, err := tables.Inbox{Store: s}.Tried(w.ctx, []string{"x", "y"})
	w.ok(err)
	w.ok(tables.Waits{Store: s}.Note(w.ctx, "x", map[string]format.Waits{"mail": {}}, time.Minute))
	must(tables.Waits{Store: s}.Of(w.ctx, []string{"mail"}))
	w.ok(tables.Inbox{Store: s}.Recall(w.ctx, &store.InboxEntry{}))
	if inbox := (tables.Inbox{Store: s}); inbox.HasSendFunction() {
		must(inbox.CallsOfSendFunction(w.ctx))
	}

	erasure := tables.Erasure{DB: cleanup.Over(w.eng, time.Minute, func(bool, time.Duration, error) {})}
	must(erasure.WithReplies(w.ctx, []string{"x"}))
	w.ok(erasure.Redact(w.ctx, []tables.Redaction{{}}))

	c := &store.Commit{Execution: store.NewExecution("plain")}
	tables.Empty(c, "x")
	tables.RemoveEvent(c, "x", 0)
	tables.RemoveReply(c, "x", "call", 0)
	tables.RemoveRepliesTo(c, "x", "call")
	tables.ChangeReplies(c, "x", "call", must(store.ParseObject("{}")))
	tables.CutStream(c, "x", 0)
	must(s.Commit(w.ctx, c))
}

// renewKeysAndExpireStrays sends the statements that a fleet needs only after a day.
func (w *world) renewKeysAndExpireStrays() {
	s := must(store.New(w.ctx, w.eng, store.WithLogger(quiet)))
	defer func() { w.ok(s.Close()) }()
	payment := store.Send{DefinitionID: "idle", ExecutionID: "idle/1", At: time.Now().Add(10 * day), Event: store.Event{ID: "paid", Kind: "paid"}}
	must(w.eng.Exec(enginectx.ByIndex.Mark(w.ctx), must(s.SendStatements(w.ctx, "key", payment))))
	w.scene("a day later")
	defer w.scene("")
	db := cleanup.Over(w.eng, time.Minute, func(bool, time.Duration, error) {})
	renewal := must(cleanup.BeginRenewal(w.ctx, db, plan.RenewalAt(time.Now())+2))
	w.ok(renewal.OfEvents(w.ctx))
	w.ok(renewal.OfRuns(w.ctx, "idle", func() ([]string, bool, error) { return []string{payment.ExecutionID}, false, nil }))

	w.own(`UPDATE quorate_inbox SET due=0,parked=1,was_due=1,error='late' WHERE definition_id='idle'`)
	briefly, cancel := context.WithTimeout(w.ctx, time.Minute)
	defer cancel()
	cleanup.DeadLetters{Definition: "idle", Reason: "late", Keep: day}.Run(briefly, db, w.ok)
}
