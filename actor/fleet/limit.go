package fleet

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/actor/fleet/internal/sched/permit"
	"github.com/quorate/quorate/actor/fleet/internal/worker"
	"github.com/quorate/quorate/internal/base/names"
	"github.com/quorate/quorate/store"
)

// Limit is a concurrency limit or rate limit that applies across all processes. Set Running, Rate or both,
// and pass the Limit to [WithLimit].
//
// A concurrency limit works like a semaphore with Running permits. Each running job or handler holds one, so the
// limit is never exceeded while processes keep their leases. A handler holds its permit until it returns, even past
// its timeout, or until [Fleet.Run] returns. The next holder of a permit sees what the previous holder wrote with
// [Exec]. The permits of a dead process are released when its lease expires (see [WithLease]).
//
// A Limit's Rate is an average, which can be exceeded over a short period. Each handler reserves a start time, but
// may start late by 0.5 s plus a few database requests, so starts can bunch up. On rqlite, clock skew adds to that
// delay. Each process may also start one extra handler with a reservation that an earlier event did not use.
//
// The groups of [Limit.By] are served round-robin, but a process considers only the executions that it has loaded
// into memory. A newly started process may therefore favour some groups until it has read the backlog. A group that
// has been idle for a whole round goes first once, behind other groups that are still waiting for their first turn.
//
// When a limit is reached, processes share its permits evenly. If the permits do not divide evenly, as with one permit
// for three processes, the leftover permits move to the next process every 2 s as handlers return. Even an urgent job
// then waits until its process gets a permit, which can take over 20 s with ten processes.
//
// Work with several limits normally holds no permit while it waits. If other jobs keep one of those limits busy, it
// can therefore get less than its share. So that it does not starve, it occasionally keeps a Running permit idle for up
// to 3 s, or a rate for a few of its intervals, while it waits for its other limits. If several kinds of jobs reach
// different combinations of slow rates, their throughput can fall to about half of what the limits allow.
//
// Each process reserves several of a limit's permits at a time, so most handlers start without a database request.
// After a group has been idle, its first event waits for one database read and one write for each limit. Beside
// other limits, a rate of less than one start per second, such as a daily quota, is not reserved in stock. That avoids
// wasting the quota, but jobs wait for those requests more often.
type Limit struct {
	// Running is the maximum number of jobs or handlers that run at the same time.
	Running int

	// Rate is the number of attempts, including retries, that may start in each period Per. Per defaults to one
	// second. Starts are spaced evenly.
	Rate int
	Per  time.Duration
	// Burst is the number of attempts that may start at once after an idle period. The default is one plus the
	// number that Rate allows in 50 ms. Values below the default have no effect.
	Burst int

	// By maps an execution's id to a group, such as a tenant. The limit then applies to each group separately,
	// and groups are served in turn. The scheduler calls By synchronously, so it must be fast and must not block.
	//
	// For work enqueued with [Under] and a prefix such as "acme/", return the part of the id before its first
	// slash. [path.Dir] is correct only if no id has a second slash: it would put "acme/17/1" in a different
	// group than "acme/17".
	By func(id string) (group string)

	// Name lets several definitions and handlers share one limit, and lets [Fleet.SetLimit] change it at run
	// time. It can have up to 100 bytes. All limits with the same name must have the same numbers, and either all
	// or none of them must set By.
	Name string
}

// WithLimit sets a concurrency or rate limit that applies across all processes. Passed to [Job] or [Define],
// it limits all work of the definition together, except cancellation requests. Passed to [On], it limits that
// handler. Publishers cannot have limits.
//
// An event waits until all of its limits admit it, and the later events of its execution wait behind it.
// Waiting occupies no worker, uses no attempt, and causes no write for the event. An undeliverable event also
// waits before it is dropped, which delays the error to its caller.
//
// [Fleet.Status], [Fleet.Inspect] and the matching CLI commands show up to five of a definition's limits that are
// currently reached, longest queue first. They show a limit if any group has reached it, even a group that the
// inspected execution does not belong to.
//
// You can pass WithLimit several times, in any order, and the limits cannot deadlock. A handler and its definition
// can have up to 8 limits in total, where a Limit that sets both Running and Rate counts as two. Among limits without
// By or Name, only one can set Running, and no two rate limits can have the same Per. Exceeding these numbers causes
// a panic at registration.
//
// # Changing a limit
//
// During a deployment, each process uses the numbers in its own code, and work in a process without the limit
// is not counted. The following changes create a new limit, which is counted separately from the old one:
//
//   - adding, changing or removing Name;
//   - adding or removing By, or changing the groups that it returns;
//   - for a limit without a Name, changing Per or moving the limit between a definition and a handler.
//
// If a deployment replaces a limit, each new process logs a warning at startup while the old limit is still in use.
// A rate limit counts as in use until it would allow a full burst again. With a rate of one per hour, the warning
// can therefore appear for about an hour after the old processes have stopped.
//
// In two cases, no warning is logged at startup although a limit has been replaced. The first is when only the By
// function has changed, because functions cannot be compared. The second is when the Name has changed, another
// definition still uses the old Name, and the old process that last used the limit has stopped.
func WithLimit(l Limit) Option {
	return func(o *options) {
		const levels = ofDefinition | ofHandler
		o.at(levels, "WithLimit", true)
		if field := l.wrongField(); field != "" {
			o.at(levels, field, false)
		}
		if o.wrong != nil {
			return
		}
		n := l.numbers()
		running := permit.Limit{Name: "running", Running: n.Running}
		rate := permit.Limit{Name: "rate per " + n.Per.String(), Interval: n.Interval(), Burst: n.Burst}
		if l.Name != "" {
			running.Definition, running.Name, running.Named = record.NamedLimitPrefix+l.Name, record.RunningBound, true
			rate.Definition, rate.Name, rate.Named = record.NamedLimitPrefix+l.Name, record.RateBound, true
			o.namedLimits = append(slices.Clip(o.namedLimits), l)
		}
		if n.Running > 0 {
			o.addLimit(l.By, running)
		}
		if n.Rate > 0 {
			o.addLimit(l.By, rate)
		}
	}
}

// maxLimitName keeps the names of a limit's rows below the length at which they are stored as hashes.
const maxLimitName = 100

// wrongField names the first field that is out of range, or returns "".
func (l *Limit) wrongField() string {
	const year = 366 * 24 * time.Hour
	per := cmp.Or(l.Per, time.Second)
	validRate := l.Rate > 0 && time.Duration(l.Rate) <= per
	noRate := l.Rate == 0 && l.Per == 0 && l.Burst == 0
	switch {
	case l.Name != "" && names.Check("Name", l.Name, maxLimitName) != nil:
		return "Limit.Name"
	case l.Running < 0, l.Running == 0 && l.Rate == 0:
		return "Limit.Running"
	case per <= 0, per > year:
		return "Limit.Per"
	case !validRate && !noRate:
		return "Limit.Rate"
	case l.Burst < 0, validRate && time.Duration(l.Burst) > 10*year/l.numbers().Interval():
		return "Limit.Burst"
	}
	return ""
}

// numbers returns the limit's numbers with their defaults.
func (l *Limit) numbers() record.LimitNumbers {
	n := record.LimitNumbers{Running: l.Running, Grouped: l.By != nil}
	if l.Rate > 0 {
		n.Rate, n.Per, n.Burst = l.Rate, cmp.Or(l.Per, time.Second), max(l.Burst, 1)
	}
	return n
}

func (o *options) addLimit(by func(string) string, l permit.Limit) {
	if by != nil {
		// Functions cannot be compared, so each further one counts as another grouping. A named limit has only one.
		grouped := l.Name + record.ByGroup
		l.Name = grouped
		for n := 2; !l.Named && o.hasLimit(l); n++ {
			l.Name = fmt.Sprint(grouped, " ", n)
		}
	}
	switch {
	case o.wrong != nil:
	case o.hasLimit(l):
		name := cmp.Or(strings.TrimPrefix(l.Definition, record.NamedLimitPrefix), l.Name)
		o.wrong = &store.InvalidError{Field: "WithLimit", Reason: fmt.Sprintf("sets %q twice", name)}
	case len(o.limits) == sched.MaxLimits:
		o.wrong = &store.InvalidError{Field: "WithLimit", Reason: fmt.Sprintf("sets more than %d bounds on one handler", sched.MaxLimits)}
	}
	o.limits = append(slices.Clip(o.limits), worker.Limit{Limit: l, By: by, OfHandler: o.level&ofHandler != 0})
}

// hasLimit reports whether the options have a bound with the same ledgers as l.
func (o *options) hasLimit(l permit.Limit) bool {
	return slices.ContainsFunc(o.limits, func(other worker.Limit) bool {
		samePlace := l.Named || other.OfHandler == (o.level&ofHandler != 0)
		return samePlace && other.Definition == l.Definition && other.Name == l.Name
	})
}
