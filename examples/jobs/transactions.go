package main

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"net/url"

	"github.com/ncruces/go-sqlite3/driver"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store"
)

const usersTable = "CREATE TABLE users(name TEXT PRIMARY KEY, cents INTEGER NOT NULL DEFAULT 0 CHECK(cents>=0))"

type credit struct{ Cents int }

// signUp adds a user and enqueues the welcome bonus: both or neither.
func signUp(ctx context.Context, db *sql.DB, f *fleet.Fleet, name string) error {
	tx, err := db.BeginTx(ctx, nil)
	if err != nil {
		return err
	}
	defer tx.Rollback()
	if err := f.SendTx(ctx, tx, "wallet", name, "credit", credit{500}); err != nil {
		return err
	}
	if _, err := tx.ExecContext(ctx, "INSERT INTO users(name) VALUES($1)", name); err != nil {
		return err
	}
	return tx.Commit()
}

// defineWallets credits the application's table once for each event, however often the handler runs.
func defineWallets(f *fleet.Fleet) *fleet.Definition[struct{}] {
	wallets := fleet.Define[struct{}](f, "wallet")
	fleet.On(wallets, "credit", func(_ context.Context, s *fleet.Step[struct{}], c credit) error {
		s.Exec("UPDATE users SET cents=cents+$1 WHERE name=$2", c.Cents, s.ID)
		return nil
	})
	return wallets
}

func init() { demos["enqueue-in-tx"], demos["own-table"] = showSignUp, showSignUp }

func showSignUp(ctx context.Context, f *fleet.Fleet, start func()) error {
	db, err := openUsers(ctx, ctx.Value(databasePath{}).(string))
	if err != nil {
		return err
	}
	defer db.Close()
	wallets := defineWallets(f)
	start()
	if err := signUp(ctx, db, f, "ada"); err != nil {
		return err
	}
	fmt.Println("a second sign-up is rolled back, and its bonus too:", signUp(ctx, db, f, "ada"))
	if _, _, err := wallets.Wait(ctx, "ada", func(struct{}, *store.Execution) bool { return true }); err != nil {
		return err
	}
	var cents int
	if err := db.QueryRowContext(ctx, "SELECT cents FROM users").Scan(&cents); err != nil {
		return err
	}
	fmt.Println("ada has", cents, "cents")
	return nil
}

// openUsers opens the fleet's SQLite file with database/sql, and creates the application's table.
func openUsers(ctx context.Context, path string) (*sql.DB, error) {
	db, err := driver.Open("file:" + url.PathEscape(path) + "?_pragma=synchronous(full)&_pragma=fullfsync(on)&_pragma=secure_delete(on)" +
		"&vfs=quorate&_timefmt=2006-01-02T15:04:05.000000000Z07:00")
	if err != nil {
		return nil, err
	}
	if _, err := db.ExecContext(ctx, usersTable); err != nil {
		return nil, errors.Join(err, db.Close())
	}
	return db, nil
}
