package storetest

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/workspace"
)

// longestName returns a name of the largest size that no index can compress.
func longestName() string {
	s := ""
	for len(s) < workspace.MaxName {
		s += rand.Text()
	}
	return s[:workspace.MaxName]
}

var wsLogCases = []workspaceCase{
	{promise: "events are numbered from 1 in the order of appending", run: func(w *wsEnv) {
		w.equal("first", seqs(w.append(ws1, entries("a", "b")...)), "[1 2]")
		w.clock.advance(time.Minute)
		out := w.append(ws1, entry("c"))
		w.equal("second", seqs(out), "[3]")
		w.equal("ids", w.dense(ws1), "[a b c]")
		if !out[0].TS.Equal(w.clock.now()) {
			w.Errorf("the event is of %v, the clock says %v", out[0].TS, w.clock.now())
		}
		read := w.read(ws1, workspace.Query{})
		w.equal("returned and read", out[0], read[2])
		w.equal("after 1, one", eventIDs(w.read(ws1, workspace.Query{After: 1, Limit: 1})), "[b]")
		w.equal("nothing", w.append(ws1), "[]")
	}},
	{promise: "the headers of an event survive", run: func(w *wsEnv) {
		e := entry("b")
		e.Headers = map[string]string{"actor": "name <&> \u2028\x00", "": ""}
		out := w.append(ws1, entry("a"), e)
		e.Headers["actor"] = "changed later"
		log := w.read(ws1, workspace.Query{})
		w.equal("none", log[0].Headers == nil, true)
		w.equal("two", log[1].Headers, map[string]string{"actor": "name <&> \u2028\x00", "": ""})
		w.equal("returned", out, log)
	}},
	{promise: "the bytes of an event survive, of unknown types too", run: func(w *wsEnv) {
		e := entry("a")
		e.Event = json.RawMessage("{ \"type\" : \"never:heard\\u002dof\",\n\"z\":12345678901234567890.10, \"a\":\"<\\u0000\\/>\", \"m\":{\"b\":1,\"a\":[ ]} }")
		want := string(e.Event)
		w.append(ws1, e)
		log := w.read(ws1, workspace.Query{})
		w.equal("bytes", string(log[0].Event), want)
		w.equal("type", log[0].Type, "never:heard-of")
	}},
	{promise: "a read takes what lies between its bounds, of its types", run: func(w *wsEnv) {
		for i, typ := range []string{"x:a", "x:b", "x:a", "x:c", "x:b", "x:a"} {
			w.append(ws1, entryOf(string(rune('1'+i)), typ))
		}
		for _, c := range []struct {
			want string
			q    workspace.Query
		}{
			{"[1 2 3 4 5 6]", workspace.Query{}},
			{"[4 5 6]", workspace.Query{After: 3}},
			{"[]", workspace.Query{After: 6}},
			{"[1 2 3]", workspace.Query{Before: 4}},
			{"[3 4]", workspace.Query{After: 2, Before: 5}},
			{"[]", workspace.Query{After: 4, Before: 3}},
			{"[]", workspace.Query{Before: 1}},
			{"[1 2 3 4 5 6]", workspace.Query{Before: 100}},
			{"[1 2]", workspace.Query{Limit: 2}},
			{"[5 6]", workspace.Query{Limit: 2, Last: true}},
			{"[1 2 3 4 5 6]", workspace.Query{Limit: 10, Last: true}},
			{"[3 4]", workspace.Query{Limit: 2, Last: true, Before: 5}},
			{"[1 3 6]", workspace.Query{Types: []string{"x:a"}}},
			{"[1 2 3 5 6]", workspace.Query{Types: []string{"x:b", "x:a", "x:b"}}},
			{"[]", workspace.Query{Types: []string{"x:z"}}},
			{"[]", workspace.Query{Types: []string{}}},
			{"[3 6]", workspace.Query{Types: []string{"x:a"}, Limit: 2, Last: true}},
			{"[3]", workspace.Query{Types: []string{"x:a"}, After: 1, Limit: 1}},
			{"[2 3]", workspace.Query{Types: []string{"x:a", "x:b"}, After: 1, Limit: 2}},
			{"[3 5]", workspace.Query{Types: []string{"x:a", "x:b"}, Before: 6, Limit: 2, Last: true}},
		} {
			w.equal("read", seqs(w.read(ws1, c.q)), c.want)
			w.transact(ws1, func(ctx context.Context, tx *workspace.Tx) {
				got, err := tx.Read(ctx, c.q)
				w.must(err)
				w.equal("read in a transaction", seqs(got), c.want)
			})
		}
		var paged []int64
		for before := int64(7); before > 1; {
			page := seqs(w.read(ws1, workspace.Query{Limit: 4, Last: true, Before: before}))
			paged = append(page, paged...)
			before = page[0]
		}
		w.equal("paged backwards", paged, "[1 2 3 4 5 6]")
		for _, q := range []workspace.Query{{After: -1}, {Before: -1}, {Limit: -1}, {Types: []string{""}}} {
			_, err := w.ws.Read(w.ctx, ws1, q)
			w.is(err, workspace.ErrInvalid)
		}
	}},
	{promise: "several events are read at once by their ids or positions", run: func(w *wsEnv) {
		var ids []string
		var all []int64
		for i := range 600 {
			ids, all = append(ids, workspaceID(i)), append(all, int64(i+1))
		}
		w.append(ws1, entries(ids...)...)
		w.append(wsRef("w2"), entry("elsewhere"))
		for _, c := range []struct {
			want string
			ids  []string
			seqs []int64
		}{
			{"[]", nil, nil},
			{"[2 5]", []string{ids[4], "nobody", ids[1], ids[4], "elsewhere"}, []int64{5, 2, 601, 5, 0, -1}},
			{fmt.Sprint(all), ids, all},
		} {
			byID, err := w.ws.ByID(w.ctx, ws1, c.ids...)
			w.must(err)
			w.equal("by id", seqs(byID), c.want)
			at, err := w.ws.At(w.ctx, ws1, c.seqs...)
			w.must(err)
			w.equal("by position", seqs(at), c.want)
			w.transact(ws1, func(ctx context.Context, tx *workspace.Tx) {
				byID, err := tx.ByID(ctx, c.ids...)
				w.must(err)
				w.equal("by id in a transaction", seqs(byID), c.want)
				at, err := tx.At(ctx, c.seqs...)
				w.must(err)
				w.equal("by position in a transaction", seqs(at), c.want)
			})
		}
		_, err := w.ws.ByID(w.ctx, ws1, "a", "")
		w.is(err, workspace.ErrInvalid)
	}},
	{promise: "names of the largest size are kept and indexed", run: func(w *wsEnv) {
		name := longestName
		ref, e := workspace.Ref{Tenant: name(), Workspace: name()}, entryOf(name(), name())
		w.append(ref, e)
		w.equal("event", eventIDs(w.read(ref, workspace.Query{Types: []string{w.read(ref, workspace.Query{})[0].Type}})), []string{e.ID})
		w.must(w.ws.SaveCursor(w.ctx, ref, name(), 1))
		w.transact(ref, func(_ context.Context, tx *workspace.Tx) { w.must(workspace.Save(tx, name(), name(), 1)) })
		e.ID += "x"
		_, err := w.api.append(w, ref, e)
		w.is(err, workspace.ErrInvalid, engine.ErrTooLarge)
	}},
	{promise: "times go by the engine's clock, whatever the process's says", run: func(w *wsEnv) {
		if w.hidden {
			w.Skip("rqlite has no clock of its own")
		}
		w.ws = w.open(w.db.Engine, workspace.WithClock(nil))
		before := time.Now().Add(-time.Minute)
		out := w.append(ws1, entries("a", "b")...)
		w.equal("read", w.read(ws1, workspace.Query{}), out)
		if ts := out[1].TS; ts.Before(before) || ts.After(before.Add(2*time.Minute)) || ts.Location() != time.UTC {
			w.Errorf("the event is of %v", ts)
		}
	}},
	{promise: "times never decrease, whatever the clock does", run: func(w *wsEnv) {
		first := w.append(ws1, entry("a"))[0].TS
		w.clock.advance(-time.Minute)
		if second := w.append(ws1, entry("b"))[0].TS; !second.Equal(first) {
			w.Errorf("the second is of %v, want %v", second, first)
		}
		w.clock.advance(time.Hour)
		w.append(ws1, entry("c"))
		w.dense(ws1)
	}},
	{promise: "only earlier events bound an event's time, also before 1970", run: func(w *wsEnv) {
		at := time.Date(1969, 7, 20, 20, 17, 0, 0, time.FixedZone("", 1172))
		for i, id := range []string{"a", "b", "c"} {
			if i > 0 {
				w.clock.advance(time.Hour)
				w.transact(ws1, func(_ context.Context, tx *workspace.Tx) { w.must(workspace.Save(tx, "kind", "name", i)) })
			}
			w.clock.set(at)
			w.equal("returned", w.append(ws1, entry(id))[0].TS, at)
			w.equal("read", w.read(ws1, workspace.Query{})[i].TS, at)
		}
	}},
	{promise: "times keep the zone of the clock, in microseconds", run: func(w *wsEnv) {
		zone := time.FixedZone("", 5*3600)
		w.clock.set(time.Date(2026, 1, 1, 5, 0, 0, 123456789, zone))
		out := w.append(ws1, entry("a"))[0]
		w.equal("returned", out.TS.Format(time.RFC3339Nano), "2026-01-01T05:00:00.123456+05:00")
		w.equal("read", w.read(ws1, workspace.Query{})[0].TS.Format(time.RFC3339Nano), "2026-01-01T05:00:00.123456+05:00")
		w.clock.set(time.Date(2026, 1, 1, 5, 0, 0, 123456000, zone).Add(-time.Second))
		w.append(ws1, entry("b"))
		w.equal("behind the log", w.read(ws1, workspace.Query{})[1].TS.Format(time.RFC3339Nano), "2026-01-01T05:00:00.123456+05:00")
	}},
	{promise: "an event that is in the log is refused with its position", run: func(w *wsEnv) {
		w.append(ws1, entries("a", "b")...)
		w.clock.advance(time.Second)
		for i, id := range []string{"a", "b"} {
			_, err := w.api.append(w, ws1, entry(id))
			w.is(err, workspace.ErrDuplicate)
			var dup *workspace.DuplicateError
			namesFirst := errors.As(err, &dup) && dup.ID == id && dup.Envelope.Seq == int64(i+1)
			if !namesFirst || !dup.Same || errors.Is(err, workspace.ErrMismatch) {
				w.Errorf("got %+v, want the same event at %d", dup, i+1)
			}
		}
		other := entry("a")
		other.Event = json.RawMessage(`{"type":"note:taken","id":"other"}`)
		_, err := w.api.append(w, ws1, other)
		w.is(err, workspace.ErrDuplicate, workspace.ErrMismatch)
		_, err = w.api.append(w, ws1, entries("c", "d", "c")...)
		w.is(err, workspace.ErrDuplicate)
		_, err = w.api.append(w, ws1, entries("c", "b", "d")...)
		w.is(err, workspace.ErrDuplicate)
		w.equal("ids", w.dense(ws1), "[a b]")
	}},
	{promise: "a repeated append is the same only if all its entries are stored", run: func(w *wsEnv) {
		w.append(ws1, entries("a", "b")...)
		for _, c := range []struct {
			entries []workspace.Entry
			want    string // the id that the error names, Same, and ErrMismatch
		}{
			{entries("a", "b"), "a true false"},
			{entries("b"), "b true false"},
			{entries("a", "b", "new"), "a false false"},
			{entries("new", "b"), "b false false"},
			{[]workspace.Entry{entry("a"), entryOf("b", "other")}, "b false true"},
		} {
			_, err := w.api.append(w, ws1, c.entries...)
			dup, ok := errors.AsType[*workspace.DuplicateError](err)
			if !ok {
				w.Fatalf("got %v, want a duplicate", err)
			}
			w.equal(err.Error(), fmt.Sprintf("%s %t %t", dup.ID, dup.Same, errors.Is(err, workspace.ErrMismatch)), c.want)
		}
		w.equal("ids", w.dense(ws1), "[a b]")
	}},
	{promise: "workspaces and tenants are apart", run: func(w *wsEnv) {
		other := workspace.Ref{Tenant: "t2", Workspace: "w1"}
		for _, ref := range []workspace.Ref{ws1, other, wsRef("w0"), {Tenant: "t1w", Workspace: "1"}} {
			w.equal("seq", seqs(w.append(ref, entry("a"))), "[1]")
		}
		refs, err := w.ws.Workspaces(w.ctx)
		w.must(err)
		w.equal("workspaces", refs, []workspace.Ref{wsRef("w0"), ws1, {Tenant: "t1w", Workspace: "1"}, other})
		for ref, want := range map[workspace.Ref]int{wsRef("w2"): 0, other: 1} {
			found, err := w.ws.ByID(w.ctx, ref, "a")
			w.must(err)
			w.equal("event by id", len(found), want)
		}
	}},
	{promise: "bad input is refused before anything is sent", run: func(w *wsEnv) {
		with := func(change func(e *workspace.Entry)) workspace.Entry {
			e := entry("a")
			change(&e)
			return e
		}
		for what, e := range map[string]workspace.Entry{
			"no id":            with(func(e *workspace.Entry) { e.ID = "" }),
			"NUL in the id":    with(func(e *workspace.Entry) { e.ID = "a\x00" }),
			"no UTF-8":         with(func(e *workspace.Entry) { e.ID = "\xff" }),
			"a blob":           with(func(e *workspace.Entry) { e.ID = "x'00'" }),
			"no event":         with(func(e *workspace.Entry) { e.Event = nil }),
			"no object":        with(func(e *workspace.Entry) { e.Event = json.RawMessage(`[]`) }),
			"no type":          with(func(e *workspace.Entry) { e.Event = json.RawMessage(`{"a":1}`) }),
			"type not first":   with(func(e *workspace.Entry) { e.Event = json.RawMessage(`{"a":1,"type":"x"}`) }),
			"type no text":     with(func(e *workspace.Entry) { e.Event = json.RawMessage(`{"type":1}`) }),
			"broken JSON":      with(func(e *workspace.Entry) { e.Event = json.RawMessage(`{"type":"x"`) }),
			"more than JSON":   with(func(e *workspace.Entry) { e.Event = json.RawMessage(`{"type":"x"} {}`) }),
			"two types":        with(func(e *workspace.Entry) { e.Event = json.RawMessage(`{"type":"x","a":1,"type":"y"}`) }),
			"a hidden type":    with(func(e *workspace.Entry) { e.Event = json.RawMessage(`{"type":"x","t\u0079pe":"y"}`) }),
			"empty type":       with(func(e *workspace.Entry) { e.Event = json.RawMessage(`{"type":""}`) }),
			"a long id":        with(func(e *workspace.Entry) { e.ID = string(make([]byte, workspace.MaxName+1)) }),
			"event no UTF-8":   with(func(e *workspace.Entry) { e.Event = json.RawMessage("{\"type\":\"\xff\"}") }),
			"headers no UTF-8": with(func(e *workspace.Entry) { e.Headers = map[string]string{"a": "\xff"} }),
		} {
			if _, err := w.api.append(w, ws1, e); !errors.Is(err, workspace.ErrInvalid) {
				w.Errorf("%s: %v, want invalid input", what, err)
			}
		}
		for _, ref := range []workspace.Ref{{}, {Tenant: "t"}, {Workspace: "w"}, {Tenant: "t\x00", Workspace: "w"}} {
			_, err := w.api.append(w, ref, entry("a"))
			w.is(err, workspace.ErrInvalid)
		}
		w.equal("head", len(w.dense(ws1)), 0)
	}},
	{promise: "what the caller changes after the call is not appended", run: func(w *wsEnv) {
		e := entry("a")
		want := string(e.Event)
		out := w.append(ws1, e)
		for i := range e.Event {
			e.Event[i] = 'x'
		}
		w.equal("returned", string(out[0].Event), want)
		w.equal("read", string(w.read(ws1, workspace.Query{})[0].Event), want)
	}},
	{promise: "a long list lands whole and in order", run: func(w *wsEnv) {
		var ids []string
		for i := range 1200 {
			ids = append(ids, workspaceID(i))
		}
		w.append(ws1, entries(ids...)...)
		w.append(ws1, entry("last"))
		if got := w.dense(ws1); !slices.Equal(got, append(ids, "last")) {
			w.Errorf("got %d ids, or in another order", len(got))
		}
	}},
	{promise: "a payload of Go's comes back as it was", run: func(w *wsEnv) {
		type payload struct {
			Total int64  `json:"total"`
			Note  string `json:"note"`
		}
		e, err := workspace.NewEntry("order:placed", payload{9007199254740993, "<ü>"})
		w.must(err)
		w.append(ws1, e)
		log := w.read(ws1, workspace.Query{})
		w.equal("bytes", string(log[0].Event), `{"type":"order:placed","total":9007199254740993,"note":"<ü>"}`)
		p, err := workspace.Decode[payload](log[0])
		w.must(err)
		w.equal("payload", p, payload{9007199254740993, "<ü>"})
		body, err := json.Marshal(log[0])
		w.must(err)
		var back workspace.Envelope
		w.must(json.Unmarshal(body, &back))
		w.equal("envelope as JSON", back.Seq, 1)
		if _, err := workspace.NewEntry("x", 5); !errors.Is(err, workspace.ErrInvalid) {
			w.Errorf("a payload that is no object: %v", err)
		}
		if empty, err := workspace.NewEvent("x", struct{}{}); string(empty) != `{"type":"x"}` {
			w.Errorf("an empty payload: %s, %v", empty, err)
		}
	}},
	{promise: "a context that has ended appends nothing", run: func(w *wsEnv) {
		ctx, cancel := context.WithCancel(w.ctx)
		cancel()
		was := w.ctx
		w.ctx = ctx
		var err error
		if w.api.name != "asynchronously" {
			_, err = w.api.append(w, ws1, entry("a"))
			w.is(err, context.Canceled)
		}
		w.ctx = was
		w.equal("log", len(w.dense(ws1)), 0)
		w.append(ws1, entry("a"))
	}},
}
