package fleet

import (
	"fmt"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/sched/attempt"
)

// WithBackoff sets the pause after each failed attempt by a function. attempt is the one that has failed, from 1, and
// err is its error, so the pause can follow a Retry-After. The pause is kept as given, without jitter or an upper
// bound, and also across restarts. [WithMaxAttempts] still says when the attempts end.
//
// The function must only compute, and may be called concurrently. If it panics or returns a negative pause, that is
// logged, and the pause is that of [WithRetryPause]. Of these two options, the closer or later one counts. For all levels.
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
