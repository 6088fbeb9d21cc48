package plan_test

import (
	"fmt"
	"testing"

	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

// The statement for several rows states its condition in other words than the one for a single row.
func TestAppendsFollowTheLastRowOfTheirOwnStream(t *testing.T) {
	streams := []struct {
		stored []string // the tokens of the rows that the stream has
		behind string
		wins   bool
	}{
		{nil, "", true},
		{nil, "gone", false},
		{[]string{"a"}, "", false},
		{[]string{"b"}, "b", true},
		{[]string{"c", "d"}, "c", false},
		{[]string{"e", "f"}, "f", true},
		{[]string{"g"}, "b", false},
	}
	for _, rows := range []int{1, 64} {
		eng, err := sqlite.Open(":memory:")
		if err != nil {
			t.Fatal(err)
		}
		defer eng.Close()
		if err := store.Migrate(t.Context(), eng); err != nil {
			t.Fatal(err)
		}
		var setup []engine.Statement
		var writes []*plan.Write
		for i, s := range streams {
			seq, id := int64(i+1), fmt.Sprint("x", i)
			setup = append(setup, engine.Statement{
				SQL:  `INSERT INTO quorate_inbox(seq,definition_id,execution_id,event) VALUES(?,'d',?,'{"kind":"k"}')`,
				Args: []engine.Value{engine.Int(seq), engine.Text(id)},
			})
			for place, token := range s.stored {
				setup = append(setup, engine.Statement{
					SQL:  `INSERT INTO quorate_streams(execution_id,place,next_place,scope,token,entry) VALUES(?1,?2,?2+1,1,?3,'{}')`,
					Args: []engine.Value{engine.Text(id), engine.Int(int64(place)), engine.Text(token)},
				})
			}
			writes = append(writes, &plan.Write{Kind: plan.KindAppend, ID: id, Plain: &plan.Plain{Append: &plan.Append{
				StreamRow: plan.StreamRow{Place: 5, Next: 6, Token: "new-" + id, Behind: s.behind, Entry: "{}"},
				Event:     plan.InboxRow{Seq: seq, Execution: id, Fingerprint: "kind"},
			}}})
		}
		if _, err := eng.Exec(t.Context(), setup); err != nil {
			t.Fatal(err)
		}
		traits := eng.Traits()
		traits.RowsPerStatement = rows
		p := plan.Build(writes, &traits, 0, false, plan.Request{})
		results, err := eng.Exec(t.Context(), p.Statements)
		if err != nil || !p.Read(results) {
			t.Fatal(results, err)
		}
		for i, s := range streams {
			if writes[i].Won != s.wins {
				t.Errorf("%d rows per statement: %+v: the append won: %t", rows, s, writes[i].Won)
			}
		}
	}
}
