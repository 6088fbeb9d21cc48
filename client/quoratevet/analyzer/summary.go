package analyzer

import (
	"slices"
)

// summary is what other packages learn of an exported function.
type summary struct {
	IsWorkflow bool
	Effect     effect
	Unsorted   bool // it returns a list in the order of a map
	Steps      []stepSummary

	YieldsUnsorted bool // it is an iterator in the order of a map
	KeepsOrder     bool // it returns an iterator in the order of one that it is given
}

// stepSummary is a [naming] as callers see it.
type stepSummary struct {
	Name       string
	Parameters []int // of which the name is made, as indexes of [parameters]
}

// AFact makes it an analysis.Fact.
func (*summary) AFact() {}

func (c *checker) exportSummaries() {
	if len(c.pass.Analyzer.FactTypes) == 0 {
		return
	}
	for fn, source := range c.declarations {
		if !fn.Exported() {
			continue
		}
		s := summary{
			IsWorkflow:     c.isWorkflow(source),
			Effect:         c.effectIn(source),
			Unsorted:       c.returnsUnsorted(source),
			Steps:          c.stepsOf(source),
			YieldsUnsorted: c.yieldsUnsorted(source),
			KeepsOrder:     c.keepsOrder(source),
		}
		tellsOfOrder := s.Unsorted || s.YieldsUnsorted || s.KeepsOrder
		isEmpty := !s.IsWorkflow && s.Effect.Source == "" && !tellsOfOrder
		// An empty summary only matters where callers would guess otherwise.
		invitesGuess := has(fn.Signature().Params(), isContext) || fn.Name() == "Now"
		if !isEmpty || invitesGuess {
			c.pass.ExportObjectFact(fn, &s)
		}
	}
}

func (c *checker) summaryOf(f function) (s summary, ok bool) {
	isImported := f.object != nil && f.object.Pkg() != c.pass.Pkg
	ok = isImported && len(c.pass.Analyzer.FactTypes) > 0 && c.pass.ImportObjectFact(f.object, &s)
	return s, ok
}

func (c *checker) stepsOf(fn cursor) (steps []stepSummary) {
	for _, n := range c.namesOf(fn) {
		step := stepSummary{Name: n.name}
		for i, p := range parameters(c.signature(fn)) {
			if slices.Contains(n.from, p) {
				step.Parameters = append(step.Parameters, i)
			}
		}
		steps = append(steps, step)
	}
	return steps
}
