package fleet

import (
	"context"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/store"
)

// Waits divides [Status.Late] by what the events wait for. Workers report that every 15 s, of events that have waited as
// long. A wait that no report explains counts as one for a worker, as do those of a paused definition, of a handler that
// hangs, and of an event that no program knows.
//
// After a crash, a handler may count as running for two more minutes. Behind a thousand events that do not wait, the rest
// are sampled: the figures may then be half the true ones, or miss a few events.
type Waits struct {
	// ForWorker is the longest wait but for those of HeldBack. It is the figure to alert on.
	ForWorker time.Duration `json:",omitempty"`
	// HeldBack is the longest wait at a limit that is reached, or behind a healthy handler of the same id.
	HeldBack time.Duration `json:",omitempty"`
	// AtLimits counts the executions that wait at such a limit, and Active the others that have or lack a worker in the
	// processes that have reported.
	AtLimits, Active int `json:",omitempty"`
}

// lookAtWaits fills in Waits.
func (f *Fleet) lookAtWaits(ctx context.Context, all []Status) error {
	var late []string
	for i := range all {
		if all[i].Late() >= time.Second {
			late = append(late, all[i].DefinitionID)
		}
	}
	reports, err := tables.Waits{Store: f.store.Sync()}.Of(ctx, late)
	for i := range all {
		all[i].Waits = all[i].waitsBy(reports[all[i].DefinitionID])
	}
	return err
}

// waitsBy goes by the workers' reports if those know of the oldest due event. They would not if its owner had none.
func (s *Status) waitsBy(report record.Waits) Waits {
	late := s.Late()
	isServed := !s.Paused && !s.Full && s.Slots == store.Slots
	coversOldest := !report.Oldest.IsZero() && report.Oldest.Sub(s.DueSince) < time.Second
	if !isServed || !coversOldest {
		return Waits{ForWorker: late}
	}
	return Waits{ForWorker: min(late, report.ForWorker), HeldBack: min(late, report.HeldBack), AtLimits: report.AtLimits, Active: report.Active}
}
