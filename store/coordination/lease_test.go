package coordination

import (
	"fmt"
	"testing"
	"time"
)

func TestLeaseOfAClockThatIsAheadLastsAsLongAsItIsRenewed(t *testing.T) {
	inBubble(t, func(f *fixture) {
		const ttl = 30 * time.Second
		acquires := func(p *Provider, holder string, want bool) {
			f.Helper()
			if got, err := p.AcquireLease(f.ctx, "job", holder, ttl); got != want || err != nil {
				f.Fatalf("%s: got %v, %v, want %v", holder, got, err, want)
			}
		}
		ahead, _ := f.wrong(day)
		for range 3 {
			acquires(ahead, "a", true)
			acquires(f.p, "b", false)
			after(ttl - time.Second)
			acquires(f.p, "b", false)
		}
		after(time.Second)
		acquires(f.p, "b", true)
	})
}

func TestLeasesThatNobodyReleasesLeaveNoRows(t *testing.T) {
	const abandoned, kept = sweepRows + 1, 3
	for rows, opt := range map[int]Option{kept: nil, kept + abandoned: WithoutSharedClock()} {
		bubble(t, func(f *fixture) {
			acquire := func(name string, ttl time.Duration) {
				if got, err := f.p.AcquireLease(f.ctx, name, "holder", ttl); !got || err != nil {
					f.Fatal(got, err)
				}
			}
			for i := range abandoned {
				acquire(fmt.Sprint("job/", i), time.Minute)
			}
			acquire("live", 24*time.Hour)
			_, err := f.p.do(f.ctx, "prepare", "", statement(raiseEpochSQL), f.p.lockAcquire("fenced", "token", time.Minute, noRevision))
			f.ok(err)
			after(3 * time.Hour)
			if n := f.count("quorate_locks"); int(n) != rows {
				f.Errorf("%d rows, want %d", n, rows)
			}
		}, opt)
	}
}
