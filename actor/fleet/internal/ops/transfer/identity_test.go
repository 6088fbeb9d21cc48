//go:build extra

package transfer

import (
	"log/slog"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/pgcluster"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/coordination"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
)

func TestAProcessFollowsItsAddressToACopyButNotToAStranger(t *testing.T) {
	ctx := t.Context()
	succeed := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	use := func(url string, opts ...postgres.Option) engine.Engine {
		s, err := store.Open(ctx, postgres.Server(url, opts...))
		succeed(err)
		t.Cleanup(func() { succeed(s.Close()) })
		locks, err := coordination.New(ctx, s.Engine())
		succeed(err)
		succeed(locks.Close(ctx))
		return s.Engine()
	}
	home, other := pgcluster.NewPrimary(t), pgcluster.NewPrimary(t)
	succeed(other.ShareLogin(ctx, home))
	link, err := pgcluster.StartProxy(home.Addr)
	succeed(err)
	defer link.Close()
	var log testkit.Buffer
	eng := use(home.URLAt(link.Addr), postgres.WithRetryTimeout(time.Second), postgres.WithLogger(slog.New(slog.NewTextHandler(&log, nil))))
	// writeAt tries a few times, since the first write may still meet a connection that was cut.
	writeAt := func(s *pgcluster.Server) (err error) {
		link.Redirect(s.Addr)
		link.Cut()
		link.Restore()
		for range 3 {
			_, err = eng.Exec(ctx, []engine.Statement{{SQL: "DELETE FROM quorate_inbox WHERE false"}})
			if err == nil || strings.Contains(err.Error(), "another store") {
				break
			}
		}
		return err
	}

	use(other.URL())
	testkit.WantErr(t, writeAt(other), engine.ErrNotApplied, engine.ErrUnavailable)
	if strings.Count(log.String(), "refusing to use") != 1 {
		t.Errorf("the log: %s", &log)
	}
	succeed(writeAt(home))

	_, err = other.Query(ctx, "DROP SCHEMA public CASCADE; CREATE SCHEMA public")
	succeed(err)
	_, err = Copy(ctx, postgres.Server(home.URL()), postgres.Server(other.URL()), func(string, string, int64, int64) {})
	succeed(err)
	use(other.URL())
	succeed(writeAt(other))
	if !strings.Contains(log.String(), "replaced by another cluster") {
		t.Errorf("the log: %s", &log)
	}
}

func TestACopyOnRqliteHasTheStoresIdentity(t *testing.T) {
	testkit.Slow(t)
	source, target := newEngine(t, compat.Rqlite), newEngine(t, compat.Rqlite)
	must(t, store.Migrate(t.Context(), source))
	locks, err := coordination.New(t.Context(), source)
	must(t, err)
	must(t, locks.Close(t.Context()))
	_, err = run(t, source, target)
	must(t, err)
	const names = `SELECT component FROM quorate_migrations WHERE version=0`
	if got, want := compat.Texts(t, target, names), compat.Texts(t, source, names); len(want) != 1 || !slices.Equal(got, want) {
		t.Errorf("the copy has %q, the source %q", got, want)
	}
}
