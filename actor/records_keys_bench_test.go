package actor

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// fewMembers is the size of the small database.
const fewMembers = 1000

// addressOf scatters the addresses, so that their order is not that of the ids.
func addressOf(i int) string { return fmt.Sprint(int64(i)*7919%1_000_003, "@example.com") }

// insertMembers stores the members from 0 to n-1. SQL does that many times as fast as commits.
func insertMembers(t testing.TB, eng engine.Engine, n int) {
	const sql = `INSERT INTO executions(id,definition_id,version,data) WITH RECURSIVE g(i) AS (SELECT CAST(%d AS BIGINT) UNION ALL SELECT i+1 FROM g WHERE i<%d)` +
		` SELECT 'member/'||i,'member',1,'{"id":"member/'||i||'","definition_id":"member","status":"RUNNING","context":{"email":"'||(i*7919%%1000003)||'@example.com"}}' FROM g`
	for from := 0; from < n; from += fewMembers {
		if _, err := eng.Exec(t.Context(), []engine.Statement{{SQL: fmt.Sprintf(sql, from, from+fewMembers-1)}}); err != nil {
			t.Fatal(err)
		}
	}
}

// BenchmarkKeys declares a unique key beside other calls, and reports the longest update. It then compares single lookups
// with those in a small database. With QUORATE_LONG=1, the large one has a million records.
func BenchmarkKeys(b *testing.B) {
	benchEachEngine(b, func(b *testing.B, open func() engine.Engine) {
		ctx, many := b.Context(), testkit.Size(2*fewMembers, 1_000_000)
		if strings.HasSuffix(b.Name(), "/rqlited") {
			many = min(many, 100_000) // A declaration is paced there, and a million would take over half an hour.
		}
		var before, during latencies
		var declaring time.Duration
		declared := func(n int) *Records[member] {
			eng := open()
			s := newStore(b, eng)
			b.Cleanup(func() { mustClose(b, s) })
			insertMembers(b, eng, n)
			members := RecordsOf[member](s, "member")
			before = timeCalls(b, s, func() { pass(time.Duration(n) * 10 * time.Microsecond) })
			during = timeCalls(b, s, func() {
				began := time.Now()
				if err := members.EnsureUnique(ctx, "email"); err != nil {
					b.Error(err)
				}
				declaring = time.Since(began)
			})
			return members
		}
		small, large := declared(fewMembers), declared(many)

		random := rand.New(rand.NewPCG(1, 2))
		byKey := func(members *Records[member], i int) { await(b, members.LoadBy(ctx, "email", addressOf(i))) }
		byID := func(members *Records[member], i int) { await(b, members.Load(ctx, fmt.Sprint("member/", i))) }
		lookups := map[string]func(){
			"key-us-small": func() { byKey(small, random.IntN(fewMembers)) },
			"key-us-large": func() { byKey(large, random.IntN(many)) },
			// These pages stay in the cache, so only a worse plan or a deeper index can make it slower.
			"key-us-large-cached": func() { byKey(large, random.IntN(50)*(many/50)) },
			"id-us-small":         func() { byID(small, random.IntN(fewMembers)) },
			"id-us-large":         func() { byID(large, random.IntN(many)) },
		}
		timeInTurns(b, 300, lookups)
		b.ReportMetric(declaring.Seconds(), "declaration-s")
		b.ReportMetric(slices.Max(before.updates).Seconds()*1000, "update-max-ms-before")
		b.ReportMetric(slices.Max(during.updates).Seconds()*1000, "update-max-ms-during")
		b.ReportMetric(p99Millis(during.updates), "update-p99-ms-during")
	})
}
