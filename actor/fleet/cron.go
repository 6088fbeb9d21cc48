package fleet

import (
	"fmt"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/internal/format/record"
	"github.com/quorate/quorate/store"
)

// NextTick returns the first time after t that a schedule of [Step.Cron] names. Use it to check
// what a user has entered. Its errors match [store.ErrInvalid].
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
