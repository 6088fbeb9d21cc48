// Saas is the background work of a service with many tenants: 2,000 jobs that are enqueued in the
// application's transaction, a unique job, the tenant and request in each log line, error reports, and
// erasing a customer. The service is in saas.go; this file sets it up and plays the world outside.
//
//	go run ./examples/saas                      # on a temporary SQLite file
//	go run ./examples/saas -db postgres://…     # on an empty database
package main

import (
	"context"
	"database/sql"
	"errors"
	"flag"
	"fmt"
	"io"
	"log"
	"log/slog"
	"net/url"
	"os"
	"path/filepath"
	"strings"

	_ "github.com/jackc/pgx/v5/stdlib"
	_ "github.com/ncruces/go-sqlite3/driver"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/sqlite"
)

// outside is what the service talks to.
type outside struct {
	logger *slog.Logger
	mail   func(ctx context.Context, idempotencyKey string, in Invoice) error
	book   func(ctx context.Context, tenant string, sent int) error
}

func main() {
	db := flag.String("db", "", "a SQLite file or the URL of PostgreSQL")
	flag.Parse()
	if err := run(context.Background(), *db, 2000, os.Stdout); err != nil {
		log.Fatal(err)
	}
}

func run(ctx context.Context, where string, users int, out io.Writer) error {
	if where == "" {
		dir, err := os.MkdirTemp("", "saas")
		if err != nil {
			return err
		}
		defer os.RemoveAll(dir)
		where = filepath.Join(dir, "saas.db")
	}
	source, db, err := open(where)
	if err != nil {
		return err
	}
	defer db.Close()
	f, err := fleet.Open(ctx, source)
	if err != nil {
		return err
	}
	defer f.Close(ctx)
	if err := fill(ctx, db, "acme", users); err != nil {
		return err
	}
	booked, allBooked := context.WithCancelCause(ctx)
	defer allBooked(nil)
	s := newService(f, db, outside{
		logger: slog.New(slog.NewTextHandler(out, nil)),
		mail: func(ctx context.Context, _ string, in Invoice) error {
			if in.Email == "user7@acme.example" && fleet.Current(ctx).Attempt == 1 {
				return errors.New("the mail server is busy")
			}
			return nil
		},
		book: func(_ context.Context, _ string, sent int) error {
			if sent == users {
				allBooked(nil)
			}
			return nil
		},
	})
	go func() { allBooked(f.Run(ctx)) }()
	if err := s.bill(forRequest(ctx, "acme", "req-1"), "2026-11"); err != nil {
		return err
	}
	<-booked.Done()
	if err := context.Cause(booked); err != context.Canceled {
		return err
	}
	return s.erase(forRequest(ctx, "acme", "req-2"), "acme")
}

// open returns one database twice: for the fleet, and for the application.
func open(where string) (engine.Source, *sql.DB, error) {
	if strings.HasPrefix(where, "postgres") {
		db, err := sql.Open("pgx", where)
		return postgres.Server(where), db, err
	}
	db, err := sql.Open("sqlite3", "file:"+url.PathEscape(where)+"?_txlock=immediate&_pragma=busy_timeout(60000)&_pragma=foreign_keys(on)&_pragma=synchronous(full)&_pragma=fullfsync(on)")
	return sqlite.File(where), db, err
}

// fill creates the application's tables, and the users of a tenant.
func fill(ctx context.Context, db *sql.DB, tenant string, users int) error {
	for _, statement := range []string{
		"CREATE TABLE IF NOT EXISTS users(tenant TEXT, id INTEGER, email TEXT, PRIMARY KEY(tenant,id))",
		"CREATE TABLE IF NOT EXISTS invoices(tenant TEXT, id INTEGER, month TEXT, email TEXT, sent INTEGER DEFAULT 0, PRIMARY KEY(tenant,email,month)," +
			" FOREIGN KEY(tenant,id) REFERENCES users ON DELETE CASCADE)",
		"CREATE INDEX IF NOT EXISTS invoices_of_user ON invoices(tenant,id)",
		fmt.Sprintf("WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i+1 FROM n WHERE i<%d) INSERT INTO users SELECT '%s',i,'user'||i||'@%[2]s.example' FROM n", users, tenant),
	} {
		if _, err := db.ExecContext(ctx, statement); err != nil {
			return err
		}
	}
	return nil
}
