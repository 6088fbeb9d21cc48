//go:build extra

package compat_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// A process of the newest release, one of this tree and plain SQL write beside each request of two declarations.
func TestCompatNewestReleaseKeepsTheKeysRight(t *testing.T) {
	testkit.LongOnly(t)
	newest, current := buildWithBoth(t, "members")
	compat.EachEngine(t, func(t *testing.T, name string) {
		for seed := range uint64(testkit.Size(1, 4)) {
			t.Run(fmt.Sprint("seed", seed), func(t *testing.T) { mixWriters(t, compat.NewDatabase(t, name), newest, current, seed) })
		}
	})
}

type member struct{ Email, Team string }

func mixWriters(t *testing.T, db compat.Database, newest, current string, seed uint64) {
	const distinct = math.MaxInt64 // so many addresses that none is drawn twice
	ctx, random := t.Context(), rand.New(rand.NewPCG(seed, 0))
	old, upgraded := start(t, newest, db, "open"), start(t, current, db, "open")
	w := &wire.Wire{Engine: db.Open(t)}
	var storedByOld, refusedToOld int
	write := func(n int, addresses int64) {
		line := func() string { return fmt.Sprintln(random.Uint64(), n, addresses) }
		must(fmt.Fprint(old.in, line()))(t)
		must(fmt.Fprint(upgraded.in, line()))(t)
		must(w.Engine.Exec(ctx, []engine.Statement{testkit.Statement(`DELETE FROM executions WHERE id=?`, fmt.Sprint("member/", random.IntN(1000)))}))(t)
		if !old.out.Scan() || !upgraded.out.Scan() {
			t.Fatal("a writer has ended")
		}
		var stored, refused int
		must(fmt.Sscan(old.out.Text(), &stored, &refused))(t)
		storedByOld, refusedToOld = storedByOld+stored, refusedToOld+refused
	}
	write(250, distinct)

	synchronous := must(store.New(ctx, w))(t)
	defer synchronous.Close()
	s := must(actor.New(synchronous))(t)
	defer s.Close(ctx)
	members := actor.RecordsOf[member](s, "member")
	var alone sync.Mutex
	race := func(_ []engine.Statement, send wire.Request) (results []engine.Result, err error) {
		alone.Lock()
		defer alone.Unlock()
		var sending sync.WaitGroup
		sending.Go(func() { results, err = send() })
		write(2, distinct)
		sending.Wait()
		return results, err
	}
	storedByOld = 0
	w.OnRead(race)
	w.OnWrite(race)
	check(t, members.EnsureIndex(ctx, "Team"))
	check(t, members.EnsureUnique(ctx, "Email"))
	w.OnRead(nil)
	w.OnWrite(nil)
	if storedByOld == 0 || refusedToOld > 0 {
		t.Errorf("during the declarations, the newest release stored %d writes, and %d were refused", storedByOld, refusedToOld)
	}
	wantKeysOfDocuments(t, w, members)

	write(40, 20)
	if refusedToOld == 0 {
		t.Error("no duplicate of the newest release was refused")
	}
	wantKeysOfDocuments(t, w, members)
}

func wantKeysOfDocuments(t *testing.T, eng engine.Engine, members *actor.Records[member]) {
	t.Helper()
	var want []string
	holders := make(map[string]string)
	for record, err := range members.All(t.Context(), store.ListQuery{Limit: 1000}) {
		check(t, err)
		if other, isShared := holders[record.Value.Email]; isShared {
			t.Errorf("%s and %s have the same address", other, record.ID)
		}
		holders[record.Value.Email] = record.ID
		want = append(want, record.ID+" Email "+record.Value.Email)
		if record.Value.Team != "" {
			want = append(want, record.ID+" Team "+record.Value.Team)
		}
	}
	got := compat.Texts(t, eng, `SELECT k.execution_id||' '||f.field||' '||k.value AS entry FROM quorate_fields f JOIN quorate_keys k ON k.name=f.name`)
	slices.Sort(want)
	slices.Sort(got)
	if changes := diff(want, got); changes != "" || len(holders) < 500 {
		t.Errorf("the keys differ from %d documents:\n%s", len(holders), changes)
	}
}
