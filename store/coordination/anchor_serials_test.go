package coordination

import (
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/sql/lease"
)

func FuzzBitmap(f *testing.F) {
	for _, seed := range []string{"", "0:6 2:1", "\x00\x3e\x3f\x7d\x7e", "-1:-1 x 1:"} {
		f.Add(seed, uint32(0))
	}
	f.Fuzz(func(t *testing.T, text string, first uint32) {
		parseBitmap(text) // It must not panic.
		want := make(map[serial]bool)
		for _, b := range []byte(text) {
			want[serial(first)+serial(b)] = true
		}
		if got := parseBitmap(formatBitmap(slices.Collect(maps.Keys(want)))); !maps.Equal(got, want) {
			t.Errorf("got %v, want %v", got, want)
		}
	})
}

func TestRenewalNoticesOtherTokensWithTheSameCountAndSum(t *testing.T) {
	inBubble(t, func(f *fixture) {
		workers := f.workers(f.tap.Engine, 1, 1, 4, f.sameClock)
		after(6 * time.Second)
		for from, to := range map[serial]serial{1: 0, 4: 5} {
			f.foreign(fmt.Sprintf("UPDATE quorate_locks SET token='%s/'||%s WHERE %s='%s'", to.id(), lease.AnchorToken, lease.SlotID, from.id()))
		}
		after(7 * time.Second)
		f.eachHolds(workers, 4)
		if n := f.number(fmt.Sprint("SELECT count(*) FROM quorate_locks WHERE fence>", firstSecond)); n != 2 {
			f.Errorf("%d slots were given up and taken again, want 2", n)
		}
	})
}
