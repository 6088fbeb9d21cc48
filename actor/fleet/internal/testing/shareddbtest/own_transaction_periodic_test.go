//go:build extra

package shareddbtest

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
)

// The ticks fall due together, so they would otherwise share a batch.
func TestTicksGetTheirOwnTransactions(t *testing.T) {
	const schedules = 12
	for name, option := range map[string]fleet.Option{"as timers": nil, "as jobs": fleet.WithHistory(5)} {
		t.Run(name, func(t *testing.T) {
			s, _ := openLogged(t, "direct", sharing)
			s.exec("CREATE TABLE ticks(schedule int,tx xid8 DEFAULT pg_current_xact_id())")
			for i := range schedules {
				fleet.Periodic(s.Fleet, fmt.Sprint("report", i), "@every 1s", func(ctx context.Context, _ time.Time) error {
					return fleet.Exec(ctx, fmt.Sprintf("INSERT INTO ticks VALUES(%d)", i))
				}, fleet.WithOwnTransaction(), option)
			}
			s.start()
			s.await(fmt.Sprint(schedules), "SELECT count(DISTINCT schedule) FROM ticks")
			s.want("0", "SELECT count(*)-count(DISTINCT tx) FROM ticks")
		})
	}
}
