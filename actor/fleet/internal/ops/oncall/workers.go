package oncall

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/sql/lease"
	"github.com/quorate/quorate/store"
)

// Workers lists processes by the leases that they hold anyway.
var Workers = List[Worker]{
	Title: "Workers", Empty: "No worker is running.",
	About:    "Processes by host and process id. A process that has died is listed until its lease expires.",
	Headings: []string{"Worker", "Definition", "Slots", "Lease"},
	read:     workers,
}

// Worker is a process's share of one definition.
type Worker struct {
	// Name is "host:pid". A process of an earlier release has none, and only Linux gives an Identity.
	Name, Identity string
	DefinitionID   string
	Slots          int
	LeaseEnds      time.Time
}

// Process returns what people call the process.
func (w Worker) Process() string {
	return cmp.Or(w.Name, strings.TrimSpace("earlier release "+w.Identity))
}

// Cells implements [Row].
func (w Worker) Cells() []string {
	return []string{w.Process(), w.DefinitionID,
		fmt.Sprintf("%d of %d", w.Slots, store.Slots), "ends in " + words.Short(time.Until(w.LeaseEnds))}
}

func workers(ctx context.Context, s *store.Store, q Query) ([]Worker, error) {
	rows, err := tables.Locks{Store: s}.LiveLeases(ctx)
	if err != nil {
		return nil, err
	}
	found := make(map[Worker]Worker)
	for _, row := range rows {
		if q.Definition != "" && row.Definition != q.Definition {
			continue
		}
		key := Worker{DefinitionID: row.Definition}
		key.Name, key.Identity = lease.Worker(row.Token)
		w := cmp.Or(found[key], key)
		if row.IsSlot {
			w.Slots++
		}
		if row.Ends.After(w.LeaseEnds) {
			w.LeaseEnds = row.Ends
		}
		found[key] = w
	}
	return slices.SortedFunc(maps.Values(found), func(a, b Worker) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.Identity, b.Identity), cmp.Compare(a.DefinitionID, b.DefinitionID))
	}), nil
}
