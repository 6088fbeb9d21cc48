//go:build extra

package selection_test

import (
	"testing"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/internal/ops/selection"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store"
)

func TestAChangeSparesARecordThatHasLostItsKey(t *testing.T) {
	type player struct {
		Team   string
		Points int
	}
	for _, key := range []string{"Team", "lower(Team), Points desc"} {
		fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
			ctx, players := t.Context(), actor.RecordsOf[player](f.Store(), "player")
			harness.Must(t, players.EnsureIndex(ctx, key))
			set := func(id string, to player) {
				_, err := players.Upsert(ctx, id, func(p *player, _ *store.Commit) error {
					*p = to
					return nil
				}).Await(ctx)
				harness.Must(t, err)
			}
			set("stays", player{"red", 1})
			set("leaves", player{"red", 2})
			q := selection.Executions{ListQuery: players.Where(key, "red")}
			listed, _, err := q.Find(ctx, f.Fleet, 10)
			harness.Must(t, err)

			set("stays", player{"red", 3})
			set("leaves", player{"blue", 2})
			send := q.Sending(f.Fleet, "greet", store.Object{})
			if len(listed) != 2 {
				t.Fatalf("by %q, %d were listed", key, len(listed))
			}
			for _, it := range listed {
				if n, err := send(ctx, []store.Summary{it}); (n == 1) != (it.ID == "stays") || err != nil {
					t.Errorf("by %q, %d messages went to the record that %s: %v", key, n, it.ID, err)
				}
			}
		})
	}
}
