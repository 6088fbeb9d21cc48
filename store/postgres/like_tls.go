package postgres

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5/pgconn"
)

// Without an sslmode, and with prefer or allow, pgx lists each host twice: with TLS and without.

// host is one host of the application's configuration.
type host struct {
	pgconn.FallbackConfig
	isTLSOptional bool // the application's pool would also connect without TLS
}

// distinctHosts returns each host once, with TLS if any of its entries has it.
func distinctHosts(cfg *pgconn.Config) []host {
	var hosts []host
	for _, entry := range hostsOf(cfg) {
		i := slices.IndexFunc(hosts, func(h host) bool { return h.Host == entry.Host && h.Port == entry.Port })
		if i < 0 {
			hosts = append(hosts, host{FallbackConfig: *entry})
			continue
		}
		known := &hosts[i]
		if (known.TLSConfig == nil) != (entry.TLSConfig == nil) {
			known.isTLSOptional = true
		}
		if known.TLSConfig == nil {
			known.TLSConfig = entry.TLSConfig
		}
	}
	return hosts
}

// lacksOptionalTLS reports whether the server has refused TLS, and the application's pool would continue in plain text.
// It matches the message, because the driver has no type for that error.
func (s *server) lacksOptionalTLS(err error) bool {
	return s.isTLSOptional && err != nil && strings.Contains(err.Error(), "server refused TLS")
}

var errNoFallback = errors.New("there is no fallback to plain text for other machines: say sslmode=disable if you want that")

// dialWithoutTLS connects in plain text to a local server that has refused TLS. For a remote server it fails.
func (p *pool) dialWithoutTLS(ctx context.Context, s *server, refusal error) (*conn, error) {
	if !isLocal(s.cfg.Host) {
		return nil, fmt.Errorf("%w; %w", refusal, errNoFallback)
	}
	plain := *s
	plain.cfg = s.cfg.Copy()
	plain.cfg.TLSConfig = nil
	return p.dial(ctx, &plain)
}
