package store

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// meter measures the answers of an engine, each of which takes a millisecond.
type meter struct {
	engine.Engine

	mu                      sync.Mutex
	largest, inFlight, peak int
	after                   func() // runs once, after the next query
}

func (m *meter) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	results, err := m.Engine.Query(ctx, level, stmts)
	size := 0
	for _, res := range results {
		for _, v := range res.Values {
			size += v.Size()
		}
	}
	m.mu.Lock()
	m.inFlight += size
	m.largest, m.peak = max(m.largest, size), max(m.peak, m.inFlight)
	after := m.after
	m.after = nil
	m.mu.Unlock()
	if time.Sleep(time.Millisecond); after != nil {
		after()
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.inFlight -= size
	return results, err
}

// largeRowsTest has 10 executions, and 10 rows in each queue. The first of each is small, and two of
// the others fill a request.
type largeRowsTest struct {
	*testing.T
	cluster *rqlitetest.Cluster
	meter   *meter
	s       *Store
	ids     []string
	bodies  []Object
}

const testReadBytes = 32 << 10

func (t *largeRowsTest) must(err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func withLargeRows(t *testing.T, test func(t *largeRowsTest)) {
	faketime.Test(t, func(inner *testing.T) {
		t := &largeRowsTest{T: inner, cluster: rqlitetest.Start(inner, rqlitetest.InMemoryNetwork(), rqlitetest.Nodes(1))}
		eng, err := client.Open(t.Context(), t.cluster.URLs(), client.WithDialContext(t.cluster.DialContext))
		t.must(err)
		defer eng.Close()
		t.meter = &meter{Engine: eng}
		t.s, err = New(t.Context(), t.meter, WithLogger(slog.New(slog.DiscardHandler)))
		t.must(err)
		if t.s.large == nil {
			t.Fatal("reads of rqlite are not bounded")
		}
		t.s.large = newLargeReads(testReadBytes)
		for i := range 10 {
			e := NewExecution("d")
			t.must(e.Context.Set("text", strings.Repeat(fmt.Sprint(i, "é"), min(i, 1)*4000)))
			t.ids, t.bodies = append(t.ids, e.ID), append(t.bodies, e.Context)
			event, err := NewEvent("k", e.Context)
			t.must(err)
			_, err = t.s.Commit(t.Context(), &Commit{
				Execution: e, ProcessedEvent: "seen",
				Emits:  []Emit{{Event: event}},
				Sends:  []Send{{DefinitionID: "d", ExecutionID: "target", Event: event}},
				Spawns: []Spawn{{ChildID: NewID(), RootPath: "/", Context: e.Context}},
			})
			t.must(err)
			t.must(t.s.AppendTrace(t.Context(), "target", e.Context))
		}
		t.meter.largest, t.meter.peak = 0, 0
		test(t)
	})
}

func wantBodies[T any](t *largeRowsTest, got []T, err error, body func(T) Object) {
	t.Helper()
	t.must(err)
	if len(got) != len(t.bodies) {
		t.Fatalf("%d rows, want %d", len(got), len(t.bodies))
	}
	for i := range got {
		if raw := body(got[i]).Raw(); raw != t.bodies[i].Raw() {
			t.Errorf("row %d holds %.30s", i, raw)
		}
	}
	if t.meter.largest > testReadBytes || t.meter.peak > 2*testReadBytes+4096 {
		t.Errorf("an answer of %d bytes, and %d in flight", t.meter.largest, t.meter.peak)
	}
}

func TestReadRequestsAreBoundedInBytes(t *testing.T) {
	withLargeRows(t, func(t *largeRowsTest) {
		ctx, s := t.Context(), t.s
		all, err := s.LoadMany(ctx, t.ids...)
		wantBodies(t, all, err, func(e *Execution) Object { return e.Context })

		var callers sync.WaitGroup
		errs, reads := make([]error, len(t.ids)), make([]*Read, len(t.ids))
		for i, id := range t.ids {
			callers.Go(func() { all[i], errs[i] = s.Load(ctx, id) })
			reads[i], err = s.PrepareLoadForEvent(id, "seen")
			t.must(err)
		}
		callers.Wait()
		wantBodies(t, all, errors.Join(errs...), func(e *Execution) Object { return e.Context })

		var reported []*Read
		s.FetchEach(ctx, reads, func(i int, err error) {
			if t.must(err); reads[i].Loaded().Processed {
				reported = append(reported, reads[i])
			}
		})
		wantBodies(t, reported, nil, func(r *Read) Object { return r.Loaded().Execution.Context })

		inbox, err := s.Inbox(ctx, InboxQuery{})
		wantBodies(t, inbox, err, func(e InboxEntry) Object { return e.Event.Data })
		inbox, err = s.Waiting(ctx, "target", "d")
		wantBodies(t, inbox, err, func(e InboxEntry) Object { return e.Event.Data })
		outbox, err := s.PendingOutbox(ctx, OutboxQuery{})
		wantBodies(t, outbox, err, func(e OutboxEntry) Object { return e.Event.Data })
		spawns, err := s.PendingSpawns(ctx, SpawnQuery{})
		wantBodies(t, spawns, err, func(e SpawnEntry) Object { return e.Context })
		trace, err := s.ReadTrace(ctx, "target")
		wantBodies(t, trace, err, func(e TraceStep) Object { return e.Entry })

		s.large.maxPageBytes = 2 * testReadBytes
		_, err = s.Inbox(ctx, InboxQuery{})
		testkit.WantErr(t, err, ErrTooLarge, engine.ErrNotApplied)
	})
}

func TestLargeRowsChangeBetweenRequests(t *testing.T) {
	withLargeRows(t, func(t *largeRowsTest) {
		meanwhile := func(sql string) {
			t.meter.after = func() {
				_, err := t.meter.Exec(t.Context(), []engine.Statement{{SQL: sql}})
				t.must(err)
			}
		}
		meanwhile(`DELETE FROM quorate_inbox WHERE seq<=2`)
		page, err := t.s.Inbox(t.Context(), InboxQuery{Limit: 5})
		t.bodies = t.bodies[2:7]
		wantBodies(t, page, err, func(e InboxEntry) Object { return e.Event.Data })

		meanwhile(`UPDATE executions SET version=2`)
		all, err := t.s.LoadMany(t.Context(), t.ids...)
		t.must(err)
		for i, e := range all {
			if e.Version != 2 {
				t.Errorf("execution %d is of an earlier state than the others", i)
			}
		}

		meanwhile(`DELETE FROM executions`)
		_, err = t.s.Load(t.Context(), t.ids[1])
		testkit.WantErr(t, err, ErrNotFound)
	})
}

func TestLargeRowsOnAServerThatCannotTellSizes(t *testing.T) {
	withLargeRows(t, func(t *largeRowsTest) {
		t.cluster.Inject(rqlitetest.Match{Kind: rqlitetest.KindQuery, Times: 1},
			rqlitetest.Respond(200, "application/json", `{"results":[{"error":"no such function: octet_length"}]}`))
		e, err := t.s.Load(t.Context(), t.ids[1])
		t.bodies = t.bodies[1:2]
		wantBodies(t, []*Execution{e}, err, func(e *Execution) Object { return e.Context })
	})
}

func TestPageLeavesOutLargeEventsThatAreRemovedMeanwhile(t *testing.T) {
	withLargeRows(t, func(t *largeRowsTest) {
		for _, c := range []struct {
			after, removed, want int64
			limit                int
		}{{after: 1, removed: 2, want: 3, limit: 2}, {after: 3, removed: 4, want: 5, limit: 1}} {
			t.meter.after = func() {
				_, err := t.meter.Exec(t.Context(), []engine.Statement{{SQL: fmt.Sprint("DELETE FROM quorate_inbox WHERE seq=", c.removed)}})
				t.must(err)
			}
			page, err := bridge{t.s}.Poll(t.Context(), nil, InboxQuery{After: c.after, Limit: c.limit})
			t.must(err)
			if len(page.Entries) != 1 || page.Entries[0].Event.Data != t.bodies[c.want-1] || !page.More {
				t.Errorf("%+v: %d entries, more: %t", c, len(page.Entries), page.More)
			}
		}
	})
}
