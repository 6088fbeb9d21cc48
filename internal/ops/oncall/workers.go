package oncall

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/format/record"
	"github.com/quorate/quorate/internal/ops/words"
	"github.com/quorate/quorate/internal/sql/lease"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// Workers lists processes by the leases that they hold anyway.
var Workers = List[Worker]{
	Title: "Workers", Empty: "No worker is running.",
	About:    "Processes by host and process id. One that has died is listed until its lease ends.",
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

// Cells implements [Row].
func (w Worker) Cells() []string {
	return []string{cmp.Or(w.Name, strings.TrimSpace("earlier release "+w.Identity)), w.DefinitionID,
		fmt.Sprintf("%d of %d", w.Slots, store.Slots), "ends in " + words.Short(time.Until(w.LeaseEnds))}
}

const (
	slotsPrefix = "~" + record.SlotsPrefix
	ofFleets    = ` WHERE name>='` + slotsPrefix + `' AND name<'~fleet0'`
	workersSQL  = `SELECT name,token,` + lease.SlotDeadline + ` AS deadline_us,1 AS slots FROM quorate_locks` + ofFleets + ` AND ` + lease.SlotDeadline + `>?1` +
		` UNION ALL SELECT name,token,deadline_us,0 FROM quorate_rwlock_holders` + ofFleets + ` AND deadline_us>?1 AND kind='r'`
)

func workers(ctx context.Context, s *store.Store, q Query) ([]Worker, error) {
	rows, err := queryOptional(ctx, s, "quorate_locks", workersSQL, engine.Now(0))
	if err != nil {
		return nil, err
	}
	found := make(map[Worker]Worker)
	for _, row := range rows {
		key, slots := Worker{DefinitionID: strings.TrimPrefix(row.Text(0), "~")}, int(row.Int(3))
		if slots > 0 { // its name ends in its number
			key.DefinitionID = key.DefinitionID[:max(0, strings.LastIndexByte(key.DefinitionID, '/'))]
		}
		if key.DefinitionID = record.DefinitionOf(key.DefinitionID); q.Definition != "" && key.DefinitionID != q.Definition {
			continue
		}
		key.Name, key.Identity = lease.Worker(row.Text(1))
		w := cmp.Or(found[key], key)
		w.Slots += slots
		if ends := time.UnixMicro(row.Int(2)).UTC(); ends.After(w.LeaseEnds) {
			w.LeaseEnds = ends
		}
		found[key] = w
	}
	return slices.SortedFunc(maps.Values(found), func(a, b Worker) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.Identity, b.Identity), cmp.Compare(a.DefinitionID, b.DefinitionID))
	}), nil
}
