package source

import (
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgconn"
	"go.uber.org/goleak"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/sched/feed"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// rig is a feed in fake time that reads a real PostgreSQL, and owns all slots of "order".
type rig struct {
	*testing.T
	source feed.Source
	feed   *feed.Feed
	now    time.Time
	log    testkit.Buffer

	meter     *meter
	delivered []int64 // each event once
	puts      int     // counting repetitions
	resets    []string
}

func newRig(t *testing.T, url string) *rig {
	r := &rig{T: t, now: time.Now(), meter: &meter{}}
	s, err := actor.Open(t.Context(), func(ctx context.Context) (_ engine.Engine, err error) {
		r.meter.Engine, err = postgres.Server(url)(ctx)
		return r.meter, err
	})
	must(t, err)
	t.Cleanup(func() { must(t, s.Close(context.Background())) })
	prober := NewProber(New(t.Context(), s), slog.New(slog.NewTextHandler(&r.log, nil)))
	r.source, prober.now = prober, func() time.Time { return r.now }
	r.feed = feed.New(feed.Config{Page: 1000, Horizon: 10 * time.Second, MaxEarlyEvents: 1000, Concurrent: true, MaxWriterWait: time.Minute}, r)
	r.feed.SetListening(true)
	for n := range int64(store.Slots) {
		r.feed.AddSlot(r.now, "order", store.Slot("order", "")&^0xff|n, func(string) bool { return true })
	}
	r.run(time.Second)
	return r
}

func (r *rig) run(d time.Duration) {
	r.Helper()
	r.feed.Notify(r.now)
	for end := r.now.Add(d); r.now.Before(end); {
		read, wake := r.feed.NextRead(r.now)
		if read == nil {
			r.now = wake
			continue
		}
		res := read.Perform(r.source)
		must(r.T, res.Err)
		r.feed.ReadDone(r.now, res)
	}
}

func (r *rig) PutGuest(*store.InboxEntry)      {}
func (r *rig) Room(string) feed.Room           { return feed.Plenty }
func (r *rig) Started(string) int64            { return 0 }
func (r *rig) Reset(why string)                { r.resets = append(r.resets, why) }
func (r *rig) HasOrdinary(string, string) bool { return false }

func (r *rig) Has(row feed.Ref) (mailbox, event bool) {
	return true, slices.Contains(r.delivered, row.Seq)
}

func (r *rig) Put(e *store.InboxEntry, _ bool) {
	if r.puts++; !slices.Contains(r.delivered, e.Seq) {
		r.delivered = append(r.delivered, e.Seq)
	}
}

func (r *rig) PutUnstored(e *store.InboxEntry, _ time.Time) { r.Put(e, false) }

func (r *rig) wantDelivered(seqs ...int64) {
	r.Helper()
	if !slices.Equal(r.delivered, seqs) || r.resets != nil {
		r.Errorf("delivered %v, want %v; rollbacks: %q", r.delivered, seqs, r.resets)
	}
}

// meter counts the pages that queries of the inbox touch, while it is on.
type meter struct {
	engine.Engine
	on    bool
	pages int
}

func (m *meter) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	for _, s := range stmts {
		if !m.on || !strings.Contains(s.SQL, "FROM quorate_inbox") {
			continue
		}
		s.SQL = "EXPLAIN (ANALYZE,BUFFERS,FORMAT JSON) " + s.SQL
		res, err := m.Engine.Query(ctx, level, []engine.Statement{s})
		if err != nil {
			return nil, err
		}
		var plans []struct {
			Plan struct {
				Hit  int `json:"Shared Hit Blocks"`
				Read int `json:"Shared Read Blocks"`
			}
		}
		if err := json.Unmarshal([]byte(query.FirstOf(res[0]).Text(0)), &plans); err != nil {
			return nil, err
		}
		m.pages += plans[0].Plan.Hit + plans[0].Plan.Read
	}
	return m.Engine.Query(ctx, level, stmts)
}

// session is a connection of another program.
type session struct {
	*testing.T
	conn *pgconn.PgConn
}

func connect(t *testing.T, url string) session {
	conn, err := pgconn.Connect(t.Context(), url)
	must(t, err)
	t.Cleanup(func() { must(t, conn.Close(context.Background())) })
	return session{t, conn}
}

// exec returns the first value that the last statement yields, if any.
func (s session) exec(format string, args ...any) string {
	s.Helper()
	results, err := s.conn.Exec(context.Background(), fmt.Sprintf(format, args...)).ReadAll()
	must(s.T, err)
	if rows := results[len(results)-1].Rows; len(rows) > 0 {
		return string(rows[0][0])
	}
	return ""
}

// insert sends an event as another service does.
const insert = `INSERT INTO quorate_inbox(definition_id,execution_id,event) VALUES('order','o','{"id":"%s","kind":"add"}')`

// fill adds events of a definition, with due as an expression.
func (s session) fill(definition string, n int, due string) {
	s.Helper()
	s.exec(`INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,event) SELECT '%s','o',%d,%s,'{"id":"'||i||'","kind":"add"}' FROM generate_series(1,%d) i`,
		definition, store.Slot(definition, "o"), due, n)
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
