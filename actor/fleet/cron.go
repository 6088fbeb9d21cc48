package fleet

import (
	"fmt"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/store"
)

// NextTick returns the first time after t that a schedule of [Step.Cron] names. Use it to check
// what a user has entered. Its errors match [store.ErrInvalid].
//
// An expression has at most 1,024 bytes, and the zone "Local" is refused. "@every" takes an interval from 1 ms to a year,
// and names its multiples since 1970.
//
// If both day fields are restricted, either is enough: "0 0 13 * FRI" ticks on each 13th and on each Friday. If one begins
// with a star, both must match: "0 0 */2 * FRI" ticks on Fridays with an odd date.
//
// When clocks change, a skipped time fires right after the gap, and a repeated one fires once. An expression for every
// hour, such as "0 * * * *", follows elapsed time instead.
func NextTick(expr, zone string, t time.Time) (time.Time, error) {
	return effects.NextTick(expr, zone, t)
}

// Cron sets a timer that repeats until [Step.Stop] or the end of the execution: its handler, see
// [OnTimer], runs at each tick of a cron expression such as "0 9 * * MON-FRI" or "@every 5m". zone
// is a name such as "Europe/Berlin"; "" means UTC. A wrong one, or a wrong expression, fails the step
// for good: see [NextTick].
//
// Missed ticks become one, and a tick that is parked or discarded does not end the schedule. Setting
// the same schedule again changes nothing. Any other timer of that name is replaced, with its parked
// ticks.
//
// # Missed and failed ticks
//
// These rules hold for [Periodic] too, unless its ticks are jobs.
//
//   - Ticks that are missed, as in an outage, a suspension or a slow handler, become one with the time of the first.
//   - When a tick succeeds after retries, the ticks that passed meanwhile are skipped.
//   - When a tick is parked, those that passed during its retries become one, which runs next. [WithHalt] holds that tick
//     too. If [OnFailure] takes a tick, the schedule goes on.
//   - A parked tick that is mended runs with its old time, and the schedule stays as it is.
//   - After a tick is discarded, even before it is due, the schedule goes on with the next.
//   - Another expression or zone, [Step.After], [Step.At] and Stop remove the old schedule with its pending and parked
//     ticks. The log names each that was parked or overdue, with its time and error.
//
// The next tick follows from the clock of the process that handles this one, so a clock that is ahead skips ticks. A
// process that does not know a stored zone leaves its ticks to others.
//
// A schedule stands still if its pending tick is deleted by SQL, or discarded while the execution's JSON is broken. Calling
// Cron again after that tick's time restarts it.
func (s step) Cron(name, expr, zone string) { s.to.Cron(name, expr, zone) }

// Tick returns, in UTC, the time for which a tick of [Step.Cron] was scheduled: the first, if several
// were missed. It is the same in each attempt and after a replay. For other events it is zero.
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
