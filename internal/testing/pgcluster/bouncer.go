package pgcluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/url"
	"strings"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/retry"
)

// Bouncer is a PgBouncer in transaction mode. It is started again when it exits, as a service
// manager would: version 1.18 exits with "bad server state" if it loses the server while it
// passes on a request to cancel.
type Bouncer struct {
	// URL is the server's URL with PgBouncer's address in it.
	URL string
	// Link is PgBouncer's link to the server.
	Link *Proxy

	program    string
	dir        folder
	stop       context.CancelFunc // ends the supervisor and its process; nil before they have started
	supervisor sync.WaitGroup
}

// advisedSettings are those that docs/postgres.md tells users to set. All other tuning stays at PgBouncer's defaults, so
// that tests meet the pooler that users have.
const advisedSettings = `server_login_retry = 1
tcp_keepidle = 5
tcp_keepintvl = 2
tcp_keepcnt = 3
tcp_user_timeout = 10000
`

const bouncerConfig = `[databases]
* = host=127.0.0.1 port=%s
[pgbouncer]
listen_addr = 127.0.0.1
listen_port = %s
unix_socket_dir =
auth_type = scram-sha-256
auth_file = users
pool_mode = transaction
` + advisedSettings + "%s\n"

// StartBouncer starts PgBouncer in front of the server at a URL, for the user and password in
// that URL. Settings are further lines for its section [pgbouncer]. Pass only those that are the subject of the test.
func StartBouncer(ctx context.Context, server string, settings ...string) (_ *Bouncer, err error) {
	program, err := find("pgbouncer")
	if err != nil {
		return nil, err
	}
	u, err := url.Parse(server)
	if err != nil || u.Hostname() == "" || u.User == nil {
		return nil, errors.New("start pgbouncer: want a URL such as postgres://user:password@host:port/database")
	}
	b := &Bouncer{program: program}
	if b.Link, err = StartProxy(net.JoinHostPort(u.Hostname(), cmp.Or(u.Port(), "5432"))); err != nil {
		return nil, err
	}
	defer func() {
		if err != nil {
			err = errors.Join(err, b.Close())
		}
	}()
	quote := func(s string) string { return `"` + strings.ReplaceAll(s, `"`, `""`) + `"` }
	password, _ := u.User.Password()
	if b.dir, err = newFolder(map[string]string{"users": quote(u.User.Username()) + " " + quote(password) + "\n"}); err != nil {
		return nil, err
	}
	_, linkPort, _ := strings.Cut(b.Link.Addr, ":")
	var first *process
	u.Host, err = onFreePort(func(port string) (err error) {
		if err := b.dir.write("pgbouncer.ini", fmt.Sprintf(bouncerConfig, linkPort, port, strings.Join(settings, "\n"))); err != nil {
			return err
		}
		first, err = b.serve(ctx)
		return err
	})
	if err != nil {
		return nil, err
	}
	b.URL = u.String()
	lasting, stop := context.WithCancel(context.WithoutCancel(ctx))
	b.stop = stop
	b.supervisor.Go(func() { b.supervise(lasting, first) })
	return b, nil
}

func (b *Bouncer) serve(ctx context.Context) (*process, error) {
	return b.dir.serve(ctx, "process up", b.program, "pgbouncer.ini")
}

// supervise replaces the process whenever it exits, and kills it when ctx ends.
func (b *Bouncer) supervise(ctx context.Context, running *process) {
	for running != nil {
		select {
		case <-ctx.Done():
			running.kill()
			return
		case <-running.done:
			slog.Warn("PgBouncer has exited, and is started again", "log", lastLine(b.dir.log()))
			running = b.restart(ctx)
		}
	}
}

// restart tries until PgBouncer runs, since another connection may hold its port for a while. It
// returns nil if ctx ends first.
func (b *Bouncer) restart(ctx context.Context) *process {
	for {
		started, err := b.serve(ctx)
		if err == nil {
			return started
		}
		if !retry.Sleep(ctx, 200*time.Millisecond) {
			return nil
		}
		slog.Warn("PgBouncer did not start", "error", err)
	}
}

func lastLine(text string) string {
	text = strings.TrimSpace(text)
	return text[strings.LastIndex(text, "\n")+1:]
}

// Logins returns how often clients have logged in since PgBouncer last started.
func (b *Bouncer) Logins() int { return strings.Count(b.dir.log(), "login attempt") }

// Close stops PgBouncer.
func (b *Bouncer) Close() error {
	if b.stop != nil {
		b.stop()
	}
	b.supervisor.Wait()
	return errors.Join(b.Link.Close(), b.dir.remove())
}
