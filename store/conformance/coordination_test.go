package conformance

import (
	"fmt"
	"testing"

	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/postgres/postgrestest"
	"github.com/quorate/quorate/store/storetest"
)

func TestCoordinationSQLiteMemory(t *testing.T) {
	testkit.LongOnly(t)
	t.Parallel()
	storetest.RunCoordination(t, storetest.Harness{Open: inMemory})
}

func TestCoordinationSQLiteFile(t *testing.T) {
	testkit.LongOnly(t)
	t.Parallel()
	storetest.RunCoordination(t, storetest.Harness{Open: inFile})
}

func TestCoordinationRqlitetest(t *testing.T) {
	testkit.LongOnly(t)
	t.Parallel()
	storetest.RunCoordination(t, rqlitetestHarness(t))
}

func TestCoordinationRqlitetestAsRqlite8(t *testing.T) {
	testkit.LongOnly(t)
	t.Parallel()
	storetest.RunCoordination(t, rqlitetestHarness(t, rqlite8))
}

func TestCoordinationRqlited(t *testing.T) {
	for _, nodes := range []int{1, 3} {
		t.Run(fmt.Sprintf("nodes=%d", nodes), func(t *testing.T) { storetest.RunCoordination(t, rqlitedHarness(t, nodes)) })
	}
}

func TestCoordinationPostgres(t *testing.T) {
	t.Parallel()
	postgrestest.Require(t)
	// By default, leases on PostgreSQL use the server's clock.
	storetest.RunCoordination(t, withLongVariant("no_shared_clock", onPostgres))
}
