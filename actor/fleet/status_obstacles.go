package fleet

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/data/lookup"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/store"
)

// describeObstacle returns sentences on what holds an execution up although none of its rows tells, or "".
func (f *Fleet) describeObstacle(ctx context.Context, in *Inspection) (string, error) {
	now := time.Now()
	due := slices.IndexFunc(in.Waiting, func(e store.InboxEntry) bool { return !e.Parked && !e.At.After(now) })
	if due >= 0 {
		blocker, err := tables.FindBlocker(ctx, f.store.Sync(), &in.Waiting[due])
		return describeBlocker(blocker), err
	}
	if in.Execution == nil || slices.ContainsFunc(in.Waiting, func(e store.InboxEntry) bool { return lookup.IsRunTimer(&e) }) {
		return "", nil
	}
	isLost, err := lookup.HasLostTimer(ctx, f.store.Sync(), in.Execution)
	if !isLost {
		return "", err
	}
	return " Its timer is gone, so it will not wake: mend it.", nil
}

func describeBlocker(b *tables.Blocker) string {
	if b == nil {
		return ""
	}
	text := fmt.Sprintf(" PostgreSQL's session %d (%s)", b.PID, b.Who)
	if b.HoldsItsRows {
		text += " has its rows locked"
	} else {
		text += " holds up a commit, which may be this one's"
	}
	if b.Age > 0 {
		text += ", in a transaction that began " + words.Short(b.Age) + " ago"
	}
	return text + fmt.Sprintf(". SELECT pg_terminate_backend(%d) ends it.", b.PID)
}

// mayBeCut reports whether [store.Store.Waiting] has returned as many events of some sort as it can.
func mayBeCut(waiting []store.InboxEntry) bool {
	const most = 1000
	var parked, delayed, plain int
	for _, e := range waiting {
		switch {
		case e.Parked:
			parked++
		case e.Name != "" || !e.At.IsZero():
			delayed++
		default:
			plain++
		}
	}
	return max(parked, delayed, plain) >= most
}
