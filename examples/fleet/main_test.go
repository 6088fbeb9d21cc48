//go:build extra

package main

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"go.uber.org/goleak"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

// The test's own binary is the program that stage starts for each worker.
func TestMain(m *testing.M) {
	if db := os.Getenv(workerEnv); db != "" {
		if err := work(context.Background(), db); err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(1)
		}
		os.Exit(0)
	}
	goleak.VerifyTestMain(m)
}

const orders = 100

func run(t *testing.T, db string) {
	t.Helper()
	var out bytes.Buffer
	if err := stage(t.Context(), db, orders, &out); err != nil {
		t.Fatalf("%v\n%s", err, &out)
	}
	for _, want := range []string{"a worker is killed", "lease of 3s ends", " 80 orders were paid and delivered\n", " 10 orders expired", "Nothing was lost, and nothing happened twice.\n"} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("no %q in\n%s", want, &out)
		}
	}
}

func TestRqlite(t *testing.T) { run(t, strings.Join(rqlitetest.Start(t).URLs(), ",")) }

func TestPostgres(t *testing.T) { run(t, postgrestest.Database(t)) }

// A second run on the same file changes nothing, and a payment that is booked twice is found.
func TestVerification(t *testing.T) {
	db := filepath.Join(t.TempDir(), "fleet.db")
	run(t, db)
	run(t, db)

	s, err := actor.Open(t.Context(), source(db))
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close(context.Background())
	if _, err := s.Update(t.Context(), "merchant 7", func(c *store.Commit) error {
		var a Account
		if err := c.Execution.Context.Decode(&a); err != nil {
			return err
		}
		a.Payments++
		c.Execution.Context, err = store.NewObject(a)
		return err
	}).Await(t.Context()); err != nil {
		t.Fatal(err)
	}
	var out bytes.Buffer
	if err := verify(t.Context(), s.Sync().Engine(), orders, &out); err == nil || !strings.Contains(out.String(), "WRONG         81 payments are on the merchants' accounts, not 80\n") {
		t.Errorf("%v\n%s", err, &out)
	}
}
