package cleanup

import (
	"slices"
	"testing"
	"time"
)

func FuzzTimesOfSuccesses(f *testing.F) {
	f.Add("17672256000000021767225600000001")
	f.Add("#ABCDEFGHIJKLMNO1767225600000001")
	f.Add("keep 1 through 2")
	f.Fuzz(func(t *testing.T, text string) {
		times := decodeTimes(text)
		inOrder := slices.Clone(times)
		slices.Reverse(inOrder)
		if again := decodeTimes(encodeTimes(inOrder)); !slices.EqualFunc(again, times, time.Time.Equal) {
			t.Errorf("%v has become %v", times, again)
		}
	})
}
