//go:build extra

package cli

import (
	"testing"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/sqlite"
)

func TestSendWithAPriority(t *testing.T) {
	db := aFleet(t)
	do(t, db, "", 2, "send", "-priority", "5", "order", "urgent", "placed")
	do(t, db, "", 0, "send", "-priority", "3", "order", "urgent", "placed")
	s, err := store.Open(t.Context(), sqlite.File(db))
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	waiting, err := s.Waiting(t.Context(), "urgent", "order")
	if err != nil || len(waiting) != 1 || record.PriorityOf(&waiting[0].Event).Or(0) != 3 {
		t.Errorf("these events wait: %+v, %v", waiting, err)
	}
}
