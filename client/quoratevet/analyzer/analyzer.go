// Package analyzer is the check of the command quoratevet, for other drivers such as a multichecker or a
// plugin of golangci-lint. The command's documentation says what it reports.
package analyzer

import (
	"strconv"

	"golang.org/x/tools/go/analysis"
)

// New returns the quoratevet analyzer. With the flag -shallow, the analyzer does not follow calls
// into other packages, which is faster.
func New() *analysis.Analyzer {
	a := &analysis.Analyzer{
		Name: "quoratevet",
		Doc: `find code that makes the replay of a workflow differ

In each function that has a *flow.Run, outside its steps, it reports steps under
one name in the order of a map, clocks, random numbers, the environment, I/O,
goroutines and select, deferred steps, and steps that set the workflow's variables.
In handlers, it reports changes of the state that a checkpoint lets a retry skip.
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
