package conformance

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres/postgrestest"
	"github.com/quorate/quorate/store/sqlite"
)

func TestSQLiteReadsBySlot(t *testing.T) {
	eng, err := sqlite.Open(":memory:")
	if err != nil {
		t.Fatal(err)
	}
	defer eng.Close()
	readBySlot(t, eng)
}

func TestPostgresReadsBySlot(t *testing.T) {
	eng := &remembering{Engine: openPostgres(t, postgrestest.Schema(t))}
	defer eng.Close()
	readBySlot(t, eng)
	if plan := explain(t, eng); !strings.Contains(plan, "quorate_inbox_slot") {
		t.Errorf("few slots are not found by their index:\n%s", plan)
	}
}

// readBySlot reads every other slot of 70 definitions, and then a few.
func readBySlot(t *testing.T, eng engine.Engine) {
	check := func(_ int, err error) {
		if err != nil {
			t.Fatal(err)
		}
	}
	st, err := store.New(t.Context(), eng)
	check(0, err)
	sends := make([]store.Send, 300)
	for i := range sends {
		sends[i] = store.Send{DefinitionID: "0", ExecutionID: fmt.Sprint(i), Event: store.Event{ID: "e"}}
	}
	w, err := st.PrepareSend(sends...)
	check(0, err)
	st.Apply(t.Context(), []*store.Write{w}, check)
	var many []int64
	for i := range 70 * store.Slots / 2 {
		many = append(many, store.Slot(fmt.Sprint(2*i/store.Slots), "")&^0xff|int64(2*i+1)%store.Slots)
	}
	for _, slots := range [][]int64{many, {many[31], -1, many[0], many[0], many[7], many[40]}} {
		var got, want []int64
		for i, e := range sends {
			if slices.Contains(slots, store.Slot(e.DefinitionID, e.ExecutionID)) {
				want = append(want, int64(i+1))
			}
		}
		for q := (store.InboxQuery{Slots: slots, Limit: len(want) / 3}); ; {
			page, err := st.Inbox(t.Context(), q)
			if check(0, err); len(page) == 0 {
				break
			}
			for _, e := range page {
				got, q.After = append(got, e.Seq), e.Seq
			}
		}
		if len(want) < 6 || !slices.Equal(got, want) {
			t.Errorf("%d slots have the events %v, want %v", len(slots), got, want)
		}
	}
}
