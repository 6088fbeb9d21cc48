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

// Option changes how [Open] sets up an engine. Open checks all options together: a
// bad one is an [*engine.InvalidError]. Zero and nil mean the default.
type Option func(*options)

type options struct {
	maxConns      int
	fixedPool     bool // maxConns was given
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
	model         *model // nil unless the engine comes from [Like]

	sessionSettings []string
	namesSettings   bool // sessionSettings was given, if only as an empty list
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

// WithMaxConns sets how many connections there may be. They are opened when first needed,
// and kept. Calls beyond that wait for one, as long as their context allows; an interactive
// transaction holds one to its end, and such transactions leave a quarter to other calls.
//
// By default the pool follows how crowded the server is: it has up to 16 connections, 3 beside
// many other processes, and as few as 1 on a full server. See docs/postgres.md.
//
// Interactive transactions and calls that take more than 0.5 s do not count against such a pool's current size, and
// no call waits longer than that because of it. So slow calls do not starve lease renewals. Its connections other
// than the last close after 20 idle seconds.
//
// If the server refuses a further connection, any pool makes do with those that it has. A process that gets none
// tries until [WithRetryTimeout], and then its call or [Open] fails with [engine.ErrUnavailable].
//
// To size the default pool, a process counts the server's sessions that have its application_name. With fewer than 48 it
// grows on demand, and with more than 64 it shrinks to 3. A server is full at max_connections, or at the CONNECTION LIMIT
// of the role or database. At a pool of 1 the listener closes too, and a fleet polls. The minimum is 1, plus 1 for each
// open interactive transaction. A slow server sees up to 16 from each process, however crowded it is. Event logs with
// notifications have a listener of their own.
func WithMaxConns(n int) Option { return func(o *options) { o.maxConns = n } }

// WithMaxLifetime sets how long a connection is used, by default 30 minutes, so that
// load spreads again after a failover. One in use is replaced when it is free.
// Connections hold no state that matters.
func WithMaxLifetime(d time.Duration) Option { return func(o *options) { o.maxLifetime = d } }

// WithRetryTimeout sets how long a call keeps trying, with growing pauses, while the
// server cannot be reached, is starting, is still a standby, or has no room for another
// connection; by default 30 seconds. The call's context may end it earlier.
func WithRetryTimeout(d time.Duration) Option { return func(o *options) { o.retryTimeout = d } }

// WithMaxResponse sets how many bytes the answer to one call may take, in memory and on
// the wire, by default 256 MiB. A larger answer fails with [engine.ErrTooLarge].
func WithMaxResponse(bytes int64) Option { return func(o *options) { o.maxResponse = bytes } }

// WithUnpreparedStatements keeps no prepared statements, for a pooler in transaction
// mode, which gives each transaction another session. It costs the server a parse of
// each statement. A pooler that refuses the engine's settings or loses a prepared
// statement turns it on by itself.
func WithUnpreparedStatements() Option { return func(o *options) { o.unprepared = true } }

// WithSessionSettings names all custom settings, such as app.region, that a pooler's connect_query, a login trigger
// or AfterConnect makes for a session. Without names it says that they make none.
//
// The server does not list such settings, so the engine cannot otherwise reset a session that others may have prepared.
// By default each commit with the application's statements then takes a transaction of its own. With this option
// they share batches, and a custom setting that is not named is reset: behind a pooler, also for its other clients.
// Settings from the connection string, ALTER ROLE or ALTER DATABASE need not be named.
//
// With this option, a setting that a step's function makes for the session ends with its step. Without it, the setting
// stays on the connection, as it does through pgx. The role is reset either way. Settings and temporary tables of a
// pooler's connect_query stay, and a session on which others have made temporary tables shares no batch even with this
// option. Writes without the application's statements do not wait for those that go one at a time.
func WithSessionSettings(names ...string) Option {
	return func(o *options) {
		o.sessionSettings = append(o.sessionSettings, names...)
		o.namesSettings = true
	}
}

// WithSchema names the schema of Quorate's tables, without quotes. The engine's connections have it in front of their
// search_path, so the application's own need not have it. Behind it comes the path of the connection string or of
// AfterConnect, or else "$user",public: not that of ALTER ROLE or ALTER DATABASE.
//
// Opening fails with [engine.ErrSchema] if the schema does not exist or the role may not use it, and if the path
// leads to Quorate's tables in another schema.
func WithSchema(name string) Option { return func(o *options) { o.schema = name } }

// WithTrustedOwners names roles whose tables and functions may be used, beside those
// that the package's documentation lists: for example the role of another service that
// created the tables.
func WithTrustedOwners(roles ...string) Option {
	return func(o *options) { o.trustedOwners = append(o.trustedOwners, roles...) }
}

// WithPassword sets a function that supplies the password of each new connection, in place of the
// connection string's: for tokens that expire, such as those of a cloud's IAM. addr is host:port, or the
// path of a socket. The function must be safe for concurrent use and return when ctx ends, which it does
// after connect_timeout. If it fails, the server counts as unreachable: see [WithRetryTimeout].
func WithPassword(get func(ctx context.Context, addr, user string) (string, error)) Option {
	return func(o *options) { o.password = get }
}

// WithTLS sets the TLS configuration, in place of what the URL says about it. The
// configuration is copied; its ServerName is the host's where it is empty.
func WithTLS(cfg *tls.Config) Option { return func(o *options) { o.tls = cfg.Clone() } }

// WithDialContext sets the function that opens network connections. By default a
// [net.Dialer] does. It must be safe for concurrent use. TLS, if wanted, is spoken over the
// connection that it returns.
func WithDialContext(dial func(ctx context.Context, network, addr string) (net.Conn, error)) Option {
	return func(o *options) { o.dial = dial }
}

// WithLogger sets where the engine logs, by default [slog.Default]. It logs the
// beginning and the end of an outage and a pooler found, never single requests, never
// credentials.
func WithLogger(l *slog.Logger) Option { return func(o *options) { o.logger = l } }
