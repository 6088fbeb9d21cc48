package client

import (
	"context"
	"errors"
	"sync"
	"testing"
	"testing/synctest"
	"time"
	"unsafe"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/store/engine"
)

// OP-04.
func TestRateLimitHoldsAfterIdling(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		const rate, burst = 10, 5
		l := newRateLimit(rate, burst, time.Now)
		for range 3 {
			<-time.After(5 * time.Second)
			began := time.Now()
			var mu sync.Mutex
			var at []time.Duration
			var wg sync.WaitGroup
			for range 50 {
				wg.Go(func() {
					if err := l.wait(t.Context(), nil); err != nil {
						t.Error(err)
					}
					mu.Lock()
					at = append(at, time.Since(began))
					mu.Unlock()
				})
			}
			wg.Wait()
			perSecond := map[int]int{}
			for _, d := range at {
				perSecond[int(d/time.Second)]++
			}
			if perSecond[0] > rate+burst || perSecond[0] < rate {
				t.Errorf("%d calls in the first second, want at most %d", perSecond[0], rate+burst)
			}
			for s := 1; s < 4; s++ {
				if perSecond[s] > rate {
					t.Errorf("%d calls in second %d, want at most %d", perSecond[s], s, rate)
				}
			}
			if last := at[len(at)-1]; last > 5*time.Second {
				t.Errorf("the last of 50 calls waited %v", last)
			}
		}
	})
}

// OP-05.
func TestRateLimitCanBeCancelled(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		l := newRateLimit(1.0/60, 1, time.Now)
		if err := l.wait(t.Context(), nil); err != nil {
			t.Fatal(err)
		}
		began := time.Now()
		var wg sync.WaitGroup
		for range 100 {
			wg.Go(func() {
				ctx, cancel := context.WithTimeout(t.Context(), 50*time.Millisecond)
				defer cancel()
				if err := l.wait(ctx, nil); !errors.Is(err, context.DeadlineExceeded) {
					t.Errorf("wait: %v", err)
				}
			})
		}
		wg.Wait()
		if d := time.Since(began); d != 50*time.Millisecond {
			t.Errorf("cancelled calls waited %v", d)
		}
		// They used up no permit: the next one comes a minute after the first.
		if err := l.wait(t.Context(), nil); err != nil {
			t.Fatal(err)
		}
		if d := time.Since(began); d != time.Minute {
			t.Errorf("the next permit came after %v, want 1 minute", d)
		}
		// A caller that waits returns as soon as the engine is closed.
		done := make(chan error)
		closed := make(chan struct{})
		go func() { done <- l.wait(context.Background(), closed) }()
		synctest.Wait()
		closing := time.Now()
		close(closed)
		if err := <-done; err != engine.ErrClosed || time.Since(closing) != 0 {
			t.Errorf("wait during close: %v after %v", err, time.Since(closing))
		}
		synctest.Wait() // ends only if no goroutine remains
	})
}

// A permit that was not taken in time does not add to the burst.
func TestRateLimitBanksNoMoreThanTheBurst(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		l := newRateLimit(1, 2, time.Now)
		for range 2 {
			if err := l.wait(t.Context(), nil); err != nil {
				t.Fatal(err)
			}
		}
		ctx, cancel := context.WithTimeout(t.Context(), time.Millisecond)
		if l.wait(ctx, nil) == nil {
			t.Fatal("third permit at once")
		}
		cancel()
		<-time.After(time.Minute)
		began := time.Now()
		for range 2 {
			if err := l.wait(t.Context(), nil); err != nil {
				t.Fatal(err)
			}
		}
		if d := time.Since(began); d != 0 {
			t.Errorf("a burst of 2 took %v", d)
		}
		if err := l.wait(t.Context(), nil); err != nil {
			t.Fatal(err)
		}
		if d := time.Since(began); d < time.Second {
			t.Errorf("a third call went after %v", d)
		}
	})
}

func TestRenewalsAndOtherCallsDoNotWaitForEachOthersBacklog(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		other, renewal := t.Context(), enginectx.Renewal.Mark(t.Context())
		for _, kinds := range []struct{ backlog, latecomer context.Context }{{other, renewal}, {renewal, other}} {
			l := newRateLimit(1, 1, time.Now)
			wait := func(ctx context.Context) {
				if err := l.wait(ctx, nil); err != nil {
					t.Error(err)
				}
			}
			began := time.Now()
			var backlog sync.WaitGroup
			for range 100 {
				backlog.Go(func() { wait(kinds.backlog) })
			}
			synctest.Wait()
			wait(kinds.latecomer)
			if took := time.Since(began); took > 2*time.Second {
				t.Errorf("the latecomer waited %v", took)
			}
			backlog.Wait()
			if took := time.Since(began); took != 100*time.Second {
				t.Errorf("101 calls took %v at one per second", took)
			}
		}
	})
}

// setBack returns t as it would be after the system's clock has been set back: with the same monotonic reading. Package time
// has no way to do that. It keeps the seconds of the wall clock above the 30 bits of the nanoseconds, in its first word.
func setBack(t time.Time, seconds uint64) time.Time {
	*(*uint64)(unsafe.Pointer(&t)) -= seconds << 30
	return t
}

func TestRateLimitIgnoresAClockThatIsSetBack(t *testing.T) {
	if now := time.Now(); setBack(now, 60).Unix() != now.Unix()-60 || !setBack(now, 60).Equal(now) {
		t.Fatal("setBack does not fit this release of Go")
	}
	var seconds uint64
	l := newRateLimit(1000, 1, func() time.Time { return setBack(time.Now(), seconds) })
	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second)
	defer cancel()
	for _, seconds = range []uint64{0, 3600, 3600} {
		if err := l.wait(ctx, nil); err != nil {
			t.Fatalf("with the clock %d s back: %v", seconds, err)
		}
	}
}
