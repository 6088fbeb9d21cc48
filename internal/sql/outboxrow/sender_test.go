package outboxrow

import (
	"encoding/json"
	"testing"
)

func TestSenderIsAFieldThatComesOffAgain(t *testing.T) {
	const event = `{"id":"e","kind":"k","data":{"quorate_sender":"inner"}}`
	for _, id := range []string{"a", `"`, `\`, `\"`, `a",`, "é\n"} {
		stored := WithSender(WithSender(event, "earlier"), id)
		var fields struct {
			Sender string `json:"quorate_sender"`
		}
		if err := json.Unmarshal([]byte(stored), &fields); err != nil || fields.Sender != id || WithoutSender(stored) != event {
			t.Errorf("%q: %s, %v", id, stored, err)
		}
	}
}

func TestOtherTextsStayAsTheyAre(t *testing.T) {
	for _, text := range []string{"", "[]", `{"id":"e"}`, beginning, beginning + `a`, beginning + `a"}`} {
		if got := WithoutSender(text); got != text {
			t.Errorf("%q became %q", text, got)
		}
	}
}
