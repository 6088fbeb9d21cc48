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
	name := rand.Text()
	cert, key, err := selfSigned(name)
	if err != nil {
		return nil, err
	}
	if err := s.dir.write(name, string(cert)+string(key)); err != nil {
		return nil, err
	}
	for _, setting := range [][2]string{{"ssl_key_file", s.dir.path(name)}, {"ssl_cert_file", s.dir.path(name)}, {"ssl", "on"}} {
		if err := s.Set(ctx, setting[0], setting[1]); err != nil {
			return nil, err
		}
	}
	return cert, nil
}

// CertifyClient returns a certificate of that name and its key as PEM. It is the only one that the server then accepts
// from clients, but they may still come without any.
func (s *Server) CertifyClient(ctx context.Context, name string) (cert, key []byte, err error) {
	cert, key, err = selfSigned(name)
	if err != nil {
		return nil, nil, err
	}
	if err := s.dir.write(name, string(cert)); err != nil {
		return nil, nil, err
	}
	return cert, key, s.Set(ctx, "ssl_ca_file", s.dir.path(name))
}

func selfSigned(name string) (certPEM, keyPEM []byte, err error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, nil, err
	}
	template := &x509.Certificate{
		Subject: pkix.Name{CommonName: name}, DNSNames: []string{CertifiedName}, IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)},
		NotBefore: time.Now().Add(-time.Hour), NotAfter: time.Now().Add(24 * time.Hour),
	}
	certDER, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	keyDER, keyErr := x509.MarshalPKCS8PrivateKey(key)
	if err := errors.Join(err, keyErr); err != nil {
		return nil, nil, err
	}
	certPEM = pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certDER})
	keyPEM = pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: keyDER})
	return certPEM, keyPEM, nil
}
