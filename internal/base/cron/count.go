package cron

import (
	"math/bits"
	"time"
)

// Count returns how many ticks lie after one time and before another. It takes at most one step for most hours, however
// many ticks they have.
func Count(s Schedule, after, before time.Time) (n int) {
	if every, ok := s.(Every); ok {
		step := time.Duration(every).Microseconds()
		return int(max(0, before.Add(-1).UnixMicro()/step-after.UnixMicro()/step))
	}
	c, isCron := s.(*cron)
	for t := s.Next(after); !t.IsZero() && t.Before(before); t = s.Next(t) {
		if isCron {
			if start, isPlain := c.hourOf(t); isPlain && start.After(after) && !start.Add(time.Hour).After(before) {
				n += bits.OnesCount64(c.minute) * bits.OnesCount64(c.second)
				t = start.Add(time.Hour - time.Second)
				after = t
				continue
			}
		}
		n++
		after = t
	}
	return n
}

// hourOf returns the start of the local hour that contains t, and whether no change of the clocks is near it.
func (c *cron) hourOf(t time.Time) (start time.Time, isPlain bool) {
	const margin = 3 * time.Hour // more than clocks are set back or forward
	local := t.In(c.loc)
	start = local.Add(-time.Duration(local.Minute()*60+local.Second()) * time.Second)
	_, earlier := start.Add(-margin).Zone()
	_, later := start.Add(margin).Zone()
	return start, earlier == later
}
