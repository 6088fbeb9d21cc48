//go:build extra

package selection

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/store"
)

func TestParseRate(t *testing.T) {
	for text, want := range map[string]string{"10": "10/s", "2.5/s": "2.5/s", "120 / min": "2/s", "7/m": "7/m", "1/h": "1/h",
		"": "", "0": "", "-1": "", "NaN": "", "Inf": "", "10/d": "", "1,000": "", "0/d": "", "1e-9": ""} {
		if r, err := ParseRate(text); (err == nil) != (want != "") || err == nil && r.String() != want {
			t.Errorf("%q is %s, %v", text, r, err)
		}
	}
}

func TestAChangeKeepsItsRate(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		for _, r := range []Rate{0.1, 3, 10, 100} {
			var at []time.Time
			change := Change[int](func(_ context.Context, part []int) (int, error) {
				for range part {
					at = append(at, time.Now())
				}
				if len(at) == len(part) {
					time.Sleep(time.Hour) // must not be made up for
				}
				return len(part), nil
			})
			if n, err := change.All(t.Context(), make([]int, 500), r, func(int) {}); n != 500 || err != nil {
				t.Fatal(n, err)
			}
			if took := at[499].Sub(at[100]); (took - r.Takes(399)).Abs() > time.Second/4 {
				t.Errorf("400 at %s take %s", r, took)
			}
		}
	})
}

func TestAChangeEndsAtAnOutageOrInterruption(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		for _, c := range []struct {
			third, want error
			changed     int
		}{{store.ErrInvalidData, store.ErrInvalidData, 4}, {store.ErrOutcomeUnknown, store.ErrOutcomeUnknown, 2}, {nil, context.DeadlineExceeded, 5}} {
			ctx, cancel := context.WithTimeout(t.Context(), 4500*time.Millisecond)
			n, err := Change[int](func(_ context.Context, part []int) (int, error) {
				if part[0] == 3 && c.third != nil {
					return 0, c.third
				}
				return 1, nil
			}).All(ctx, []int{1, 2, 3, 4, 5, 6}, 1, func(int) {})
			if cancel(); n != c.changed || !errors.Is(err, c.want) {
				t.Errorf("%v: %d changed, %v", c.third, n, err)
			}
		}
	})
}
