package selection

import (
	"context"
	"errors"
	"iter"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/internal/base/retry"
)

// Rate is how many executions or events a change takes in a second at most. 0 sets no limit.
type Rate float64

// ParseRate reads a number per second, or one with a unit: 10, 0.5, 10/s, 100/m, 500/h.
func ParseRate(text string) (Rate, error) {
	number, unit, _ := strings.Cut(strings.ReplaceAll(text, " ", ""), "/")
	seconds := map[string]float64{"": 1, "s": 1, "m": 60, "min": 60, "h": 3600}[unit]
	n, err := strconv.ParseFloat(number, 64)
	if rate := n / seconds; err == nil && rate >= 1.0/3600 && rate <= 1e6 {
		return Rate(rate), nil
	}
	return 0, errors.New("it is not a rate such as 10/s, 100/m or 500/h, from 1/h to 1000000/s")
}

func (r Rate) String() string {
	n, unit := float64(r), "/s"
	if n*60 < 1 {
		n, unit = n*3600, "/h"
	} else if n < 1 {
		n, unit = n*60, "/m"
	}
	return strconv.FormatFloat(n, 'f', -1, 32) + unit
}

// Takes returns how long n take.
func (r Rate) Takes(n int) time.Duration {
	return time.Duration(min(float64(n)/float64(r), 1e9) * float64(time.Second))
}

// For is what a question says about changing n, or "".
func (r Rate) For(n int) string {
	if r == 0 {
		return ""
	}
	return " at " + r.String() + ", which takes " + words.Short(r.Takes(n))
}

// Parts yields a list in parts of at most so many, each when the rate allows. Time that a slow part has lost
// is not made up for. If ctx ends, it yields that error last.
func Parts[T any](ctx context.Context, list []T, most int, r Rate) iter.Seq2[[]T, error] {
	return func(yield func([]T, error) bool) {
		if r > 0 {
			most = min(most, max(1, int(r/4)))
		}
		var next time.Time
		for part := range slices.Chunk(list, most) {
			if wait := time.Until(next); ctx.Err() != nil || wait > 0 && !retry.Sleep(ctx, wait) {
				yield(nil, context.Cause(ctx))
				return
			}
			if r > 0 {
				next = time.Now().Add(r.Takes(len(part)))
			}
			if !yield(part, nil) {
				return
			}
		}
	}
}
