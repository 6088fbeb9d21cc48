package actor

import (
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/nature"
	"github.com/quorate/quorate/internal/sql/declared"
	"github.com/quorate/quorate/internal/sql/keys"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func TestKeysMatchDocumentsAfterMixedWrites(t *testing.T) {
	testkit.SlowConcurrent(t)
	cases := make(map[string]func(*recordsCase))
	for seed := range uint64(testkit.Size(1, 8)) {
		cases[fmt.Sprint("seed", seed)] = withKeys(func(c keysCase) { c.mixWrites(seed) })
	}
	runOnEachEngine(t, cases)
}

// mixedRecords fill several pages.
const mixedRecords = 700

func (c keysCase) mixWrites(seed uint64) {
	ctx := c.Context()
	var saves []*CommitFuture
	for i := range mixedRecords {
		saves = append(saves, c.save(fmt.Sprint(i), member{Email: fmt.Sprint(i, "@x"), Team: fmt.Sprint(i % 7)}))
	}
	for _, save := range saves {
		await(c, save)
	}
	var mayShare atomic.Bool // Duplicates would fail the declaration.
	writeSome := func(round uint64, n int) {
		var writers sync.WaitGroup
		for writer := range uint64(4) {
			random := rand.New(rand.NewPCG(seed, 4*round+writer))
			writers.Go(func() {
				for range n {
					c.writeAtRandom(random, mayShare.Load())
				}
			})
		}
		writers.Wait()
	}
	// Other writes race with each request of the declarations.
	var round atomic.Uint64
	race := func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
		var racing sync.WaitGroup
		defer racing.Wait()
		racing.Go(func() { writeSome(round.Add(1), 2) })
		results, err := send()
		if wire.Has(stmts, "fill keys") && err == nil && results[0].RowsAffected > 250 {
			c.Errorf("one request has filled %d keys", results[0].RowsAffected)
		}
		return results, err
	}
	c.wire.OnWrite(race)
	c.wire.OnRead(race)
	c.must(c.members.EnsureIndex(ctx, "Team"))
	c.unique()
	c.wire.OnWrite(nil)
	c.wire.OnRead(nil)
	c.wantKeysOfDocuments()
	mayShare.Store(true)
	writeSome(0, 40)
	c.wantKeysOfDocuments()
	if nature.CanLoseResponses(c.wire.Traits()) {
		c.createLate(func() { writeSome(round.Add(1), 2) })
		c.wantKeysOfDocuments()
	}
}

// createLate lets the first request of a creation arrive after its record has been removed, amid other writes.
func (c keysCase) createLate(writeSome func()) {
	arrive := c.delayNextWrite("create")
	await(c, c.save("late", member{Email: "late@x"}))
	writeSome()
	await(c, c.rivals.Remove(c.Context(), c.id("late")))
	var others sync.WaitGroup
	others.Go(writeSome)
	arrive()
	others.Wait()
	await(c, c.save("next", member{Email: "late@x"}))
}

// writeAtRandom writes through the rival, which knows of no declaration. Package compat adds a process of release 0.13.
func (c keysCase) writeAtRandom(random *rand.Rand, mayShare bool) {
	ctx, name := c.Context(), fmt.Sprint(random.IntN(mixedRecords+50))
	id, otherID := c.id(name), c.id(fmt.Sprint(random.IntN(mixedRecords)))
	m := member{Email: fmt.Sprint(random.Uint64(), "@x"), Team: []string{"", "1", "2", "é"}[random.IntN(4)]}
	if mayShare {
		m.Email = fmt.Sprint(random.IntN(20), "@x")
	}
	context, _ := store.NewObject(m)
	var err error
	switch random.IntN(8) {
	case 0:
		_, err = c.rivals.Upsert(ctx, id, setEmail(m.Email)).Await(ctx)
	case 1:
		record, _ := c.rivals.Load(ctx, id).Await(ctx)
		record.ID, record.Value = id, m
		if random.IntN(4) == 0 {
			record.ExpiresAt = time.Now().Add(-time.Second)
		}
		_, err = c.rivals.Save(ctx, record).Await(ctx)
	case 2:
		_, err = c.rival.Update(ctx, id, func(commit *store.Commit) error {
			commit.Execution.Context, commit.Execution.Status = context, store.StatusDone
			return nil
		}).Await(ctx)
	case 3:
		_, err = c.rivals.Remove(ctx, id).Await(ctx)
	case 4:
		err = c.exec(`DELETE FROM executions WHERE id=?`, id)
	case 5, 6:
		const replace = ` ON CONFLICT(id) DO UPDATE SET data=excluded.data,version=executions.version+1`
		err = c.exec(insertForeign+replace, id, c.definition, c.document(name, strings.Replace(context.Raw(), "email", anyOf(random, "email", "Email", "EMAIL"), 1)))
	case 7:
		_, err = c.rival.Transact(ctx, func(tx *Tx) error {
			return c.rivals.In(tx).Update(id, func(a *member, _ *store.Commit) error {
				return c.rivals.In(tx).Update(otherID, func(b *member, _ *store.Commit) error {
					*a, *b = *b, *a
					return nil
				})
			})
		}, id, otherID).Await(ctx)
	}
	_, isTaken := keys.Refusal(err, declared.KeyTaken)
	isExpected := errors.Is(err, store.ErrNotFound) || errors.Is(err, store.ErrConflict) || isTaken && mayShare || id == otherID
	if err != nil && !isExpected {
		c.Error(err)
	}
}

func (c keysCase) wantKeysOfDocuments() {
	c.Helper()
	c.must(hidden.Of(c.rival.Sync()).Expiry().SweepWithoutRest(c.Context())) // An expired record keeps its keys until then.
	want, got := make(map[[2]string]string), make(map[[2]string]string)
	holders := make(map[string]string)
	for record, err := range c.members.All(c.Context(), store.ListQuery{Limit: 1000}) {
		c.must(err)
		want[[2]string{record.ID, "email"}], want[[2]string{record.ID, "Team"}] = record.Value.Email, record.Value.Team
		if other, isShared := holders[record.Value.Email]; isShared {
			c.Errorf("%s and %s have the same address", other, record.ID)
		}
		holders[record.Value.Email] = record.ID
	}
	maps.DeleteFunc(want, func(_ [2]string, key string) bool { return key == "" })
	rows, err := query.Rows(c.Context(), c.rival.Sync(), "", `SELECT k.execution_id AS id,f.field AS field,k.value AS value`+
		` FROM quorate_fields f JOIN quorate_keys k ON k.name=f.name WHERE f.definition_id=?`, engine.Text(c.definition))
	c.must(err)
	for _, row := range rows {
		got[[2]string{row.Text(0), row.Text(1)}] = row.Text(2)
	}
	for at, key := range want {
		if got[at] != key {
			c.Errorf("%v has the key %q, want %q", at, got[at], key)
		}
	}
	if len(got) != len(want) || len(want) < mixedRecords {
		c.Errorf("there are %d keys, and the documents have %d", len(got), len(want))
	}
}

func TestEmptyingTheTableFreesTheKeys(t *testing.T) {
	runOnEachEngine(t, map[string]func(*recordsCase){"member": withKeys(func(c keysCase) {
		c.unique()
		await(c, c.save("a", member{Email: "a@x"}))
		empty := `DELETE FROM executions`
		if c.wire.Traits().Dialect == engine.PostgreSQL {
			empty = `TRUNCATE executions`
		}
		c.must(c.wire.Define(c.Context(), []string{empty}))
		await(c, c.save("b", member{Email: "a@x"}))
		c.wantHolder("a@x", "b")
	})})
}

func TestADeclarationRebuildsKeysWhoseTriggersWereMissing(t *testing.T) {
	runOnEachEngine(t, map[string]func(*recordsCase){"member": withKeys(func(c keysCase) {
		ctx := c.Context()
		c.unique()
		c.must(c.members.EnsureIndex(ctx, "Team"))
		await(c, c.s.Transact(ctx, c.assign("a", "a@x", "b", "b@x")))
		on := ""
		if c.wire.Traits().Dialect == engine.PostgreSQL {
			on = " ON executions"
		}
		c.must(c.wire.Define(ctx, []string{"DROP TRIGGER quorate_keys_updated" + on, "DROP TRIGGER quorate_keys_deleted" + on}))
		await(c, c.members.Update(ctx, c.id("a"), setEmail("a@y")))
		await(c, c.members.Remove(ctx, c.id("b")))
		c.unique()
		c.wantHolder("a@y", "a")
		await(c, c.s.Transact(ctx, c.assign("c", "a@x", "d", "b@x")))
		c.wantUndeclared("Team") // Its keys have missed writes too.
	})})
}
