package fleet

import (
	"context"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/store"
)

const periodicTimer = "tick"

// Periodic defines a job that one process of the fleet runs at each tick of a cron expression: see
// [Step.Cron]. The zone is UTC, unless expr begins like "CRON_TZ=Europe/Berlin ". Like any handler
// the job may run again for the same tick, and opts are those of [On].
//
// name is its definition, and "periodic/" + name its execution. A deployment may change expr; "off"
// removes the schedule. Periodic panics if expr is wrong, or where [Define] would.
//
// It also panics on an option for a whole definition, such as [WithHalt] or [WithRetention].
//
// The process that owns the execution decides on the expression, so during a rollout either may apply. Cancelling or
// terminating the execution does not end the schedule, and a deleted one comes back when a process next becomes its owner.
// If the call of Periodic is deleted without "off", the last tick stays. It shows as due, with no process to run it, until
// the execution is terminated and its events are discarded.
//
// Only the processes that should run the job need to call Periodic, and one is enough.
func Periodic(f *Fleet, name, expr string, job func(ctx context.Context, tick time.Time) error, opts ...Option) {
	off := expr == "off"
	if !off {
		_, err := NextTick(expr, "", time.Now())
		must("define "+name, err)
	}
	if job == nil {
		must("define "+name, &store.InvalidError{Field: "job", Reason: "is nil"})
	}
	// Its execution is the schedule, which is not for the fleet's retention to remove.
	d := Define[struct{}](f, name, WithReuse(), WithRetention(0, 0), func(o *options) { o.periodic = true })
	d.on(record.ScheduleKind, []Option{unwrapped}, func(_ context.Context, s *Step[struct{}]) error {
		if off {
			s.Stop(periodicTimer)
			s.Finish("off")
		} else {
			s.Cron(periodicTimer, expr, "")
		}
		return nil
	})
	OnTimer(d, periodicTimer, func(ctx context.Context, s *Step[struct{}]) error {
		if off {
			return nil
		}
		return job(ctx, s.Tick())
	}, opts...)
}
