package cleanup_test

import (
	"context"
	"strconv"
	"strings"
	"testing"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/store/engine"
)

// BenchmarkBytes reports what finished work leaves in the database, with its indexes.
func BenchmarkBytes(b *testing.B) {
	text := strings.Repeat("0123456789", 10)
	for _, name := range []string{compat.SQLite, compat.Postgres} {
		for _, load := range []string{"job", "job-with-key", "run"} {
			b.Run(name+"/"+load, func(b *testing.B) {
				db := compat.NewDatabase(b, name)
				f := db.Fleet(b)
				work := fleet.Job(f, "job", func(context.Context, string) (int, error) { return 1, nil })
				if load == "run" {
					work = flow.Define(f, "run", func(r *flow.Run, _ string) (n int, err error) {
						for i := 0; i < 5 && err == nil; i++ {
							_, err = flow.Do(r, "step", func(context.Context, string) (string, error) { return text, nil })
						}
						return 1, err
					})
				}
				var key []fleet.SendOption
				if load == "job-with-key" {
					key = append(key, fleet.Once("key"))
				}
				compat.Run(b, f)
				size := `SELECT CAST((page_count-freelist_count)*page_size AS TEXT) AS n FROM pragma_page_count,pragma_freelist_count,pragma_page_size`
				if name == compat.Postgres {
					size = `SELECT sum(pg_total_relation_size(oid))::text FROM pg_class WHERE relkind='r' AND relname<>'quorate_inbox' AND relnamespace=current_schema()::regnamespace`
				}
				eng := db.Open(b)
				before := number(b, eng, size)
				sent := make([]*actor.DoneFuture, b.N)
				for i := range sent {
					sent[i] = work.Send(b.Context(), fleet.NewID(), text, key...)
				}
				if _, err := actor.AwaitAll(b.Context(), sent...); err != nil {
					b.Fatal(err)
				}
				compat.Await(b, "0", func() string { return compat.Texts(b, eng, `SELECT CAST(count(*) AS TEXT) AS n FROM quorate_inbox`)[0] })
				b.ReportMetric((number(b, eng, size)-before)/float64(b.N), "bytes/op")
			})
		}
	}
}

func number(b *testing.B, eng engine.Engine, sql string) float64 {
	n, err := strconv.ParseFloat(compat.Texts(b, eng, sql)[0], 64)
	if err != nil {
		b.Fatal(err)
	}
	return n
}
