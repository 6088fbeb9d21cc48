package postgres

import (
	"cmp"
	"crypto/tls"
	"net/netip"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/quorate/quorate/store/engine"
)

// The driver sends every key that it does not know to the server as a setting. This file handles the keys that are
// meant for the client instead, in libpq or in pgx's higher layers.

// limitedKeys maps keys to the values that the engine supports. A key without supported values must be empty.
var limitedKeys = map[string][]string{
	"gssencmode":               {"disable", "prefer"},
	"gssdelegation":            {"0"},
	"load_balance_hosts":       {"disable", "random"},
	"replication":              {"0", "false", "no", "off"},
	"requiressl":               {"0", "1"},
	"ssl_min_protocol_version": tlsVersions,
	"ssl_max_protocol_version": tlsVersions,

	"requirepeer": nil, "sslcrl": nil, "sslcrldir": nil, "sslkeylogfile": nil, "scram_client_key": nil, "scram_server_key": nil,
	"oauth_issuer": nil, "oauth_client_id": nil, "oauth_client_secret": nil, "oauth_scope": nil,
}

// tlsVersions is in ascending order, which limitTLS relies on.
var tlsVersions = []string{"TLSv1", "TLSv1.1", "TLSv1.2", "TLSv1.3"}

var (
	numberKeys = []string{"keepalives", "keepalives_idle", "keepalives_interval", "keepalives_count", "tcp_user_timeout"}
	textKeys   = []string{"hostaddr", "fallback_application_name", "trusted_owners"}
	// ignoredKeys have no effect. They choose a library, ask for something that no supported server does, or tune the
	// application's own use of pgx. Keys that begin with pool_ are ignored too.
	ignoredKeys = []string{"gsslib", "sslcompression", "default_query_exec_mode", "statement_cache_capacity", "description_cache_capacity"}
)

// clientKeys holds the keys of a connection string that are not meant for the server, with their validated values.
type clientKeys map[string]string

func isClientKey(key string) bool {
	_, isLimited := limitedKeys[key]
	return isLimited || slices.Contains(numberKeys, key) || slices.Contains(textKeys, key) || slices.Contains(ignoredKeys, key) || strings.HasPrefix(key, "pool_")
}

// readClientKeys finds the client's keys among params. An error names a key, and never its value.
func readClientKeys(params map[string]string) (clientKeys, error) {
	keys := make(clientKeys)
	for key, value := range params {
		allowed, isLimited := limitedKeys[key]
		_, notNumber := strconv.ParseInt(value, 10, 32)
		switch {
		case value == "" || !isClientKey(key):
		case isLimited && allowed == nil:
			return nil, badKey(key, "is not supported")
		case isLimited && !slices.ContainsFunc(allowed, func(v string) bool { return strings.EqualFold(v, value) }):
			return nil, badKey(key, "can only be one of "+strings.Join(allowed, ", "))
		case slices.Contains(numberKeys, key) && notNumber != nil:
			return nil, badKey(key, "is not a whole number of 32 bits")
		default:
			keys[key] = value
		}
	}
	return keys, nil
}

func badKey(key, reason string) error {
	return &engine.InvalidError{Field: "connection string", Reason: "has the key " + key + ", which " + reason}
}

// number returns the value of one of the numberKeys, or otherwise if the key is not set. For a value of zero or less it
// returns -1, which leaves the choice to the system.
func (k clientKeys) number(key string, otherwise int) int {
	switch n, err := strconv.Atoi(k[key]); {
	case err != nil:
		return otherwise
	case n > 0:
		return n
	}
	return -1
}

// limitTLS sets the versions that cfg accepts.
func (k clientKeys) limitTLS(cfg *tls.Config) {
	for i, name := range tlsVersions {
		if strings.EqualFold(name, k["ssl_min_protocol_version"]) {
			cfg.MinVersion = tls.VersionTLS10 + uint16(i)
		}
		if strings.EqualFold(name, k["ssl_max_protocol_version"]) {
			cfg.MaxVersion = tls.VersionTLS10 + uint16(i)
		}
	}
}

// hostAddresses returns the address that the key hostaddr gives for each host, or nil without that key. It also returns
// target, with the addresses filled in as hosts where it names none, because the driver needs a host.
func hostAddresses(target string) (_ string, addrs []string, _ error) {
	// Ports cannot be matched to hosts yet, and other modes list each host twice.
	cfg, err := parseConfig(override(target, "port", "", "sslmode", "require"))
	if err != nil || cfg.RuntimeParams["hostaddr"] == "" {
		return target, nil, nil // the error is reported for the string as it was given
	}
	addrs = strings.Split(cfg.RuntimeParams["hostaddr"], ",")
	hosts := hostsOf(cfg)
	if len(hosts) != len(addrs) && (len(hosts) > 1 || !isSocket(cfg.Host)) {
		return "", nil, badKey("hostaddr", "needs one address for each host")
	}
	names := make([]string, len(addrs))
	for i, addr := range addrs {
		if _, err := netip.ParseAddr(addr); addr != "" && err != nil {
			return "", nil, badKey("hostaddr", "takes IP addresses")
		}
		if names[i] = hosts[min(i, len(hosts)-1)].Host; isSocket(names[i]) {
			names[i] = cmp.Or(addr, names[i])
		}
	}
	return override(target, "host", strings.Join(names, ",")), addrs, nil
}

func hostsOf(cfg *pgconn.Config) []*pgconn.FallbackConfig {
	return append([]*pgconn.FallbackConfig{{Host: cfg.Host, Port: cfg.Port, TLSConfig: cfg.TLSConfig}}, cfg.Fallbacks...)
}

var (
	// lastIsEmpty matches a key=value list whose last value is empty. Any appended text would be parsed as that value.
	lastIsEmpty = regexp.MustCompile(`(^|\s)\w+\s*=\s*$`)
	quoteValue  = strings.NewReplacer(`\`, `\\`, `'`, `\'`)
)

// override appends pairs of keys and values to a connection string. They replace any earlier values of those keys.
func override(target string, pairs ...string) string {
	for pair := range slices.Chunk(pairs, 2) {
		if isURL(target) {
			address, query := cutQuery(target)
			target = address + "?" + strings.TrimPrefix(strings.TrimSuffix(query, "&")+"&", "&") + pair[0] + "=" + strings.ReplaceAll(url.QueryEscape(pair[1]), "+", "%20")
			continue
		}
		if lastIsEmpty.MatchString(target) {
			target += "''"
		}
		target += " " + pair[0] + "='" + quoteValue.Replace(pair[1]) + "'"
	}
	return target
}
