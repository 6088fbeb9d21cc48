//go:build extra

package cli

import (
	"fmt"
	"testing"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
)

func TestShowDoesNotTakeTheVersionOfARecordForItsCommits(t *testing.T) {
	db, f := aStore(t)
	type wallet struct{ Balance int }
	saved, err := actor.RecordsOf[wallet](f.Store(), "wallet").Save(t.Context(), actor.Record[wallet]{}).Await(t.Context())
	harness.Must(t, err)
	wantTexts(t, do(t, db, "", 0, "show", saved.ID), fmt.Sprintf(", version %d\n", saved.Version))
}
