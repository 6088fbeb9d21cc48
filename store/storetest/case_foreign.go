package storetest

import (
	"fmt"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// insertEvent sends an event as another service does. due is SQL.
func (e *env) insertEvent(id, due, text string) {
	e.Helper()
	e.foreign(`INSERT INTO quorate_inbox(definition_id,execution_id,due,event) VALUES('d',?,`+due+`,?)`, id, text)
}

// saveForeign creates or changes an execution as another service does.
func (e *env) saveForeign(id, fields string) {
	e.Helper()
	e.foreign(`INSERT INTO executions(id,definition_id,data,version) VALUES(?,'d',?,1) ON CONFLICT(id) DO UPDATE SET data=excluded.data,version=executions.version+1`,
		id, `{"id":"`+id+`","definition_id":"d",`+fields+`}`)
}

var foreignCases = []storeCase{
	{promise: "an unknown time or status matches no filter by time", run: func(e *env) {
		for i, at := range []string{`"2026-12-24T23:00:00Z"`, `"20261224"`, `null`, `true`, `-5`, `1700000000000`, `1e999`, `[1]`} {
			e.saveForeign(fmt.Sprint("done", i), `"status":"DONE","updated_at":1600000000,"finished_at":`+at)
			e.saveForeign(fmt.Sprint("runs", i), `"status":"RUNNING","finished_at":1600000000,"updated_at":`+at)
		}
		e.saveForeign("timeless", `"status":"RUNNING"`)
		e.saveForeign("odd", `"status":"COMPLETED","updated_at":1600000000`)
		e.saveForeign("finished", `"status":"DONE","finished_at":1.6e9`)
		e.saveForeign("idle", `"status":"RUNNING","updated_at":1600000000.5`)
		e.wantPages(store.ListQuery{FinishedBefore: old()}, []string{"finished"})
		e.wantPages(store.ListQuery{NotMovedSince: old()}, []string{"idle"})
	}},
	{promise: "an execution that is saved again keeps the time at which it finished", run: func(e *env) {
		e.everything("x", store.StatusDone)
		e.saveForeign("x", `"status":"DONE"`)
		e.create("y")
		e.saveForeign("y", `"status":"DONE"`)
		e.wantPages(store.ListQuery{FinishedBefore: old()}, []string{"x"})
	}},
	{promise: "an execution is found by the text of its error", run: func(e *env) {
		e.saveForeign("x", `"status":"FAILED","error":"order 17 is gone"`)
		e.wantPages(store.ListQuery{Error: "order 17 is gone"}, []string{"x"})
	}},
	{promise: "an event has a time of arrival, unless each node would read its own clock", run: func(e *env) {
		e.insertEvent("x", "0", `{"id":"a","kind":"k"}`)
		at := e.inbox(store.InboxQuery{}, 1)[0].Event.CreatedTime
		if e.st.Traits().Name == "rqlite" {
			if n := e.number(`SELECT arrived AS n FROM quorate_inbox`); n != 0 {
				e.Errorf("a node stamped %d by its own clock", n)
			}
		} else if time.Since(at).Abs() > caseLimit {
			e.Errorf("it arrived at %v", at)
		}
	}},
	{promise: "a row that cannot be scheduled is parked with the cause", run: func(e *env) {
		dues := []string{"1700000000", "1700000000.25", "1700000000000000", "-1", "2"}
		if !e.db.Typed {
			dues = append(dues, "'2026-12-24 23:00:00'", "''")
		}
		var causes []string
		for i, due := range dues {
			e.insertEvent("x", due, fmt.Sprintf(`{"id":"%d"}`, i))
			causes = append(causes, "due is not")
		}
		e.insertEvent("", "0", `{"id":"a"}`)
		e.foreign(`INSERT INTO quorate_inbox(definition_id,execution_id,event) VALUES('','x','{"id":"b"}')`)
		causes = append(causes, "execution_id is empty", "definition_id is empty")
		for i, entry := range e.inbox(store.InboxQuery{Parked: true}, len(causes)) {
			if !strings.HasPrefix(entry.Error, causes[i]) {
				e.Errorf("row %d: %q, want %q", i, entry.Error, causes[i])
			}
		}
		e.insertEvent("x", "1700000000000.75", `{"id":"0"}`) // the first one, corrected
		if at := e.inbox(store.InboxQuery{Delayed: true, Until: time.Now()}, 1)[0].At; at.UnixMilli() != 1700000000001 {
			e.Errorf("due at %v", at)
		}
	}},
	{promise: "content under another name than data is not read as no content", run: func(e *env) {
		e.insertEvent("x", "0", `{"id":"a","kind":"k","payload":{"N":1}}`)
		e.insertEvent("x", "0", `{"id":"a","kind":"k","data":{"N":1},"source":"shop"}`)
		e.insertEvent("x", "0", `{"id":"b","kind":"k"}`)
		got := e.inbox(store.InboxQuery{}, 3)
		if !strings.Contains(fmt.Sprint(got[0].Err), `"payload"`) || got[1].Err != nil || got[2].Err != nil {
			e.Errorf("%v; %v; %v", got[0].Err, got[1].Err, got[2].Err)
		}
		if n := e.number(`SELECT count(*) AS n FROM quorate_received WHERE event_key IN ('d|k||0|a','d|k|1|0|a')`); n != 2 {
			e.Errorf("%d keys are as on the other engines, want 2", n)
		}
	}},
	{promise: "a sender can repeat an event while it waits, is parked, or was handled", run: func(e *env) {
		send := func() { e.insertEvent("x", "0", `{"id":"a","kind":"k"}`) }
		send()
		send()
		entry := e.inbox(store.InboxQuery{}, 1)[0]
		entry.Parked = true
		e.apply(hidden.Of(e.st).PrepareDefer(entry), nil)
		send()
		e.inbox(store.InboxQuery{}, 0)
		e.replay(entry.Seq)
		e.ok(e.Commit(e.ctx, taking(execution("x"), &e.inbox(store.InboxQuery{}, 1)[0])))
		send()
		e.inbox(store.InboxQuery{}, 0)

		e.insertEvent("y", "0", `{"id":"a","kind":"k"}`)
		e.insertEvent("x", "0", `{"id":"a","kind":"other"}`)
		for range 2 {
			e.insertEvent("x", "0", `{"kind":"k"}`)
			e.insertEvent("x", "0", `{`)
		}
		e.inbox(store.InboxQuery{}, 6)
	}},
	{promise: "an event is forgotten after a million others", run: func(e *env) {
		e.insertEvent("x", "0", `{"id":"a"}`)
		if e.st.Traits().Name == "postgres" {
			e.foreign(`ALTER TABLE quorate_received ALTER n RESTART 1000100`)
		} else {
			e.foreign(`INSERT INTO quorate_received(n,execution_id) VALUES(1000099,'y')`)
		}
		for _, id := range []string{"b", "b", "a"} {
			e.insertEvent("x", "0", `{"id":"`+id+`"}`)
		}
		e.inbox(store.InboxQuery{}, 3)
	}},
}
