package sched

import "time"

// quickReturnCounter counts how often a definition's code has recently returned within slowRunTime. About as much work
// will get a worker in the next moments, so the count limits how many mailboxes are prefetched and how many tasks
// yield.
type quickReturnCounter struct {
	periodStart       time.Time // when the current period began
	current, previous int       // the counts of the current and the previous period
}

const quickReturnPeriod = 250 * time.Millisecond

// add records that code which started at began has returned. It counts only if it was quick.
func (q *quickReturnCounter) add(now, began time.Time) {
	if now.Sub(began) < slowRunTime {
		q.advance(now)
		q.current++
	}
}

// recent returns the number of quick returns in the current and the previous period.
func (q *quickReturnCounter) recent(now time.Time) int {
	q.advance(now)
	return q.current + q.previous
}

// advance starts a new period if the current one is over. It discards both counts after a long pause, or if the clock
// went back.
func (q *quickReturnCounter) advance(now time.Time) {
	age := now.Sub(q.periodStart)
	bothPeriodsAreOver := age >= 2*quickReturnPeriod
	clockWentBack := age < 0
	switch {
	case bothPeriodsAreOver, clockWentBack:
		*q = quickReturnCounter{periodStart: now}
	case age >= quickReturnPeriod:
		*q = quickReturnCounter{periodStart: now, previous: q.current}
	}
}
