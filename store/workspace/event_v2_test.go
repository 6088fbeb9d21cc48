//go:build (go1.27 && goexperiment.jsonv2) || go1.28

package workspace_test

import (
	"encoding/json"
	"encoding/json/jsontext"
	v2 "encoding/json/v2"
	"testing"

	"github.com/quorate/quorate/store/workspace"
)

// cents is written as euros.
type cents int

func (c cents) MarshalJSONTo(e *jsontext.Encoder) error { return v2.MarshalEncode(e, int(c)/100) }

func (c *cents) UnmarshalJSONFrom(d *jsontext.Decoder) error {
	err := v2.UnmarshalDecode(d, (*int)(c))
	*c *= 100
	return err
}

func TestEventWithV2MethodsComesBackWhoeverEncodedIt(t *testing.T) {
	type paid struct{ Price cents }
	byQuorate, err := workspace.NewEvent("paid", paid{1200})
	if err != nil {
		t.Fatal(err)
	}
	byApplication := json.RawMessage(`{"type":"paid","Price":12}`)
	for _, event := range []json.RawMessage{byQuorate, byApplication} {
		var e workspace.Envelope
		e.Event = event
		if got, err := workspace.Decode[paid](e); got.Price != 1200 || err != nil {
			t.Errorf("%s gives %v, %v", event, got, err)
		}
	}
}
