package postgres

import (
	"cmp"
	"context"
	"crypto/tls"
	"log/slog"
	"net"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/base/option"
	"github.com/quorate/quorate/store/engine"
)

// Option configures an engine in [Open], [Server] or [Like]. Zero and nil values select the
// default. An invalid value makes opening fail with an [*engine.InvalidError].
type Option func(*options)

type options struct {
	maxConns      int
	fixedPool     bool // WithMaxConns was given
	maxLifetime   time.Duration
	retryTimeout  time.Duration
	maxResponse   int64
	unprepared    bool
	schema        string
	trustedOwners []string
	password      func(ctx context.Context, addr, user string) (string, error)
	tls           *tls.Config
	dial          func(ctx context.Context, network, addr string) (net.Conn, error)
	logger        *slog.Logger
	appPool       *appPool // nil unless the engine comes from [Like]

	sharesTransactions bool
	sessionSettings    []string
	namesSettings      bool // WithSessionSettings was given, even if without names
}

func newOptions(opts []Option) (*options, error) {
	o := new(options)
	option.Apply(o, opts)
	o.logger = cmp.Or(o.logger, slog.Default())
	o.fixedPool = o.maxConns != 0
	if o.maxConns > 10_000 {
		return nil, &engine.InvalidError{Field: "WithMaxConns", Reason: "is above 10,000"}
	}
	if len(o.schema) > maxSchemaName || strings.ContainsRune(o.schema, 0) {
		return nil, &engine.InvalidError{Field: "WithSchema", Reason: "is longer than 63 bytes, or has a NUL"}
	}
	for _, name := range o.sessionSettings {
		isCustom := settingName.MatchString(name) && strings.Contains(name, ".")
		if !isCustom {
			return nil, &engine.InvalidError{Field: "WithSessionSettings", Reason: "takes names of custom settings, such as app.region"}
		}
	}
	return o, cmp.Or(
		option.Default("WithMaxConns", &o.maxConns, 16),
		option.Default("WithMaxLifetime", &o.maxLifetime, 30*time.Minute),
		option.Default("WithRetryTimeout", &o.retryTimeout, 30*time.Second),
		option.Default("WithMaxResponse", &o.maxResponse, 256<<20),
	)
}

// WithMaxConns sets the maximum number of connections. They are opened on demand, and stay open.
// When all are in use, a call waits until one is free or its context ends. An interactive
// transaction holds a connection until it ends, and such transactions may use three quarters of the
// pool. Each call of [Engine.Listen] uses one more connection outside this limit, as does
// workspace.WithNotifications.
//
// If the server refuses another connection, the pool continues with those that it has. If it has
// none, it retries until [WithRetryTimeout] passes, and then the call or [Open] fails with
// [engine.ErrUnavailable].
//
// Without this option, the pool adapts to the server, as docs/postgres.md describes:
//
//   - It grows on demand to 16 connections while the server has fewer than 48 sessions with the
//     engine's application_name. With more than 64 such sessions, it shrinks to 3 connections.
//   - It shrinks to as little as 1 connection, plus 1 per open interactive transaction, when the
//     server reaches max_connections or the CONNECTION LIMIT of the role or database. At size 1,
//     the listener also closes, and a fleet polls instead.
//   - The reduced size is a soft limit: a call that has waited 0.5 s may exceed it. Interactive
//     transactions do not count against it, nor do calls that have run for over 0.5 s. Slow calls
//     therefore cannot starve lease renewals, but a slow server may get 16 connections from each
//     process.
//   - All connections except the last close after 20 idle seconds.
func WithMaxConns(n int) Option { return func(o *options) { o.maxConns = n } }

// WithMaxLifetime sets how long a connection is used before it is replaced, so that load rebalances
// after a failover. The default is 30 minutes. A busy connection is replaced once it is free, and
// no state is lost.
func WithMaxLifetime(d time.Duration) Option { return func(o *options) { o.maxLifetime = d } }

// WithRetryTimeout sets how long a call retries, with backoff, while the server is unavailable.
// That includes a server that is starting, is still a standby, or has no free connection. The
// default is 30 seconds. The call's context may end the retries earlier.
func WithRetryTimeout(d time.Duration) Option { return func(o *options) { o.retryTimeout = d } }

// WithMaxResponse limits the size of the server's response to one call, both in memory and on the
// network. The default is 256 MiB. A larger response fails with [engine.ErrTooLarge].
func WithMaxResponse(bytes int64) Option { return func(o *options) { o.maxResponse = bytes } }

// WithUnpreparedStatements disables the caching of prepared statements, so the server parses each
// statement every time. Use it behind a pooler in transaction mode, which may run each transaction
// in a different session. You do not need it if the engine detects the pooler, and then it forgoes
// the prepared statements that newer poolers support: see "Poolers" in the package comment.
func WithUnpreparedStatements() Option { return func(o *options) { o.unprepared = true } }

// WithSharedTransactions lets commits that contain your own SQL share one transaction, called a
// batch. That is several times faster than the default, which gives each such commit its own
// transaction. But the commits of a batch have one transaction id and one value of now(), so a
// trigger that records one change per transaction misses changes. The documentation of
// store.Commit.Exec lists what they share.
//
// A definition with fleet.WithOwnTransaction keeps its separate transactions.
func WithSharedTransactions() Option { return func(o *options) { o.sharesTransactions = true } }

// WithSessionSettings lets the engine reset a session after your SQL, even if connections are set
// up by a pooler's connect_query, a login trigger or an AfterConnect hook. On such connections,
// [WithSharedTransactions] has no effect without it. names lists the custom settings that this
// setup makes, such as app.region. Pass no names if there are none. You need not list settings
// from the connection string, ALTER ROLE or ALTER DATABASE.
//
// The engine needs the names because it resets the session after each commit, and PostgreSQL
// cannot list the custom settings to restore afterwards.
//
// Without this option, if a SQL function that a commit calls changes a session-level setting on
// such a connection, the change stays there, as with pgx.
//
// With this option, that change ends with the commit, and any custom setting that you do not list
// is reset. Behind a pooler, the reset affects the pooler's other clients too.
//
// The role is reset with or without this option. Built-in settings, listed custom settings and
// temporary tables from a pooler's connect_query are kept. If a session has temporary tables that
// were created outside Quorate's commits, commits with your SQL are not batched on it even with
// this option.
func WithSessionSettings(names ...string) Option {
	return func(o *options) {
		o.sessionSettings = append(o.sessionSettings, names...)
		o.namesSettings = true
	}
}

// WithSchema sets the schema for Quorate's tables. Pass the name without quotes. The engine puts it
// first on the search_path of its own connections, so your application's path need not include it.
// The rest of the path comes from the connection string or AfterConnect, and defaults to
// "$user",public. A path from ALTER ROLE or ALTER DATABASE is ignored.
//
// Opening fails with [engine.ErrSchema] if the schema does not exist, if the role may not use it,
// or if the path leads to Quorate's tables in another schema.
func WithSchema(name string) Option { return func(o *options) { o.schema = name } }

// WithTrustedOwners allows the engine to use tables and functions that belong to these roles, such
// as the role of another service that created the tables. See "Trusted owners" in the package
// comment.
func WithTrustedOwners(roles ...string) Option {
	return func(o *options) { o.trustedOwners = append(o.trustedOwners, roles...) }
}

// WithPassword sets a function that supplies the password for each new connection, overriding the
// connection string. Use it for expiring tokens, such as a cloud's IAM tokens. addr is host:port,
// or a socket path.
//
// The function must be safe for concurrent use, and return when ctx ends, which happens after
// connect_timeout. If it fails, the server counts as unreachable: see [WithRetryTimeout].
func WithPassword(get func(ctx context.Context, addr, user string) (string, error)) Option {
	return func(o *options) { o.password = get }
}

// WithTLS sets the TLS configuration, overriding the connection string. The configuration is
// copied. An empty ServerName defaults to the host's name.
func WithTLS(cfg *tls.Config) Option { return func(o *options) { o.tls = cfg.Clone() } }

// WithDialContext sets the function that opens network connections. The default is a [net.Dialer].
// The function must be safe for concurrent use. If TLS is enabled, the engine adds it to the
// returned connection.
func WithDialContext(dial func(ctx context.Context, network, addr string) (net.Conn, error)) Option {
	return func(o *options) { o.dial = dial }
}

// WithLogger sets the logger for events such as the start and end of an outage, or the detection of
// a pooler. Individual requests and credentials are never logged. The default is [slog.Default].
func WithLogger(l *slog.Logger) Option { return func(o *options) { o.logger = l } }
