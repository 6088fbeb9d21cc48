package record

import (
	"testing"

	"github.com/quorate/quorate/internal/json/statejson"
	"github.com/quorate/quorate/store"
)

func TestTheShapeIsReadAndKeptFromAnyMeta(t *testing.T) {
	for _, c := range []struct {
		meta  string
		shape statejson.Shape
		kept  string
	}{
		{`{}`, "", `{}`},
		{`{"quorate_typed":"."}`, ".", `{"quorate_typed":"."}`},
		{`{"quorate_typed":".abcd."}`, ".abcd.", `{"quorate_typed":".abcd."}`},
		{`{"quorate_typed":"\u002e"}`, ".", `{"quorate_typed":"\u002e"}`},
		{`{"quorate_typed":".abcd.","other":"x"}`, ".abcd.", `{"quorate_typed":".abcd."}`},
		{`{"other":"x","quorate_typed":".abcd."}`, ".abcd.", `{"quorate_typed":".abcd."}`},
		{`{"other":"x"}`, "", `{}`},
	} {
		meta, err := store.ParseObject(c.meta)
		if err != nil {
			t.Fatal(err)
		}
		if got := shapeIn(meta); got != c.shape {
			t.Errorf("the shape in %s is %q, want %q", c.meta, got, c.shape)
		}
		if got := metaForRerun(meta).Raw(); got != c.kept {
			t.Errorf("a job keeps %s of %s, want %s", got, c.meta, c.kept)
		}
	}
}

func TestALoneShapeIsReadAndKeptWithoutAllocations(t *testing.T) {
	var meta store.Object
	setShape(&meta, ".abcd.efgh.")
	allocations := testing.AllocsPerRun(100, func() {
		shapeIn(metaForRerun(meta))
	})
	if allocations != 0 {
		t.Errorf("%v allocations, want none", allocations)
	}
}
