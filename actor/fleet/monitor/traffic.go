package monitor

import (
	"context"
	"fmt"
	"sync"
	"time"
)

const (
	trafficInterval = 5 * time.Second
	trafficKept     = 120 // intervals: ten minutes
)

// traffic knows how many events came in lately.
type traffic struct {
	end  context.CancelFunc
	done chan struct{}

	mu   sync.Mutex
	last reading
	bars []float64 // events a second, the latest last; less than 0 is not known
}

type reading struct {
	at time.Time
	n  int64
}

// start calls first, and then reads the number of events that were ever accepted, again and again.
func (t *traffic) start(first func(context.Context), read func(context.Context) (int64, error)) {
	ctx, end := context.WithCancel(context.Background())
	t.end, t.done = end, make(chan struct{})
	go func() {
		defer close(t.done)
		first(ctx)
		ticks := time.NewTicker(trafficInterval)
		defer ticks.Stop()
		for {
			n, err := read(ctx)
			t.note(reading{time.Now(), n}, err == nil)
			select {
			case <-ticks.C:
			case <-ctx.Done():
				return
			}
		}
	}()
}

func (t *traffic) stop() {
	t.end()
	<-t.done
}

func (t *traffic) note(r reading, known bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	rate := -1.0
	if known && !t.last.at.IsZero() && r.n >= t.last.n {
		rate = float64(r.n-t.last.n) / r.at.Sub(t.last.at).Seconds()
	}
	if !t.last.at.IsZero() {
		t.bars = append(t.bars, rate)
		t.bars = t.bars[max(0, len(t.bars)-trafficKept):]
	}
	if known {
		t.last = r
	}
}

// chart is the traffic as it is drawn: each bar is one interval, in a picture 100 high.
type chart struct {
	Width     int
	Bars      []bar
	Now, Most string // a second
	Known     bool
}

type bar struct {
	X         int
	Y, Height string
}

func (t *traffic) chart() chart {
	t.mu.Lock()
	defer t.mu.Unlock()
	c := chart{Width: trafficKept * 5, Known: len(t.bars) > 0}
	most, now := 0.0, 0.0
	for _, rate := range t.bars {
		most, now = max(most, rate), max(0, rate)
	}
	for i, rate := range t.bars {
		if rate > 0 {
			height := max(2, 100*rate/most)
			c.Bars = append(c.Bars, bar{c.Width - 5*(len(t.bars)-i), fmt.Sprintf("%.1f", 100-height), fmt.Sprintf("%.1f", height)})
		}
	}
	c.Now, c.Most = rateText(now), rateText(most)
	return c
}

func rateText(rate float64) string {
	if rate > 0 && rate < 10 {
		return fmt.Sprintf("%.1f", rate)
	}
	return fmt.Sprintf("%.0f", rate)
}
