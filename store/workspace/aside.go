package workspace

import (
	"fmt"
	"slices"

	"github.com/quorate/quorate/internal/base/heldup"
)

// part is appends that are to be sent again at a stage.
type part struct {
	index []int
	stage heldup.Stage
}

// finish applies appends, and then the parts of what was held up, unless the taker sends those.
func (a *applying) finish(index []int) {
	var later []part
	for {
		a.run(index)
		for _, p := range a.parts() {
			if a.taker == nil {
				later = append(later, p)
			} else if !a.taker(p.index, p.stage) {
				a.giveUp(p.index)
			}
		}
		if len(later) == 0 {
			return
		}
		index, a.stage, a.held, later = later[0].index, later[0].stage, nil, later[1:]
	}
}

// parts divides what was held up. The appends to one workspace stay together, in order.
func (a *applying) parts() (parts []part) {
	if len(a.held) == 0 {
		return nil
	}
	slices.Sort(a.held)
	var refs []Ref
	of := make(map[Ref][]int)
	for _, at := range a.held {
		ref := a.all[at].ref
		if of[ref] == nil {
			refs = append(refs, ref)
		}
		of[ref] = append(of[ref], at)
	}
	if len(refs) == 1 {
		return []part{{a.held, a.stage.Again(a.cause)}}
	}
	for _, refs := range heldup.Parts(refs) {
		p := part{stage: a.stage.Part(a.cause)}
		for _, ref := range refs {
			p.index = append(p.index, of[ref]...)
		}
		parts = append(parts, p)
	}
	return parts
}

// giveUp reports appends that are held up.
func (a *applying) giveUp(index []int) {
	for _, at := range index {
		if a.all[at].uncertain {
			a.unknown([]int{at}, a.cause)
		} else {
			a.report(at, fmt.Errorf("append to workspace %v: %w", a.all[at].ref, a.cause))
		}
	}
}
