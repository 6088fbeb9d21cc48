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

// maxHandshake bounds what a server may say before it has let us in.
const maxHandshake = 1 << 20

// connectTimeout bounds a login, unless connect_timeout says otherwise.
const connectTimeout = 10 * time.Second

// exactValues are settings under which the text of a value says all of it, in the form that decode
// reads. The results of unprepared statements are texts.
var exactValues = map[string]string{"client_encoding": "UTF8", "extra_float_digits": "3", "bytea_output": "hex"}

// server is how to connect to one host.
type server struct {
	place int // in the pool's list
	cfg   *pgconn.Config
	scrub *scrub.Scrubber
	// Behind a pooler, the parameters of cfg are divided between the login and each transaction.
	login, local map[string]string

	probing       probing           // of this end
	serverProbing map[string]string // the settings for that of the other end

	sources       []string // connection strings that lead to its credentials, the best first
	givenPassword bool     // the password is not from the password file

	// These are only set with [Like].
	pgx           *pgx.ConnConfig // as BeforeConnect has left it
	isTLSOptional bool            // the application would also connect without
}

// address returns host:port, or the path of a socket.
func (s *server) address() string {
	_, address := pgconn.NetworkAddress(s.cfg.Host, s.cfg.Port)
	return address
}

// configure turns a connection string into its hosts, in order, and adds its trusted owners
// to o. No error contains the string, since it may hold a password.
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
	cfg.ValidateConnect = nil // see session.go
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
		// libpq takes each host's own line of the password file, and pgx that of the first.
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

// adjust gives cfg the limits and settings that each of the engine's connections has.
func adjust(cfg *pgconn.Config, keys clientKeys) {
	cfg.ConnectTimeout = cmp.Or(cfg.ConnectTimeout, connectTimeout)
	cfg.MaxProtocolMessageBodyLen = maxHandshake
	maps.DeleteFunc(cfg.RuntimeParams, func(key, _ string) bool { return isClientKey(key) || exactValues[strings.ToLower(key)] != "" })
	maps.Copy(cfg.RuntimeParams, exactValues)
	cfg.RuntimeParams["application_name"] = cmp.Or(cfg.RuntimeParams["application_name"], keys["fallback_application_name"], "quorate")
}

// defaultMode is the sslmode where none is given: TLS with a verified certificate to other machines.
// Within this one there is none, unless a key needs it.
func defaultMode(cfg *pgconn.Config, keys clientKeys, addrs []string) string {
	switch {
	case !areHostsLocal(cfg) || slices.ContainsFunc(addrs, func(addr string) bool { return addr != "" && !isLocal(addr) }):
		return "verify-full"
	case cfg.ChannelBinding == "require" || cfg.SSLCertMode == "require" || keys["requiressl"] == "1":
		return "require"
	}
	return "disable"
}

// forSession returns the configuration of one new connection. A pooler takes no
// settings.
func (s *server) forSession(pooled bool) *pgconn.Config {
	cfg := s.cfg.Copy()
	if pooled {
		cfg.RuntimeParams = s.login
		return cfg
	}
	// What the login sets outlasts RESET ALL. A proxy that takes options at all passes these on with the others.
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

// lockLimit is how long Exec waits for a lock: about 200 ms. It
// varies, so that one of two transactions in a deadlock gives up first.
func lockLimit() time.Duration { return time.Duration(150+rand.IntN(100)) * time.Millisecond }

// lockTimeout is lockLimit as the value of a setting.
func lockTimeout() string { return millis(lockLimit()) }

// tlsFor returns the configuration for one host; a socket of this machine has
// none.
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

// strayPassword matches a value that has swallowed the password, as the user does in "user= password=x"
// and the database in "/db&password=x". Errors quote such values, and a host's name is looked up.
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

// isMislaid reports whether a URL has a slash or an @ in its password that is not escaped. A
// part of it would be taken for the host and the port, and be sent and logged as such.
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

// isMixed reports whether the driver would try both with and without TLS: for sslmode
// prefer and allow, and where nothing is said.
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

// isWithin reports whether all hosts are this machine.
func areHostsLocal(cfg *pgconn.Config) bool {
	local := isLocal(cfg.Host)
	for _, f := range cfg.Fallbacks {
		local = local && isLocal(f.Host)
	}
	return local
}

// withDefaultMode adds an sslmode in front of all other settings, the last of which
// counts.
func withDefaultMode(target, mode string) string {
	if !isURL(target) {
		return "sslmode=" + mode + " " + target
	}
	address, query := cutQuery(target)
	return strings.TrimSuffix(address+"?sslmode="+mode+"&"+query, "&")
}

// cutQuery returns what stands before and after the question mark of a URL.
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
