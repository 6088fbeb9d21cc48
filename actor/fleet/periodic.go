package fleet

import (
	"cmp"
	"context"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/admin/control"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/store"
)

// Periodic defines a job that one process of the fleet runs at each tick of a cron expression: see
// [Step.Cron]. The zone is UTC, unless expr begins like "CRON_TZ=Europe/Berlin ". Like any handler
// the job may run again for the same tick, and "quorate run-now" adds a tick for the present time.
//
// name is its definition, and "periodic/" + name its execution. A deployment may change expr; "off"
// removes the schedule. Periodic panics if expr is wrong, or where [Define] would.
//
// opts are those of [On], and [WithPriority], [WithOwnTransaction], [WithHistory] and [WithoutParking]. It panics on any
// other option for a whole definition, such as [WithHalt] or [WithRetention].
//
// The process that owns the execution decides on the expression, so during a rollout either may apply. Cancelling or
// terminating the execution does not end the schedule, and a deleted one comes back when a process next becomes its owner.
// If the call of Periodic is deleted without "off", the last tick stays. It shows as due, with no process to run it, until
// the execution is terminated and its events are discarded.
//
// Only the processes that should run the job need to call Periodic, and one is enough.
//
// # Ticks as jobs
//
// If opts has WithHistory or WithoutParking, each tick is a [Job] at the id "periodic/" + name + ":ticks", and is listed,
// retried and cancelled like any other. The defaults of the fleet do not have that effect. Such jobs are [Unique]: the ticks
// that fall due while one runs or is retried become one, which runs next.
//
// During the rollout that adds or removes these options, two ticks may overlap. Jobs that are left after their removal wait
// until they are deleted.
func Periodic(f *Fleet, name, expr string, job func(ctx context.Context, tick time.Time) error, opts ...Option) {
	p := &periodic{name: name, expr: expr, run: job}
	if !p.isOff() {
		_, err := NextTick(expr, "", time.Now())
		must("define "+name, err)
	}
	if job == nil {
		must("define "+name, &store.InvalidError{Field: "job", Reason: "is nil"})
	}
	defaults := f.options
	defaults.jobOptions = jobOptions{}
	given, err := defaults.with(ofHandler|ofPeriodic, opts)
	must("define "+name, err)
	// Its execution is the schedule, which is not for the fleet's retention to remove.
	d := Define[record.PeriodicState](f, name, WithReuse(), WithRetention(0, 0), func(o *options) {
		o.periodic = true
		o.priority = given.priority
		o.ownTransaction = given.ownTransaction
		o.job = given.jobOptions != jobOptions{}
		o.history = cmp.Or(given.history, o.history)
		o.unparked = given.unparked
	})
	d.on(record.ScheduleKind, []Option{unwrapped}, p.schedule)
	if !d.d.job {
		OnTimer(d, record.PeriodicTimer, p.runTick, opts...)
		return
	}
	p.jobs = NewMethod[record.TickInput, struct{}](f, name, Start)
	OnTimer(d, record.PeriodicTimer, p.sendJob, unwrapped)
	On(d, Start, p.runJob, opts...)
}

// periodic has the handlers of a periodic job.
type periodic struct {
	name, expr string
	run        func(ctx context.Context, tick time.Time) error
	jobs       *Method[record.TickInput, struct{}] // if its ticks are jobs
}

type periodicStep = Step[record.PeriodicState]

func (p *periodic) isOff() bool { return p.expr == "off" }

func (p *periodic) schedule(_ context.Context, s *periodicStep) error {
	if p.isOff() {
		s.Stop(record.PeriodicTimer)
		s.Finish("off")
	} else {
		s.Cron(record.PeriodicTimer, p.expr, "")
	}
	return nil
}

func (p *periodic) runTick(ctx context.Context, s *periodicStep) error {
	if p.isOff() {
		return nil
	}
	s.State.AsJobs = false
	if s.Tick().After(s.State.Succeeded) { // a mended tick may be an old one
		s.State.Succeeded = s.Tick()
	}
	return p.run(ctx, s.Tick())
}

func (p *periodic) sendJob(ctx context.Context, s *periodicStep) error {
	if p.isOff() {
		return nil
	}
	s.State = record.PeriodicState{AsJobs: true}
	return SendTo(ctx, p.jobs, record.TickJobsID(p.name), record.TickInput{Tick: s.Tick()}, Unique())
}

func (p *periodic) runJob(ctx context.Context, s *periodicStep, in record.TickInput) error {
	if s.ID == record.PeriodicID(p.name) { // a start that somebody has sent there must not end the schedule
		return p.sendJob(ctx, s)
	}
	if p.isOff() {
		s.Cancel("off")
		return nil
	}
	if err := p.run(ctx, cmp.Or(in.Tick, s.to.Event.CreatedTime)); err != nil {
		return err
	}
	s.Finish(record.Done)
	return nil
}

// PlanRunNow is for the CLI and the web UI.
func (b bridge) PlanRunNow(ctx context.Context, definition string) (control.RunNow, error) {
	return b.f.control.PlanRunNow(ctx, definition)
}
