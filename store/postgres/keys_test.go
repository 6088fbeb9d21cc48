package postgres

import (
	"errors"
	"net"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

func TestKeysOfClientsDoNotReachTheServer(t *testing.T) {
	base := postgrestest.Schema(t) + "&"
	for _, query := range []string{
		"keepalives=1&keepalives_idle=30&keepalives_interval=10&keepalives_count=5&tcp_user_timeout=60000", "keepalives=0", "keepalives_idle=0",
		"gssencmode=disable", "gssencmode=prefer&gsslib=gssapi&gssdelegation=0&krbsrvname=postgres",
		"sslcompression=0&requiressl=0&sslcrl=&ssl_min_protocol_version=TLSv1.2", "replication=false", "load_balance_hosts=random",
		"pool_max_conns=10&pool_min_conns=1&pool_max_conn_lifetime=1h&default_query_exec_mode=simple_protocol&statement_cache_capacity=0&description_cache_capacity=0",
	} {
		t.Run(query, func(t *testing.T) { open(t, base+query) })
	}
	for query, want := range map[string]string{"fallback_application_name=a": "a", "fallback_application_name=a&application_name=b": "b"} {
		if number(t, open(t, base+query), "SELECT count(*) WHERE current_setting('application_name')=?", want) != 1 {
			t.Errorf("%s: the application is not %s", query, want)
		}
	}
}

func TestHostaddr(t *testing.T) {
	u, err := url.Parse(postgrestest.Require(t))
	must(t, err)
	if u.Hostname() != "127.0.0.1" || u.Port() == "" {
		t.Skip("the server is not at 127.0.0.1 and a port")
	}
	_, dead, _ := net.SplitHostPort(testkit.DeadAddr(t))
	port := u.Port()
	u.Host = ""
	for _, query := range []string{
		"hostaddr=127.0.0.1&port=" + port,
		"hostaddr=127.0.0.1,127.0.0.1&port=" + dead + "," + port,
		"host=localhost,127.0.0.1&hostaddr=127.0.0.1,&port=" + dead + "," + port,
	} {
		u.RawQuery = query
		open(t, u.String(), WithDialContext(testkit.DialOnly(t, "http://127.0.0.1:"+port, "http://127.0.0.1:"+dead)))
	}
}

func TestKeysThatCannotBeHonouredAreNamed(t *testing.T) {
	missing := tempFile(t, "root.crt")
	for setting, want := range map[string]string{
		"gssencmode=require": "", "gssencmode=secret": "", "gssdelegation=1": "", "sslcrl=x": "", "sslcrldir=x": "", "requirepeer=x": "", "replication=database": "",
		"sslkeylogfile=x": "", "scram_client_key=secret": "", "scram_server_key=secret": "", "oauth_issuer=x": "", "oauth_client_secret=secret": "",
		"keepalives_idle=secret": "", "tcp_user_timeout=9999999999999": "", "ssl_min_protocol_version=secret": "", "load_balance_hosts=x": "", "requiressl=x": "",
		"hostaddr=secret": "", "hostaddr=127.0.0.1,127.0.0.2": "",
		"sslmode=verify-full sslrootcert=" + missing: missing,
	} {
		if want == "" {
			want, _, _ = strings.Cut(setting, "=")
		}
		_, err := Open(t.Context(), "host=localhost password=secret "+setting, WithDialContext(testkit.DialOnly(t)), WithRetryTimeout(1))
		if !errors.Is(err, engine.ErrInvalid) || !strings.Contains(err.Error(), want) || strings.Contains(strings.ReplaceAll(err.Error(), want, ""), "secret") {
			t.Errorf("%s: %v", setting, err)
		}
	}
}

func TestKeepalives(t *testing.T) {
	for want, keys := range map[net.KeepAliveConfig]clientKeys{
		{Enable: true, Idle: 5 * time.Second, Interval: 2 * time.Second, Count: 3}: nil,
		{Enable: true, Idle: time.Minute, Interval: -time.Second, Count: 7}:        {"keepalives_idle": "60", "keepalives_interval": "0", "keepalives_count": "7"},
		{}: {"keepalives": "0", "keepalives_idle": "60"},
	} {
		if d := keys.dialer(); d.KeepAliveConfig != want || d.KeepAlive >= 0 {
			t.Errorf("%v: got %+v", keys, d)
		}
	}
}

// What is appended arrives as it is, and changes nothing else.
func FuzzOverride(f *testing.F) {
	for _, target := range []string{"", "user=a password=", "password='a b=' dbname=c", "password=a=", "postgres://u:p?w@h/d", "postgres://h?user=u&", "postgres://"} {
		f.Add(target, `a b+'\&=?@/%`)
	}
	f.Fuzz(func(t *testing.T, target, value string) {
		// Other keys make the driver read files.
		options := pgconn.ParseConfigOptions{ConnStringAllowedKeys: []string{"host", "port", "user", "password", "dbname", "application_name"}}
		before, err := pgconn.ParseConfigWithOptions(target, options)
		if err != nil || strings.Contains(value, "\x00") {
			return
		}
		after, err := pgconn.ParseConfigWithOptions(override(target, "application_name", value), options)
		if err != nil || after.RuntimeParams["application_name"] != value || after.Password != before.Password || after.User != before.User || after.Host != before.Host || after.Database != before.Database {
			t.Errorf("%q: %v", override(target, "application_name", value), err)
		}
	})
}
