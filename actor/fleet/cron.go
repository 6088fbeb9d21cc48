package fleet

import (
	"fmt"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/store"
)

// NextTick returns the first time after t at which a cron expression fires. Use it to validate user input
// before passing it to [Step.Cron]. Any error matches [store.ErrInvalid].
//
// An expression can have up to 1,024 bytes. The zone "Local" is rejected. "@every" accepts an interval
// between 1 ms and a year, and fires at multiples of that interval since the Unix epoch.
//
// If both the day of the month and the day of the week are restricted, either may match: "0 0 13 * FRI" fires
// on every 13th and on every Friday. If one of the two begins with a star, both must match: "0 0 */2 * FRI"
// fires on Fridays with an odd date.
//
// When daylight saving time skips a scheduled time, the tick fires right after the gap. When it repeats a scheduled
// time, the tick fires once. An expression that matches every hour, such as "0 * * * *", is an exception: it keeps
// firing at its usual interval through the clock change.
func NextTick(expr, zone string, t time.Time) (time.Time, error) {
	return effects.NextTick(expr, zone, t)
}

// Cron sets a repeating timer. The [OnTimer] handler of that name runs at each tick of a cron expression,
// such as "0 9 * * MON-FRI" or "@every 5m", until you call [Step.Stop] or the execution ends. zone is a time
// zone such as "Europe/Berlin", or "" for UTC. An invalid expression or zone is a [Permanent] error, so
// validate user input with [NextTick].
//
// Setting the same schedule again has no effect. Any other timer of that name is replaced, and its parked
// ticks are removed.
//
// # Missed and failed ticks
//
// The following rules also apply to [Periodic], unless it is configured to run its ticks as jobs.
//
//   - Ticks that are missed because of an outage, a suspension or a slow handler are merged into one tick, which has
//     the time of the first missed tick.
//   - When a tick succeeds after retries, the ticks that fell due during the retries are skipped.
//   - When a tick is parked, the schedule continues. The ticks that fell due during its retries are merged
//     into one, which runs next. With [WithHalt], that tick waits too.
//   - When [OnFailure] handles a failed tick, the schedule continues.
//   - A parked tick that you retry runs with its original time, and does not affect the schedule.
//   - When a tick is discarded, even before it is due, the schedule continues with the next tick.
//   - Changing the expression or zone removes the old schedule with its pending and parked ticks. So does
//     calling [Step.After], [Step.At] or Stop with the timer's name. Each removed tick that was parked or
//     overdue is logged with its time and error.
//
// The next tick is computed from the clock of the process that handles the current one, so a clock that runs ahead
// skips ticks. A process that lacks the data for a schedule's time zone leaves that schedule's ticks to other
// processes.
//
// A schedule stops if its pending tick is deleted with SQL, or is discarded while the execution's JSON is
// corrupt. To restart it, call Cron again after that tick's time has passed.
func (s step) Cron(name, expr, zone string) { s.to.Cron(name, expr, zone) }

// Tick returns the scheduled time, in UTC, of the [Step.Cron] tick being handled. If several missed ticks
// were merged, it returns the time of the first. The value is the same in every attempt, even after parking.
// For other events, Tick returns the zero time.
func (s step) Tick() (t time.Time) { return record.TickOf(&s.to.Event) }

// describeSchedules returns a sentence for each repeating timer, each with a space in front.
func describeSchedules(x *store.Execution) string {
	if x == nil || x.Status.Finished() {
		return ""
	}
	var text strings.Builder
	for _, name := range record.Scheduled(x) {
		c, _, _ := record.ScheduleOf(x, name)
		fmt.Fprintf(&text, " Its timer %q repeats on the schedule %q", name, c.Expr)
		if c.Zone != "" {
			text.WriteString(" in " + c.Zone)
		}
		text.WriteString(".")
	}
	return text.String()
}
