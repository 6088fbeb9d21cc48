//go:build extra

package main

import (
	"context"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

// runScript runs statement.sql, and returns what it prints.
func runScript(ctx context.Context, t *testing.T, address, customer string) string {
	t.Helper()
	psql := exec.CommandContext(ctx, "psql", "-XqAt", "-v", "customer="+customer, "-f", "statement.sql", address)
	psql.Stderr = t.Output()
	out, err := psql.Output()
	must(t, err)
	return strings.TrimSpace(string(out))
}

func TestPsqlStartsAJobAndReadsItsResult(t *testing.T) {
	address := postgrestest.Database(t)
	if _, err := exec.LookPath("psql"); err != nil {
		t.Skip(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	defer cancel()
	pool, err := pgxpool.New(ctx, address)
	must(t, err)
	defer pool.Close()
	_, err = pool.Exec(ctx, schema+`INSERT INTO customers(email) VALUES('ann@example.com');
		INSERT INTO invoices VALUES(1,'2000-01-01',900,'a',now()),(1,'2000-02-01',950,'b',now())`)
	must(t, err)
	f, err := fleet.Open(ctx, postgres.Like(pool))
	must(t, err)
	defer f.Close(context.Background())
	NewService(pool, f, printer{})
	go func() { _ = f.Run(ctx) }() // Close waits for it

	if got, want := runScript(ctx, t, address, "1"), `done|{"cents": 1850, "invoices": 2}|`; got != want {
		t.Errorf("the script prints %q, want %q", got, want)
	}
	if got := runScript(ctx, t, address, "2"); !strings.HasSuffix(got, "there is no customer 2") {
		t.Errorf("for an unknown customer the script prints %q", got)
	}
}
