//go:build extra

package jobstest

import (
	"context"
	"crypto/rand"
	"database/sql"
	"errors"
	"testing"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/compat"
)

// BenchmarkFor compares enqueues of new subjects with those of new Once keys, in alternating turns. for-ratio is the rate
// with For divided by the rate with Once. One operation in bulk is 1,000 enqueues.
func BenchmarkFor(b *testing.B) {
	for _, name := range []string{compat.SQLite, compat.Postgres, compat.Rqlite} {
		b.Run(name, func(b *testing.B) { compareForWithOnce(b, compat.NewDatabase(b, name)) })
	}
}

func compareForWithOnce(b *testing.B, db compat.Database) {
	ctx, eng := b.Context(), db.Open(b)
	f, err := fleet.Open(ctx, harness.Borrowed(eng))
	if err != nil {
		b.Fatal(err)
	}
	defer f.Close(context.Background())
	mail := echoJob(f, "mail")
	type keyOption = func(string) fleet.SendOption
	compare := func(name string, enqueue func(keyOption) error) {
		b.Run(name, func(b *testing.B) {
			with := func(option keyOption) func() {
				return func() {
					if err := enqueue(option); err != nil {
						b.Error(err)
					}
				}
			}
			compareInRounds(b, 1, []contender{{"once", with(fleet.Once)}, {"for", with(fleet.For)}})
		})
	}
	compare("bulk", func(option keyOption) error {
		futures := make([]*actor.Future[fleet.Receipt], 1000)
		for i := range futures {
			futures[i] = mail.Enqueue(ctx, "input", option(rand.Text()))
		}
		_, err := actor.AwaitAll(ctx, futures...)
		return err
	})
	if db.Engine == compat.Rqlite {
		compare("transaction", func(option keyOption) error {
			stmts, _, err := mail.EnqueueStatements(ctx, "input", option(rand.Text()))
			if err == nil {
				_, err = eng.Exec(ctx, stmts)
			}
			return err
		})
		return
	}
	compareTransactions := func(name, driver, address string) {
		pool, err := sql.Open(driver, address)
		if err != nil {
			b.Fatal(err)
		}
		defer pool.Close()
		compare(name, func(option keyOption) error {
			tx, err := pool.BeginTx(ctx, nil)
			if err != nil {
				return err
			}
			_, err = mail.EnqueueTx(ctx, tx, "input", option(rand.Text()))
			return errors.Join(err, tx.Commit())
		})
	}
	if db.Engine == compat.SQLite {
		compareTransactions("transaction", "sqlite3", db.Address)
		return
	}
	compareTransactions("transaction", "pgx", db.Address)
	compareTransactions("unprepared", "pgx", db.Address+"&default_query_exec_mode=exec")
}
