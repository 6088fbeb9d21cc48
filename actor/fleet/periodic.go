package fleet

import (
	"context"
	"time"

	"github.com/quorate/quorate/internal/format/record"
	"github.com/quorate/quorate/store"
)

const periodicTimer = "tick"

// Periodic defines a job that one process of the fleet runs at each tick of a cron expression: see
// [Step.Cron]. The zone is UTC, unless expr begins like "CRON_TZ=Europe/Berlin ". Like any handler
// the job may run again for the same tick, and opts are those of [On].
//
// name is its definition, and "periodic/" + name its execution. A deployment may change expr; "off"
// removes the schedule. Periodic panics if expr is wrong, or where [Define] would.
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
