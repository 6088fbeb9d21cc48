package guest

import (
	"context"
	"errors"
	"slices"
	"testing"

	"entgo.io/ent/dialect"
	entsql "entgo.io/ent/dialect/sql"
	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
	"github.com/jackc/pgx/v5/stdlib"
	"github.com/jmoiron/sqlx"
	"github.com/uptrace/bun"
	"github.com/uptrace/bun/dialect/pgdialect"
	gormpostgres "gorm.io/driver/postgres"
	"gorm.io/gorm"
	"gorm.io/gorm/logger"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
)

// User is a row of the application's table users.
type User struct{ Name string }

type welcomeJob = *fleet.Method[User, string]

// library is an application's way to its database.
type library struct {
	// signUp inserts a user and sends the job in one transaction. That commits unless then, which it calls last, fails.
	signUp func(ctx context.Context, user User, then func() error) error
	// pool is what a user may pass by mistake.
	pool engine.Execer
}

func withGORM(config gorm.Config) func(*testing.T, database, welcomeJob) library {
	return func(t *testing.T, d database, welcome welcomeJob) library {
		config.Logger = logger.Discard
		db, err := gorm.Open(gormpostgres.New(gormpostgres.Config{Conn: d.pool}), &config)
		must(t, err)
		signUp := func(ctx context.Context, user User, then func() error) error {
			return db.Transaction(func(tx *gorm.DB) error {
				if err := tx.Create(&user).Error; err != nil {
					return err
				}
				err := welcome.SendTx(ctx, tx.Statement.ConnPool, user.Name, user) // GORM
				return errors.Join(err, then())
			})
		}
		return library{signUp, db.Statement.ConnPool}
	}
}

func withSQLX(_ *testing.T, d database, welcome welcomeJob) library {
	db := sqlx.NewDb(d.pool, "pgx")
	signUp := func(ctx context.Context, user User, then func() error) error {
		tx, err := db.BeginTxx(ctx, nil)
		if err != nil {
			return err
		}
		defer tx.Rollback()
		if _, err := tx.NamedExecContext(ctx, "INSERT INTO users(name) VALUES(:name)", user); err != nil {
			return err
		}
		err = welcome.SendTx(ctx, tx, user.Name, user) // sqlx
		if err := errors.Join(err, then()); err != nil {
			return err
		}
		return tx.Commit()
	}
	return library{signUp, db}
}

func withSQLC(t *testing.T, d database, welcome welcomeJob) library {
	pool, err := pgxpool.New(t.Context(), d.url)
	must(t, err)
	t.Cleanup(pool.Close)
	queries := &sqlcQueries{db: pool}
	signUp := func(ctx context.Context, user User, then func() error) error {
		return pgx.BeginFunc(ctx, pool, func(tx pgx.Tx) error {
			if err := queries.WithTx(tx).CreateUser(ctx, user.Name); err != nil {
				return err
			}
			err := welcome.SendTx(ctx, postgres.Pgx(tx), user.Name, user) // sqlc
			return errors.Join(err, then())
		})
	}
	// The compiler keeps the pool itself from postgres.Pgx.
	wrapped := stdlib.OpenDBFromPool(pool)
	t.Cleanup(func() { must(t, wrapped.Close()) })
	return library{signUp, wrapped}
}

func withEnt(_ *testing.T, d database, welcome welcomeJob) library {
	driver := entsql.OpenDB(dialect.Postgres, d.pool)
	signUp := func(ctx context.Context, user User, then func() error) error {
		begun, err := driver.Tx(ctx)
		if err != nil {
			return err
		}
		defer begun.Rollback()
		query, args := entsql.Dialect(dialect.Postgres).Insert("users").Set("name", user.Name).Query()
		if err := begun.Exec(ctx, query, args, nil); err != nil {
			return err
		}
		tx := &entClient{begun}
		err = welcome.SendTx(ctx, tx, user.Name, user) // ent
		if err := errors.Join(err, then()); err != nil {
			return err
		}
		return begun.Commit()
	}
	return library{signUp, &entClient{driver}}
}

func withBun(_ *testing.T, d database, welcome welcomeJob) library {
	db := bun.NewDB(d.pool, pgdialect.New())
	signUp := func(ctx context.Context, user User, then func() error) error {
		return db.RunInTx(ctx, nil, func(ctx context.Context, tx bun.Tx) error {
			if _, err := tx.NewInsert().Model(&user).Exec(ctx); err != nil {
				return err
			}
			err := welcome.SendTx(ctx, tx.Tx, user.Name, user) // bun
			return errors.Join(err, then())
		})
	}
	return library{signUp, db}
}

func newService(t *testing.T) (database, *fleet.Fleet, welcomeJob) {
	db := emptyDatabase(t)
	db.exec(t, "CREATE TABLE users(name text PRIMARY KEY)")
	f := db.openFleet(t)
	welcome := fleet.Job(f, "welcome", func(_ context.Context, user User) (string, error) { return "Hello, " + user.Name, nil })
	return db, f, welcome
}

func (db database) wantJobs(t *testing.T, when string, want ...string) {
	t.Helper()
	if got := db.texts(t, "SELECT id FROM quorate_jobs ORDER BY id"); !slices.Equal(got, want) {
		t.Errorf("%s the jobs are %q, want %q", when, got, want)
	}
}

func TestAJobIsSentWithTheTransactionOfEachLibrary(t *testing.T) {
	for name, open := range map[string]func(*testing.T, database, welcomeJob) library{
		"GORM":          withGORM(gorm.Config{}),
		"GORM prepared": withGORM(gorm.Config{PrepareStmt: true}),
		"sqlx":          withSQLX,
		"sqlc":          withSQLC,
		"ent":           withEnt,
		"bun":           withBun,
	} {
		t.Run(name, func(t *testing.T) {
			db, f, welcome := newService(t)
			lib := open(t, db, welcome)

			if err := welcome.SendTx(t.Context(), lib.pool, "pool", User{"pool"}); !errors.Is(err, store.ErrInvalid) {
				t.Errorf("for a %T the error is %v", lib.pool, err)
			}
			changedMind := errors.New("changed my mind")
			err := lib.signUp(t.Context(), User{"bob"}, func() error { return changedMind })
			if err == nil || err.Error() != changedMind.Error() {
				t.Errorf("the transaction has ended with %v", err)
			}
			db.wantJobs(t, "after a refusal and a rollback")

			// Some libraries look for these marks in a statement.
			const ann = "ann? $1 :name @x"
			must(t, lib.signUp(t.Context(), User{ann}, func() error {
				db.wantJobs(t, "before the commit")
				return nil
			}))
			db.wantJobs(t, "after the commit", ann)
			if users := db.texts(t, "SELECT name FROM users"); !slices.Equal(users, []string{ann}) {
				t.Errorf("the users are %q", users)
			}
			start(t, f)
			await(t, "the job has run", func() bool {
				return slices.Equal(db.texts(t, "SELECT result#>>'{}' FROM quorate_jobs WHERE state='done'"), []string{"Hello, " + ann})
			})
		})
	}
}

// A bun.Tx formats each statement itself, and passes no arguments on.
func TestBunsOwnTransactionFailsAndSendsNothing(t *testing.T) {
	db, _, welcome := newService(t)
	err := bun.NewDB(db.pool, pgdialect.New()).RunInTx(t.Context(), nil, func(ctx context.Context, tx bun.Tx) error {
		return welcome.SendTx(ctx, tx, "ann", User{"ann"})
	})
	wantError(t, err, "there is no parameter $1")
	db.wantJobs(t, "after the failure")
}
