//go:build extra

package main

import (
	"context"
	"path"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet/fleettest"
)

func TestSaga(t *testing.T) {
	for broken, want := range map[string]string{
		"":    "+flight +hotel +car DONE",
		"car": "+flight +hotel +car +car +car -car -hotel -flight FAILED",
	} {
		fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
			var calls []string
			booked := make(map[string]string)
			defineSaga(f.Fleet, agency{
				book: func(_ context.Context, key string) (string, error) {
					booked[key] = path.Base(key)
					if calls = append(calls, "+"+booked[key]); booked[key] == broken {
						panic("after booking")
					}
					return key, nil
				},
				cancel: func(_ context.Context, key string) error { calls = append(calls, "-"+booked[key]); return nil },
			})
			f.Send("trip", "rome", "book", nil)
			f.Advance(time.Second)
			if got := strings.Join(append(calls, string(f.Execution("rome").Status)), " "); got != want {
				t.Errorf("%s, want %s", got, want)
			}
		})
	}
}
