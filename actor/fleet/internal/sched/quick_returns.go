package sched

import "time"

// turnover counts how often a definition's code has lately been quick to return. About as much work will get a worker
// in the next moments, so the scheduler may prepare that much beyond its workers.
type quickReturnCounter struct {
	periodStart       time.Time // when the current window began
	current, previous int
}

const quickReturnPeriod = 250 * time.Millisecond

// add notes that code which began at a time has returned.
func (q *quickReturnCounter) add(now, began time.Time) {
	if now.Sub(began) < slowRunTime {
		q.advance(now)
		q.current++
	}
}

// recent returns the count of the last one or two windows.
func (q *quickReturnCounter) recent(now time.Time) int {
	q.advance(now)
	return q.current + q.previous
}

func (q *quickReturnCounter) advance(now time.Time) {
	switch age := now.Sub(q.periodStart); {
	case age >= 2*quickReturnPeriod, age < 0:
		*q = quickReturnCounter{periodStart: now}
	case age >= quickReturnPeriod:
		*q = quickReturnCounter{periodStart: now, previous: q.current}
	}
}
