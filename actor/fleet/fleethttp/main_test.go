package fleethttp_test

import (
	"testing"

	"go.uber.org/goleak"

	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

var (
	inMemory = harness.InMemory
	open     = harness.Open
	run      = harness.Run
	must     = harness.Must
)
