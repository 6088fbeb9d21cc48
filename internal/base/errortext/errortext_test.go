package errortext_test

import (
	"fmt"
	"testing"

	"github.com/quorate/quorate/internal/base/errortext"
)

var masks = map[string]string{
	"order 302: gateway: 503":                                                 "order #: gateway: #",
	`o-17: {"statusCode":429,"id":"a1"}`:                                      `o-#: {"statusCode":#,"id":"#"}`,
	"dial tcp 10.0.3.13:443: refused":                                         "dial tcp #.#.#.#:#: refused",
	"order #7 of 0b5c2f6e-abcd-4e1f-BEEF-0123456789ab, a-dead-beef-cafe-face": "order ## of #-#-#-#-#, a-dead-beef-cafe-face",
	"order #-abcd-#-#-#":                                                      "order #-#-#-#-#",
	"\r\n café 7 caf\xe9 \r\ngoroutine 9":                                     "\r\n café # caf\xe9 \r\ngoroutine #",
	"订单100支付网关超时":                                                             "订单#支付网关超时",
	"คำสั่งซื้อA7ล้มเหลว":                                                     "คำสั่งซื้อ#ล้มเหลว",
	"": "",
}

func TestMask(t *testing.T) {
	for text, want := range masks {
		if got := errortext.Mask(text); got != want {
			t.Errorf("Mask(%q) = %q, want %q", text, got, want)
		}
	}
}

func TestUpToFiveTextsHaveARowEach(t *testing.T) {
	var texts []string
	for n := 1; n <= 7; n++ {
		text := fmt.Sprint("status 50", n)
		texts = append(texts, text, text+"\n")
		want := "status 501"
		if n > 5 {
			want = "status #"
		}
		if got := errortext.Patterns(texts)["status 501"]; got != want {
			t.Errorf("among %d texts, the pattern is %q, want %q", n, got, want)
		}
	}
}

func TestAFilterIgnoresOnlyTheWordsThatItMasks(t *testing.T) {
	const text = "order #17: status 402\nfraud"
	for filter, want := range map[string]bool{
		"order #17: status 402": true, "order ##: status 402": true, "order ##: status #\nfraud": true,
		"order #18: status 402": false, "order ##: status 503": false, "order #1: status 402": false, "order ##: # 402": false,
		"order ##": false, " ": false, errortext.Name("order ##: status #"): false,
	} {
		if got := errortext.Selects(filter, text); got != want {
			t.Errorf("Selects(%q) = %v", filter, got)
		}
	}
}

// Whatever a list shows of an error has to select it.
func FuzzSelects(f *testing.F) {
	for text := range masks {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		literal, line := errortext.Literal(text), errortext.FirstLine(text)
		for _, filter := range []string{line, errortext.Filter(literal), errortext.Filter(errortext.Mask(literal))} {
			if !errortext.Selects(filter, text) {
				t.Errorf("%q does not select %q", filter, text)
			}
		}
		if !errortext.Equal(line, text) {
			t.Errorf("%q is not equal to %q", line, text)
		}
	})
}
