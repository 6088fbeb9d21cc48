package workspace_test

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/workspace"
)

// TestEachEventTakesEffectOnce runs three processes that share one consumer, and a consumer of another name, on a
// cluster that loses responses, leaders and commits. Meanwhile the first consumer is reset.
func TestEachEventTakesEffectOnce(t *testing.T) {
	testkit.SlowConcurrent(t)
	for seed := range testkit.Size[uint64](4, 100) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			faketime.Test(t, func(t *testing.T) { newBilling(t, seed).play() })
		})
	}
}

type billing struct {
	t       *testing.T
	rng     *rand.Rand
	cluster *rqlitetest.Cluster
	ws      *workspace.Store // of the producer and the operator
}

func newBilling(t *testing.T, seed uint64) *billing {
	cluster := rqlitetest.Start(t, rqlitetest.InMemoryNetwork(), rqlitetest.Seed(seed), rqlitetest.LogLimit(0),
		rqlitetest.Latency(20*time.Millisecond, 10*time.Millisecond), rqlitetest.ElectionTimeout(200*time.Millisecond))
	b := &billing{t: t, rng: rand.New(rand.NewPCG(seed, 1)), cluster: cluster}
	b.ws = b.process()
	b.execute("CREATE TABLE bills(event TEXT)")
	for _, ddl := range backupDDL("bills") {
		b.execute(ddl)
	}
	return b
}

func (b *billing) process() *workspace.Store {
	eng, err := client.Open(b.t.Context(), b.cluster.URLs(), client.WithDialContext(b.cluster.DialContext), client.WithLogger(slog.New(slog.DiscardHandler)))
	must(b.t, err)
	b.t.Cleanup(func() { _ = eng.Close() })
	return openStore(b.t, eng, workspace.WithPollInterval(100*time.Millisecond))
}

func (b *billing) execute(sql string) {
	_, err := b.cluster.Exec(b.t.Context(), sql)
	must(b.t, err)
}

// bill has effects in a document and in a table.
func bill(ctx context.Context, tx *workspace.Tx, events []workspace.Envelope) error {
	for _, e := range events {
		if err := tx.Exec(testkit.Statement("INSERT INTO bills VALUES(?)", e.ID)); err != nil {
			return err
		}
	}
	err := listing("billing")(ctx, tx, events)
	time.Sleep(30 * time.Millisecond)
	return err
}

func (b *billing) play() {
	for range 3 {
		startConsumer(b.t, b.process(), "billing", bill)
	}
	startConsumer(b.t, b.process(), "audit", listing("audit"))
	var faults []*rqlitetest.Fault
	for _, a := range []rqlitetest.Action{
		rqlitetest.ErrorApplied(rqlitetest.TextLeadershipLost), rqlitetest.ResetApplied(), rqlitetest.Reset(), rqlitetest.CutAnswer(-1), rqlitetest.ApplyTwice(),
	} {
		faults = append(faults, b.cluster.Inject(rqlitetest.Match{Kind: rqlitetest.KindExecute, Probability: 0.05}, a))
	}
	const rounds = 40
	for round := range rounds {
		b.produce(name("r", round))
		time.Sleep(time.Duration(b.rng.IntN(150)) * time.Millisecond)
		switch round % 10 {
		case 2:
			b.cluster.LoseLeader(time.Duration(b.rng.IntN(500)) * time.Millisecond)
		case 4:
			b.reset()
		case 5:
			b.execute(sqlBackup)
		case 6:
			b.cluster.Elect(b.rng.IntN(3))
		case 8:
			b.check()
			b.execute(sqlRestore)
		}
	}
	if !slices.ContainsFunc(faults, func(f *rqlitetest.Fault) bool { return f.Hits() > 0 }) {
		b.t.Error("no fault was played")
	}
	b.cluster.ClearFaults()
	time.Sleep(15 * time.Second)
	b.check()
	wantListed(b.t, b.ws, "billing")
	wantListed(b.t, b.ws, "audit")
}

func (b *billing) produce(prefix string) {
	var entries []workspace.Entry
	for _, id := range names(prefix, 1+b.rng.IntN(3)) {
		entries = append(entries, entry(id))
	}
	_, err := b.ws.Append(b.t.Context(), ref, entries...)
	must(b.t, err)
}

func (b *billing) reset() {
	b.check()
	must(b.t, b.ws.Transact(b.t.Context(), ref, func(_ context.Context, tx *workspace.Tx) error {
		return errors.Join(tx.Delete("position", "billing"), tx.Delete("list", "billing"), tx.Exec(engine.Statement{SQL: "DELETE FROM bills"}))
	}))
}

// check compares the bills with the log up to the position, in one snapshot. Resets and restores would hide a fault.
func (b *billing) check() {
	rows, err := b.cluster.SQL(b.t.Context(), `SELECT (SELECT group_concat(event) FROM (SELECT event FROM bills ORDER BY rowid)),
		(SELECT group_concat(event_id) FROM (SELECT event_id FROM quorate_ws_events
			WHERE seq<=(SELECT CAST(body AS INTEGER) FROM quorate_ws_documents WHERE kind='position' AND name='billing') ORDER BY seq))`)
	must(b.t, err)
	if bills, handled := rows[0][0], rows[0][1]; bills != handled {
		b.t.Fatalf("the bills are\n%v, and the handled events\n%v", bills, handled)
	}
}
