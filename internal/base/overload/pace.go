package overload

import "time"

// Pace sizes batches so that a request takes only a part of the time that its operations have.
//
// A slow database needs many seconds for a few full batches. Their operations would expire in
// flight with unknown outcomes, and lease renewals would wait behind them. Pace prevents that much
// as TCP's slow start does. After a request that was far too slow, it returns to the smallest
// batches. Their duration shows the fixed cost of a request, which no smaller batch can avoid.
// Batches then grow until they add a quarter of the operations' time to that cost, or double it.
//
// A load is an amount of work in flight, measured in full batches.
type Pace struct {
	window      float64 // the load that all requests together may have
	firstWindow float64 // the window while nothing is known about the database
	maxWindow   float64
	restarted   time.Time     // when window was last set to smallestWindow
	quickest    time.Duration // the shortest answered request since the restart, or zero
	slowest     time.Duration // the longest recent request

	// The ratio of these moving averages is the database's recent throughput, by Little's law.
	meanItems float64 // operations in flight
	meanTook  float64 // nanoseconds per request
}

const (
	// MaxBudget is the most time that Pace assumes an operation to have. Requests then take about a
	// second, which is well below the timeouts of a lease renewal and of an attempt on rqlite.
	MaxBudget = 5 * time.Second
	// minBudget keeps the ordinary jitter of a busy machine from shrinking the batches.
	minBudget = 200 * time.Millisecond
	// smallestWindow is 16 operations with the default batch size.
	smallestWindow = 1.0 / 64
	// firstOperations is the size of the first window.
	firstOperations = 1024
)

// NewPace returns the pace of a queue with the given batch size and number of concurrent requests.
func NewPace(maxBatch, maxRequests int) Pace {
	maxWindow := float64(maxRequests)
	first := min(maxWindow, firstOperations/float64(maxBatch))
	return Pace{window: first, firstWindow: first, maxWindow: maxWindow}
}

// Relax ends the effect of past slow requests, so that they do not delay the next burst.
func (p *Pace) Relax() { p.window = max(p.window, p.firstWindow) }

// Share returns the fraction of a full batch that may be sent beside other requests with the given
// total load. It divides the window evenly, so that requests overlap.
func (p *Pace) Share(others int, load float64) float64 {
	even := p.window / float64(others+1)
	free := max(p.window-load, smallestWindow/p.maxWindow)
	return min(1, even, free)
}

// Window returns the load that all requests together may have.
func (p *Pace) Window() float64 { return p.window }

// IsStale reports whether a request with the given start was sized before the last restart.
func (p *Pace) IsStale(start time.Time) bool { return start.Before(p.restarted) }

// Request describes a request that has ended.
type Request struct {
	Start time.Time
	Took  time.Duration
	// Budget is the time that its operations had in all, up to MaxBudget.
	Budget time.Duration
	// Load is the total load in flight when the request was sent, including its own.
	Load float64
	// Items is the number of operations in those requests.
	Items int
	// StaleLoad is the part of Load that was sent before the last restart: see [Pace.IsStale].
	StaleLoad float64
	// Window is the value of [Pace.Window] when the request was sent.
	Window float64
	// IsPressed is set if the queue is overloaded, or holds a burst that can wait. Otherwise the
	// database keeps up however slow its requests are, and smaller batches could only do harm.
	IsPressed bool
	// WasAnswered is set if the database answered the request.
	WasAnswered bool
}

// Observe adjusts the window after a request. A request that was far too slow restarts the window at
// its smallest size. An answered request lets it grow to the load that would take the target duration.
func (p *Pace) Observe(r Request) {
	p.recordSpeed(r)
	if p.IsStale(r.Start) {
		return
	}
	took := max(r.Took, time.Nanosecond)
	if r.WasAnswered && (p.quickest == 0 || took < p.quickest) {
		p.quickest = took
	}
	allowance := max(r.Budget, minBudget) / 4
	target := p.quickest + max(p.quickest, allowance)
	wasGivenUp := !r.WasAnswered && took > 2*allowance
	isTooSlow := took > 2*target || wasGivenUp
	isSlowAtAnySize := r.WasAnswered && r.Load <= smallestWindow && took > MaxBudget/2
	// A small request that has passed large ones from before the restart does not show what the database can take.
	// Only those old requests count, so the condition ends with them.
	hasOvertaken := r.StaleLoad > 2*r.Window
	switch {
	case isSlowAtAnySize:
		// The time is fixed cost, which small batches would only pay more often.
		p.quickest = took
		p.Relax()
	case isTooSlow && r.IsPressed:
		p.window = smallestWindow
		p.restarted = r.Start.Add(r.Took)
		p.quickest = 0
	case r.WasAnswered && !hasOvertaken:
		// A small request can pass in a link's buffers much faster than a large one, so the window at most doubles.
		affordable := min(r.Load, r.Window) * float64(target) / float64(took)
		p.window = min(p.maxWindow, max(p.window, min(affordable, 2*r.Window)))
	}
}

// recordSpeed updates the estimates of a request's duration and of the throughput.
func (p *Pace) recordSpeed(r Request) {
	if r.Took >= MaxBudget {
		return // The request has met a stall, which says nothing about the next one.
	}
	p.slowest = max(r.Took, p.slowest-p.slowest/8)
	if r.WasAnswered {
		p.meanTook += (float64(r.Took) - p.meanTook) / 4
		p.meanItems += (float64(r.Items) - p.meanItems) / 4
	}
}

// CanFinish reports whether the database, at its recent rate, completes the given number of operations in time.
func (p *Pace) CanFinish(operations int, within time.Duration) bool {
	return float64(operations)*p.meanTook < p.meanItems*float64(within)
}

// Needs returns how much time an operation should have left when it is sent. pending is the length of its queue, and
// budget is the total time that it had. The result is less than budget, so that some operations are sent however slow
// requests are.
//
// A safety margin costs nothing while some operations must fail anyway. But if the database can
// finish all of them, the margin alone would cause failures, and the overload would never end.
func (p *Pace) Needs(pending int, budget time.Duration) time.Duration {
	needed := p.slowest
	if !p.CanFinish(pending, budget) {
		needed *= 2
	}
	return min(needed, min(budget, MaxBudget)/4*3)
}
