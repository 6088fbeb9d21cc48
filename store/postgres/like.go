package postgres

import (
	"cmp"
	"context"
	"fmt"
	"maps"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgconn/ctxwatch"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/quorate/quorate/internal/base/realtime"
	"github.com/quorate/quorate/store/engine"
)

// Like returns a source that connects with the same settings as your pgx pool. Pass the pool or its
// configuration:
//
//	f, err := fleet.Open(ctx, postgres.Like(pool))
//
// The engine copies the configuration and opens its own connections, so an exhausted or closed pool
// cannot delay lease renewals. [WithMaxConns] sets their number, regardless of the pool's size.
// Options override the configuration, and opening can fail like [Open].
//
//   - The engine uses the pool's hosts, credentials, TLS settings, run-time parameters, dialer and
//     resolver. MaxConnLifetime becomes the default for [WithMaxLifetime]. The engine's TCP
//     keepalive settings replace the dialer's settings.
//   - BeforeConnect, AfterConnect and BeforeClose run for each connection. So do the callbacks of
//     pgconn.Config, except OnNotification and BuildContextWatcherHandler. They must return when
//     their context ends, which happens after ConnectTimeout, 10 seconds by default. If
//     BeforeConnect fails, the server counts as unreachable.
//   - The tracer sees each login. It sees each request as one query, with all statements but no
//     arguments.
//   - PrepareConn, BeforeAcquire and AfterRelease do not run, because one request serves many
//     callers. If the pool has one of the first two, the engine refuses your SQL in commits and in
//     the transactions of event logs, with an [*engine.StatementError]. Your direct calls of
//     [Engine.Exec] and [Engine.Query] run without the hooks.
//   - Settings and a role that AfterConnect sets are kept, with the exceptions below. If
//     AfterConnect runs SQL, [WithSharedTransactions] also needs [WithSessionSettings].
//   - Where pgx would try both TLS and plain text, as it does without an sslmode, the engine uses
//     only TLS for remote hosts.
//   - The pool's health checks, query mode and registered types do not apply.
//
// The engine relies on lock_timeout, client_min_messages, client_encoding, extra_float_digits and
// bytea_output. If AfterConnect changes one of them, the engine resets it and logs that. To keep
// your lock_timeout, make it a run-time parameter. Behind a pooler in transaction mode, settings
// from AfterConnect do not reach the engine's transactions, which is also logged.
func Like[P *pgxpool.Pool | *pgxpool.Config](pool P, opts ...Option) engine.Source {
	config := copyConfig(pool)
	return realtime.Source(func(ctx context.Context) (engine.Engine, error) {
		e, err := openLike(ctx, config, opts)
		if err != nil {
			return nil, fmt.Errorf("postgres: %w", err)
		}
		return e, nil
	})
}

// copyConfig returns a copy of the pool's configuration, or nil if it has none.
func copyConfig[P *pgxpool.Pool | *pgxpool.Config](pool P) *pgxpool.Config {
	if pool == nil {
		return nil
	}
	config, isConfig := any(pool).(*pgxpool.Config)
	if !isConfig {
		return any(pool).(*pgxpool.Pool).Config()
	}
	if config.ConnConfig == nil {
		return nil
	}
	return config.Copy()
}

func openLike(ctx context.Context, config *pgxpool.Config, opts []Option) (*Engine, error) {
	if config == nil {
		return nil, &engine.InvalidError{Field: "pool", Reason: "is nil, or does not come from pgxpool.ParseConfig"}
	}
	o, err := newOptions(append([]Option{WithMaxLifetime(max(0, config.MaxConnLifetime))}, opts...))
	if err != nil {
		return nil, err
	}
	o.appPool = &appPool{config: config, log: o.logger}
	return connectEngine(ctx, o, nil)
}

// currentServers returns the hosts for one new connection. With [Like], they are computed anew each time, because
// BeforeConnect may change anything.
func (p *pool) currentServers(ctx context.Context, hasConnected bool) ([]*server, *failure) {
	o := p.e.opts
	if o.appPool == nil {
		return p.servers, nil
	}
	servers, f := o.appPool.servers(ctx, o)
	if f != nil {
		return nil, f
	}
	if !hasConnected { // the engine is still being opened, so no other goroutine reads p.servers
		p.servers = servers
	}
	if !maps.Equal(servers[0].local, p.servers[0].local) {
		return nil, configFailure(&engine.InvalidError{Field: "BeforeConnect", Reason: "must give all connections the same search_path, role, timeouts and synchronous_commit"})
	}
	return servers, nil
}

// servers runs BeforeConnect on a copy of the configuration, and returns the resulting hosts.
func (m *appPool) servers(ctx context.Context, o *options) ([]*server, *failure) {
	login := m.config.ConnConfig.Copy()
	if m.config.BeforeConnect != nil {
		ctx, cancel := context.WithTimeout(ctx, cmp.Or(login.ConnectTimeout, connectTimeout))
		defer cancel()
		if err := m.config.BeforeConnect(ctx, login); err != nil {
			err = secretsOf(&login.Config, &m.config.ConnConfig.Config).Error(err)
			return nil, &failure{outcome: engine.NotApplied, reason: engine.ErrUnavailable, retry: retryWithBackoff, err: fmt.Errorf("BeforeConnect: %w", err)}
		}
	}
	cfg := &login.Config
	if hasStrayPassword(cfg) || hasUnescapedPassword(login.ConnString()) {
		return nil, configFailure(&engine.InvalidError{Field: "connection string", Reason: "has a password inside another value: use percent escapes in a URL, and write an empty value as ''"})
	}
	keys, err := readClientKeys(cfg.RuntimeParams)
	if err != nil {
		return nil, configFailure(err)
	}
	if cfg.RuntimeParams == nil {
		cfg.RuntimeParams = make(map[string]string)
	}
	probing := keys.probing()
	if o.dial != nil {
		cfg.DialFunc = o.dial
		cfg.LookupFunc = unresolved
	} else {
		cfg.DialFunc = probing.around(cfg.DialFunc)
	}
	// The engine sends its own cancel requests. It also lets a context expire to poll an idle connection, which must
	// cancel nothing.
	cfg.BuildContextWatcherHandler = func(pg *pgconn.PgConn) ctxwatch.Handler {
		return &pgconn.DeadlineContextWatcherHandler{Conn: pg.Conn()}
	}
	adjust(cfg, keys)
	o.putSchemaFirst(cfg.RuntimeParams)
	atLogin, local := splitSettings(cfg.RuntimeParams)
	secrets := secretsOf(cfg, &m.config.ConnConfig.Config)
	var servers []*server
	for place, h := range distinctHosts(cfg) {
		one := *cfg
		one.Host, one.Port, one.TLSConfig, one.Fallbacks = h.Host, h.Port, h.TLSConfig, nil
		if o.tls != nil {
			one.TLSConfig = tlsFor(h.Host, o.tls)
			h.isTLSOptional = false
		}
		servers = append(servers, &server{place: place, cfg: &one, scrub: secrets, login: atLogin, local: local, pgx: login, isTLSOptional: h.isTLSOptional,
			probing: probing, serverProbing: probing.onServer(cfg.RuntimeParams)})
	}
	return servers, nil
}

// configFailure returns the failure for an invalid configuration, which a retry cannot fix.
func configFailure(err error) *failure {
	return &failure{outcome: engine.NotApplied, err: err}
}
