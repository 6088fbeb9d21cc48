package pgcluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/url"
	"strings"
)

// Bouncer is a PgBouncer in transaction mode.
type Bouncer struct {
	// URL is the server's URL with PgBouncer's address in it.
	URL string
	// Link is PgBouncer's link to the server.
	Link *Proxy

	dir     folder
	process *process
}

const bouncerConfig = `[databases]
* = host=127.0.0.1 port=%s
[pgbouncer]
listen_addr = 127.0.0.1
listen_port = %s
unix_socket_dir =
auth_type = scram-sha-256
auth_file = users
pool_mode = transaction
max_client_conn = 500
server_login_retry = 0.2
server_round_robin = 1
%s
`

// StartBouncer starts PgBouncer in front of the server at a URL, for the user and password in
// that URL. Settings are further lines for its section [pgbouncer].
func StartBouncer(ctx context.Context, server string, settings ...string) (_ *Bouncer, err error) {
	program, err := find("pgbouncer")
	if err != nil {
		return nil, err
	}
	u, err := url.Parse(server)
	if err != nil || u.Hostname() == "" || u.User == nil {
		return nil, errors.New("start pgbouncer: want a URL such as postgres://user:password@host:port/database")
	}
	b := new(Bouncer)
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
	u.Host, err = onFreePort(func(port string) (err error) {
		if err := b.dir.write("pgbouncer.ini", fmt.Sprintf(bouncerConfig, linkPort, port, strings.Join(settings, "\n"))); err != nil {
			return err
		}
		b.process, err = b.dir.serve(ctx, "process up", program, "pgbouncer.ini")
		return err
	})
	if err != nil {
		return nil, err
	}
	b.URL = u.String()
	return b, nil
}

// Logins returns how often clients have logged in.
func (b *Bouncer) Logins() int { return strings.Count(b.dir.log(), "login attempt") }

// Close stops PgBouncer.
func (b *Bouncer) Close() error {
	if b.process != nil {
		b.process.kill()
	}
	return errors.Join(b.Link.Close(), b.dir.remove())
}
