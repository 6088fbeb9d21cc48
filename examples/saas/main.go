// Saas is the background work of a service with many tenants. It enqueues a tenant's jobs in its own transaction,
// and limits, lists, retries, cancels and erases them. Each log line names the tenant and the request.
// The service is in saas.go; this file sets it up and plays the world outside.
//
//	go run ./examples/saas                      # on a temporary SQLite file
//	go run ./examples/saas -db postgres://…     # on an empty database
package main

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"flag"
	"io"
	"log"
	"log/slog"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"time"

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
	book   func(ctx context.Context, in Invoice) error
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
	db.SetMaxOpenConns(2) // Each job reads from this pool, and many jobs run at once.
	f, err := fleet.Open(ctx, source)
	if err != nil {
		return err
	}
	defer f.Close(ctx)
	if err := fill(ctx, db, "acme", users); err != nil {
		return err
	}
	var mailboxIsFull atomic.Bool
	mailboxIsFull.Store(true)
	s := newService(f, db, outside{
		logger: slog.New(slog.NewTextHandler(out, nil)),
		mail: func(_ context.Context, _ string, in Invoice) error {
			switch {
			case in.Email == "user7@acme.example" && mailboxIsFull.Swap(false):
				return fleet.Permanent(errors.New("the mailbox is full"))
			case in.Email == "user8@acme.example":
				return fleet.Again(time.Hour) // its server asks for that
			}
			return nil
		},
		book: func(context.Context, Invoice) error { return nil },
	})
	running, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	go func() { stop(f.Run(running)) }()
	return play(forRequest(running, "acme", "req-1"), s, "acme")
}

// play bills a tenant, who then looks at its dashboard, retries what has failed, and leaves.
func play(ctx context.Context, s *service, tenant string) error {
	if err := s.bill(ctx, "2026-11"); err != nil {
		return err
	}
	if err := awaitIdle(ctx, s.fleet); err != nil {
		return err
	}
	page, err := s.troubles(ctx, tenant, "")
	if err != nil {
		return err
	}
	for _, job := range page.Jobs {
		s.log(ctx).Info("in trouble", "job", job.ID, "state", job.State, "error", job.Error)
	}
	if err := s.retry(ctx, tenant); err != nil {
		return err
	}
	if err := awaitIdle(ctx, s.fleet); err != nil {
		return err
	}
	if err := s.cancel(ctx, tenant); err != nil {
		return err
	}
	return s.erase(ctx, tenant)
}

// awaitIdle waits until no invoice is due, and then no booking.
func awaitIdle(ctx context.Context, f *fleet.Fleet) error {
	for _, definition := range []string{"invoice", "booking"} {
		due := fleet.JobQuery{Definition: definition, States: []fleet.JobState{fleet.JobQueued, fleet.JobRunning}, Limit: 1}
		for isBusy := true; isBusy; time.Sleep(50 * time.Millisecond) {
			page, err := f.Jobs(ctx, due)
			if err != nil {
				return cmp.Or(context.Cause(ctx), err)
			}
			isBusy = len(page.Jobs) > 0
		}
	}
	return nil
}

// open returns one database twice: for the fleet, and for the application.
func open(where string) (engine.Source, *sql.DB, error) {
	if strings.HasPrefix(where, "postgres") {
		db, err := sql.Open("pgx", where)
		return postgres.Server(where), db, err
	}
	db, err := sql.Open("sqlite3", "file:"+url.PathEscape(where)+"?_txlock=immediate&_pragma=busy_timeout(60000)&_pragma=foreign_keys(on)&_pragma=synchronous(full)&_pragma=fullfsync(on)&_pragma=secure_delete(on)&vfs=quorate")
	return sqlite.File(where), db, err
}
