// Quoratevet finds code that makes the replay of a workflow differ from its first run.
//
//	go get -tool github.com/quorate/quorate/client/quoratevet
//	go tool quoratevet ./...
//	go vet -vettool="$(go tool -n quoratevet)" ./...
//
// It looks at each function that has a *flow.Run, outside its steps. docs/workflows.md lists what it reports.
// The comment //quoratevet:ignore silences the line on which it stands, or the next if it stands alone.
package main

import (
	"strconv"

	"golang.org/x/tools/go/analysis"
	"golang.org/x/tools/go/analysis/singlechecker"
)

func main() { singlechecker.Main(newAnalyzer()) }

func newAnalyzer() *analysis.Analyzer {
	a := &analysis.Analyzer{
		Name: "quoratevet",
		Doc: `find code that makes the replay of a workflow differ

In each function that has a *flow.Run, outside its steps, it reports steps under
one name in the order of a map, clocks, random numbers, the environment, I/O,
goroutines and select, deferred steps, and steps that set the workflow's variables.
The comment ` + ignoreComment + ` silences its line, or the next if it stands alone.`,
		Run:       run,
		FactTypes: []analysis.Fact{new(summary)},
	}
	// For facts, the driver type-checks all dependencies from their source.
	a.Flags.BoolFunc("shallow", "do not follow calls into other packages, which is faster", func(value string) error {
		shallow, err := strconv.ParseBool(value)
		if shallow {
			a.FactTypes = nil
		}
		return err
	})
	return a
}
