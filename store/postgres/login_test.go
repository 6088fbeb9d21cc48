package postgres

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgproto3"

	"github.com/quorate/quorate/internal/testing/pgcluster"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// tempFile returns a new path for use in a connection string, where a backslash would be an escape.
func tempFile(t *testing.T, name string) string {
	return filepath.ToSlash(filepath.Join(t.TempDir(), name))
}

// noReuse gives each call a new connection.
var noReuse = WithMaxLifetime(time.Nanosecond)

func TestAPasswordInTheUsersNameIsNotQuoted(t *testing.T) {
	u, err := url.Parse(postgrestest.Schema(t))
	must(t, err)
	for _, name := range []string{"app:Zq7hunter", "app:Zq7hunter" + strings.Repeat("long", 20)} {
		for _, u.User = range []*url.Userinfo{url.User(name), url.UserPassword(name, "other")} {
			if _, err := Open(t.Context(), u.String(), WithRetryTimeout(time.Millisecond)); err == nil || strings.Contains(err.Error(), "hunter") {
				t.Errorf("got %v", err)
			}
		}
	}
}

// A server as hosting services run it: TLS, SCRAM, and credentials that are renewed.
func TestHostedServer(t *testing.T) {
	server := pgcluster.NewPrimary(t)
	_, port, _ := net.SplitHostPort(server.Addr)
	admin := func(t *testing.T, sql string) {
		t.Helper()
		_, err := server.Query(t.Context(), sql)
		must(t, err)
	}
	admin(t, "CREATE ROLE app LOGIN PASSWORD 'first-secret'")
	base := "postgres://app:first-secret@" + server.Addr + "/postgres?"

	t.Run("demands that cannot be met are no outage", func(t *testing.T) {
		for query, want := range map[string]error{
			"sslmode=disable&channel_binding=require": engine.ErrInsecure,
			"sslmode=disable&sslcertmode=require":     engine.ErrInsecure,
			"channel_binding=require":                 engine.ErrInsecure,
			"require_auth=md5":                        engine.ErrUnauthorized,
		} {
			if _, err := Open(t.Context(), base+query, WithRetryTimeout(time.Millisecond)); !errors.Is(err, want) {
				t.Errorf("%s: got %v, want %v", query, err, want)
			}
		}
	})

	root := tempFile(t, "root.crt")
	certify := func(t *testing.T) {
		cert, err := server.Certify(t.Context())
		must(t, err)
		must(t, os.WriteFile(root, cert, 0o600))
	}
	certify(t)
	const tlsVersion = "SELECT count(*) FROM pg_stat_ssl WHERE pid=pg_backend_pid() AND version=?"

	for name, target := range map[string]string{
		"binding":           base + "sslmode=require&channel_binding=require",
		"binding alone":     base + "channel_binding=require",
		"requiressl":        base + "requiressl=1&ssl_min_protocol_version=TLSv1.3",
		"a name to certify": "host=" + pgcluster.CertifiedName + " hostaddr=127.0.0.1 port=" + port + " user=app password=first-secret dbname=postgres sslrootcert=" + root,
	} {
		t.Run(name, func(t *testing.T) {
			var opts []Option
			if name == "a name to certify" {
				opts = append(opts, WithDialContext(testkit.DialOnly(t, "http://"+server.Addr)))
			}
			if number(t, open(t, target, opts...), tlsVersion, "TLSv1.3") != 1 {
				t.Error("no TLS 1.3")
			}
		})
	}
	t.Run("highest version", func(t *testing.T) {
		if number(t, open(t, base+"sslmode=require&ssl_max_protocol_version=TLSv1.2"), tlsVersion, "TLSv1.2") != 1 {
			t.Error("no TLS 1.2")
		}
	})
	t.Run("answers are bounded", func(t *testing.T) {
		e := open(t, base+"sslmode=require", WithMaxResponse(100<<10))
		_, err := e.Query(t.Context(), engine.Linearizable, []engine.Statement{st("SELECT repeat('x',1000) FROM generate_series(1,1000)")})
		testkit.WantErr(t, err, engine.ErrTooLarge)
		number(t, e, "SELECT 1")
	})
	t.Run("renewed root certificate", func(t *testing.T) {
		full, ca := open(t, base+"sslmode=verify-full&sslrootcert="+root, noReuse), open(t, base+"sslmode=verify-ca&sslrootcert="+root, noReuse)
		certify(t)
		number(t, full, "SELECT 1")
		number(t, ca, "SELECT 1")
		_, err := server.Certify(t.Context())
		must(t, err)
		testkit.WantErr(t, full.Ping(t.Context()), engine.ErrInsecure)
		testkit.WantErr(t, ca.Ping(t.Context()), engine.ErrInsecure)
	})
	t.Run("renewed client certificate", func(t *testing.T) {
		certFile, keyFile := tempFile(t, "client.crt"), tempFile(t, "client.key")
		renew := func(name string) {
			cert, key, err := server.CertifyClient(t.Context(), name)
			must(t, err)
			must(t, os.WriteFile(certFile, cert, 0o600))
			must(t, os.WriteFile(keyFile, key, 0o600))
		}
		const isShown = "SELECT count(*) FROM pg_stat_ssl WHERE pid=pg_backend_pid() AND client_dn=?"
		renew("first")
		e := open(t, base+"sslmode=require&sslcert="+certFile+"&sslkey="+keyFile, noReuse)
		if number(t, e, isShown, "/CN=first") != 1 {
			t.Error("the server has not seen the first certificate")
		}
		renew("second")
		if number(t, e, isShown, "/CN=second") != 1 {
			t.Error("the server has not seen the renewed certificate")
		}
	})
	t.Run("tokens", func(t *testing.T) {
		var asked int
		e := open(t, base+"sslmode=require", noReuse, WithPassword(func(_ context.Context, addr, user string) (string, error) {
			if addr != server.Addr || user != "app" {
				t.Errorf("asked for %s at %s", user, addr)
			}
			if asked++; asked == 2 {
				return "", errors.New("authentication service is down")
			}
			token := fmt.Sprint("token-", asked)
			admin(t, "ALTER ROLE app PASSWORD '"+token+"'")
			return token, nil
		}))
		number(t, e, "SELECT 1")
		_, err := e.Query(t.Context(), engine.Linearizable, []engine.Statement{st("SELECT 'token-4'::int")})
		if err == nil || !strings.Contains(err.Error(), "[redacted]") {
			t.Errorf("got %v, want the token hidden", err)
		}
	})
	t.Run("renewed password file", func(t *testing.T) {
		file := tempFile(t, "pgpass")
		_, deadPort, _ := net.SplitHostPort(testkit.DeadAddr(t))
		renew := func(password string) {
			admin(t, "ALTER ROLE app PASSWORD '"+password+"'")
			must(t, os.WriteFile(file, []byte("*:"+deadPort+":*:*:another\n127.0.0.1:"+port+":postgres:app:"+password+"\n"), 0o600))
		}
		renew("second-secret")
		var engines []*Engine
		for _, target := range []string{
			"postgres://app@" + server.Addr + "/postgres?passfile=" + file,
			"postgres://app@127.0.0.1:" + deadPort + "," + server.Addr + "/postgres?passfile=" + file,
			"host=127.0.0.1 port=" + port + " user=app dbname=postgres passfile=" + file + " password=",
		} {
			engines = append(engines, open(t, target, noReuse))
		}
		given := open(t, "postgres://app:second-secret@"+server.Addr+"/postgres?passfile="+file, noReuse)
		renew("third-secret")
		t.Setenv("PGPASSWORD", "for another engine")
		for _, e := range engines {
			number(t, e, "SELECT 1")
		}
		testkit.WantErr(t, given.Ping(t.Context()), engine.ErrUnauthorized)
	})
}

func TestAProxyThatRefusesOptions(t *testing.T) {
	s := newServer(t)
	s.start = func(params map[string]string) []pgproto3.BackendMessage {
		if params["options"] != "" {
			return []pgproto3.BackendMessage{says("FATAL", "0A000")}
		}
		return nil
	}
	e, err := s.openURL("postgres://user:secret@localhost/db?options=-csearch_path%3Dq")
	must(t, err)
	defer e.Close()
	testkit.WantErr(t, e.Listen(t.Context(), "quorate_test", func() {}), errors.ErrUnsupported)

	_, err = s.openURL("postgres://user:secret@localhost/db?options=-cgeqo%3Doff")
	if err == nil || errors.Is(err, engine.ErrUnavailable) || !strings.Contains(err.Error(), "0A000") {
		t.Errorf("got %v, want the proxy's refusal", err)
	}
}

// A login that fails with and without settings shows no pooler.
func TestARefusedLoginLeavesStatementsPrepared(t *testing.T) {
	s := newServer(t)
	s.start = func(map[string]string) []pgproto3.BackendMessage {
		s.mu.Lock()
		defer s.mu.Unlock()
		if s.sessions <= 2 {
			return []pgproto3.BackendMessage{says("FATAL", "08P01")}
		}
		return nil
	}
	e, err := s.open()
	must(t, err)
	defer e.Close()
	if e.unprepared.Load() {
		t.Error("taken for a pooler")
	}
}

func TestFailuresOfTokens(t *testing.T) {
	s := newServer(t)
	s.start = func(map[string]string) []pgproto3.BackendMessage {
		return []pgproto3.BackendMessage{&pgproto3.ErrorResponse{Severity: "FATAL", Code: "28P01", Message: "not the-token"}}
	}
	_, err := s.open(WithPassword(func(context.Context, string, string) (string, error) { return "the-token", nil }))
	if !errors.Is(err, engine.ErrUnauthorized) || strings.Contains(err.Error(), "the-token") {
		t.Errorf("a refused token: %v", err)
	}
	down := errors.New("down")
	_, err = s.open(WithRetryTimeout(time.Millisecond), WithPassword(func(context.Context, string, string) (string, error) { return "", down }))
	testkit.WantErr(t, err, down, engine.ErrUnavailable, engine.ErrNotApplied)
}
