//go:build extra

package main

import (
	"bufio"
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
	"github.com/quorate/quorate/store/sqlite"
)

const (
	databaseEnv = "QUORATE_EXAMPLE_WORKER"
	stallEnv    = "QUORATE_EXAMPLE_STALL"
)

func source(db string) engine.Source {
	switch {
	case strings.HasPrefix(db, "http"):
		return client.Cluster(strings.Split(db, ","))
	case strings.HasPrefix(db, "postgres"):
		return postgres.Server(db)
	}
	return sqlite.File(db)
}

// work is a worker. It prints a line for each delivery, such as "bundle 12" or "mail 7", and never returns from
// the delivery whose line is stall. It ends with its standard input, so that it cannot outlive the test.
func work(db, stall string) {
	ctx := context.Background()
	f, err := fleet.Open(ctx, source(db), quiet, fleet.WithLease(time.Second))
	check(err)
	NewMailer(f, func(ctx context.Context, mail Mail) error {
		if err := deliver(ctx, mail); err != nil {
			return err
		}
		line := fmt.Sprint(cmp.Or(fleet.Current(ctx).Definition, "bundle"), " ", mail.ID)
		fmt.Println(line)
		if line == stall {
			select {}
		}
		return nil
	})
	go func() { check(f.Run(ctx)) }()
	_, _ = io.Copy(io.Discard, os.Stdin)
}

// runWorker starts a worker, and kills it once it has printed the line last. If that is empty, it does so when
// no work is left. It adds the lines to seen.
func runWorker(t *testing.T, f *fleet.Fleet, db, stall, last string, seen map[string]int) {
	t.Helper()
	program, err := os.Executable()
	must(t, err)
	ctx, kill := context.WithTimeout(t.Context(), time.Minute)
	defer kill()
	cmd := exec.CommandContext(ctx, program)
	cmd.Env = append(os.Environ(), databaseEnv+"="+db, stallEnv+"="+stall)
	cmd.Stderr = os.Stderr
	_, err = cmd.StdinPipe()
	must(t, err)
	out, err := cmd.StdoutPipe()
	must(t, err)
	must(t, cmd.Start())

	read := make(chan struct{})
	go func() {
		defer close(read)
		for lines := bufio.NewScanner(out); lines.Scan(); {
			seen[lines.Text()]++
			if lines.Text() == last {
				kill()
			}
		}
	}()
	for last == "" && ctx.Err() == nil {
		if isSettled(t.Context(), f) {
			kill()
		}
		time.Sleep(20 * time.Millisecond)
	}
	<-read
	err = cmd.Wait()
	if ctx.Err() != context.Canceled {
		t.Fatalf("the worker did not get as far as %q: %v", last, err)
	}
}

func TestKillsLoseNoMailAndRecordNoneTwice(t *testing.T) {
	for name, database := range map[string]func(*testing.T) string{
		"sqlite":   func(t *testing.T) string { return filepath.Join(t.TempDir(), "bulk.db") },
		"postgres": func(t *testing.T) string { return postgrestest.Database(t) },
		"rqlite":   func(t *testing.T) string { return strings.Join(rqlitetest.Start(t).URLs(), ",") },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			db := database(t)
			f, err := fleet.Open(t.Context(), source(db), quiet)
			must(t, err)
			defer f.Close(context.Background())
			// This table has no key, so that a second row for a mail would show.
			must(t, f.Store().Sync().Engine().Define(t.Context(), []string{"CREATE TABLE delivered(mail BIGINT)"}))
			const readers, noAddress = 3000, 1100
			mails := newsletter(readers)
			mails[noAddress].To = ""
			mailer := NewMailer(f, deliver)
			must(t, mailer.Send(t.Context(), mails))

			// Mail 1007 fails in the bundle that reaches from 1000 to 1499.
			seen := make(map[string]int)
			runWorker(t, f, db, "bundle 1250", "bundle 1250", seen) // in the midst of that bundle
			runWorker(t, f, db, "mail 1007", "bundle 1499", seen)   // around its commit
			runWorker(t, f, db, "mail 1007", "mail 1007", seen)     // in the job that it has sent on
			runWorker(t, f, db, "", "", seen)

			wantRows(t, f, readers, noAddress)
			wantState(t, mailer.single, "mail:1007", "done")
			wantState(t, mailer.single, "mail:1100", "parked")
			for _, id := range rows(t, f) {
				if seen[fmt.Sprint("bundle ", id)]+seen[fmt.Sprint("mail ", id)] == 0 {
					t.Errorf("mail %d has a row, and was never delivered", id)
				}
			}
			if n := seen["bundle 1000"]; n < 2 {
				t.Errorf("mail 1000 was delivered %d times, although its bundle was killed after it", n)
			}
		})
	}
}
