package sched

import "time"

// turnover counts how often a definition's code has lately been quick to return. About as much work will get a worker
// in the next moments, so the scheduler may prepare that much beyond its workers.
type turnover struct {
	since             time.Time // when the current window began
	current, previous int
}

const turnoverWindow = 250 * time.Millisecond

// add notes that code which began at a time has returned.
func (t *turnover) add(now, began time.Time) {
	if now.Sub(began) < slowRun {
		t.advance(now)
		t.current++
	}
}

// recent returns the count of the last one or two windows.
func (t *turnover) recent(now time.Time) int {
	t.advance(now)
	return t.current + t.previous
}

func (t *turnover) advance(now time.Time) {
	switch age := now.Sub(t.since); {
	case age >= 2*turnoverWindow, age < 0:
		*t = turnover{since: now}
	case age >= turnoverWindow:
		*t = turnover{since: now, previous: t.current}
	}
}
