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

// synchronousAtFullSize halves a suite that reaches an engine by a second route. The asynchronous store is built
// on the synchronous one, so its half of the cases tries both.
func synchronousAtFullSize(t testing.TB) {
	t.Helper()
	if strings.Contains(t.Name(), "/sync/") && !testkit.Long() {
		t.Skip("the asynchronous store runs this case: set QUORATE_LONG=1 for both")
	}
}
