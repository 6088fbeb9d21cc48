//go:build extra

package oncall_test

import (
	"testing"

	"go.uber.org/goleak"

	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

var (
	fleets     = harness.Fleets
	everywhere = harness.Everywhere
	inMemory   = harness.InMemory
	open       = harness.Open
	run        = harness.Run
	until      = harness.Until
	surely     = harness.Surely
	must       = harness.Must
)
