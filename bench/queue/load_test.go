//go:build extra

package queue

import (
	"cmp"
	"math"
	"math/rand/v2"
	"slices"
	"time"
)

// load is a fleet and what it is sent.
type load struct {
	name              string
	machines, workers int
	// limit bounds the jobs that run in the whole fleet, unless it is 0.
	limit int
	// distance is the round trip to the database, and polls tells that it sends no notifications.
	distance time.Duration
	polls    bool

	jobs   int
	median time.Duration
	// busy is the share of the fleet that the jobs keep at work.
	busy float64
	// The shares of the jobs that are urgent, fail once, are sent for later, or are unique.
	urgent, failing, delayed, unique float64

	// bySend tells that urgent jobs are of the same definition as the others, and are sent with a priority.
	bySend bool

	// released is how many requests release 0.5 takes for each job, with the seed 1.
	released float64
}

// sigma gives the durations a long tail: one job in twenty takes over five times the median.
const sigma = 1.0

type job struct {
	sent, delay, takes    time.Duration
	urgent, fails, unique bool
}

// try is an attempt of a job.
type try struct{ due, began time.Duration }

func (t try) wait() time.Duration { return t.began - t.due }

func (l load) capacity() int { return cmp.Or(l.limit, l.machines*l.workers) }

// backoff is the pause after a failed attempt.
func (l load) backoff() time.Duration { return 2 * l.median }

// arrivals returns jobs that come at random.
func (l load) arrivals(seed uint64) []job {
	random, traits := rand.New(rand.NewPCG(seed, 0)), rand.New(rand.NewPCG(seed, 1))
	mean := float64(l.median) * math.Exp(sigma*sigma/2) * (1 + l.failing)
	gap := mean / (l.busy * float64(l.capacity()))
	jobs := make([]job, l.jobs)
	var now time.Duration
	for i := range jobs {
		now += time.Millisecond + time.Duration(random.ExpFloat64()*gap)
		takes := time.Duration(float64(l.median) * math.Exp(sigma*random.NormFloat64()))
		j := job{sent: now, takes: min(takes, 25*l.median), urgent: random.Float64() < l.urgent}
		j.fails = traits.Float64() < l.failing
		if traits.Float64() < l.delayed {
			j.delay = time.Duration(traits.Float64() * 6 * float64(l.median))
		}
		j.unique = traits.Float64() < l.unique
		jobs[i] = j
	}
	return jobs
}

// ideal returns the attempts of each job if every free worker at once takes the oldest urgent one, or else the oldest.
func (l load) ideal(jobs []job) [][]try {
	type waiting struct {
		job int
		due time.Duration
	}
	var line []waiting
	for i, j := range jobs {
		line = append(line, waiting{i, j.sent + j.delay})
	}
	tries := make([][]try, len(jobs))
	free := make([]time.Duration, l.capacity())
	for len(line) > 0 {
		slices.Sort(free)
		slices.SortStableFunc(line, func(a, b waiting) int { return cmp.Compare(a.due, b.due) })
		now := max(free[0], line[0].due)
		at := max(0, slices.IndexFunc(line, func(w waiting) bool { return jobs[w.job].urgent && w.due <= now }))
		next := line[at]
		line = slices.Delete(line, at, at+1)
		tries[next.job] = append(tries[next.job], try{next.due, now})
		free[0] = now + jobs[next.job].takes
		if jobs[next.job].fails && len(tries[next.job]) == 1 {
			line = append(line, waiting{next.job, free[0] + l.backoff()})
		}
	}
	return tries
}
