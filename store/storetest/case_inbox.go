package storetest

import (
	"fmt"
	"math"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// apply sends one prepared write, which must succeed.
func (e *env) apply(w *store.Write, err error) *store.Write {
	e.Helper()
	e.must(err)
	e.st.Apply(e.ctx, []*store.Write{w}, func(_ int, verdict error) { err = verdict })
	e.must(err)
	return w
}

// inbox returns the entries that a query selects, which must be n.
func (e *env) inbox(q store.InboxQuery, n int) []store.InboxEntry {
	e.Helper()
	entries, err := e.st.Inbox(e.ctx, q)
	e.must(err)
	if len(entries) != n {
		e.Fatalf("%d entries, want %d: %+v", len(entries), n, entries)
	}
	return entries
}

func taking(x *store.Execution, entry *store.InboxEntry) *store.Commit {
	step, c := &store.Commit{Execution: x}, &store.Commit{}
	step.Take(entry)
	c.Join(step)
	return c
}

var inboxCases = []storeCase{
	{promise: "deleting an execution frees the keys of its events, and no others", run: func(e *env) {
		sendAll := func() {
			for _, id := range []string{"x", "y"} {
				e.apply(e.st.PrepareSendOnce("k", store.Send{DefinitionID: "d", ExecutionID: id, Event: event("ours")}))
				e.insertEvent(id, "0", `{"id":"theirs"}`)
			}
		}
		sendAll()
		e.wantErr(e.st.Delete(e.ctx, &store.Execution{ID: "x", Version: 1}), store.ErrNotFound) // it is not there yet
		sendAll()
		e.inbox(store.InboxQuery{}, 4)
		e.saveForeign("y", `"status":"RUNNING"`)
		e.saveForeign("x", `"status":"RUNNING"`)
		e.must(e.st.Delete(e.ctx, e.load("x")))
		e.inbox(store.InboxQuery{}, 2)
		if n := e.count("quorate_sent"); n != 6 {
			e.Errorf("%d tokens are left, want the 5 of y and that of the deletion", n)
		}
		sendAll()
		sendAll()
		e.inbox(store.InboxQuery{}, 4)
	}},
	{promise: "a purge keeps parked events", run: func(e *env) {
		e.everything("x", store.StatusDone)
		entry := e.inbox(store.InboxQuery{}, 2)[0]
		entry.Parked = true
		e.apply(hidden.Of(e.st).PrepareDefer(entry), nil)
		if n, err := e.st.Purge(e.ctx, store.ListQuery{FinishedBefore: old()}, 1); n != 1 || err != nil {
			e.Errorf("purged %d, %v", n, err)
		}
		e.inbox(store.InboxQuery{}, 0)
		e.inbox(store.InboxQuery{Parked: true}, 1)
	}},
	{promise: "no time is so early or so late that it means something else", options: []store.Option{store.WithTimeLimit(math.MaxInt64)}, run: func(e *env) {
		past := []time.Time{time.Unix(0, 0), time.Unix(0, 1), time.UnixMilli(2), time.Unix(-1e13, 0), time.Unix(-1e16, 0), time.Unix(math.MinInt64, 0)}
		future := []time.Time{time.Unix(1e13, 0), time.Unix(1e16, 0), time.Unix(1<<62, 0), time.Unix(math.MaxInt64, 999_999_999)}
		e.ok(e.Commit(e.ctx, &store.Commit{Execution: execution("x"), ProcessedEvent: "p"}))
		done := execution("done")
		done.Status = store.StatusDone
		e.ok(e.Save(e.ctx, done))
		send := func(at time.Time) {
			e.apply(e.st.PrepareSend(store.Send{DefinitionID: "d", ExecutionID: "x", Event: event("e"), At: at}))
		}
		for _, at := range past {
			send(at)
			e.wantPages(store.ListQuery{FinishedBefore: at}, nil)
			e.wantPages(store.ListQuery{NotMovedSince: at}, nil)
			if n, err := e.st.ForgetEvents(e.ctx, at); n != 0 || err != nil {
				e.Errorf("forgot %d before %v, %v", n, at, err)
			}
		}
		for i, at := range future {
			send(at)
			e.wantPages(store.ListQuery{FinishedBefore: at}, []string{"done"})
			e.wantPages(store.ListQuery{NotMovedSince: at}, []string{"x"})
			e.inbox(store.InboxQuery{Until: at}, len(past)+i+1)
		}
		e.inbox(store.InboxQuery{Until: time.Now()}, len(past))
		e.inbox(store.InboxQuery{Until: time.UnixMilli(2)}, 0)
	}},
	{promise: "a row whose number was given to another event is not taken, dropped or deferred", run: func(e *env) {
		texts := []string{ // SQL, in which # tells events apart
			`'{"id":"0123456789abcdef0123456789abcde#","kind":"k"}'`,
			`'{ "kind": "é\\\"", "id": "a#", "data": {"id": "a1"} }'`,
			`'{"data":{"text":"` + strings.Repeat("€", 500) + `"},"id":"b#","kind":"k"}'`,
			`'{"id":"e","kind":"k","created_time":"2026-01-0#T00:00:00Z","received_time":null}'`,
			`'not JSON, {#}'`,
			`'x''0#'''`,
		}
		if !e.db.Typed {
			texts = append(texts, `CAST('{"id":"c#","kind":"k"}' AS BLOB)`, `'{"kind":"'||x'e9'||'","id":"d#"}'||x'00ff'`)
		}
		x := e.create("x").Execution()
		for i, text := range texts {
			e.foreign(`INSERT INTO quorate_inbox(definition_id,execution_id,event) VALUES('d','x',` + strings.Replace(text, "#", "1", 1) + `)`)
			old := e.inbox(store.InboxQuery{}, 1)[0]
			e.foreign(`UPDATE quorate_inbox SET event=` + strings.Replace(text, "#", "2", 1))

			_, err := e.Commit(e.ctx, taking(x, &old))
			e.wantConflict(err, "x", x.Version, x.Version)
			results := e.together(e.ctx, []op{{commit: taking(x, &old)}, {commit: &store.Commit{Execution: execution(fmt.Sprint(i))}}})
			e.wantConflict(results[0].err, "x", x.Version, x.Version)
			e.must(results[1].err)
			e.apply(hidden.Of(e.st).PrepareDrop([]*store.InboxEntry{&old}, nil))
			old.Parked = true
			e.apply(hidden.Of(e.st).PrepareDefer(old), nil)

			x = e.ok(e.Commit(e.ctx, taking(x, &e.inbox(store.InboxQuery{}, 1)[0]))).Execution()
		}
		e.inbox(store.InboxQuery{}, 0)
	}},
	{promise: "entries that were sent identify their rows", run: func(e *env) {
		var sends []store.Send
		for range 4 {
			sends = append(sends, store.Send{DefinitionID: "d", ExecutionID: "x", Event: event(store.NewID())})
		}
		sent := e.apply(e.st.PrepareSend(sends...)).Sent()
		e.foreign(`UPDATE quorate_inbox SET event='{"id":"another"}' WHERE seq=?`, sent[0].Seq)
		e.foreign(`UPDATE quorate_inbox SET execution_id='y' WHERE seq=?`, sent[1].Seq)
		c := taking(execution("x"), &sent[3])
		c.Take(&sent[0])
		_, err := e.Commit(e.ctx, c)
		e.wantConflict(err, "x", 0, store.NoVersion)
		c.Takes = c.Takes[:1]
		e.ok(e.Commit(e.ctx, c))
		e.apply(hidden.Of(e.st).PrepareDrop([]*store.InboxEntry{&sent[0], &sent[1], &sent[2]}, nil))
		if left := e.inbox(store.InboxQuery{}, 2); left[1].Seq != sent[1].Seq {
			e.Errorf("left: %+v", left)
		}
	}},
	{promise: "crashes are stored as given, until a replay", run: func(e *env) {
		entry := e.apply(e.st.PrepareSend(store.Send{DefinitionID: "d", ExecutionID: "x", Event: event("e")})).Sent()[0]
		for _, crashes := range []int{2, 0, 3} {
			entry.Crashes, entry.Parked = crashes, crashes == 3
			e.apply(hidden.Of(e.st).PrepareDefer(entry), nil)
			if got := e.inbox(store.InboxQuery{Parked: entry.Parked}, 1)[0].Crashes; got != crashes {
				e.Errorf("%d crashes, want %d", got, crashes)
			}
		}
		e.replay(entry.Seq)
		if got := e.inbox(store.InboxQuery{}, 1)[0].Crashes; got != 0 {
			e.Errorf("%d crashes after a replay", got)
		}
	}},
}
