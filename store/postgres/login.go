package postgres

import (
	"cmp"
	"context"
	"fmt"
	"strconv"
	"strings"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/quorate/quorate/internal/base/scrub"
	"github.com/quorate/quorate/store/engine"
)

// Passwords, tokens and root certificates may be renewed while a pool is open, so they are read again for each new
// connection. The driver does the same for the client's certificate.

// renewed returns a copy of s with the credentials for one new connection.
func (s *server) renewed(ctx context.Context, o *options) (*server, *failure) {
	one := *s
	one.cfg = s.cfg.Copy()
	// The driver reads the files while it parses. If that fails because a file is being replaced, the values from Open
	// are used.
	for _, target := range s.sources {
		now, err := parseConfig(target)
		if err != nil {
			break
		}
		old := one.cfg.TLSConfig
		hadRoots := old != nil && old.RootCAs != nil
		hasRoots := now.TLSConfig != nil && now.TLSConfig.RootCAs != nil
		if o.tls == nil && hadRoots && hasRoots {
			old.RootCAs = now.TLSConfig.RootCAs
			if old.VerifyPeerCertificate != nil && now.TLSConfig.VerifyPeerCertificate != nil { // it holds verify-ca's roots
				old.VerifyPeerCertificate = now.TLSConfig.VerifyPeerCertificate
			}
		}
		if s.givenPassword {
			break
		}
		if now.Password != "" {
			one.cfg.Password = now.Password
			break
		}
	}
	if o.password != nil {
		asking, cancel := context.WithTimeout(ctx, s.cfg.ConnectTimeout)
		defer cancel()
		password, err := o.password(asking, s.address(), s.cfg.User)
		if err != nil {
			return nil, &failure{outcome: engine.NotApplied, reason: engine.ErrUnavailable, retry: retryWithBackoff, err: fmt.Errorf("get the password: %w", s.scrub.Error(err))}
		}
		one.cfg.Password = password
	}
	if one.cfg.Password != s.cfg.Password {
		one.scrub = secretsOf(one.cfg)
	}
	return &one, nil
}

// secretsOf returns a scrubber for the credentials of all configurations, or nil if they have none.
func secretsOf(cfgs ...*pgconn.Config) *scrub.Scrubber {
	var secrets []string
	for _, cfg := range cfgs {
		secrets = appendSecrets(secrets, cfg)
	}
	if secrets == nil {
		return nil
	}
	return scrub.New(secrets...)
}

func appendSecrets(secrets []string, cfg *pgconn.Config) []string {
	if cfg.Password != "" {
		secrets = append(secrets, cfg.Password, cfg.User+":"+cfg.Password)
	}
	// With user%3Apassword in a URL, the password becomes part of the user name. That cannot be refused, because a
	// role's name may contain a colon. The server truncates a long name before it quotes it, so both forms are secret.
	const maxName = 63
	for _, user := range []string{cfg.User, cfg.User[:min(len(cfg.User), maxName)]} {
		if _, rest, _ := strings.Cut(user, ":"); rest != "" {
			secrets = append(secrets, user)
		}
	}
	return secrets
}

// forFiles returns a connection string that makes the driver look up one host's password in the password file. It names
// the host, user and database, so later changes to the environment do not affect them.
func forFiles(target string, cfg *pgconn.Config, host *pgconn.FallbackConfig) string {
	return override(target, "host", host.Host, "port", strconv.Itoa(int(host.Port)), "user", cfg.User, "dbname", cmp.Or(cfg.Database, cfg.User), "password", "")
}
