package fleet

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/actor/fleet/internal/sched/permit"
	"github.com/quorate/quorate/actor/fleet/internal/worker"
	"github.com/quorate/quorate/store"
)

// Limit bounds handlers over all processes: see [WithLimit]. Set Running, Rate, or both.
type Limit struct {
	// Running is how many handlers may run at the same time.
	Running int

	// Rate is how many may start in each Per, which is a second by default. Starts are spaced evenly,
	// and each attempt counts.
	Rate int
	Per  time.Duration
	// Burst is how many may start at once after a rest: by default those of 50 ms, and at least one.
	Burst int

	// By gives each group, such as a tenant, a limit of its own, and lets groups take turns. It returns
	// the group of an execution. The scheduler waits for it, so it must only compute.
	By func(id string) (group string)
}

// WithLimit sets a limit over all processes: for [Define] on all handlers of the definition together,
// for [On] on that handler. It may be given several times, such as for each tenant and in total. An
// event waits until all of its limits admit it, which takes no worker and counts as no attempt. A
// definition's limits leave out requests to cancel.
func WithLimit(l Limit) Option {
	return func(o *options) {
		const year = 366 * 24 * time.Hour
		per, levels := cmp.Or(l.Per, time.Second), ofDefinition|ofHandler
		o.at(levels, "WithLimit", true)
		o.at(levels, "Limit.Running", l.Running > 0 || l.Running == 0 && l.Rate != 0)
		o.at(levels, "Limit.Per", per > 0 && per <= year)
		validRate := l.Rate > 0 && time.Duration(l.Rate) <= per
		noRate := l.Rate == 0 && l.Per == 0 && l.Burst == 0
		o.at(levels, "Limit.Rate", validRate || noRate)
		if o.wrong == nil && l.Running > 0 {
			o.addLimit(l.By, permit.Limit{Name: "running", Running: l.Running})
		}
		if o.wrong == nil && l.Rate > 0 {
			interval := (per + time.Duration(l.Rate) - 1) / time.Duration(l.Rate)
			o.at(levels, "Limit.Burst", l.Burst >= 0 && time.Duration(l.Burst) <= 10*year/interval)
			o.addLimit(l.By, permit.Limit{Name: "rate per " + per.String(), Interval: interval, Burst: max(l.Burst, 1)})
		}
	}
}

func (o *options) addLimit(by func(string) string, l permit.Limit) {
	if by != nil {
		l.Name += " by group"
	}
	switch {
	case o.wrong != nil:
	case slices.ContainsFunc(o.limits, func(other worker.Limit) bool {
		return other.OfHandler == (o.level == ofHandler) && other.Name == l.Name
	}):
		o.wrong = &store.InvalidError{Field: "WithLimit", Reason: fmt.Sprintf("sets %q twice", l.Name)}
	case len(o.limits) == sched.MaxLimits:
		o.wrong = &store.InvalidError{Field: "WithLimit", Reason: fmt.Sprintf("sets more than %d bounds on one handler", sched.MaxLimits)}
	}
	o.limits = append(slices.Clip(o.limits), worker.Limit{Limit: l, By: by, OfHandler: o.level == ofHandler})
}
