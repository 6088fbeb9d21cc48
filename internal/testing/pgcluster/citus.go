package pgcluster

import (
	"fmt"
	"net"
	"slices"
	"testing"
)

// citusSettings keep Citus on loopback, its tables small, and its recovery of broken commits quick.
var citusSettings = []string{
	"--shared_preload_libraries=citus", "--citus.enable_statistics_collection=off", "--citus.local_hostname=127.0.0.1",
	"--citus.node_conninfo=sslmode=disable", "--citus.shard_count=4", "--citus.recover_2pc_interval=1s",
}

// NewCitus starts a cluster of Citus with two workers, and returns its coordinator. The flags are for all three servers.
// It skips the test as [NewPrimary] does, and if that server lacks the extension.
func NewCitus(t testing.TB, flags ...string) *Server {
	t.Helper()
	query := func(s *Server, format string, args ...any) string {
		t.Helper()
		value, err := s.Query(t.Context(), fmt.Sprintf(format, args...))
		if err != nil {
			t.Fatal(err)
		}
		return value
	}
	plain := NewPrimary(t)
	hasCitus := query(plain, "SELECT count(*) FROM pg_available_extensions WHERE name='citus'") == "1"
	plain.Crash()
	if !hasCitus {
		t.Skipf("Citus is %v: set PGBIN to the folder of a server that has the extension", ErrNotInstalled)
	}

	flags = slices.Concat(citusSettings, flags)
	coordinator := NewPrimary(t, flags...)
	// Citus gives all nodes the coordinator's roles, with their passwords.
	prepare := func(node *Server) (hostAndPort string) {
		t.Helper()
		query(node, "ALTER ROLE quorate PASSWORD '%s'", coordinator.password)
		node.password = coordinator.password
		query(node, "CREATE EXTENSION citus")
		query(node, "INSERT INTO pg_dist_authinfo VALUES(0,'quorate','password=%s')", node.password)
		host, port, _ := net.SplitHostPort(node.Addr) // Start has joined them.
		return "'" + host + "'," + port
	}
	query(coordinator, "SELECT citus_set_coordinator_host(%s)", prepare(coordinator))
	for range 2 {
		query(coordinator, "SELECT citus_add_node(%s)", prepare(NewPrimary(t, flags...)))
	}
	return coordinator
}
