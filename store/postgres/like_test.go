package postgres

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/quorate/quorate/internal/sql/appsql"
	"github.com/quorate/quorate/internal/testing/pgcluster"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

func poolConfig(t *testing.T, url string) *pgxpool.Config {
	t.Helper()
	config, err := pgxpool.ParseConfig(url)
	must(t, err)
	return config
}

// openLikeConfig opens an engine, which the end of the test closes, and returns its log too.
func openLikeConfig(t *testing.T, config *pgxpool.Config, opts ...Option) (engine.Engine, *testkit.Buffer) {
	t.Helper()
	log := new(testkit.Buffer)
	e, err := Like(config, append(opts, WithLogger(slog.New(slog.NewTextHandler(log, nil))))...)(t.Context())
	must(t, err)
	t.Cleanup(func() { must(t, e.Close()) })
	return e, log
}

// refusalOf returns why an engine cannot be opened.
func refusalOf(t *testing.T, config *pgxpool.Config) error {
	t.Helper()
	e, err := Like(config, WithRetryTimeout(time.Nanosecond))(t.Context())
	if err == nil {
		must(t, e.Close())
		t.Fatal("the engine was opened")
	}
	return err
}

func runsSQL(sql string) func(context.Context, *pgx.Conn) error {
	return func(ctx context.Context, c *pgx.Conn) error {
		_, err := c.Exec(ctx, sql)
		return err
	}
}

func wantText(t *testing.T, text string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(text, part) {
			t.Errorf("%q is missing in %q", part, text)
		}
	}
}

func TestLikeUsesTheDialerAndHooksOfAClosedPool(t *testing.T) {
	config := poolConfig(t, schema(t)+"&pool_max_conn_lifetime=1ns")
	var dials, before, validated, prepared, after, closed, notices atomic.Int64
	dial := config.ConnConfig.DialFunc
	config.ConnConfig.DialFunc = func(ctx context.Context, network, addr string) (net.Conn, error) {
		dials.Add(1)
		return dial(ctx, network, addr)
	}
	config.BeforeConnect = func(context.Context, *pgx.ConnConfig) error { before.Add(1); return nil }
	config.ConnConfig.ValidateConnect = func(context.Context, *pgconn.PgConn) error { validated.Add(1); return nil }
	config.ConnConfig.AfterConnect = func(context.Context, *pgconn.PgConn) error { prepared.Add(1); return nil }
	config.ConnConfig.OnNotice = func(*pgconn.PgConn, *pgconn.Notice) { notices.Add(1) }
	config.AfterConnect = func(ctx context.Context, c *pgx.Conn) error {
		after.Add(1)
		return runsSQL("DO $$BEGIN RAISE WARNING 'hello'; END$$")(ctx, c)
	}
	config.BeforeClose = func(*pgx.Conn) { closed.Add(1) }
	pool, err := pgxpool.NewWithConfig(t.Context(), config)
	must(t, err)
	pool.Close()

	e, err := Like(pool)(t.Context())
	must(t, err)
	exec(t, e, put("a", 1))
	must(t, e.Close())
	for name, n := range map[string]*atomic.Int64{"BeforeConnect": &before, "ValidateConnect": &validated,
		"pgconn's AfterConnect": &prepared, "AfterConnect": &after, "BeforeClose": &closed, "OnNotice": &notices} {
		if n.Load() != 2 {
			t.Errorf("%s ran %d times for two connections", name, n.Load())
		}
	}
	if dials.Load() < 2 { // a server that refuses TLS is dialled again
		t.Errorf("the dialer ran %d times for two connections", dials.Load())
	}
}

func TestLikeKeepsTheSettingsOfAfterConnect(t *testing.T) {
	config := poolConfig(t, schema(t))
	path := config.ConnConfig.RuntimeParams["search_path"]
	delete(config.ConnConfig.RuntimeParams, "search_path")
	config.AfterConnect = runsSQL("SET search_path=" + path + "; SET app.region='7'; SET lock_timeout='1h'; SET bytea_output='escape'")
	e, log := openLikeConfig(t, config, WithMaxConns(1))

	first, second := st("INSERT INTO t VALUES('a',current_setting('app.region')::int)"), st("INSERT INTO t VALUES('b',current_setting('app.region')::int)")
	first.Name, second.Name = appsql.Name, appsql.NextName
	if _, err := e.Exec(t.Context(), []engine.Statement{first, second}); !errors.Is(err, appsql.ErrUnshared) {
		t.Fatalf("two steps in one transaction: %v", err)
	}
	second.Name = appsql.Name
	exec(t, e, first)
	exec(t, e, second)
	if sum := number(t, e, "SELECT sum(v)::bigint FROM t"); sum != 14 {
		t.Errorf("two steps have written %d", sum)
	}
	if number(t, e, "SELECT count(*) WHERE current_setting('lock_timeout')<>'1h' AND current_setting('bytea_output')='hex'") != 1 {
		t.Error("the engine's own settings were not restored")
	}
	wantText(t, log.String(), "are undone", "lock_timeout", "bytea_output")
}

func TestLikeResetsSettingsIfAfterConnectRunsNoSQL(t *testing.T) {
	config := poolConfig(t, schema(t))
	config.AfterConnect = func(context.Context, *pgx.Conn) error { return nil }
	e, log := openLikeConfig(t, config)

	first, second := st("SELECT set_config('app.tenant','acme',true)"), st("INSERT INTO t VALUES('b',length(current_setting('app.tenant')))")
	first.Name, second.Name = appsql.Name, appsql.NextName
	exec(t, e, first, second)
	if number(t, e, "SELECT v FROM t") != 0 {
		t.Error("the setting of one step has reached the next")
	}
	if strings.Contains(log.String(), "AfterConnect") {
		t.Errorf("logged: %s", log)
	}
}

func TestLikeReportsWhatDoesNotApply(t *testing.T) {
	config := poolConfig(t, postgrestest.Schema(t))
	config.AfterConnect = runsSQL("SET app.region='7'")
	_, log := openLikeConfig(t, config, WithUnpreparedStatements())
	wantText(t, log.String(), "AfterConnect runs SQL behind a pooler")
}

func TestLikeRefusesWhatCannotWork(t *testing.T) {
	_, err := Like((*pgxpool.Pool)(nil))(t.Context())
	testkit.WantErr(t, err, engine.ErrInvalid)
	testkit.WantErr(t, refusalOf(t, nil), engine.ErrInvalid)
	testkit.WantErr(t, refusalOf(t, new(pgxpool.Config)), engine.ErrInvalid)

	url := postgrestest.Schema(t)
	config := poolConfig(t, url)
	config.AfterConnect = runsSQL("BEGIN")
	wantText(t, refusalOf(t, config).Error(), "has left a transaction")
	wantText(t, refusalOf(t, poolConfig(t, url+"&target_session_attrs=standby")).Error(), "ValidateConnect")

	config = poolConfig(t, url)
	var logins atomic.Int64
	config.BeforeConnect = func(_ context.Context, c *pgx.ConnConfig) error {
		c.RuntimeParams["statement_timeout"] = fmt.Sprint(logins.Add(1), "h")
		return nil
	}
	e, _ := openLikeConfig(t, config, noReuse)
	testkit.WantErr(t, e.Ping(t.Context()), engine.ErrInvalid)
}

func TestLikeQuotesNoPassword(t *testing.T) {
	for name, spoil := range map[string]func(*pgxpool.Config){
		"BeforeConnect": func(config *pgxpool.Config) {
			config.ConnConfig.Password = "Zq7hunter-old"
			config.BeforeConnect = func(_ context.Context, c *pgx.ConnConfig) error {
				c.Password = "Wy3hunter-new"
				return fmt.Errorf("cannot replace Zq7hunter-old by %s", c.Password)
			}
		},
		"dialer": func(config *pgxpool.Config) {
			config.BeforeConnect = func(_ context.Context, c *pgx.ConnConfig) error {
				c.Password = "Wy3hunter-new"
				c.DialFunc = func(context.Context, string, string) (net.Conn, error) { return nil, errors.New(c.Password) }
				return nil
			}
		},
		"user": func(config *pgxpool.Config) { config.ConnConfig.User = "password=Zq7hunter" },
	} {
		config := poolConfig(t, postgrestest.Require(t))
		spoil(config)
		if err := refusalOf(t, config); strings.Contains(fmt.Sprintf("%v %#v", err, err), "hunter") {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// recorder is a tracer that notes each login and query.
type recorder struct {
	mu   sync.Mutex
	seen []string
}

type (
	callerKey struct{}
	queryKey  struct{}
)

func (r *recorder) add(text string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.seen = append(r.seen, text)
}

func (r *recorder) TraceConnectStart(ctx context.Context, _ pgx.TraceConnectStartData) context.Context {
	return ctx
}

func (r *recorder) TraceConnectEnd(context.Context, pgx.TraceConnectEndData) { r.add("login") }

func (r *recorder) TraceQueryStart(ctx context.Context, _ *pgx.Conn, data pgx.TraceQueryStartData) context.Context {
	return context.WithValue(ctx, queryKey{}, data)
}

func (r *recorder) TraceQueryEnd(ctx context.Context, _ *pgx.Conn, data pgx.TraceQueryEndData) {
	r.add(fmt.Sprint(ctx.Value(queryKey{}), " for ", ctx.Value(callerKey{}), ": ", data.Err))
}

func TestLikeTellsTheTracer(t *testing.T) {
	config, tracer := poolConfig(t, schema(t)), new(recorder)
	config.ConnConfig.Tracer = tracer
	e, _ := openLikeConfig(t, config)
	for _, caller := range []string{"ann", "bob"} { // the second one fails
		_, _ = e.Exec(context.WithValue(t.Context(), callerKey{}, caller), []engine.Statement{put("payload", 1)})
	}
	must(t, e.Close())
	seen := strings.Join(tracer.seen, "\n")
	wantText(t, seen, "login", "INSERT INTO t(k,v)", "for ann: <nil>", "for bob", "23505")
	if strings.Contains(seen, "payload") {
		t.Errorf("the tracer has seen an argument: %s", seen)
	}
}

func TestLikeOnAServerOfItsOwn(t *testing.T) {
	server := pgcluster.NewPrimary(t)
	admin := func(t *testing.T, sql string) {
		t.Helper()
		_, err := server.Query(t.Context(), sql)
		must(t, err)
	}
	admin(t, "CREATE ROLE app LOGIN PASSWORD 'first-secret'")
	// named returns a configuration that prefers TLS, whose host has that name but is the test's server.
	named := func(host string) *pgxpool.Config {
		_, port, _ := net.SplitHostPort(server.Addr)
		config := poolConfig(t, "postgres://app:first-secret@"+net.JoinHostPort(host, port)+"/postgres?sslmode=prefer")
		config.ConnConfig.LookupFunc = func(context.Context, string) ([]string, error) { return []string{server.Addr}, nil }
		config.ConnConfig.DialFunc = testkit.DialOnly(t, "http://"+server.Addr)
		return config
	}
	const withTLS = "SELECT count(*) FROM pg_stat_ssl WHERE pid=pg_backend_pid() AND ssl"

	t.Run("only this machine may refuse TLS", func(t *testing.T) {
		e, _ := openLikeConfig(t, named("localhost"))
		number(t, e, "SELECT 1")
		err := refusalOf(t, named("db.invalid"))
		testkit.WantErr(t, err, engine.ErrInsecure)
		wantText(t, err.Error(), "sslmode=disable")
	})
	t.Run("TLS is preferred", func(t *testing.T) {
		_, err := server.Certify(t.Context())
		must(t, err)
		for _, host := range []string{"localhost", "db.invalid"} {
			if e, _ := openLikeConfig(t, named(host)); number(t, e, withTLS) != 1 {
				t.Errorf("no TLS to %s", host)
			}
		}
	})
	t.Run("the password rotates", func(t *testing.T) {
		config := named("localhost")
		password, outages := "first-secret", 0
		config.BeforeConnect = func(_ context.Context, c *pgx.ConnConfig) error {
			c.Password = password
			if outages > 0 {
				outages--
				return errors.New("the vault has lost " + password)
			}
			return nil
		}
		e, log := openLikeConfig(t, config, noReuse)
		admin(t, "ALTER ROLE app PASSWORD 'second-secret'")
		testkit.WantErr(t, e.Ping(t.Context()), engine.ErrUnauthorized)
		password, outages = "second-secret", 1
		number(t, e, "SELECT 1")
		wantText(t, log.String(), "the vault has lost [redacted]")
	})
}
