//go:build extra

package shareddbtest

import (
	"context"
	"log/slog"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

// The test waits for renewals instead of counting lost leases, which a loaded machine could cause too.
func TestAnExhaustedPoolHoldsUpNeitherLeasesNorJobs(t *testing.T) {
	ctx, stop := context.WithTimeout(t.Context(), 2*time.Minute)
	defer stop()
	pool := openPool(t, postgrestest.Schema(t)+"&pool_max_conns=1")
	only, err := pool.Acquire(ctx)
	must(t, err)
	defer only.Release()

	f, err := fleet.Open(ctx, postgres.Like(pool), fleet.WithLease(3*time.Second), fleet.WithLogger(slog.New(slog.DiscardHandler)))
	must(t, err)
	defer f.Close(context.Background())
	job := fleet.Job(f, "job", func(ctx context.Context, _ none) (none, error) {
		return none{}, fleet.Exec(ctx, note, "job", time.Now())
	})
	ended := make(chan error)
	go func() { ended <- f.Run(ctx) }()
	defer func() {
		stop()
		<-ended
	}()

	_, err = job.Call(ctx, "job/1", none{}).Await(ctx)
	must(t, err)
	awaitRenewal(ctx, t, only.Conn())
}

// awaitRenewal returns when a lease that a fleet holds now has been extended.
func awaitRenewal(ctx context.Context, t *testing.T, conn *pgx.Conn) {
	t.Helper()
	expiries := make(map[string]int64) // by the name and token of each lease
	for {
		rows, err := conn.Query(ctx, "SELECT name||' '||token,deadline_us FROM quorate_locks WHERE name LIKE '~fleet/%'")
		must(t, err)
		var lease string
		var expires int64
		renewed := false
		_, err = pgx.ForEachRow(rows, []any{&lease, &expires}, func() error {
			before, known := expiries[lease]
			renewed = renewed || known && expires > before
			expiries[lease] = expires
			return nil
		})
		must(t, err)
		if renewed {
			return
		}
		time.Sleep(50 * time.Millisecond)
	}
}
