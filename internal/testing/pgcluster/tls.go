package pgcluster

import (
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"net"
	"time"
)

// CertifiedName is the name in the certificates of [Server.Certify], beside 127.0.0.1. It resolves nowhere.
const CertifiedName = "db.test"

// Certify makes the server offer TLS with a new self-signed certificate, which it returns as PEM.
func (s *Server) Certify(ctx context.Context) ([]byte, error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, err
	}
	name := rand.Text()
	template := &x509.Certificate{
		Subject: pkix.Name{CommonName: name}, DNSNames: []string{CertifiedName}, IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)},
		NotBefore: time.Now().Add(-time.Hour), NotAfter: time.Now().Add(24 * time.Hour),
	}
	certDER, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	keyDER, keyErr := x509.MarshalPKCS8PrivateKey(key)
	if err := errors.Join(err, keyErr); err != nil {
		return nil, err
	}
	cert := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certDER})
	if err := s.dir.write(name, string(cert)+string(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: keyDER}))); err != nil {
		return nil, err
	}
	for _, setting := range [][2]string{{"ssl_key_file", s.dir.path(name)}, {"ssl_cert_file", s.dir.path(name)}, {"ssl", "on"}} {
		if err := s.Set(ctx, setting[0], setting[1]); err != nil {
			return nil, err
		}
	}
	return cert, nil
}
