//go:build extra

package metamorphic

// This file gives loops of pages a heading: actions between Recall and the loop. A retry may repeat those.

func init() {
	features["heading"] = feature{sensitive: true, add: (*generator).addHeadings}
}

func (g *generator) addHeadings() {
	lists := [][]action{g.job}
	for _, o := range g.workflow {
		lists = append(lists, o.actions)
	}
	for _, h := range g.handlers {
		lists = append(lists, h.actions, h.child)
	}
	for _, actions := range lists {
		for i, a := range actions {
			if a.Verb == pages && !g.oneIn(4) {
				actions[i].Heading = g.actions(inCheckpoint)
				actions[i].Resumes = g.oneIn(2)
			}
		}
	}
}
