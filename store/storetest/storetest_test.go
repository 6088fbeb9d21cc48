package storetest_test

import (
	"testing"

	"go.uber.org/goleak"

	"github.com/quorate/quorate/internal/testing/testkit"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func TestExample(t *testing.T) {
	testkit.LongOnly(t) // package conformance runs the same suite, beside others that mostly wait
	testEngine(t)
}
