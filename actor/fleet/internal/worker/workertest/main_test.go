//go:build extra

package workertest_test

import (
	"testing"

	"go.uber.org/goleak"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

var (
	everywhere = harness.Everywhere
	inMemory   = harness.InMemory
	open       = harness.Open
	run        = harness.Run
	until      = harness.Until
	count      = harness.Count
	ofOneSlot  = harness.OfOneSlot
	must       = harness.Must
)

type (
	none = struct{}
	step = fleet.Step[none]
)
