package client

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
	username, password string
	hasAuth            bool
	configuredOnly     bool
	tuneNodes          bool

	tls    *tls.Config
	dial   dialFunc
	logger *slog.Logger

	maxConns        int
	attemptTimeout  time.Duration
	maxResponse     int64
	connectAttempts int
	connectInterval time.Duration

	perSecond float64
	burst     int
}

func newOptions(opts []Option) (*options, error) {
	o := new(options)
	option.Apply(o, opts)
	o.logger = cmp.Or(o.logger, slog.Default())
	switch {
	case strings.ContainsFunc(o.username+o.password, isControl):
		return nil, &engine.InvalidError{Field: "WithBasicAuth", Reason: "holds a control character"}
	case !(o.perSecond >= 0 && o.perSecond <= 1e6) || o.burst < 0:
		return nil, &engine.InvalidError{Field: "WithRateLimit", Reason: "is out of range"}
	}
	o.burst = cmp.Or(o.burst, 1)
	return o, cmp.Or(
		option.Default("WithMaxConns", &o.maxConns, 32),
		option.Default("WithAttemptTimeout", &o.attemptTimeout, 10*time.Second),
		option.Default("WithMaxResponse", &o.maxResponse, 256<<20),
		option.Default("WithConnectAttempts", &o.connectAttempts, 30),
		option.Default("WithConnectInterval", &o.connectInterval, time.Second),
	)
}

func isControl(r rune) bool { return r < 0x20 || r == 0x7f }

// WithBasicAuth sets the credentials. It overrides those in URLs. Unlike there,
// nothing is percent-encoded here. See the package's documentation for who gets them.
func WithBasicAuth(username, password string) Option {
	return func(o *options) { o.username, o.password, o.hasAuth = username, password, true }
}

// WithConfiguredNodesOnly sends requests, and with them the credentials, to no node
// but those whose URLs were given to [Open]. Give all nodes that may lead then: a
// leader that is not among them is not followed. A single URL may be a load balancer: the
// nodes behind it forward requests to their leader. By default the nodes that a known node
// lists belong to the cluster as well.
func WithConfiguredNodesOnly() Option {
	return func(o *options) { o.configuredOnly = true }
}

// WithNodeTuning lets each node write with a page cache of 64 MiB instead of 2, and keep temporary
// data in memory instead of files. That saves the nodes CPU time, and changes no guarantee.
//
// It costs memory on every node, and concerns all users of the cluster: the cache, a copy of each page
// that a statement changes, the sorting for CREATE INDEX, and for VACUUM a copy of the whole database.
// So do not use it with rqlite's -auto-vacuum-int on a large database. SQLite drops TEMP tables when
// the setting changes.
//
// A node keeps the settings until it restarts or gets a snapshot. So [Open] sends them, and the engine repeats
// that write each minute. Open fails if the cluster refuses it. To undo the tuning, remove the option
// from all clients and restart the nodes. By default the nodes are left as they are.
func WithNodeTuning() Option {
	return func(o *options) { o.tuneNodes = true }
}

// WithTLS sets the TLS configuration: the authorities to trust and, for mutual TLS,
// the client's certificate. All URLs must begin with https then. The configuration is
// copied; connections speak HTTP/1.1 whatever NextProtos says. By default the system's
// authorities are trusted and TLS 1.2 is the least version.
func WithTLS(cfg *tls.Config) Option {
	return func(o *options) { o.tls = cfg.Clone() }
}

// WithDialContext sets the function that opens network connections, by default that of
// a [net.Dialer]. It must be safe for concurrent use. TLS is spoken over the connection
// that it returns. Proxies named by the environment are never used.
func WithDialContext(dial func(ctx context.Context, network, addr string) (net.Conn, error)) Option {
	return func(o *options) { o.dial = dial }
}

// WithLogger sets the logger, by default [slog.Default]. The engine logs changes of
// leader and the first failure to find one, never single requests, never credentials.
func WithLogger(l *slog.Logger) Option {
	return func(o *options) { o.logger = l }
}

// WithMaxConns sets how many connections to one node there may be, by default 32. All
// are kept open for reuse. Requests beyond that wait for a connection, as long as their
// context allows. The store needs a handful; more than the default pays only if many
// goroutines send requests of their own.
func WithMaxConns(n int) Option {
	return func(o *options) { o.maxConns = n }
}

// WithAttemptTimeout sets how long one attempt at a request may take, by default 10 s;
// the caller's context bounds the whole call. The outcome of a write that is cut off is
// unknown, while the server may still be busy with it, so a short time adds to the load
// of a slow cluster. A hung leader is noticed sooner: after half a second the other nodes
// are asked whether they have another one.
func WithAttemptTimeout(d time.Duration) Option {
	return func(o *options) { o.attemptTimeout = d }
}

// WithMaxResponse sets how many bytes an answer may have, by default 256 MiB. Its rows
// may take as many again in memory. A larger answer fails with [engine.ErrTooLarge].
//
// The store reads large states, events, spawns and trace steps in requests of about 16 MiB, which costs round trips within
// its time limit. If the server's SQLite is older than 3.43, it logs a warning and does not split its reads. A page over
// 256 MiB fails with store.ErrTooLarge: lower its Limit. Reads of workspaces and of the cache are bounded only by this
// option.
func WithMaxResponse(bytes int64) Option {
	return func(o *options) { o.maxResponse = bytes }
}

// WithConnectAttempts sets how often [Open] tries to find a cluster that answers and has
// a leader, by default 30 times.
func WithConnectAttempts(n int) Option {
	return func(o *options) { o.connectAttempts = n }
}

// WithConnectInterval sets the time from the start of one attempt to connect to the start
// of the next, by default 1 s.
func WithConnectInterval(d time.Duration) Option {
	return func(o *options) { o.connectInterval = d }
}

// WithRateLimit bounds the calls that are sent to the cluster: in any period of t seconds
// at most burst + t*perSecond, so after a quiet spell burst calls go at once. A call waits
// for its turn as long as its context allows, and one that gives up leaves its turn to the
// next. Retries of a call and the search for a leader are not counted; they have limits of
// their own. By default there is no limit.
//
// It counts the requests of one engine, each of which may hold many commits. [Engine.Ping] is not counted. A fleet's polls
// and lease renewals are, so leave room for them. Under a limit a worker asks for new events less often: it finds those of
// other processes within 0.5 s, where it otherwise takes 0.15 s.
func WithRateLimit(perSecond float64, burst int) Option {
	return func(o *options) { o.perSecond, o.burst = perSecond, burst }
}
