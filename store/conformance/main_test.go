package conformance

import (
	"flag"
	"os"
	"runtime"
	"strconv"
	"strings"
	"testing"

	"go.uber.org/goleak"

	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/storetest"
)

func TestMain(m *testing.M) {
	// Without a server the suites mostly wait for leases to end. An explicit -parallel is parsed later and wins.
	if os.Getenv("QUORATE_POSTGRES_URL") == "" {
		if err := flag.Set("test.parallel", strconv.Itoa(max(8, runtime.GOMAXPROCS(0)))); err != nil {
			panic(err)
		}
	}
	goleak.VerifyTestMain(m)
}

// withLongVariant returns a harness in which the cases of one variant of a suite are long tests.
func withLongVariant(variant string, open func(testing.TB) storetest.Database) storetest.Harness {
	return storetest.Harness{Open: func(t testing.TB) storetest.Database {
		if strings.Contains(t.Name(), "/"+variant+"/") {
			testkit.LongOnly(t)
		}
		return open(t)
	}}
}

// synchronousAtFullSize halves a suite that reaches an engine by a second route. The asynchronous store is built
// on the synchronous one, so its half of the cases tries both.
func synchronousAtFullSize(t testing.TB) {
	t.Helper()
	if strings.Contains(t.Name(), "/sync/") && !testkit.Long() {
		t.Skip("the asynchronous store runs this case: set QUORATE_LONG=1 for both")
	}
}
