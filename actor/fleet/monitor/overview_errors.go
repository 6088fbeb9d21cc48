package monitor

import (
	"maps"
	"slices"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store"
)

// The groups of errors come from samples, and the overview has room for few. Neither may hide that a definition fails.

// completeErrors accounts for the failures that the samples have missed.
func (o *overview) completeErrors() {
	o.Failing = slices.Clone(o.Failing) // other viewers share it
	for _, s := range o.Status {
		o.squareWith(s.DefinitionID, "parked", s.Parked)
		o.squareWith(s.DefinitionID, "failed", s.Failed)
		if s.Jobs != nil { // A workflow's count includes its steps.
			o.squareWith(s.DefinitionID, "retrying", s.Jobs.Retrying)
		}
	}
}

// foldedErrors describes the rows behind the link to more errors.
type foldedErrors struct {
	Count       int
	Definitions []string
}

// keepLargestErrors keeps the few rows that stand for the most jobs, and names the definitions of the others.
func (o *overview) keepLargestErrors() {
	steps := slices.SortedStableFunc(slices.Values(o.Steps), func(a, b fleet.FailingStep) int { return b.Runs.N - a.Runs.N })
	groups := slices.SortedStableFunc(slices.Values(o.Failing), func(a, b failing) int { return b.N - a.N })
	o.Steps, o.Failing = nil, nil
	for range min(fewErrors, len(steps)+len(groups)) {
		if len(groups) == 0 || len(steps) > 0 && steps[0].Runs.N >= groups[0].N {
			o.Steps = append(o.Steps, steps[0])
			steps = steps[1:]
		} else {
			o.Failing = append(o.Failing, groups[0])
			groups = groups[1:]
		}
	}
	definitions := make(map[string]bool)
	for _, step := range steps {
		definitions[step.DefinitionID] = true
	}
	for _, group := range groups {
		definitions[group.DefinitionID] = true
	}
	delete(definitions, "")
	o.Folded = foldedErrors{Count: len(steps) + len(groups), Definitions: slices.Sorted(maps.Keys(definitions))}
}

// arrangeErrors chooses the groups of the longer list. Each definition gets a row before any gets a second.
func (o *overview) arrangeErrors() {
	type subject struct{ definition, kind string }
	var ofDefinitions, ofKinds, others []failing
	hasRow := make(map[subject]bool)
	for _, f := range o.Failing {
		definition, kind := subject{f.DefinitionID, ""}, subject{f.DefinitionID, f.Kind}
		switch {
		case !hasRow[definition]:
			ofDefinitions = append(ofDefinitions, f)
		case !hasRow[kind]:
			ofKinds = append(ofKinds, f)
		default:
			others = append(others, f)
		}
		hasRow[definition] = true
		hasRow[kind] = true
	}
	shown := min(len(o.Failing), max(mostErrors, len(ofDefinitions)))
	o.MoreFailing = len(o.Failing) - shown
	o.Failing = slices.Concat(ofDefinitions, ofKinds, others)[:shown]
}

// squareWith compares a definition's groups of one kind with their total. If the sample has missed some, the groups
// say that there may be more. If it has missed all, a row without an error stands for them.
func (o *overview) squareWith(definition, kind string, total store.Count) {
	var own []*failing
	sampled := 0
	for i, f := range o.Failing {
		if f.DefinitionID == definition && f.Kind == kind {
			own = append(own, &o.Failing[i])
			sampled += f.N
		}
	}
	for _, f := range own {
		f.More = total.More || sampled < total.N
	}
	// The failed executions of handlers are listed by their errors alone.
	if sampled == 0 && total.N > 0 && kind != "failed" {
		o.Failing = append(o.Failing, failing{Kind: kind, DefinitionID: definition, Thing: "event", Count: total, HasAnyError: true})
	}
}
