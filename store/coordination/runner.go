package coordination

import (
	"cmp"
	"context"
	"log/slog"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/cron"
)

// RunnerOptions configures a [Runner]. A zero field selects its default.
type RunnerOptions struct {
	// Grace is how long after its scheduled time a job may still start. The default is a minute.
	Grace time.Duration

	// OnMissed is called for scheduled times (ticks) at which a job did not run, and OnRun for each
	// run when it has ended. Several jobs may call them at once, and a job's later ticks wait for
	// OnMissed. The defaults log missed ticks as warnings and failed runs as errors.
	OnMissed func(Missed)
	OnRun    func(Run)
}

// JobOptions configures one job of a [Runner]. A zero field selects its default.
type JobOptions struct {
	// Grace overrides [RunnerOptions.Grace].
	Grace time.Duration
	// CatchUp is how many missed scheduled times are run, oldest first, however late they are; up
	// to 100. By default only the latest one is run, if it is within Grace.
	CatchUp int
	// Overlap starts the job on schedule even if its previous run has not finished. By default a job
	// has one run at a time across all processes.
	Overlap bool
	// Location is the time zone of a cron expression. The default is UTC.
	Location *time.Location
}

// Missed describes consecutive scheduled times (ticks) at which a job did not run. Only one process
// passes it to [RunnerOptions.OnMissed]: the one that takes on the job's next tick.
type Missed struct {
	// Job is the name of the job.
	Job string
	// After is the last claimed tick before the missed ones. Last is the last missed tick.
	After, Last time.Time
	// Count is the number of missed ticks.
	Count int
	// Reason explains why the ticks were not run.
	Reason MissedReason
	// Err is the error, if there was one.
	Err error
}

// MissedReason explains why a job did not run at a scheduled time.
type MissedReason string

// These are the reasons why a job did not run at a scheduled time, which is called a tick.
const (
	// MissedLate means that no process could start the tick in time.
	MissedLate MissedReason = "late"
	// MissedBusy means that a process was still running an earlier tick of the job.
	MissedBusy MissedReason = "busy"
	// MissedUnclear means that the outcome of the claim is unknown. Another process may have run
	// the tick.
	MissedUnclear MissedReason = "unclear"
)

// Run describes a finished run of a job, for [RunnerOptions.OnRun].
type Run struct {
	Tick
	// Err is what the job returned, or a [*PanicError].
	Err error
	// Took is the run's duration.
	Took time.Duration
}

// Tick is one moment at which a job is due.
type Tick struct {
	// Job is the name of the job.
	Job string
	// Due is the scheduled time. Job and Due together identify the tick across all processes.
	Due time.Time
}

// Job is the function that a [Runner] calls at each scheduled time. Its context ends with the
// context of [Runner.Run]. Without [JobOptions.Overlap], it also ends, with the cause [ErrLost], if
// the process cannot renew the job's lock and the next tick is due.
type Job func(ctx context.Context, t Tick) error

// Runner runs periodic jobs. Each scheduled time, called a tick, runs in just one of the processes
// that have registered the job. Create a Runner with [Provider.Runner], add jobs with
// [Runner.Every] or [Runner.Cron], and call [Runner.Run].
//
// # Guarantees
//
//   - A tick runs at most once, because a process first claims it on the [Schedule] with the job's
//     name. If the process dies after its claim, the tick is not retried. There is no leader, so
//     processes may register different jobs.
//   - A new job starts with its next tick.
//   - After downtime, the latest missed tick runs if it is within Grace, and the others are
//     reported as missed. With [JobOptions.CatchUp], a limited number of recent ticks run, however
//     late.
//   - Runs do not overlap, unless [JobOptions.Overlap] is set, because each holds a [Lock]. A tick
//     that is due while any process runs the job is reported as missed. With a CatchUp above 1, it
//     waits instead. The run of a process that has died counts until its lease of 15 s expires.
//   - A job's panic is reported in its [Run], and does not affect other jobs.
//
// # Wrong clocks
//
// Ticks are due by the database's clock.
//
// While that clock is ahead, future ticks are claimed, which stalls the job. Once it is
// corrected, the stall lasts at most three of the job's longest intervals plus
// one minute, excluding database outages. Ticks during the stall are not run. A claim more than 5 s
// ahead causes a warning in the log.
//
// If a claim is at most a minute ahead, the runner waits for that time. If it is further ahead, the
// schedule is rewound to the present, and the ticks that ran early run again. This is the only
// exception to "at most once". On SQLite and PostgreSQL, the rewind is immediate. On rqlite, a
// new leader's clock could be behind, so the runner first waits until two ticks have gone unclaimed, and
// then for another minute. That minute shrinks to 5 s if the process was already running and the
// clock has not jumped since.
type Runner struct {
	p    *Provider
	opts RunnerOptions

	mu      sync.Mutex
	jobs    []*job
	running bool
}

// Runner returns a scheduler for periodic jobs. Add jobs with [Runner.Every] or [Runner.Cron], and
// then call [Runner.Run]. Runner fails with [ErrInvalid] if an option is invalid.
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

// Every adds a job that calls fn at each multiple of interval since the Unix epoch, so that all
// processes agree on the times. name identifies the job across processes. The interval must be a
// whole number of microseconds, from 1 ms to a year. Add jobs before you call Run, or Every fails
// with [ErrReentrant]. It can also fail with [ErrInvalidName] or [ErrInvalid].
func (r *Runner) Every(name string, interval time.Duration, fn Job, o JobOptions) error {
	switch {
	case interval < time.Millisecond || interval > maxLease:
		return invalid("interval", "is not between 1 ms and a year")
	case interval%time.Microsecond != 0:
		return invalid("interval", "is not in whole microseconds")
	}
	return r.add(name, cron.Every(interval), fn, o)
}

// Cron adds a job that calls fn at the times that match the cron expression expr, in the time zone
// [JobOptions.Location]. name identifies the job across processes. Cron fails like [Runner.Every],
// or with a [*CronError].
//
// An expression has five fields (minute, hour, day of month, month, day of week), or six with
// seconds first. A field is a list of values, ranges (1-5) and steps (*/15, 10-40/10, or 5/20 to
// start at 5). A range may wrap around (SAT-SUN, 22-6). Months and weekdays may be names of at
// least three letters. Sunday is 0 or 7, and ? means *. L is the last day of the month, FRIL its
// last Friday, and MON#2 its second Monday. If neither day field begins with *, a day matches if
// either field does. There is no field for the year, so six fields with ? in the third or fifth are
// refused as ambiguous.
//
// The shorthands @yearly, @annually, @monthly, @weekly, @daily, @midnight and @hourly are
// supported. "@every 1h30m" works like [Runner.Every] and ignores time zones. It also accepts the
// units d (24 hours) and w (7 days).
//
// A prefix such as "CRON_TZ=Europe/Berlin" or "TZ=Europe/Berlin" sets the time zone. If Location is
// also set, the two must agree.
//
// At a daylight saving change, an expression that matches every hour (*) follows elapsed time: it
// has no gap, and runs in both occurrences of a repeated hour. Any other expression runs once for
// each time of day that it names. A repeated time runs at its first occurrence, and a skipped time
// runs immediately after the gap.
func (r *Runner) Cron(name, expr string, fn Job, o JobOptions) error {
	ticks, err := parseSpec(expr, o.Location)
	if err != nil {
		return err
	}
	if cron.EndsWithYear(ticks) {
		return &CronError{Expr: expr, Reason: "is ambiguous: six fields begin with seconds; leave out the year, or write * for ?"}
	}
	return r.add(name, ticks, fn, o)
}

func (r *Runner) add(name string, ticks cron.Schedule, fn Job, o JobOptions) error {
	s, err := r.p.Schedule(name)
	if err != nil {
		return err
	}
	s.watch.ticks = ticks
	lock, err := r.p.jobLock(name)
	if err != nil {
		return err
	}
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
	r.jobs = append(r.jobs, &job{JobOptions: o, r: r, schedule: s, lock: lock, ticks: ticks, fn: fn})
	return nil
}

// Run runs the jobs until ctx ends, waits for running jobs, and returns the context's cause. It
// logs database errors, and after an outage starts overdue jobs that are still within
// [RunnerOptions.Grace]. It returns [ErrReentrant] if the runner is already running, and
// [ErrClosed] if the provider or the engine is closed.
//
// If ctx ends while a tick is being claimed, Run waits for the claim for up to the provider's time
// limit. It then calls the job, with a context that has already ended.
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
