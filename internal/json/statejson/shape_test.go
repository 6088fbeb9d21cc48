package statejson

import (
	"encoding/json"
	"reflect"
	"strings"
	"testing"

	"github.com/quorate/quorate/internal/json/strictjson"
)

// The types of a line, before and after its amount is renamed or removed.
type (
	lineWithAmount struct {
		To     string
		Amount int
	}
	lineWithBoth struct {
		To     string
		Amount int
		Cents  int `json:"cents,omitempty"`
	}
	lineWithCents struct {
		To    string
		Cents int `json:",omitzero"`
	}
	linesInTree[L any] struct {
		Line     L
		Children []linesInTree[L]
	}
)

// checkAs checks the encoding of a value for the type T.
func checkAs[T any](t *testing.T, value any) error {
	t.Helper()
	text, err := strictjson.Marshal(value)
	if err != nil {
		t.Fatal(err)
	}
	return CheckRenamed(text, reflect.TypeFor[T](), Origin{Shape: ShapeOf(reflect.TypeOf(value))})
}

// checkAtEachDepth checks a line in several containers, for a reader whose lines are [lineWithCents].
func checkAtEachDepth[L any](t *testing.T, line L) map[string]error {
	type nested[T any] = struct{ Order struct{ Line *T } }
	var order nested[L]
	order.Order.Line = &line
	tree := linesInTree[L]{Line: line}
	for range 5 {
		tree = linesInTree[L]{Children: []linesInTree[L]{tree}}
	}
	return map[string]error{
		"top":       checkAs[lineWithCents](t, line),
		"pointer":   checkAs[lineWithCents](t, &line),
		"list":      checkAs[[]lineWithCents](t, []L{line}),
		"nested":    checkAs[nested[lineWithCents]](t, order),
		"slice":     checkAs[struct{ Lines []lineWithCents }](t, struct{ Lines []L }{[]L{line}}),
		"map":       checkAs[struct{ Lines map[string]lineWithCents }](t, struct{ Lines map[string]L }{map[string]L{"a.b": line}}),
		"recursive": checkAs[linesInTree[lineWithCents]](t, tree),
	}
}

func TestShapeTellsARenamedFieldFromARemovedOne(t *testing.T) {
	for place, err := range checkAtEachDepth(t, lineWithAmount{"ann", 70}) {
		if err == nil || !strings.Contains(err.Error(), "Amount but no") {
			t.Errorf("%s, renamed: %v", place, err)
		}
	}
	for place, err := range checkAtEachDepth(t, lineWithBoth{To: "ann", Amount: 70}) {
		if err != nil {
			t.Errorf("%s, removed: %v", place, err)
		}
	}
}

func TestOptionalFieldElsewhereHidesNoRename(t *testing.T) {
	type order[L any] struct {
		Cents int `json:",omitempty"`
		Fee   lineWithCents
		Line  L
	}
	if checkAs[order[lineWithCents]](t, order[lineWithAmount]{Line: lineWithAmount{"ann", 70}}) == nil {
		t.Error("the rename passes")
	}
}

func TestChangesThatAreNoRenamesPass(t *testing.T) {
	type (
		envelope = struct{ Data struct{ Line lineWithCents } }
		Fee      struct{ Cents int }
		embeds   struct {
			*Fee
			Amount int
		}
		lastWritten struct {
			Amount int
			Cents  int `json:",omitempty"`
		}
	)
	foreign := map[string]any{"Line": map[string]any{"To": "ann", "created": 1700000000}}
	text, _ := json.Marshal(foreign)
	for name, err := range map[string]error{
		"added":                     checkAs[lineWithBoth](t, lineWithAmount{"ann", 70}),
		"the only written, removed": checkAs[struct{ Cents int }](t, lastWritten{Amount: 70}),
		"beside a nil embedded":     checkAs[Fee](t, embeds{Amount: 70}),
		"raw JSON in a struct":      checkAs[envelope](t, struct{ Data json.RawMessage }{text}),
		"a map in a struct":         checkAs[envelope](t, struct{ Data map[string]any }{foreign}),
		"an interface in a struct":  checkAs[envelope](t, struct{ Data any }{foreign}),
	} {
		if err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestAStructIsRenamedOnlyToOneWithSomeOfItsFields(t *testing.T) {
	type (
		address     struct{ Street, Zip string }
		card        struct{ Last4 string }
		withAddress struct {
			ID      int
			Address address
		}
		with[T any] struct {
			ID    int
			Other *T
		}
	)
	stored := withAddress{1, address{"Storgata 1", "0155"}}
	if err := checkAs[with[card]](t, stored); err != nil {
		t.Errorf("replaced: %v", err)
	}
	if err := checkAs[with[struct{ Zip string }]](t, stored); err == nil || !strings.Contains(err.Error(), "struct tag") {
		t.Errorf("renamed: %v", err)
	}
}

// Shapes are stored, so their digests must not change.
func TestStoredShapes(t *testing.T) {
	for want, value := range map[Shape]any{
		"":       map[string]int{},
		Plain:    lineWithAmount{},
		".NbP9.": lineWithBoth{},
		".9ebR.": linesInTree[lineWithBoth]{},
	} {
		if got := ShapeOf(reflect.TypeOf(value)); got != want {
			t.Errorf("%T has the shape %q, want %q", value, got, want)
		}
	}
}

// Whatever is stored as its shape, a value fits the type that has written it.
func FuzzShape(f *testing.F) {
	f.Add("", `{"Line":{"To":"ann","Amount":70}}`)
	f.Add(".a", `{"Children":[{"Line":{"Amount":7}},{"line":{"a.b":1}}]}`)
	f.Fuzz(func(t *testing.T, shape, text string) {
		var value linesInTree[lineWithBoth]
		if json.Unmarshal([]byte(text), &value) != nil {
			return
		}
		written, err := strictjson.Marshal(value)
		if err != nil {
			return
		}
		if err := CheckRenamed(written, reflect.TypeOf(value), Origin{Shape: Shape(shape)}); err != nil {
			t.Errorf("%s does not fit its own type: %v", written, err)
		}
		if err := checkAs[linesInTree[lineWithCents]](t, value); err != nil {
			t.Errorf("a field cannot be removed from %s: %v", written, err)
		}
	})
}
