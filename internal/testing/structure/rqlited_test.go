package structure

import (
	"regexp"
	"strings"
	"testing"
)

var searchForRqlited = regexp.MustCompile(`rqlited\.(Find|Require)\(|LookPath\("rqlited"\)`)

func TestNoTestLooksForRqlitedOnThePath(t *testing.T) {
	for name, source := range repository(t, ".go") {
		isTest := strings.HasSuffix(name, "_test.go") || isWithin(name, testSupport...)
		if isTest && !isWithin(name, "client/rqlited") && searchForRqlited.MatchString(source) {
			t.Errorf("%s would use an rqlited on PATH: call testkit.Rqlited or testkit.HasRqlited instead", name)
		}
	}
}
