package coordination

import (
	"testing"
	"time"
)

func TestDeprecatedSweep(t *testing.T) {
	for interval, want := range map[time.Duration]bool{time.Minute: true, -1: false} {
		bubble(t, func(f *fixture) {
			p, err := Open(f.ctx, f.tap, WithSweep(interval))
			f.ok(err)
			f.cache(p, "prices", CacheOptions{})
			after(5 * time.Minute)
			if swept := p.Stats().Writes > 0; swept != want {
				t.Errorf("WithSweep(%v): swept is %v", interval, swept)
			}
			f.ok(p.Close(f.ctx))
		})
	}
}

func TestDeprecatedOptions(t *testing.T) {
	if CatchUp(3) != (JobOptions{CatchUp: 3}) || Overlap() != (JobOptions{Overlap: true}) || WithGrace(day) != (JobOptions{Grace: day}) {
		t.Error(CatchUp(3), Overlap(), WithGrace(day))
	}
	bubble(t, func(f *fixture) {
		for name, got := range map[string]time.Duration{
			"lock":     f.lock("a", LockOptions{Retry: time.Second}).opts.RetryInterval,
			"both":     f.lock("a", LockOptions{Retry: time.Hour, RetryInterval: time.Second}).opts.RetryInterval,
			"rwlock":   f.rwlock(RWLockOptions{Retry: time.Second}).opts.RetryInterval,
			"election": f.election(f.p, ElectionOptions{Retry: time.Second}).opts.RetryInterval,
		} {
			if got != time.Second {
				t.Errorf("%s: the interval is %v", name, got)
			}
		}
	})
}
