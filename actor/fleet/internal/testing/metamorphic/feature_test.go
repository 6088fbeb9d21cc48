//go:build extra

package metamorphic

import (
	"context"
	"maps"
	"slices"

	"github.com/quorate/quorate/store/engine"
)

// A feature is a part of programs that has a file of its own, and that no other file names. So a build constraint on
// that file leaves it out where a release lacks its API: see doc.go.
type feature struct {
	// add may put the feature into a program. It goes by the seed, so that few programs have several features.
	add func(*generator)
	// sensitive tells that a disturbance may change its result. Then only the comparison of releases has it.
	sensitive bool

	// The others are called for the operations of the feature's kind. All but operate may be nil.

	// define adds to a worker what the operation needs.
	define func(*process, operation)
	// operate is the code in the workflow's function.
	operate func(*function, operation) error
	// use is what a tenant does beside the run. The context ends with the run.
	use func(*tenant, context.Context, operation)
	// inspect sees each write of a worker.
	inspect func(*world, []engine.Statement)
}

// features is filled by the init functions of their files.
var features = make(map[kind]feature)

// featureSigns are what those files want the usual seeds to bring about.
var featureSigns []string

func (g *generator) addFeatures(sensitive bool) {
	for _, k := range slices.Sorted(maps.Keys(features)) {
		if features[k].sensitive == sensitive {
			features[k].add(g)
		}
	}
}

func (w *world) inspect(stmts []engine.Statement) {
	for _, o := range w.workflow {
		if inspect := features[o.kind].inspect; inspect != nil {
			inspect(w, stmts)
		}
	}
}
