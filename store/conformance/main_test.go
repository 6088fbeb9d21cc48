package conformance

import (
	"flag"
	"os"
	"runtime"
	"strconv"
	"testing"

	"go.uber.org/goleak"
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
