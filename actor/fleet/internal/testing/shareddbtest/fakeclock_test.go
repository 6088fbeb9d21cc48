//go:build extra

package shareddbtest

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
	"github.com/quorate/quorate/store/sqlite"
)

// inFakeTime runs a test on PostgreSQL with a fleet that has the job echo, and with the application's pool.
func inFakeTime(t *testing.T, url string, test func(t *testing.T, f *fleettest.Fleet, s *service)) {
	fleettest.RunOn(t, postgres.Server(url), func(t *testing.T, f *fleettest.Fleet) {
		pool, err := pgxpool.New(t.Context(), url)
		must(t, err)
		t.Cleanup(pool.Close)
		test(t, f, &service{Fleet: f.Fleet, t: t, ctx: t.Context(), pool: pool, echo: fleet.Job(f.Fleet, "echo", echo)})
	})
}

func (s *service) want(want, sql string, args ...any) {
	s.t.Helper()
	if got := s.text(sql, args...); got != want {
		s.t.Errorf("%s is %q, want %q", sql, got, want)
	}
}

func (s *service) wantRefusal(want, sql string) {
	s.t.Helper()
	_, err := s.pool.Exec(s.ctx, sql)
	if err == nil || !strings.Contains(err.Error(), want) {
		s.t.Errorf("%s has the error %v, want %q", sql, err, want)
	}
}

const jobStates = `SELECT string_agg(id||' '||state,', ' ORDER BY id) FROM quorate_jobs`

func TestSQLSendsAreDueInFakeTime(t *testing.T) {
	inFakeTime(t, postgrestest.Schema(t), func(t *testing.T, f *fleettest.Fleet, s *service) {
		f.Advance(10 * day)
		s.text(`quorate_send('echo','a','0')`)
		s.text(`quorate_send('echo','b','0',at=>$1)`, time.Now().Add(time.Hour))
		s.text(`quorate_send('echo','c','0',at=>now()+interval '2 hours')`)
		s.text(`quorate_send('echo','d','0',at=>now()-interval '1 hour')`)
		s.want("4", `SELECT count(*) FROM quorate_jobs WHERE sent_at=$1`, time.Now())
		s.want("c", `SELECT id FROM quorate_jobs WHERE next_attempt_at=$1`, time.Now().Add(2*time.Hour))

		f.Advance(59 * time.Minute)
		s.want("a done, b scheduled, c scheduled, d done", jobStates)
		f.Advance(time.Hour)
		s.want("a done, b done, c scheduled, d done", jobStates)
		f.Advance(2 * time.Minute)
		s.want("a done, b done, c done, d done", jobStates)
	})
}

func TestKeysOfSQLSendsExpireInFakeTime(t *testing.T) {
	inFakeTime(t, postgrestest.Schema(t), func(t *testing.T, f *fleettest.Fleet, s *service) {
		const send = `quorate_send('echo','a','0',once=>'key')`
		f.Send("echo", "a", "start", struct{}{}, fleet.Once("key"))
		f.Advance(23 * time.Hour)
		s.want("false", send)
		f.Advance(3 * day)
		s.want("true", send)
		s.want("false", send)
	})
}

func TestAStepSendsFromSQLInFakeTime(t *testing.T) {
	inFakeTime(t, postgrestest.Schema(t), func(t *testing.T, f *fleettest.Fleet, s *service) {
		fleet.Job(f.Fleet, "sender", func(ctx context.Context, _ none) (none, error) {
			return none{}, fleet.Exec(ctx, `SELECT quorate_send('echo','b','0',at=>now()+interval '24 hours')`)
		})
		f.Send("sender", "a", "start", none{}, fleet.At(time.Now().Add(5*day)))
		f.Advance(6*day - time.Minute)
		s.want("a done, b scheduled", jobStates)
		f.Advance(2 * time.Minute)
		s.want("a done, b done", jobStates)
	})
}

func TestViewsAndArrivalsAreInFakeTime(t *testing.T) {
	for name, source := range map[string]func(*testing.T) engine.Source{
		"sqlite":   func(*testing.T) engine.Source { return sqlite.File(":memory:") },
		"postgres": func(t *testing.T) engine.Source { return postgres.Server(postgrestest.Schema(t)) },
	} {
		t.Run(name, func(t *testing.T) {
			fleettest.RunOn(t, source(t), func(t *testing.T, f *fleettest.Fleet) {
				want := func(want, sql string) {
					t.Helper()
					row, err := query.First(t.Context(), f.Store().Sync(), "view", "SELECT CAST(("+sql+") AS text) AS value")
					must(t, err)
					if row.Text(0) != want {
						t.Errorf("%s is %q, want %q", sql, row.Text(0), want)
					}
				}
				const state, demand = `SELECT state FROM quorate_jobs`, `SELECT coalesce(sum(executions),0) FROM quorate_demand`
				fleet.Job(f.Fleet, "echo", echo)
				due := time.Now().Add(time.Hour)
				execute(t, f.Store().Sync().Engine(), `INSERT INTO quorate_inbox(definition_id,execution_id,due,event) VALUES('echo','a',?,?)`,
					engine.Int(due.UnixMilli()), engine.Text(`{"id":"1","kind":"start","data":{}}`))
				want(fmt.Sprint(time.Now().UnixMilli()), `SELECT arrived FROM quorate_inbox`)
				want("scheduled", state)
				want("0", demand)

				time.Sleep(time.Hour + time.Second) // The fleet has not started, so the job stays.
				want("queued", state)
				want("1", demand)
			})
		})
	}
}

func TestSQLFollowsASleepWhileTheFleetRuns(t *testing.T) {
	inFakeTime(t, postgrestest.Schema(t), func(t *testing.T, f *fleettest.Fleet, s *service) {
		f.Wait()
		time.Sleep(10 * time.Second)
		s.text(`quorate_send('echo','a','0')`)
		s.want("true", `SELECT sent_at BETWEEN $1 AND $2 FROM quorate_jobs`, time.Now().Add(-time.Second), time.Now())
	})
}

func TestSQLRefusesWhatFakeTimeCannotTell(t *testing.T) {
	inFakeTime(t, postgrestest.Schema(t), func(t *testing.T, f *fleettest.Fleet, s *service) {
		s.wantRefusal("the server's real clock", `SELECT quorate_send('echo','a','0',at=>now()+interval '1.5 seconds')`)

		time.Sleep(day)
		s.wantRefusal("call Wait", `SELECT quorate_send('echo','a','0')`)
		f.Wait()
		s.want("true", `quorate_send('echo','a','0')`)
	})
}

func TestFakeTimeLeavesTheSchemaAsItWas(t *testing.T) {
	const catalog = `SELECT pg_get_functiondef(oid)||coalesce(proacl::text,'') FROM pg_proc WHERE pronamespace=current_schema()::regnamespace
		UNION ALL SELECT relname||coalesce(pg_get_viewdef(oid),'') FROM pg_class WHERE relnamespace=current_schema()::regnamespace ORDER BY 1`
	db := compat.NewDatabase(t, compat.Postgres)
	eng := db.Open(t)
	must(t, store.Migrate(t.Context(), eng))
	before := compat.Texts(t, eng, catalog)

	// A test that is killed leaves these behind.
	var leftovers string
	inFakeTime(t, db.Address, func(_ *testing.T, _ *fleettest.Fleet, s *service) {
		leftovers = s.text(`SELECT string_agg(pg_get_functiondef(oid),';') FROM pg_proc WHERE pronamespace=current_schema()::regnamespace`)
	})
	if !slices.Equal(compat.Texts(t, eng, catalog), before) {
		t.Error("the test has changed the catalog")
	}

	db.Script(t, `CREATE SEQUENCE quorate_test_now; CREATE SEQUENCE quorate_test_seen;`+leftovers+`; SELECT quorate_send('echo','a','0')`)
	if got := compat.Texts(t, eng, `SELECT (sent_at>now()-interval '1 hour')::text FROM quorate_jobs`); !slices.Equal(got, []string{"true"}) {
		t.Errorf("the clock of a test that was killed long ago is still in use: %q", got)
	}
	inFakeTime(t, db.Address, func(_ *testing.T, _ *fleettest.Fleet, s *service) {
		s.text(`quorate_send('echo','b','0',at=>now()+interval '1 hour')`)
		s.want("b", `SELECT id FROM quorate_jobs WHERE next_attempt_at=$1`, time.Now().Add(time.Hour))
	})
	if !slices.Equal(compat.Texts(t, eng, catalog), before) {
		t.Error("the next test has not removed the leftovers")
	}
}

func TestASenderWithoutRightsLivesInFakeTime(t *testing.T) {
	roles := compat.NewRoles(t)
	migrate(t, roles.Owner)
	sender := grantSend(t, roles)
	inFakeTime(t, roles.Owner.Address, func(t *testing.T, _ *fleettest.Fleet, _ *service) {
		pool, err := pgxpool.New(t.Context(), sender.Address)
		must(t, err)
		defer pool.Close()
		s := &service{t: t, ctx: t.Context(), pool: pool}
		s.text(`quorate_send('echo','a','0',at=>now()+interval '1 hour')`)
		s.want("a", `SELECT id FROM quorate_jobs WHERE next_attempt_at=$1`, time.Now().Add(time.Hour))
	})
}

// The test that has to fail runs in a process of its own.
func TestARoleThatCannotSetTheClockMayNotSendFromSQL(t *testing.T) {
	const variable = "GUESTTEST_APP_URL"
	asApp := func(address string, send func(*fleettest.Fleet)) {
		fleettest.RunOn(t, postgres.Server(address), func(_ *testing.T, f *fleettest.Fleet) {
			fleet.Job(f.Fleet, "echo", echo)
			send(f)
		}, fleet.WithoutMigration())
	}
	if address := os.Getenv(variable); address != "" {
		asApp(address, func(f *fleettest.Fleet) { execute(t, f.Store().Sync().Engine(), `SELECT quorate_send('echo','b','0')`) })
		return
	}
	roles := compat.NewRoles(t)
	migrate(t, roles.Owner)
	grantSend(t, roles)
	asApp(roles.App.Address, func(f *fleettest.Fleet) { f.Send("echo", "a", "start", none{}) })

	child := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^"+t.Name()+"$", "-test.timeout=2m")
	child.Env = append(os.Environ(), variable+"="+roles.App.Address)
	out, err := child.CombinedOutput()
	if err == nil {
		t.Error("the test that sends from SQL has passed")
	}
	for _, want := range []string{"quorate_jobs and quorate_demand go by the server's real time", "give RunOn the role that owns"} {
		if !strings.Contains(string(out), want) {
			t.Errorf("it does not say %q:\n%s", want, out)
		}
	}
}
