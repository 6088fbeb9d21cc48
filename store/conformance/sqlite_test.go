package conformance

import (
	"path/filepath"
	"testing"

	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
	"github.com/quorate/quorate/store/storetest"
)

func openSQLite(t testing.TB, path string) engine.Engine {
	t.Helper()
	durability := sqlite.Normal // no test cuts the power, so only benchmarks wait for the disk
	if _, ok := t.(*testing.B); ok {
		durability = sqlite.Full
	}
	eng, err := sqlite.Open(path, sqlite.WithDurability(durability))
	if err != nil {
		t.Fatal(err)
	}
	return eng
}

func inMemory(t testing.TB) storetest.Database {
	return storetest.Database{Engine: openSQLite(t, ":memory:")}
}

func inFile(t testing.TB) storetest.Database {
	path := filepath.Join(t.TempDir(), "test.db")
	return storetest.Database{
		Engine: openSQLite(t, path),
		Again:  func(t testing.TB) engine.Engine { return openSQLite(t, path) },
	}
}

func TestSQLiteMemory(t *testing.T) {
	testkit.LongOnly(t)
	t.Parallel()
	storetest.Run(t, storetest.Harness{Open: inMemory})
}

func TestSQLiteFile(t *testing.T) {
	t.Parallel()
	// The asynchronous store is built on the synchronous one, so its half of the cases tries both.
	storetest.Run(t, withLongVariant("sync", inFile))
}

func BenchmarkSQLite(b *testing.B) { storetest.Benchmark(b, storetest.Harness{Open: inFile}) }
