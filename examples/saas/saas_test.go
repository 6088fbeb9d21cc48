//go:build extra

package main

import (
	"context"
	"errors"
	"log/slog"
	"path/filepath"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"go.uber.org/goleak"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/store/postgres/postgrestest"
	"github.com/quorate/quorate/store/sqlite"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// withService runs a test in fake time. The tenant acme has 50 users, and other has 2.
func withService(t *testing.T, o outside, test func(t *testing.T, f *fleettest.Fleet, s *service)) {
	path := filepath.Join(t.TempDir(), "saas.db")
	fleettest.RunOn(t, sqlite.File(path), func(t *testing.T, f *fleettest.Fleet) {
		_, db, err := open(path)
		must(t, err)
		defer db.Close()
		must(t, errors.Join(fill(t.Context(), db, "acme", 50), fill(t.Context(), db, "other", 2)))
		test(t, f, newService(f.Fleet, db, o))
	})
}

func count(t *testing.T, s *service, rows string) (n int) {
	t.Helper()
	must(t, s.db.QueryRow("SELECT count(*) FROM "+rows).Scan(&n))
	return n
}

func TestBilling(t *testing.T) {
	var log strings.Builder
	var keys []string
	var booked atomic.Int64
	withService(t, outside{
		logger: slog.New(slog.NewTextHandler(&log, nil)),
		mail: func(ctx context.Context, key string, in Invoice) error {
			if in.Email != "user7@acme.example" {
				return nil
			}
			if keys = append(keys, key); fleet.Current(ctx).Attempt == 1 {
				time.Sleep(10 * time.Second)
				panic("no template")
			}
			return nil
		},
		book: func(context.Context, Invoice) error { booked.Add(1); return nil },
	}, func(t *testing.T, f *fleettest.Fleet, s *service) {
		ctx := forRequest(t.Context(), "acme", "req-1")
		must(t, s.bill(ctx, "2026-11"))
		if s.bill(ctx, "2026-11") == nil {
			t.Error("a month was billed twice")
		}
		f.Advance(time.Minute)
		if n := count(t, s, "invoices WHERE sent=1"); n != 50 || booked.Load() != 50 || len(keys) != 2 || keys[0] != keys[1] {
			t.Errorf("%d invoices were sent once; booked %v; keys %q", n, booked.Load(), keys)
		}
		text := log.String()
		if strings.Count(text, "tenant=acme request=req-1") != strings.Count(text, "\n") || !regexp.MustCompile(`job=acme/\w+ attempt=1 error=`).MatchString(text) {
			t.Error(text)
		}
	})
}

func TestTenantsAreKeptApart(t *testing.T) {
	var isMended atomic.Bool
	withService(t, outside{
		logger: slog.New(slog.DiscardHandler),
		mail: func(context.Context, string, Invoice) error {
			time.Sleep(10 * time.Second)
			if isMended.Load() {
				return nil
			}
			return fleet.Permanent(errors.New("refused"))
		},
		book: func(context.Context, Invoice) error { return nil },
	}, func(t *testing.T, f *fleettest.Fleet, s *service) {
		ctx := t.Context()
		wantTroubles := func(tenant string, want int) {
			t.Helper()
			if page, err := s.troubles(ctx, tenant, ""); err != nil || len(page.Jobs) != want {
				t.Errorf("%s has %d jobs in trouble and %v, want %d", tenant, len(page.Jobs), err, want)
			}
		}
		f.Wait()
		must(t, s.bill(forRequest(ctx, "acme", "req-1"), "2026-11"))
		must(t, s.bill(forRequest(ctx, "other", "req-2"), "2026-11"))
		time.Sleep(15 * time.Second)
		wantTroubles("acme", 20)
		wantTroubles("other", 2)

		f.Advance(time.Minute)
		isMended.Store(true)
		must(t, s.retry(ctx, "other"))
		wantTroubles("acme", 50)
		must(t, s.cancel(ctx, "acme"))
		wantTroubles("acme", 0)
		f.Advance(time.Minute)
		if sent := count(t, s, "invoices WHERE sent=1"); sent != 2 {
			t.Errorf("%d invoices were sent, want the other tenant's 2", sent)
		}
	})
}

func TestErasing(t *testing.T) {
	withService(t, outside{
		logger: slog.New(slog.DiscardHandler),
		mail: func(ctx context.Context, _ string, in Invoice) error {
			switch in.Email {
			case "user1@acme.example":
				return fleet.Permanent(errors.New("no such mailbox: " + in.Email))
			case "user2@acme.example":
				<-ctx.Done() // it still runs, and then claims success
			}
			return nil
		},
		book: func(ctx context.Context, _ Invoice) error {
			if fleet.Carried(ctx, "tenant") == "acme" {
				return fleet.Again(time.Hour)
			}
			return nil
		},
	}, func(t *testing.T, f *fleettest.Fleet, s *service) {
		f.Wait()
		must(t, errors.Join(s.bill(forRequest(t.Context(), "acme", "req-1"), "2026-11"), s.bill(forRequest(t.Context(), "other", "req-2"), "2026-11")))
		time.Sleep(5 * time.Second)
		mentions := func(tenant string) (n int) {
			for _, column := range []string{"executions WHERE data", "quorate_inbox WHERE event", "users WHERE email", "invoices WHERE email"} {
				n += count(t, s, column+" LIKE '%"+tenant+"%'")
			}
			return n
		}
		before := mentions("other")
		must(t, s.erase(t.Context(), "acme"))
		f.Advance(2 * time.Hour)
		if left, others := mentions("acme")+count(t, s, "quorate_checkpoints"), mentions("other"); left != 0 || others != before || before != 8 {
			t.Errorf("%d rows of the customer are left, and %d of the other's %d", left, others, before)
		}
	})
}

func TestProgram(t *testing.T) {
	program := func(t *testing.T, where string) {
		var out strings.Builder
		must(t, run(t.Context(), where, 10, &out))
		for _, want := range []string{"in trouble.* state=parked", `retried.* jobs=1\b`, `cancelled.* jobs=1\b`, "erased.* executions=19"} {
			if !regexp.MustCompile(want).MatchString(out.String()) {
				t.Errorf("no line matches %q:\n%s", want, &out)
			}
		}
	}
	t.Run("sqlite", func(t *testing.T) { program(t, "") })
	t.Run("postgres", func(t *testing.T) { program(t, postgrestest.Database(t)) })
}

func TestCancelStopsChainsOfJobs(t *testing.T) {
	withService(t, outside{logger: slog.New(slog.DiscardHandler)}, func(t *testing.T, f *fleettest.Fleet, s *service) {
		var pages atomic.Int64
		var export *fleet.Method[int, none]
		export = fleet.Job(f.Fleet, "export", func(ctx context.Context, page int) (none, error) {
			time.Sleep(time.Second)
			pages.Add(1)
			_, err := fleet.EnqueueTo(ctx, export, page+1)
			return none{}, err
		}, fleet.WithMiddleware(s.holdIfClosed))
		f.Wait()
		for range 40 {
			_, err := export.Enqueue(t.Context(), 1, fleet.Under("acme/")).Await(t.Context())
			must(t, err)
		}
		time.Sleep(2500 * time.Millisecond)
		must(t, s.cancel(t.Context(), "acme"))
		before := pages.Load()
		time.Sleep(5 * time.Second)
		left, err := f.Jobs(t.Context(), fleet.JobQuery{States: []fleet.JobState{fleet.JobScheduled, fleet.JobQueued, fleet.JobRunning}})
		if before < 80 || pages.Load() != before || len(left.Jobs) > 0 || err != nil {
			t.Fatalf("%d pages were exported, and then %d; %d jobs are left: %v", before, pages.Load(), len(left.Jobs), err)
		}
	})
}
