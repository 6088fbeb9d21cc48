package statejson

import (
	"encoding/json"
	"errors"
	"reflect"
	"slices"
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

func TestDroppedDataBesideANewFieldIsRefused(t *testing.T) {
	type (
		currency struct{ Currency string }
		money    struct {
			Currency string
			Cents    int
		}
		taggedMoney struct {
			Currency string
			Cents    int `quorate:"new"`
		}
		flat[P any] struct {
			Cents int
			Price P
		}
		moved[P any] struct{ Price P }
		tagged       struct {
			To    string
			Price money `quorate:"new"`
		}
		promoted struct {
			To    string
			money `quorate:"new"`
		}
		halfTagged struct {
			To     string
			Price  money `quorate:"new"`
			Coupon bool
		}
	)
	line := lineWithAmount{"ann", 70}
	for name, c := range map[string]struct {
		err    error
		fields string
	}{
		"into a new struct":        {checkAs[moved[money]](t, line), "Amount, To but no Price"},
		"into a struct":            {checkAs[moved[money]](t, flat[currency]{Cents: 70}), "Cents but no Price.Cents"},
		"into a nil pointer":       {checkAs[moved[*money]](t, flat[*currency]{Cents: 70}), "Cents but no Price.Cents"},
		"into an empty list":       {checkAs[moved[[]money]](t, flat[[]currency]{Cents: 70}), "Cents but no Price.Cents"},
		"out of a struct":          {checkAs[flat[currency]](t, moved[money]{money{"NOK", 70}}), "Price.Cents but no Cents"},
		"one of two is tagged":     {checkAs[halfTagged](t, line), "Amount but no Coupon"},
		"removed beside a pointer": {checkAs[moved[*money]](t, flat[*money]{Cents: 70}), ""},
		"removed beside a list":    {checkAs[moved[[]currency]](t, flat[[]money]{Cents: 70}), ""},
		"nothing is dropped":       {checkAs[moved[money]](t, flat[currency]{}), ""},
		"tagged":                   {checkAs[tagged](t, line), ""},
		"tagged and promoted":      {checkAs[promoted](t, line), ""},
		"tagged in a nil pointer":  {checkAs[moved[*taggedMoney]](t, flat[*currency]{Cents: 70}), ""},
	} {
		renamed, _ := errors.AsType[*RenamedError](c.err)
		if c.fields == "" && c.err != nil || c.fields != "" && (renamed == nil || renamed.Fields != "it has "+c.fields+":") {
			t.Errorf("%s: %v; want %q", name, c.err, c.fields)
		}
	}
}

// Release 0.13 stored ".9ebR." for a linesInTree[lineWithBoth], without the fields of the structs in its list.
func TestShapeOfRelease013(t *testing.T) {
	const text = `{"Line":{"To":"ann","Amount":70},"Children":[{"Line":{"To":"bob","Amount":5},"Children":null}]}`
	type moved struct {
		To    string
		Price struct{ Amount int }
	}
	for of, isRefused := range map[reflect.Type]bool{
		reflect.TypeFor[linesInTree[lineWithBoth]]():  false,
		reflect.TypeFor[linesInTree[lineWithCents]](): false,
		reflect.TypeFor[linesInTree[moved]]():         true,
	} {
		if err := Shape(".9ebR.").Check(text, of); (err != nil) != isRefused {
			t.Errorf("%s: %v", of, err)
		}
	}
}

type envelopeOf[T any] struct{ Data T }

func TestPartOfAnUnknownWriterIsAccepted(t *testing.T) {
	type reader = envelopeOf[struct{ To, Unit string }]
	foreign := map[string]any{"To": "ann", "currency": "NOK"}
	text, _ := json.Marshal(foreign)
	for name, err := range map[string]error{
		"raw JSON":           checkAs[reader](t, envelopeOf[json.RawMessage]{text}),
		"a map":              checkAs[reader](t, envelopeOf[map[string]any]{foreign}),
		"an interface":       checkAs[reader](t, envelopeOf[any]{foreign}),
		"a list":             checkAs[envelopeOf[[]struct{ To, Unit string }]](t, envelopeOf[[]json.RawMessage]{[]json.RawMessage{text}}),
		"no field in common": checkAs[envelopeOf[struct{ Unit string }]](t, envelopeOf[json.RawMessage]{text}),
	} {
		if err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestPartOfAnUnknownWriterIsComparedWithItsFirstReader(t *testing.T) {
	const text = `{"Data":{"To":"ann","Currency":"NOK"}}`
	first := reflect.TypeFor[envelopeOf[struct{ To, Currency string }]]()
	shape := ShapeOf(reflect.TypeFor[envelopeOf[json.RawMessage]]())
	from := Origin{Shape: shape, Declared: Declared(text, first, shape)}
	if err := CheckRenamed(text, first, from); err != nil {
		t.Errorf("the same reader: %v", err)
	}
	if CheckRenamed(text, reflect.TypeFor[envelopeOf[struct{ To, Unit string }]](), from) == nil {
		t.Error("the rename passes")
	}
}

// Shapes are stored, so their digests must not change.
func TestStoredShapes(t *testing.T) {
	for want, value := range map[Shape]any{
		"":       map[string]int{},
		Plain:    lineWithAmount{},
		".NbP9.": lineWithBoth{},
		".9ebR.I62A.J6N2.Jx9w._kAX._sIO.e4mb.mRdB.": linesInTree[lineWithBoth]{},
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

// The fields are read back from the stored text of the error, whatever precedes it.
func FuzzFieldsIn(f *testing.F) {
	f.Add("")
	f.Add(`step "it has a but no b": `)
	f.Add("an earlier attempt\n")
	refusal := newRenamedError(reflect.TypeFor[lineWithCents](), []string{"Line.Fee", "Amount"}, []string{"Cents"}).Error()
	f.Fuzz(func(t *testing.T, before string) {
		if fields, _ := FieldsIn(before); fields != "" {
			return // It is a refusal itself.
		}
		fields, dropped := FieldsIn(before + refusal)
		if fields != "it has Amount, Line.Fee but no Cents" || !slices.Equal(dropped, []string{"Amount", "Line.Fee"}) {
			t.Errorf("got %q and %q", fields, dropped)
		}
	})
}
