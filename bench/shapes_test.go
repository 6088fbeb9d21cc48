//go:build extra

package main

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/quorate/quorate/bench/internal/shape"
)

func TestShapeAsJSON(t *testing.T) {
	code, out, errs := bench(t, "-op", "expired-keys", "-waiting", "5", "-rounds", "1", "-duration", "1ms", "-json")
	var l shapeLine
	if err := json.NewDecoder(strings.NewReader(out)).Decode(&l); code != 0 || err != nil {
		t.Fatalf("exit status %d, %v: %s", code, err, errs)
	}
	if l.Op != "expired-keys" || l.Case != "keys=0" || l.Figures["send_p50_ms"] <= 0 || len(l.Rounds["send_p99_ms"]) != 1 || l.Settings["engine"] == "" {
		t.Errorf("%+v", l)
	}
}

func TestShapeTable(t *testing.T) {
	var out strings.Builder
	err := shapeTable(&out, &shape.Result{Figures: []string{"cpu", "rows"}, Cases: []*shape.Case{
		{Name: "few", Rounds: map[string][]float64{"cpu": {9, 1, 2}}},
		{Name: "many", Rounds: map[string][]float64{"cpu": {4, 4}, "rows": {1234.4}}},
	}})
	const want = "" +
		"       few          many\n" +
		"cpu    2 (1 to 9)   4\n" +
		"rows                1234\n\n"
	if err != nil || out.String() != want {
		t.Errorf("%v\n%s", err, &out)
	}
}
