// Quoratevet finds code that makes the replay of a workflow differ from its first run.
//
//	go get -tool github.com/quorate/quorate/client/quoratevet
//	go tool quoratevet ./...
//	go vet -vettool="$(go tool -n quoratevet)" ./...
//
// The form with go vet caches the results of unchanged packages. The check looks at each function that has a
// *flow.Run, outside its steps, and at the functions of your module that it calls. With -shallow it stays within
// each package, which is faster.
//
// # What it reports
//
//   - Steps, waits or children under one name in the order of a map, or a child's input in that order. Range over
//     slices.Sorted(maps.Keys(m)), or make the name from the key.
//   - Clocks, random numbers, the environment and I/O, which includes a library's call that takes a context. Move
//     it into flow.Do, and use the result.
//   - Settings that can change: flags, atomic values, and variables that their package sets after init. Read them
//     in flow.Do too.
//   - time.Sleep, goroutines, select and shared channels. Use flow.Sleep, Go, First and Receive.
//   - A deferred step. Use Run.Finally.
//   - A step that sets a variable of the workflow. Return the value from the step.
//
// The comment //quoratevet:ignore, with a reason, silences the line on which it stands, or the next if it stands
// alone. In a helper, that holds for all callers.
//
// # What it misses
//
// It does not look into other modules or behind interfaces, so it misses a feature flag that is read there without
// a context. It also misses a setting in a plain field, and a loop that picks a map's first key. It takes a name
// that is made from a map's value for distinct, and allows logging.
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
