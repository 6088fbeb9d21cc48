package storetest

import (
	"fmt"
	"strings"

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
	{promise: "a row whose number was given to another event is not taken, dropped or deferred", run: func(e *env) {
		texts := []string{ // SQL, in which # tells events apart
			`'{"id":"0123456789abcdef0123456789abcde#","kind":"k"}'`,
			`'{ "kind": "é\\\"", "id": "a#", "data": {"id": "a1"} }'`,
			`'{"data":{"text":"` + strings.Repeat("€", 500) + `"},"id":"b#","kind":"k"}'`,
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
			e.apply(e.st.PrepareDropEntries(&old))
			old.Parked = true
			e.apply(e.st.PrepareDefer(old))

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
		e.apply(e.st.PrepareDropEntries(&sent[0], &sent[1], &sent[2]))
		if left := e.inbox(store.InboxQuery{}, 2); left[1].Seq != sent[1].Seq {
			e.Errorf("left: %+v", left)
		}
	}},
	{promise: "crashes are stored as given, until a replay", run: func(e *env) {
		entry := e.apply(e.st.PrepareSend(store.Send{DefinitionID: "d", ExecutionID: "x", Event: event("e")})).Sent()[0]
		for _, crashes := range []int{2, 0, 3} {
			entry.Crashes, entry.Parked = crashes, crashes == 3
			e.apply(e.st.PrepareDefer(entry))
			if got := e.inbox(store.InboxQuery{Parked: entry.Parked}, 1)[0].Crashes; got != crashes {
				e.Errorf("%d crashes, want %d", got, crashes)
			}
		}
		e.must(e.st.Replay(e.ctx, entry.Seq))
		if got := e.inbox(store.InboxQuery{}, 1)[0].Crashes; got != 0 {
			e.Errorf("%d crashes after a replay", got)
		}
	}},
}
