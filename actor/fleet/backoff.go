package fleet

import (
	"fmt"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/sched/attempt"
)

// WithBackoff sets a function that computes the delay after each failed attempt. It receives the number of
// the failed attempt, starting at 1, and the attempt's error, so it can honour a Retry-After header. The
// delay is used exactly as returned, without jitter or an upper bound, and survives restarts.
// [WithMaxAttempts] still limits the number of attempts.
//
// The backoff function must not block or have side effects, and may be called concurrently. If it panics or returns
// a negative delay, an error is logged and the delay of [WithRetryPause] is used.
//
// WithBackoff can be set at any level (see [Option]). If WithRetryPause is set too, the option at the more
// specific level wins. At the same level, the later option wins.
func WithBackoff(pause func(attempt int, err error) time.Duration) Option {
	return func(o *options) {
		o.at(anywhere, "WithBackoff", pause != nil)
		o.backoff = pause
	}
}

// schedule returns the function of WithBackoff with a guard against its mistakes, or nil if there is none.
func (o *options) schedule() attempt.Schedule {
	if o.backoff == nil {
		return nil
	}
	backoff, log, news := o.backoff, o.log, o.news
	return func(attempt int, failure error) (pause time.Duration, ok bool) {
		err := fault.Safely(func() error {
			pause = backoff(attempt, failure)
			if pause < 0 {
				return fmt.Errorf("the pause is %s", pause)
			}
			return nil
		})
		if err != nil && news.IsNews("backoff") {
			log.Error("fleet: the function of WithBackoff has failed, so the default backoff applies", "attempt", attempt, "error", err)
		}
		return pause, err == nil
	}
}
