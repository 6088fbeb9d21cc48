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
	// A page of enoughBytes does not grow, because a larger one would save little time.
	enoughBytes = 8 << 20
	// These bound the time after which a page counts as too slow.
	minPageTime, maxPageTime = 5 * time.Second, time.Minute
)

// pager reads the pages of one subscription. It knows neither the size of the events nor the speed of the link in
// advance. So a page that fails or is too slow shrinks to an eighth, and a small and quick one doubles.
type pager struct {
	s    *Store
	ref  Ref
	size int
	// latency is the duration of the quickest read since the last failure, or 0. A smaller page would not save that time.
	latency time.Duration
}

// read returns the next events after the cursor. A page that is too large or too slow is no error, unless it is a single event.
func (p *pager) read(ctx context.Context, cursor int64) ([]stored, error) {
	for {
		began, limit := time.Now(), min(minPageTime+4*p.latency, maxPageTime)
		page, err := p.readWithin(ctx, limit, cursor)
		took := time.Since(began)
		if err == nil {
			if p.latency == 0 || took < p.latency {
				p.latency = took
			}
			mayDouble := len(page) == p.size && took < limit/3 && bytesOf(page) < enoughBytes
			if mayDouble {
				p.size = min(2*p.size, maxPageSize)
			}
			return page, nil
		}
		wasTooMuch := p.size > 1 && (took >= limit || errors.Is(err, engine.ErrTooLarge))
		// Other failures may be due to the size too, such as a timeout of the server or of a proxy.
		p.size, p.latency = max(p.size/8, 1), 0
		if !wasTooMuch || ctx.Err() != nil {
			return nil, err
		}
	}
}

// readWithin reads one page. A single event has no time limit, because there is no smaller page to try.
func (p *pager) readWithin(ctx context.Context, limit time.Duration, cursor int64) ([]stored, error) {
	if p.size > 1 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, limit)
		defer cancel()
	}
	q := Query{After: cursor, Limit: p.size}
	return p.s.events(ctx, engine.Weak, p.ref, q.statement(p.s.dialect(), p.ref))
}

func bytesOf(page []stored) (n int) {
	for i := range page {
		n += len(page[i].Event) + len(page[i].headers)
	}
	return n
}
