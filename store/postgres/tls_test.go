package postgres

import (
	"crypto/tls"
	"crypto/x509"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/testing/pgcluster"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

func TestWithTLS(t *testing.T) {
	server := pgcluster.NewPrimary(t)
	_, err := server.Query(t.Context(), "CREATE ROLE app LOGIN PASSWORD 'secret'")
	must(t, err)
	base := "postgres://app:secret@" + server.Addr + "/postgres?"
	wantRefusal := func(t *testing.T, cfg *tls.Config) {
		t.Helper()
		_, err := Open(t.Context(), base+"sslmode=disable", WithTLS(cfg), WithRetryTimeout(time.Millisecond))
		testkit.WantErr(t, err, engine.ErrInsecure)
	}
	t.Run("a server without TLS is refused", func(t *testing.T) { wantRefusal(t, &tls.Config{}) })

	certificate, err := server.Certify(t.Context())
	must(t, err)
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(certificate)
	const hasVersion = "SELECT count(*) FROM pg_stat_ssl WHERE pid=pg_backend_pid() AND version=?"

	t.Run("an unknown authority is refused", func(t *testing.T) { wantRefusal(t, &tls.Config{RootCAs: x509.NewCertPool()}) })
	t.Run("another name is refused", func(t *testing.T) { wantRefusal(t, &tls.Config{RootCAs: roots, ServerName: "other.invalid"}) })
	t.Run("it overrides the URL", func(t *testing.T) {
		for _, query := range []string{"sslmode=disable", "sslmode=verify-full&ssl_min_protocol_version=TLSv1.3"} {
			e := open(t, base+query, WithTLS(&tls.Config{RootCAs: roots, MaxVersion: tls.VersionTLS12}))
			if number(t, e, hasVersion, "TLSv1.2") != 1 {
				t.Errorf("with %s the connection does not use TLS 1.2", query)
			}
		}
	})
	t.Run("the configuration is copied", func(t *testing.T) {
		cfg := &tls.Config{RootCAs: roots}
		e := open(t, base+"sslmode=disable", WithTLS(cfg), noReuse)
		cfg.MaxVersion = tls.VersionTLS12
		if number(t, e, hasVersion, "TLSv1.3") != 1 || cfg.ServerName != "" {
			t.Error("the engine shares the caller's configuration")
		}
	})
}
