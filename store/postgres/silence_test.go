package postgres

import (
	"context"
	"log/slog"
	"net"
	"net/url"
	"os"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/sql/appsql"
	"github.com/quorate/quorate/internal/testing/pgcluster"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

// quickProbing lets a test wait two seconds for what takes ten by default.
const quickProbing = "&keepalives_idle=1&keepalives_interval=1&keepalives_count=1"

// relayed returns a proxy in front of a URL's server, and the URL with the proxy's address.
func relayed(t *testing.T, target string) (*pgcluster.Proxy, string) {
	t.Helper()
	u, err := url.Parse(target)
	must(t, err)
	if !pgcluster.CanSilence || u.Port() == "" {
		t.Skip("it needs Linux, and a server at a port")
	}
	proxy, err := pgcluster.StartProxy(u.Host)
	must(t, err)
	t.Cleanup(func() { must(t, proxy.Close()) })
	u.Host = proxy.Addr
	return proxy, u.String()
}

func TestATornRequestDoesNotKeepItsLocks(t *testing.T) {
	ways := map[string]func(t *testing.T, direct string) (*pgcluster.Proxy, engine.Engine){
		"direct": func(t *testing.T, direct string) (*pgcluster.Proxy, engine.Engine) {
			link, target := relayed(t, direct)
			return link, open(t, target+quickProbing)
		},
		"like a pool": func(t *testing.T, direct string) (*pgcluster.Proxy, engine.Engine) {
			link, target := relayed(t, direct)
			e, _ := openLikeConfig(t, poolConfig(t, target+quickProbing))
			return link, e
		},
		"behind the pooler": func(t *testing.T, direct string) (*pgcluster.Proxy, engine.Engine) {
			link, target := relayed(t, direct)
			return link, open(t, pgcluster.NewBouncer(t, target).URL+quickProbing)
		},
		"before a pooler that probes": func(t *testing.T, direct string) (*pgcluster.Proxy, engine.Engine) {
			link, target := relayed(t, pgcluster.NewBouncer(t, direct).URL)
			return link, open(t, target+quickProbing)
		},
	}
	for name, way := range ways {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			direct := schema(t)
			other := open(t, direct+"&lock_timeout=30s")
			exec(t, other, put("a", 0))
			link, e := way(t, direct)
			// The application's statement comes behind a RESET ALL, which the settings have to outlast.
			document := st("INSERT INTO t(k) VALUES(?)", engine.Untyped("a part, and the rest"))
			document.Name = appsql.Name
			torn := link.Tear("the rest")
			var sender sync.WaitGroup
			ended := make(chan error, 1)
			sender.Go(func() {
				_, err := e.Exec(t.Context(), []engine.Statement{st("UPDATE t SET v=v+1"), document})
				ended <- err
			})
			t.Cleanup(sender.Wait)
			select {
			case err := <-torn:
				must(t, err)
			case err := <-ended:
				t.Fatalf("the request was not torn: %v", err)
			}
			exec(t, other, st("UPDATE t SET v=v+10"))
			if n := number(t, other, "SELECT sum(v)::bigint FROM t"); n != 10 {
				t.Errorf("v is %d, want only the other write", n)
			}
		})
	}
}

// The server reads nothing while it runs a statement. The smaller rest fits into the buffer of the client's kernel.
func TestALargeRequestWaitsBehindASlowStatement(t *testing.T) {
	t.Parallel()
	for name, size := range map[string]int{"1 MB": 1 << 20, "8 MB": 8 << 20} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			e := open(t, schema(t)+quickProbing)
			exec(t, e, st("SELECT pg_sleep(3)::text"), st("INSERT INTO t(k,v) VALUES('a',length(?))", strings.Repeat("x", size)))
			if got := number(t, e, "SELECT v FROM t"); got != int64(size) {
				t.Errorf("%d bytes have arrived, want %d", got, size)
			}
		})
	}
}

func TestTheServerProbesAsTheClientDoes(t *testing.T) {
	_, base := relayed(t, postgrestest.Schema(t))
	// Values that a login has not set are the system's.
	const set = `SELECT COALESCE(string_agg(substr(name,5)||'='||setting,' ' ORDER BY name),'') FROM pg_settings WHERE name LIKE 'tcp\_%' AND source='client'`
	for query, want := range map[string]string{
		"": "keepalives_count=3 keepalives_idle=5 keepalives_interval=2 user_timeout=10000",
		"&keepalives_idle=60&keepalives_interval=0&tcp_user_timeout=0": "keepalives_count=3 keepalives_idle=60",
		"&keepalives=0":                       "",
		"&tcp_keepalives_idle=77":             "keepalives_idle=77",
		"&options=--TCP-user-timeout%3D77000": "user_timeout=77000",
	} {
		if got, _ := exec(t, open(t, base+query), st(set))[0].Row(0)[0].Text(); got != want {
			t.Errorf("%q: the server has %q, want %q", query, got, want)
		}
	}
}

func TestOpenNamesWhatAPoolerNeeds(t *testing.T) {
	bouncer := pgcluster.NewBouncer(t, postgrestest.Schema(t))
	for _, option := range []Option{nil, WithUnpreparedStatements()} {
		var log testkit.Buffer
		open(t, bouncer.URL, option, WithLogger(slog.New(slog.NewTextHandler(&log, nil))))
		if n := strings.Count(log.String(), "tcp_keepidle"); n != 1 {
			t.Errorf("the setting is named %d times in %q", n, log.String())
		}
	}
}

func TestLikeNoticesADeadConnection(t *testing.T) {
	t.Parallel()
	link, target := relayed(t, schema(t))
	e, _ := openLikeConfig(t, poolConfig(t, target+quickProbing))
	must(t, link.Forget())
	ctx, cancel := context.WithTimeout(t.Context(), 30*time.Second)
	defer cancel()
	_, err := e.Query(ctx, engine.Linearizable, []engine.Statement{st("SELECT 1")})
	must(t, err)
}

func TestADeadConnectionEndsItsSilentSiblings(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		s := newServer(t)
		e, err := s.open(WithMaxConns(5))
		must(t, err)
		defer e.Close()
		var conns []*conn
		for range 5 {
			c, f := e.pool.get(t.Context())
			if f != nil {
				t.Fatal(f)
			}
			conns = append(conns, c)
		}
		dead, slow, waiting, lively, idle := conns[0], conns[1], conns[2], conns[3], conns[4]
		ask := func(c *conn) *failure {
			_, f := e.runAfter(c, nil, []engine.Statement{put("a", 1)}, engine.Unknown)
			return f
		}
		e.pool.put(idle)
		time.Sleep(9 * time.Second)
		waiting.begin()
		lively.begin()
		if f := ask(lively); f != nil {
			t.Fatal(f)
		}
		time.Sleep(time.Second)

		dead.in.Conn = timedOut{dead.in.Conn}
		if f := ask(dead); f == nil {
			t.Fatal("the dead connection has answered")
		}
		time.Sleep(time.Millisecond)
		if f := ask(waiting); f == nil || !strings.Contains(f.Error(), errSiblingDead.Error()) {
			t.Errorf("the silent sibling: %v", f)
		}
		if n := e.pool.connCount(); n != 4 {
			t.Errorf("%d connections are left, want all but the idle one", n)
		}
		for _, c := range []*conn{slow, lively} {
			if f := ask(c); f != nil {
				t.Errorf("a sibling that should be spared: %v", f)
			}
		}
		for _, c := range conns[:4] {
			e.pool.put(c)
		}
	})
}

// timedOut is a connection that the kernel has given up.
type timedOut struct{ net.Conn }

func (timedOut) Write([]byte) (int, error) { return 0, os.NewSyscallError("write", syscall.ETIMEDOUT) }

// A health check has less time than the kernel needs.
func TestPingBlamesASilentServer(t *testing.T) {
	link, target := relayed(t, schema(t))
	e := open(t, target)
	must(t, e.Ping(t.Context()))
	must(t, link.Forget())
	ctx, cancel := context.WithTimeout(t.Context(), 200*time.Millisecond)
	defer cancel()
	testkit.WantErr(t, e.Ping(ctx), engine.ErrUnavailable, context.DeadlineExceeded)
}
