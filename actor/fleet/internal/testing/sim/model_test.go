//go:build extra

package sim

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/data/source"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/sched/feed"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
	"github.com/quorate/quorate/store/sqlite"
)

// The model of the inbox answers as real engines do after the same operations.
func TestModel(t *testing.T) {
	testkit.Slow(t)
	t.Run("sqlite", func(t *testing.T) { compare(t, sqlite.File(":memory:")) })
	t.Run("rqlitetest", func(t *testing.T) { compare(t, client.Cluster(rqlitetest.Start(t).URLs())) })
	t.Run("postgres", func(t *testing.T) { compare(t, postgres.Server(postgrestest.Schema(t))) })
}

func compare(t *testing.T, from engine.Source) {
	ctx := t.Context()
	s, err := actor.Open(ctx, from)
	must(t, err)
	defer s.Close(context.Background())
	w := &world{loop: loop{rand: rand.New(rand.NewPCG(1, 1))}, scripts: make(map[string]*script)}
	l, model, real, compared := &w.loop, newDatabase(), source.NewProber(source.New(ctx, s), slog.Default()), 0
	someTime := func() time.Time { return epoch.Add(w.upTo(time.Minute)).Truncate(time.Second) }
	for step := range 120 {
		switch op := w.rand.IntN(8); {
		case op < 3 || len(model.rows) == 0:
			rows := []row{w.newRow(pick(l, orders...), "old", epoch, nil)}
			rows[0].At = pick(l, time.Time{}, time.Time{}, inboxrow.UrgentAt, someTime())
			model.number(rows)
			model.insert(rows, step)
			_, err = s.Send(ctx, rows[0].Send).Await(ctx)
		case op < 6:
			e := pick(l, model.rows...).InboxEntry
			e.Attempts, e.Crashes, e.Passed, e.Parked, e.RetryAt = w.rand.IntN(3), w.rand.IntN(3), w.oneIn(3), w.oneIn(3), pick(l, time.Time{}, someTime())
			e.ExhaustedAfter = e.Attempts / 2
			model.deferRow(e)
			_, err = hidden.Of(s).Defer(ctx, e).Await(ctx)
		case op == 6:
			e := pick(l, model.rows...).InboxEntry
			model.remove(e, discarded)
			_, err = hidden.Of(s).Drop(ctx, &store.InboxEntry{Seq: e.Seq}).Await(ctx)
		default:
			var seqs []int64
			model.replay(step, func(r *row) bool { seqs = append(seqs, r.Seq); return true })
			err = tables.Inbox{Store: s.Sync()}.Replay(ctx, seqs, nil)
		}
		must(t, err)
		after, until := w.rand.Int64N(model.last), pick(l, inboxrow.DelegatedAt, someTime())
		q := pick(l,
			store.InboxQuery{Slots: []int64{-1, slots[0].id}, After: after, Until: until},
			store.InboxQuery{Delayed: true, Slots: []int64{-1, slots[1].id}, Until: until, Behind: &store.InboxEntry{Seq: after, Passed: true}},
			store.InboxQuery{Delayed: true, Executions: orders[:3], Until: until},
			store.InboxQuery{Seqs: []int64{after, after + 1}})
		q.Limit = 5
		question := feed.ProbeQuery{After: after, Spans: []feed.Span{{After: after / 2, Upto: after, Limit: 3}}}
		rows, err := real.Inbox(q)
		probe, probeErr := real.Probe(question)
		must(t, errors.Join(err, probeErr))
		if got, want := describe(rows), describe(model.inbox(q)); !slices.Equal(got, want) {
			t.Fatalf("step %d, %+v:\nthe engine has %q,\nthe model      %q", step, q, got, want)
		}
		if want := model.probe(question); probe.Last != want.Last || !probe.LastIsExact || !reflect.DeepEqual(probe.SpanRows, want.SpanRows) {
			t.Fatalf("step %d: the engine has %+v, the model %+v", step, probe, want)
		}
		compared += len(rows)
	}
	if compared < 100 {
		t.Errorf("only %d rows were compared", compared)
	}
}

func describe(rows []store.InboxEntry) (texts []string) {
	for _, e := range rows {
		texts = append(texts, fmt.Sprint(record.RowOf(&e), e.Event.ID, e.Attempts, e.Crashes, e.Passed, e.Replayed, e.ExhaustedAfter))
	}
	return texts
}
