package joblist

import (
	"context"
	"fmt"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

// mostSchedules bounds how many periodic jobs [UnlistedTicks] reads.
const mostSchedules = 200

// UnlistedTick is a failed tick of a periodic job without history. Such a tick is a timer, so no list of jobs has it.
type UnlistedTick struct {
	// ID is the execution of the schedule.
	ID, Definition string
}

// Remark returns a sentence for the operator, saying that the tick is left out.
func (t UnlistedTick) Remark() string {
	return fmt.Sprintf("Left out: a failed tick of the periodic job %q. Ticks are jobs only with fleet.WithHistory.", t.Definition)
}

// UnlistedTicks returns the failed ticks that the author of a query probably expects it to select.
func UnlistedTicks(ctx context.Context, s *store.Store, q Query) ([]UnlistedTick, error) {
	f := newFilter(q)
	if !f.wants(jobrows.Retrying, jobrows.Parked, jobrows.Failed) {
		return nil, nil
	}
	// Any kind of failure is worth a remark, and the time of a tick's last attempt is not read.
	f.States = nil
	f.Since = time.Time{}

	page, err := s.List(ctx, store.ListQuery{DefinitionID: q.Definition, IDPrefix: record.PeriodicPrefix, Limit: mostSchedules})
	if err != nil {
		return nil, err
	}
	var ticks []UnlistedTick
	for _, x := range page.Items {
		if x.ID != record.PeriodicID(x.DefinitionID) {
			continue
		}
		failed, err := tables.Events{Store: s, Definition: x.DefinitionID, ID: x.ID}.LastFailed(ctx)
		if err != nil {
			return nil, err
		}
		if failed == nil || !record.IsTick(&failed.Event) {
			continue
		}
		row := Row{ID: x.ID, Definition: x.DefinitionID, Info: InfoOf[jobrows.State](nil, failed)}
		if f.keeps(&row) {
			ticks = append(ticks, UnlistedTick{ID: x.ID, Definition: x.DefinitionID})
		}
	}
	return ticks, nil
}
