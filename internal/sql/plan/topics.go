package plan

import (
	"slices"

	"github.com/quorate/quorate/internal/base/topic"
)

// Topics returns the topics of the events that the plan sends, or nil if it should wake every process.
func (p *Plan) Topics() []topic.Topic {
	var topics []topic.Topic
	for _, w := range p.writes {
		var sends []Send
		onlyWakes := w.Kind == KindSend && len(w.Plain.Sends) == 0
		delegatesToAll := w.Kind == KindDefer && w.Plain.Defer.Passed
		switch {
		case onlyWakes, delegatesToAll:
			return nil
		case w.Kind == KindSend, w.Kind == KindDrop:
			sends = w.Plain.Sends
		case w.Kind == KindCommit && w.SideEffects != nil:
			sends = w.SideEffects.Sends
		}
		for i := range sends {
			if t := topic.Of(Slot(sends[i].Definition, sends[i].ID)); !slices.Contains(topics, t) {
				if len(topics) == topic.Max {
					return nil
				}
				topics = append(topics, t)
			}
		}
	}
	return topics
}
