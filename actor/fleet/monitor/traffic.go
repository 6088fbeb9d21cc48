package monitor

import (
	"context"
	"fmt"
	"math"
	"sync"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/store"
)

const (
	trafficInterval = 5 * time.Second
	perMinute       = int(time.Minute / trafficInterval)
	trafficKept     = 60 * perMinute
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

// trafficView is the traffic as it is shown.
type trafficView struct {
	Plot      plot
	Sum       int    // of the plot
	Now       string // per second
	Known     bool
	IsPartial bool // it covers less than an hour
}

func (t *traffic) view() trafficView {
	t.mu.Lock()
	defer t.mu.Unlock()
	sum, now := 0.0, 0.0
	for _, rate := range t.bars {
		now = max(0, rate)
		sum += now * trafficInterval.Seconds()
	}
	minutes := make([]point, trafficKept/perMinute)
	for i, rate := range t.bars {
		age := (len(t.bars) - 1 - i) / perMinute
		minutes[len(minutes)-1-age].good += max(0, rate) * trafficInterval.Seconds()
	}
	for i := range minutes {
		minutes[i].title = words.Number(store.Count{N: int(math.Round(minutes[i].good))}, "event")
	}
	picture := newPlot("Events that were sent in each of the last 60 minutes", minutes, lastHour, wholeNumber)
	return trafficView{Plot: picture, Sum: int(math.Round(sum)), Now: rateText(now), Known: len(t.bars) > 0, IsPartial: len(t.bars) < trafficKept}
}

func rateText(rate float64) string {
	if rate > 0 && rate < 10 {
		return fmt.Sprintf("%.1f", rate)
	}
	return fmt.Sprintf("%.0f", rate)
}
