package cli_test

import (
	"crypto/tls"
	"log"
	"log/slog"

	"github.com/quorate/quorate/actor/fleet/cli"
	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/store/engine"
)

// This is the main function of a CLI for nodes that require a client certificate.
func ExampleMain_clientCertificate() {
	cert, err := tls.LoadX509KeyPair("client.crt", "client.key")
	if err != nil {
		log.Fatal(err)
	}
	config := &tls.Config{Certificates: []tls.Certificate{cert}}
	cli.Main(func(nodes []string, logger *slog.Logger) engine.Source {
		return client.Cluster(nodes, client.WithTLS(config), client.WithLogger(logger), client.WithConnectAttempts(3))
	})
}
