package harness

import (
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/executor/turn"
)

// Lenient makes a fleet or a workflow begin its runs of version 0 as release 0.12 does, to test the rules that such
// runs keep.
var Lenient = turn.Option[fleet.Option](func(s *turn.Settings) { s.Lenient = true })
