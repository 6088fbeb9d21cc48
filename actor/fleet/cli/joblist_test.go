//go:build extra

package cli

import (
	"strings"
	"testing"
)

func TestWordsThatWereMeantAsFlagsGetAHint(t *testing.T) {
	db := aFleet(t)
	for command, hints := range map[string][]string{
		"jobs -state parked failed -retry -yes":      {`This searches for the word "failed". To select jobs by their state, use -state failed.`, "-state parked,failed"},
		"jobs -state parked failed, retrying":        {"-state parked,failed,retrying"},
		"jobs parked failed":                         {"-state parked,failed"},
		"jobs -state parked -retry -yes cancel":      {"To cancel jobs, use -cancel."},
		"jobs -state parked order: 2128":             {"quorate jobs -state parked 'order 2128'"},
		`jobs -retry -yes -state parked "timed out"`: {"quorate jobs -state parked 'timed out'"},
	} {
		wantTexts(t, do(t, db, "", 0, strings.Fields(command)...), hints...)
	}
}

func TestHintNamesEachStateOnce(t *testing.T) {
	db := aFleet(t)
	wantTexts(t, do(t, db, "", 0, "jobs", "-state", "parked", "parked", "failed"), "commas: -state parked,failed")
	if got := do(t, db, "", 0, "jobs", "-state", "failed", "failed"); strings.Contains(got, "commas") {
		t.Errorf("it suggests a list of one state:\n%s", got)
	}
}
