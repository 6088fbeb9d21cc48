package feed

import (
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"
	"time"
)

func TestEachOwnedSlotIsInOneScan(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	f, now := New(Config{}, nil), time.Time{}
	removed, setAside := 0, 0
	for range 2000 {
		id := random.Int64N(40)
		definition := strconv.FormatInt(id%3, 10)
		switch s := f.slots[id]; {
		case s == nil:
			f.AddSlot(now, definition, id, nil)
		case random.IntN(2) == 0:
			f.RemoveSlot(id)
			removed++
		case f.isLive(s):
			f.Throttle(definition)
			setAside++
			if slices.ContainsFunc(f.live.slots, func(s *slot) bool { return s.definition == definition }) {
				t.Fatal("a throttled definition still has a live slot")
			}
		default:
			f.mergeIntoLive(now, s.scan)
		}
		scanned := slotIDs(append([]*scan{&f.live}, f.backlogs...)...)[1:]
		slices.Sort(scanned)
		if owned := slices.Sorted(maps.Keys(f.slots)); !slices.Equal(scanned, owned) {
			t.Fatalf("the scans read the slots %v, want %v", scanned, owned)
		}
	}
	if removed == 0 || setAside == 0 {
		t.Errorf("%d slots were removed and %d definitions set aside, want some of each", removed, setAside)
	}
}
