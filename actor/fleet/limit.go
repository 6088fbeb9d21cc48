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

// Limit bounds handlers over all processes: see [WithLimit]. Set Running, Rate, or both.
//
// Running is never exceeded while leases hold. A handler keeps its permit until it returns, even beyond its timeout, or until
// [Fleet.Run] returns. The permits of a dead process are free after [WithLease]. On rqlite, clocks must differ by far less than that.
// The handler that gets a permit next sees what its last holder has written with [Exec].
//
// Starts can bunch. A handler may start 0.5 s and a few requests after its reserved time, and then meets the punctual ones.
// On rqlite, differences between clocks add to that. Each process may also add one start, left over from an event that needed no handler.
//
// Groups take turns among the executions that a process has in memory, so after its start it has to read the backlog first.
// Processes share a reached limit evenly. Permits that cannot be divided, such as one for three processes, pass to the next
// process every 2 s, as handlers return.
//
// Processes lease permits in blocks, so most handlers start without a request. The first event of an idle group waits for one
// read and one write.
type Limit struct {
	// Running is how many handlers may run at the same time.
	Running int

	// Rate is how many may start in each Per, which is a second by default. Starts are spaced evenly,
	// and each attempt counts.
	Rate int
	Per  time.Duration
	// Burst is how many may start at once after a rest. The default is one, plus as many as start in 50 ms.
	// That is also the minimum: a smaller number has no effect.
	Burst int

	// By gives each group, such as a tenant, a limit of its own, and lets groups take turns. It returns
	// the group of an execution. The scheduler waits for it, so it must only compute. For work that is enqueued
	// with [Under] and a prefix such as "acme/", it is [path.Dir].
	By func(id string) (group string)

	// Name lets definitions and handlers share the limit, and lets [Fleet.SetLimit] change its numbers at run time. It has
	// up to 100 bytes. Wherever one name is used, the numbers must be the same, and there must be a By in all places or none.
	Name string
}

// WithLimit sets a limit over all processes: for [Define] on all handlers of the definition together, for [On] on that handler.
// A definition's limits leave out requests to cancel. Publishers take none.
//
// An event waits until all of its limits admit it. That takes no worker, counts as no attempt, and writes nothing for the
// event. A stray also waits before it is dropped, and so does its caller. [Fleet.Status], [Fleet.Inspect] and their commands
// name up to five reached limits of the event's definition, the longest queue first, even if only another group has reached them.
//
// The option may be given several times, in any order, for up to 8 bounds. Each Running and each Rate is one bound, and those
// of a definition count towards the 8 of each handler. Without a By or a Name there may be one Running, and one Rate for each
// Per. One more makes the definition panic. Several limits cannot deadlock.
//
// During a deployment each process goes by the numbers in its own program, and one without the limit is not counted.
// These changes make a new limit, which counts apart from the old one:
//
//   - adding, changing or removing a Name;
//   - adding or removing a By, or letting it return other groups;
//   - without a Name: changing a rate's Per, or moving the limit between a definition and a handler.
//
// A new process logs a warning if the old limit is in use when it starts. A rate is in use until it would allow a full burst
// again. So with one start an hour, the warning can come for about an hour after the old processes have left.
//
// There is no warning if By only returns other groups, since functions cannot be compared. Nor is there one if another
// definition of the new program still uses the old Name, and the old process that used the limit last has stopped.
//
// While an event waits at a limit, the later events of its execution wait behind it.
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
