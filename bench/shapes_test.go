//go:build extra

package main

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/quorate/quorate/bench/internal/shape"
)

func TestShapeAsJSON(t *testing.T) {
	code, out, errs := bench(t, "-op", "event-memory", "-waiting", "5", "-duration", "1ms", "-json")
	var l shapeLine
	if err := json.Unmarshal([]byte(out), &l); code != 0 || err != nil {
		t.Fatalf("exit status %d, %v: %s", code, err, errs)
	}
	if l.Op != "event-memory" || l.Case != "events=5" || l.Figures["handled"] < 1 || len(l.Rounds["peak_mb"]) != 1 || l.Settings["engine"] == "" {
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
