//go:build paid

package tagged

import (
	"time"

	"github.com/quorate/quorate/actor/fleet/flow"
)

func Bill(r *flow.Run, _ string) (time.Time, error) {
	return time.Now(), flow.Sleep(r, "month", time.Hour)
}
