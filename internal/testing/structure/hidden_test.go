package structure

import (
	"path"
	"regexp"
	"testing"
)

// maxHiddenMethods is the bound that DESIGN.md sets for the synchronous store. Lower it when you remove a method.
const maxHiddenMethods = 43

var hiddenMethod = regexp.MustCompile(`(?m)^func \((\w+ )?bridge\) `)

func TestTheStoreGainsNoHiddenMethods(t *testing.T) {
	n := 0
	for name, source := range repository(t, ".go") {
		if path.Dir(name) == "store" {
			n += len(hiddenMethod.FindAllString(source, -1))
		}
	}
	if n != maxHiddenMethods {
		t.Errorf("the store has %d hidden methods, and should have %d: put a query for the fleet or its operators in package tables", n, maxHiddenMethods)
	}
}
