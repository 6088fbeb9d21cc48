package postgres

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"io/fs"
	"maps"
	"math/rand/v2"
	"net"
	"os"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"github.com/quorate/quorate/internal/base/scrub"
	"github.com/quorate/quorate/store/engine"
)

// maxHandshake limits the bytes that a server may send during a login.
const maxHandshake = 1 << 20

// connectTimeout bounds a login, unless connect_timeout says otherwise.
const connectTimeout = 10 * time.Second

// exactValues are the settings under which a value's text loses nothing, and has the form that decode reads. They are
// needed because unprepared statements return their results as text.
var exactValues = map[string]string{"client_encoding": "UTF8", "extra_float_digits": "3", "bytea_output": "hex"}

// server is how to connect to one host.
type server struct {
	place int // the index in pool.servers
	cfg   *pgconn.Config
	scrub *scrub.Scrubber
	// Behind a pooler, cfg's run-time parameters are divided: login is sent at login, and local is set in each
	// transaction.
	login, local map[string]string

	probing       probing           // how this process detects a dead connection
	serverProbing map[string]string // the settings that make the server detect one

	sources       []string // connection strings from which to reread the credentials, best first
	givenPassword bool     // the password is not from the password file

	// These are only set with [Like].
	pgx           *pgx.ConnConfig // the configuration after BeforeConnect has run
	isTLSOptional bool            // the application's pool would also connect without TLS
}

// address returns host:port, or the path of a socket.
func (s *server) address() string {
	_, address := pgconn.NetworkAddress(s.cfg.Host, s.cfg.Port)
	return address
}

// configure parses a connection string, and returns its hosts in the order in which to try them. It adds the string's
// trusted owners to o. No error contains the string, because it may hold a password.
func configure(target string, o *options) ([]*server, error) {
	target, addrs, err := hostAddresses(target)
	if err != nil {
		return nil, err
	}
	cfg, err := parseConfig(target)
	if err != nil {
		return nil, err
	}
	keys, err := readClientKeys(cfg.RuntimeParams)
	if err != nil {
		return nil, err
	}
	if triesBothTLSAndPlain(cfg) {
		target = withDefaultMode(target, defaultMode(cfg, keys, addrs))
		if cfg, err = parseConfig(target); err != nil {
			return nil, err
		}
		if env := os.Getenv("PGSSLMODE"); triesBothTLSAndPlain(cfg) || env == "prefer" || env == "allow" {
			return nil, &engine.Error{Op: "connect", Outcome: engine.NotApplied, Reason: engine.ErrInsecure,
				Err: errors.New("sslmode prefer and allow fall back to a connection without TLS: use disable, require, verify-ca or verify-full")}
		}
	}
	if o.dial != nil {
		cfg.DialFunc = o.dial
		cfg.LookupFunc = unresolved
	} else {
		cfg.DialFunc = keys.dialer().DialContext
	}
	cfg.ValidateConnect = nil // server.check validates the connection instead
	adjust(cfg, keys)
	for role := range strings.SplitSeq(keys["trusted_owners"], ",") {
		if role = strings.TrimSpace(role); role != "" {
			o.trustedOwners = append(o.trustedOwners, role)
		}
	}
	o.putSchemaFirst(cfg.RuntimeParams)
	login, local := splitSettings(cfg.RuntimeParams)
	probing := keys.probing()
	withoutFile, err := parseConfig(override(target, "passfile", ""))
	givenPassword := err != nil || withoutFile.Password != ""
	hosts := hostsOf(cfg)
	servers := make([]*server, len(hosts))
	for i, h := range hosts {
		one := *cfg
		one.Host, one.Port, one.TLSConfig, one.Fallbacks = h.Host, h.Port, h.TLSConfig, nil
		if o.tls != nil {
			one.TLSConfig = tlsFor(h.Host, o.tls)
		} else if one.TLSConfig != nil {
			keys.limitTLS(one.TLSConfig)
		}
		if i < len(addrs) && addrs[i] != "" {
			one.LookupFunc = func(ctx context.Context, _ string) ([]string, error) { return unresolved(ctx, addrs[i]) }
		}
		// libpq looks up each host in the password file, whereas pgx looks up only the first. Both lookups are tried.
		sources := slices.Compact([]string{forFiles(target, cfg, h), forFiles(target, cfg, hosts[0])})
		servers[i] = &server{cfg: &one, scrub: secretsOf(cfg), login: login, local: local, sources: sources, givenPassword: givenPassword,
			probing: probing, serverProbing: probing.onServer(cfg.RuntimeParams)}
	}
	if strings.EqualFold(keys["load_balance_hosts"], "random") {
		rand.Shuffle(len(servers), func(i, k int) { servers[i], servers[k] = servers[k], servers[i] })
	}
	for i, s := range servers {
		s.place = i
	}
	return servers, nil
}

// adjust applies the limits and settings that all of the engine's connections have, and removes the client's keys from
// the run-time parameters.
func adjust(cfg *pgconn.Config, keys clientKeys) {
	cfg.ConnectTimeout = cmp.Or(cfg.ConnectTimeout, connectTimeout)
	cfg.MaxProtocolMessageBodyLen = maxHandshake
	maps.DeleteFunc(cfg.RuntimeParams, func(key, _ string) bool { return isClientKey(key) || exactValues[strings.ToLower(key)] != "" })
	maps.Copy(cfg.RuntimeParams, exactValues)
	cfg.RuntimeParams["application_name"] = cmp.Or(cfg.RuntimeParams["application_name"], keys["fallback_application_name"], "quorate")
}

// defaultMode returns the sslmode to use if none is given. Remote hosts need TLS with a verified certificate. Local
// hosts use plain text, unless another key requires TLS.
func defaultMode(cfg *pgconn.Config, keys clientKeys, addrs []string) string {
	switch {
	case !areHostsLocal(cfg) || slices.ContainsFunc(addrs, func(addr string) bool { return addr != "" && !isLocal(addr) }):
		return "verify-full"
	case cfg.ChannelBinding == "require" || cfg.SSLCertMode == "require" || keys["requiressl"] == "1":
		return "require"
	}
	return "disable"
}

// forSession returns the configuration for one new connection. If pooled is true, it omits the session settings, which
// a pooler does not accept.
func (s *server) forSession(pooled bool) *pgconn.Config {
	cfg := s.cfg.Copy()
	if pooled {
		cfg.RuntimeParams = s.login
		return cfg
	}
	// Settings from the login survive RESET ALL. A proxy that accepts "options" at all passes these on with the others.
	options := "-c quorate.session=on "
	for _, name := range slices.Sorted(maps.Keys(s.serverProbing)) {
		options += "-c " + name + "=" + s.serverProbing[name] + " "
	}
	cfg.RuntimeParams["options"] = strings.TrimSpace(options + cfg.RuntimeParams["options"])
	cfg.RuntimeParams["client_min_messages"] = "warning" // see conn.notice
	if s.local["lock_timeout"] == "" {
		cfg.RuntimeParams["lock_timeout"] = lockTimeout()
	}
	return cfg
}

// lockLimit returns how long Exec waits for a lock: about 200 ms. It varies at random, so that one of two deadlocked
// transactions gives up first.
func lockLimit() time.Duration {
	return maxLockLimit - time.Duration(1+rand.IntN(100))*time.Millisecond
}

const maxLockLimit = 250 * time.Millisecond

// lockTimeout is lockLimit as the value of a setting.
func lockTimeout() string { return millis(lockLimit()) }

// tlsFor returns a copy of cfg for one host, or nil for a Unix socket.
func tlsFor(host string, cfg *tls.Config) *tls.Config {
	if isSocket(host) {
		return nil
	}
	cfg = cfg.Clone()
	cfg.ServerName = cmp.Or(cfg.ServerName, host)
	return cfg
}

// parseConfig parses a connection string and keeps it out of the error.
func parseConfig(target string) (*pgconn.Config, error) {
	cfg, err := pgconn.ParseConfig(target)
	file, lacksFile := errors.AsType[*fs.PathError](err)
	isInFileName := lacksFile && strayPassword.MatchString(file.Path)
	isInValue := err == nil && hasStrayPassword(cfg)
	if isInFileName || isInValue {
		return nil, &engine.InvalidError{Field: "connection string", Reason: "has a password or a URL inside another value: write an empty value as '', and begin the keys of a URL with ?"}
	}
	if lacksFile && !hasUnescapedPassword(target) {
		return nil, &engine.InvalidError{Field: "connection string", Reason: "needs a file that cannot be read: " + file.Error()}
	}
	if err != nil || hasUnescapedPassword(target) {
		return nil, &engine.InvalidError{Field: "connection string", Reason: "cannot be parsed: want postgres://user:password@host:port/database?sslmode=verify-full, with percent escapes in the password, or key=value pairs"}
	}
	return cfg, nil
}

// strayPassword matches a value that contains the password by mistake, like the user in "user= password=x" and the
// database in "/db&password=x". That would leak it, because errors quote such values, and host names are sent to DNS.
var strayPassword = regexp.MustCompile(`(?i)(^|[&;?])(ssl)?password=|^postgres(ql)?://`)

func hasStrayPassword(cfg *pgconn.Config) bool {
	values := []string{cfg.User, cfg.Database}
	for key, value := range cfg.RuntimeParams {
		if !strings.Contains(key, ".") { // the application's own settings may hold anything
			values = append(values, value)
		}
	}
	for _, h := range hostsOf(cfg) {
		values = append(values, h.Host)
	}
	return slices.ContainsFunc(values, strayPassword.MatchString)
}

// hasUnescapedPassword reports whether a URL's password has an unescaped slash or @. Part of the password would be
// parsed as the host and port, and would be sent and logged as such.
func hasUnescapedPassword(target string) bool {
	_, rest, ok := strings.Cut(target, "://")
	at := strings.IndexAny(rest, "@/")
	if !ok || !isURL(target) || at < 0 {
		return false
	}
	if rest[at] == '@' {
		return strings.Contains(rest[at+1:], "@")
	}
	path, _, _ := strings.Cut(rest[at:], "?")
	return strings.Contains(path, "@")
}

// triesBothTLSAndPlain reports whether the driver would try both TLS and plain text. It does so for the sslmodes prefer
// and allow, and if no sslmode is given.
func triesBothTLSAndPlain(cfg *pgconn.Config) bool {
	var with, without bool
	see := func(host string, t *tls.Config) {
		with = with || !isSocket(host) && t != nil
		without = without || !isSocket(host) && t == nil
	}
	see(cfg.Host, cfg.TLSConfig)
	for _, f := range cfg.Fallbacks {
		see(f.Host, f.TLSConfig)
	}
	return with && without
}

func areHostsLocal(cfg *pgconn.Config) bool {
	local := isLocal(cfg.Host)
	for _, f := range cfg.Fallbacks {
		local = local && isLocal(f.Host)
	}
	return local
}

// withDefaultMode inserts an sslmode before all other keys. The last value of a key wins, so an explicit sslmode still
// applies.
func withDefaultMode(target, mode string) string {
	if !isURL(target) {
		return "sslmode=" + mode + " " + target
	}
	address, query := cutQuery(target)
	return strings.TrimSuffix(address+"?sslmode="+mode+"&"+query, "&")
}

// cutQuery returns the parts of a URL before and after the question mark that begins its query.
func cutQuery(target string) (address, query string) {
	from := strings.Index(target, "://") + 3
	if at := strings.IndexAny(target[from:], "@/"); at >= 0 && target[from+at] == '@' {
		from += at // a question mark before it is part of the password
	}
	address, query, _ = strings.Cut(target[from:], "?")
	return target[:from] + address, query
}

func isURL(target string) bool {
	return strings.HasPrefix(target, "postgres://") || strings.HasPrefix(target, "postgresql://")
}

func isSocket(host string) bool {
	return strings.HasPrefix(host, "/") || strings.HasPrefix(host, "@")
}

func isLocal(host string) bool {
	ip := net.ParseIP(host)
	isLoopback := ip != nil && ip.IsLoopback()
	return isSocket(host) || host == "localhost" || isLoopback
}
