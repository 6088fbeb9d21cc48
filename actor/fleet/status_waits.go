package fleet

import (
	"context"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/store"
)

// Waits breaks [Status.Late] down by what the events are waiting for. Every 15 s, workers report the cause
// for events that have waited at least 15 s. Any wait without a reported cause counts as waiting for a
// worker. So do waits caused by a paused definition, a hung handler, or an event for which no process has a
// handler.
//
// After a crash, a handler may be counted as running for two more minutes. If the first thousand due events are all
// blocked, for example behind an event in backoff, the remaining events are only sampled. The reported waits may
// then be as low as half the true values, or miss a few events.
type Waits struct {
	// ForWorker is the longest time that an event has waited for a worker, which excludes the waits in HeldBack. Use
	// this value for alerts.
	ForWorker time.Duration `json:",omitempty"`
	// HeldBack is the longest wait that more workers would not shorten: at a limit, or behind an earlier event of the
	// same execution whose handler is running normally.
	HeldBack time.Duration `json:",omitempty"`
	// AtLimits is the number of executions waiting at a limit. Active is the number of other executions that are
	// running or waiting for a worker. Both cover only the processes that have reported.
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
