package coordination

import (
	"cmp"
	"context"
	"log/slog"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/cron"
)

// RunnerOptions set up a [Runner]. The zero value means the defaults.
type RunnerOptions struct {
	// Grace is how late a tick may still be run. The default is a minute.
	Grace time.Duration

	// OnMissed is called for ticks that were not run, and OnRun for each run when it has
	// ended. Several jobs may call them at once, and a job's later ticks wait for
	// OnMissed. The defaults log missed ticks as warnings and failed runs as errors.
	OnMissed func(Missed)
	OnRun    func(Run)
}

// JobOptions set up one job of a [Runner]. The zero value means the defaults.
type JobOptions struct {
	// Grace overrides [RunnerOptions.Grace].
	Grace time.Duration
	// CatchUp is how many missed ticks are run, oldest first, however late they are; up to
	// 100. By default only the latest one is run, if it is within Grace.
	CatchUp int
	// Overlap runs a tick even if an earlier one of the job still runs in this process.
	Overlap bool
	// Location is the time zone of a cron expression. The default is UTC.
	Location *time.Location
}

// Missed describes ticks that no process has run. The process that claims the tick after
// them reports them, once.
type Missed struct {
	// Job is the name of the job.
	Job string
	// After is the last tick before them that was claimed; Last is the last of them.
	After, Last time.Time
	// Count is their number. Counting ends at 1,000.
	Count int
	// Reason is why they were not run.
	Reason MissedReason
	// Err is the error, if there was one.
	Err error
}

// MissedReason is why ticks were not run.
type MissedReason string

// The reasons.
const (
	// MissedLate: no process was there in time.
	MissedLate MissedReason = "late"
	// MissedBusy: this process was still running an earlier tick of the job.
	MissedBusy MissedReason = "busy"
	// MissedUnclear: it is unknown who claimed the tick. Another process may have run it.
	MissedUnclear MissedReason = "unclear"
)

// Run describes a run that has ended.
type Run struct {
	Tick
	// Err is what the job returned, or a [*PanicError].
	Err error
	// Took is how long it ran.
	Took time.Duration
}

// Tick is one moment at which a job is due.
type Tick struct {
	// Job is the name of the job.
	Job string
	// Due is when it was due. Together with Job it names the tick, in all processes.
	Due time.Time
}

// Job does the work of a tick. Its context ends with the context of [Runner.Run].
type Job func(ctx context.Context, t Tick) error

// Runner runs periodic jobs. Each tick is run by one of all processes that know the job.
//
// # Rules
//
// A tick is claimed on the [Schedule] with the job's name before it is run, so it runs at
// most once. A process that dies after claiming has used up the tick. There is no leader: a
// job that only one process knows is run by that one.
//
// The engine's clock says when a tick is due. On rqlite that is each process's own, and a
// tick runs as early as the fastest clock says.
//
// A new job begins with its next tick.
//
// If ticks were missed because every process or the database was down, the latest one runs
// if it is within Grace, and the others are reported. With [JobOptions.CatchUp] the last few
// run, however late. Downtime never leads to a run for every tick.
//
// If a tick comes while this process still runs an earlier one of the job, it is claimed and
// reported, so that no other process runs it meanwhile; with [JobOptions.Overlap] it runs
// beside the other. Ticks claimed by different processes may overlap anyway: if that does
// harm, take a [Lock] in the job.
//
// A panic of a job ends up in its [Run], and harms no other job.
//
// # Wrong clocks
//
// A clock that is ahead claims ticks in the future, and the job stalls. Once that clock is
// right again or its process has stopped, the stall lasts at most three of the job's longest
// intervals plus one minute, not counting outages of the database. The ticks of that time
// are not run. A warning is logged if the claim is more than 5 s ahead.
//
// A claim up to a minute ahead is waited out. After one further ahead the schedule is rewound
// to now, so the ticks that ran early run again in their time: the one exception to "at most
// once". SQLite and PostgreSQL have one clock and rewind at once. On rqlite a process first
// waits until two ticks went unclaimed, since its own clock may be behind, and then for the
// minute; for only 5 s if it was running before and its own clock has kept time.
type Runner struct {
	p    *Provider
	opts RunnerOptions

	mu      sync.Mutex
	jobs    []*job
	running bool
}

// Runner returns a runner without jobs. The error is [ErrInvalid].
func (p *Provider) Runner(o RunnerOptions) (*Runner, error) {
	o.Grace = cmp.Or(o.Grace, time.Minute)
	if o.Grace < 0 {
		return nil, invalid("RunnerOptions.Grace", "is negative")
	}
	if o.OnMissed == nil {
		o.OnMissed = func(m Missed) {
			p.log.Warn("coordination: ticks were not run", "job", m.Job, "reason", string(m.Reason), "count", m.Count, "last", m.Last, slog.Any("error", m.Err))
		}
	}
	if o.OnRun == nil {
		o.OnRun = func(r Run) {
			if r.Err != nil {
				p.log.Error("coordination: a job failed", "job", r.Job, "due", r.Due, "error", r.Err)
			}
		}
	}
	return &Runner{p: p, opts: o}, nil
}

// Every adds a job that is due at the multiples of interval since the beginning of 1970 in
// UTC, so that all processes agree on its ticks. The interval is from 1 ms to a year, in
// whole microseconds. Add jobs before Run. Errors are [ErrInvalidName], [ErrInvalid], and
// [ErrReentrant] while Run is under way.
func (r *Runner) Every(name string, interval time.Duration, fn Job, o JobOptions) error {
	switch {
	case interval < time.Millisecond || interval > maxLease:
		return invalid("interval", "is not between 1 ms and a year")
	case interval%time.Microsecond != 0:
		return invalid("interval", "is not in whole microseconds")
	}
	return r.add(name, cron.Every(interval), fn, o)
}

// Cron adds a job that is due by a cron expression, in the time zone of
// [JobOptions.Location]. Errors are as for [Runner.Every], and [*CronError].
//
// An expression has five fields (minute, hour, day of month, month, day of week), or six
// with seconds first. A field is a list of values, ranges (1-5) and steps (*/15, 10-40/10,
// 5/20 for 5 to the end). A range may wrap around (SAT-SUN, 22-6). Months and days of the
// week may be names, from three letters on; 0 and 7 are Sunday, 1 is Monday; ? is *. L is the
// last day of the month, FRIL its last Friday, MON#2 its second Monday. If neither day field
// begins with a star, either day is enough.
//
// There are also @yearly, @annually, @monthly, @weekly, @daily, @midnight and @hourly.
// "@every 1h30m" is [Runner.Every], which ignores time zones; d is 24 hours and w 7 days.
//
// "CRON_TZ=Europe/Berlin" or "TZ=Europe/Berlin" in front names the time zone. If Location is
// set too, it must be the same.
//
// When clocks change, an expression whose hour field names every hour (*) follows elapsed
// time: "every 15 seconds" has no gap, and the repeated hour has its ticks twice. Any other
// expression runs once for each time of day that it names: in a repeated hour the first time
// only, and for a skipped time at the first instant after the gap.
func (r *Runner) Cron(name, expr string, fn Job, o JobOptions) error {
	ticks, err := parseSpec(expr, o.Location)
	if err != nil {
		return err
	}
	if cron.EndsWithYear(ticks) {
		r.p.log.Warn("coordination: six cron fields begin with seconds; if the last one is meant as the year, leave it out", "job", name, "expression", expr)
	}
	return r.add(name, ticks, fn, o)
}

func (r *Runner) add(name string, ticks cron.Schedule, fn Job, o JobOptions) error {
	s, err := r.p.Schedule(name)
	if err != nil {
		return err
	}
	s.watch.ticks = ticks
	o.Grace = cmp.Or(o.Grace, r.opts.Grace)
	switch {
	case fn == nil:
		return invalid("job", "is nil")
	case o.Grace < 0:
		return invalid("JobOptions.Grace", "is negative")
	case o.CatchUp < 0 || o.CatchUp > 100:
		return invalid("JobOptions.CatchUp", "is not between 0 and 100")
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.running {
		return &Error{"add job", name, ErrReentrant}
	}
	for _, other := range r.jobs {
		if other.schedule.name == name {
			return &Error{"add job", name, invalid("name", "is taken by another job of this runner")}
		}
	}
	r.jobs = append(r.jobs, &job{JobOptions: o, r: r, schedule: s, ticks: ticks, fn: fn})
	return nil
}

// Run runs the jobs until ctx ends, waits for those under way, and returns the context's
// cause. It logs errors of the database, and runs ticks late when it is back, within their
// Grace. Otherwise it returns [ErrReentrant] if it is under way already, and [ErrClosed] when
// the provider or the engine is closed.
func (r *Runner) Run(ctx context.Context) error {
	r.mu.Lock()
	if r.running {
		r.mu.Unlock()
		return &Error{"run jobs", "", ErrReentrant}
	}
	r.running = true
	r.mu.Unlock()
	defer func() {
		r.mu.Lock()
		r.running = false
		r.mu.Unlock()
	}()
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	var loops sync.WaitGroup
	for _, j := range r.jobs {
		loops.Go(func() { j.loop(ctx, stop) })
	}
	<-ctx.Done()
	loops.Wait()
	return context.Cause(ctx)
}
