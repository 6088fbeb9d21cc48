package requestlog

import (
	"encoding/json"
	"testing"
)

func FuzzDecode(f *testing.F) {
	f.Add(`[{"kind":"exec","sql":"DELETE FROM t","args":[{},{"text":"a"},{"blob":""},{"time":{"s":1,"offset":60}}],"attempt":1,"standing":"opening"}]`)
	f.Add(`[{"kind":"child","event":{"definition":"d","execution":"x","id":"e","data":"{}","meta":"{}"}},{"kind":"label","name":"a"}]`)
	f.Fuzz(func(t *testing.T, text string) {
		items, err := Decode([]byte(text))
		if err != nil {
			return
		}
		var l Log
		l.Track(items, 0)
		l.Recall("name", items, nil)
		l.TakePending()
		l.Close()
		encoded, err := json.Marshal(items)
		if err != nil {
			t.Fatal(err)
		}
		again, err := Decode(encoded)
		if err != nil {
			t.Fatal(err)
		}
		for i := range items {
			if items[i].content() != again[i].content() {
				t.Errorf("%+v has become %+v", items[i], again[i])
			}
		}
	})
}
