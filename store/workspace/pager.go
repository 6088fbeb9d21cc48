package workspace

import (
	"context"
	"errors"
	"time"

	"github.com/quorate/quorate/store/engine"
)

const (
	// maxPageSize is the most events that a subscription reads at once.
	maxPageSize = 500
	// These bound the time after which a page counts as too slow.
	minPageTime, maxPageTime = 5 * time.Second, time.Minute
)

// pager reads the pages of one subscription. It does not know the speed of the link in advance. So a page that fails
// or is too slow shrinks to an eighth, and a quick one doubles.
type pager struct {
	s    *Store
	ref  Ref
	size int
	// latency is the duration of the quickest read since the last failure, or 0. A smaller page would not save that time.
	latency time.Duration
}

// read returns the next events after the cursor. A page that is too large or too slow is no error, unless it is a single event.
func (p *pager) read(ctx context.Context, level engine.Consistency, cursor int64) (view, error) {
	for {
		began, limit := time.Now(), min(minPageTime+4*p.latency, maxPageTime)
		v, err := p.readWithin(ctx, limit, level, cursor)
		took := time.Since(began)
		if err == nil {
			if p.latency == 0 || took < p.latency {
				p.latency = took
			}
			mayDouble := len(v.events) == p.size && took < limit/3
			if mayDouble {
				p.size = min(2*p.size, maxPageSize)
			}
			return v, nil
		}
		wasTooMuch := p.size > 1 && (took >= limit || errors.Is(err, engine.ErrTooLarge))
		// Other failures may be due to the size too, such as a timeout of the server or of a proxy.
		p.size, p.latency = max(p.size/8, 1), 0
		if !wasTooMuch || ctx.Err() != nil {
			return view{}, err
		}
	}
}

// readWithin reads one page. A single event has no time limit, because there is no smaller page to try.
func (p *pager) readWithin(ctx context.Context, limit time.Duration, level engine.Consistency, cursor int64) (view, error) {
	if p.size > 1 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, limit)
		defer cancel()
	}
	bounds := pageBounds{after: cursor, events: int64(p.size), bytes: maxPageBytes}
	results, err := p.s.query(ctx, level, p.s.askForView(p.ref, bounds)...)
	if err != nil {
		return view{}, err
	}
	return viewOf(results, cursor)
}
