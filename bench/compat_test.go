package main

import (
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/quorate/quorate/bench/internal/shape"
	"github.com/quorate/quorate/internal/testing/compat"
)

func TestCompatFlagsAndJSON(t *testing.T) {
	var help strings.Builder
	var facts []string
	for _, flag := range []string{"-h", "-nonsense"} {
		facts = append(facts, fmt.Sprintf("bench %s: exit code %d", flag, run(t.Context(), []string{flag}, io.Discard, &help)))
	}
	facts = append(facts, compat.Flags("bench", help.String())...)
	for _, o := range ops {
		facts = append(facts, "bench -op "+o.name)
	}
	for _, s := range shape.All {
		facts = append(facts, "bench -op "+s.Name)
	}
	for _, m := range modes {
		facts = append(facts, "bench -mode "+m.Name)
	}
	for _, name := range []string{"sqlite", "postgres", "rqlite", "null"} {
		if _, err := parseFlags([]string{"-engine", name}, io.Discard); err == nil {
			facts = append(facts, "bench -engine "+name)
		}
	}
	result, err := json.Marshal(line{Rounds: []float64{1}})
	if err != nil {
		t.Fatal(err)
	}
	compat.Keeps(t, "bench", append(facts, compat.Fields(t, "bench -json", string(result))...))
}
