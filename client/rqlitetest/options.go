package rqlitetest

import (
	"errors"
	"fmt"
	"time"
)

// Option configures a [Cluster]. [New] validates all options together.
type Option func(*options)

type options struct {
	nodes           int
	memory          bool
	user, password  string
	auth            bool
	tls             tlsMode
	seed            uint64
	version         string
	quirks          quirks
	badRelease      error // from Emulate
	electionTimeout time.Duration
	leaderLease     time.Duration
	writeLatency    time.Duration
	readLatency     time.Duration
	foreignKeys     bool
	logLimit        int
}

func defaults() options {
	return options{
		nodes:           3,
		version:         "v10.2.7",
		electionTimeout: time.Second,
		leaderLease:     500 * time.Millisecond,
		logLimit:        10000,
		seed:            1,
	}
}

func (o *options) validate() error {
	errs := []error{o.badRelease}
	check := func(ok bool, format string, args ...any) {
		if !ok {
			errs = append(errs, fmt.Errorf("rqlitetest: "+format, args...))
		}
	}
	check(o.nodes >= 1, "Nodes(%d): a cluster has at least one node", o.nodes)
	check(o.electionTimeout > 0, "ElectionTimeout(%v) must be positive", o.electionTimeout)
	check(o.leaderLease > 0, "LeaderLease(%v) must be positive", o.leaderLease)
	check(o.writeLatency >= 0 && o.readLatency >= 0, "Latency(%v, %v) must not be negative", o.writeLatency, o.readLatency)
	check(o.logLimit >= 0, "LogLimit(%d) must not be negative", o.logLimit)
	return errors.Join(errs...)
}

// Nodes sets the number of nodes, all of them voters. The default is 3.
func Nodes(n int) Option { return func(o *options) { o.nodes = n } }

// InMemoryNetwork makes the nodes listen on an in-process network instead of on loopback sockets. Their addresses are
// node1.rqlite.test:4001 and so on. They can be reached only through [Cluster.DialContext], which [Cluster.Transport]
// and [Cluster.Client] use. Use this option in a testing/synctest bubble, where nothing may wait for real I/O.
func InMemoryNetwork() Option { return func(o *options) { o.memory = true } }

// BasicAuth makes the nodes require this user name and password, which grant all permissions. [Cluster.SetAuth] and
// [Node.SetAuth] change the credentials later.
func BasicAuth(user, password string) Option {
	return func(o *options) { o.user, o.password, o.auth = user, password, true }
}

// TLS makes the nodes serve HTTPS, with HTTP/1.1 and HTTP/2. Their certificates come from a certificate authority that
// is created for this cluster: see [Cluster.TLSConfig].
func TLS() Option { return func(o *options) { o.tls = serverTLS } }

// MutualTLS is like [TLS], but the nodes also require a client certificate from the same authority.
func MutualTLS() Option { return func(o *options) { o.tls = mutualTLS } }

// Seed sets the seed that decides which requests a fault with a [Match.Probability] affects. The default is 1, so runs
// are repeatable.
func Seed(seed uint64) Option { return func(o *options) { o.seed = seed } }

// Version sets the version that the nodes report. The default is "v10.2.7". Unlike [Emulate], it does not change their
// behaviour.
func Version(v string) Option { return func(o *options) { o.version = v } }

// Emulate makes the nodes report an older release of rqlite, such as "v8.43.4", and
// treat RETURNING as that release does:
//   - Before v9.4.2, a transaction continues and commits after a statement with RETURNING has failed.
//   - Before v9.2.0, /db/execute ignores the parameter blob_array.
//   - Before v9.0.0, the rows are lost if the statement has MATERIALIZED, backticks, or an unquoted key in ON CONFLICT.
//   - Before v8.34.2, they are also lost if the statement selects from json_each(…) or json_tree(…).
//   - Before v8.23.0, the rows are always lost.
func Emulate(release string) Option {
	return func(o *options) {
		o.version = release
		o.quirks, o.badRelease = quirksOf(release)
	}
}

// ElectionTimeout sets how long the cluster has no leader after the leader fails. For the first nine tenths of that
// time, the followers still report the failed node as the leader. For the last tenth, they report no leader. The
// default is 1 s.
func ElectionTimeout(d time.Duration) Option { return func(o *options) { o.electionTimeout = d } }

// LeaderLease sets how long a leader that has lost its quorum still considers itself the leader. The default is 500 ms.
func LeaderLease(d time.Duration) Option { return func(o *options) { o.leaderLease = d } }

// Latency sets the minimum duration of requests. write applies to each request that goes through the replicated log,
// and read applies to all other reads. Requests wait concurrently, as in a real cluster that batches its log entries.
// The default is no latency.
func Latency(write, read time.Duration) Option {
	return func(o *options) { o.writeLatency, o.readLatency = write, read }
}

// ForeignKeys turns foreign key enforcement on, as rqlited -fk does. It is off by default.
func ForeignKeys() Option { return func(o *options) { o.foreignKeys = true } }

// LogLimit limits the request log to the last n requests. A limit of 0 turns the log off, and the default is 10,000.
// Use a low limit in long benchmarks, because the log keeps each request's body.
func LogLimit(n int) Option { return func(o *options) { o.logLimit = n } }
