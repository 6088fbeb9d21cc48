package coordination

import (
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
