package cleanup_test

import (
	"slices"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/sql/cleanup"
)

func FuzzTimesOfSuccesses(f *testing.F) {
	f.Add("17672256000000021767225600000001")
	f.Add("#ABCDEFGHIJKLMNO1767225600000001")
	f.Add("keep 1 through 2")
	f.Fuzz(func(t *testing.T, text string) {
		times := cleanup.DecodeTimes(text)
		inOrder := slices.Clone(times)
		slices.Reverse(inOrder)
		if again := cleanup.DecodeTimes(cleanup.EncodeTimes(inOrder)); !slices.EqualFunc(again, times, time.Time.Equal) {
			t.Errorf("%v has become %v", times, again)
		}
	})
}
