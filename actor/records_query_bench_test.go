package actor

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// timeInTurns reports the median of each call in microseconds. The calls alternate, so that a slow period affects all alike.
func timeInTurns(b *testing.B, perTurn int, calls map[string]func()) {
	micros := make(map[string][]float64)
	for b.Loop() {
		for range testkit.Size(1, 10) {
			for name, call := range calls {
				for range perTurn {
					began := time.Now()
					call()
					micros[name] = append(micros[name], time.Since(began).Seconds()*1e6)
				}
			}
		}
	}
	for name, all := range micros {
		b.ReportMetric(medianOf(all), name)
	}
	b.ReportMetric(0, "ns/op")
}

// BenchmarkPages compares the first and the thousandth page of a sorted key with a load by id, in a small and a large
// database. With QUORATE_LONG=1, those have 10,000 and a million records. PostgreSQL has no statistics about them.
func BenchmarkPages(b *testing.B) {
	benchEachEngine(b, func(b *testing.B, open func() engine.Engine) {
		const key, pageSize = "email desc", 10
		ctx, random, calls := b.Context(), rand.New(rand.NewPCG(1, 2)), make(map[string]func())
		few, many := testkit.Size(fewMembers, 10_000), testkit.Size(2*fewMembers, 1_000_000)
		for size, n := range map[string]int{"small": few, "large": many} {
			eng := open()
			s := newStore(b, eng)
			b.Cleanup(func() { mustClose(b, s) })
			members := RecordsOf[member](s, "member")
			err := members.EnsureIndex(ctx, key)
			if err == nil && eng.Traits().Dialect == engine.PostgreSQL {
				err = eng.Define(ctx, []string{`ALTER TABLE executions SET (autovacuum_enabled=off)`, `ALTER TABLE quorate_sorted_keys SET (autovacuum_enabled=off)`})
			}
			if err != nil {
				b.Fatal(err)
			}
			insertMembers(b, eng, n)
			first, deep := members.Where(key), members.Where(key)
			deep.Limit = few - pageSize
			deep.Cursor = await(b, s.List(ctx, deep)).Next
			for name, q := range map[string]store.ListQuery{"first": first, "deep": deep} {
				q.Limit = pageSize
				calls[name+"-us-"+size] = func() {
					if page := await(b, members.List(ctx, q)); len(page.Items) != pageSize {
						b.Fatalf("the page has %d records", len(page.Items))
					}
				}
			}
			calls["id-us-"+size] = func() { await(b, members.Load(ctx, fmt.Sprint("member/", random.IntN(n)))) }
		}
		timeInTurns(b, 100, calls)
	})
}

// BenchmarkKeyWrites reports what a key adds to the creation of one record, and to that of a thousand at once.
func BenchmarkKeyWrites(b *testing.B) {
	benchEachEngine(b, func(b *testing.B, open func() engine.Engine) {
		ctx, random, calls := b.Context(), rand.New(rand.NewPCG(1, 2)), make(map[string]func())
		for name, key := range map[string]string{"none": "", "plain": "project", "sorted": "project, created desc"} {
			s := newStore(b, open())
			b.Cleanup(func() { mustClose(b, s) })
			issues := RecordsOf[issue](s, "issue")
			if key != "" {
				if err := issues.EnsureIndex(ctx, key); err != nil {
					b.Fatal(err)
				}
			}
			for _, n := range []int{1, 1000} {
				calls[fmt.Sprint(name, "-us-", n)] = func() {
					saves := make([]*CommitFuture, n)
					for i := range saves {
						value := issue{Project: fmt.Sprint(random.IntN(1000)), Title: strings.Repeat("t", 300), Created: time.Now()}
						saves[i] = issues.Save(ctx, Record[issue]{Value: value})
					}
					for _, save := range saves {
						await(b, save)
					}
				}
			}
		}
		timeInTurns(b, 3, calls)
	})
}
