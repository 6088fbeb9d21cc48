package monitor

import (
	"encoding/json"
	"errors"
	"fmt"
	"html/template"
	"maps"

	"github.com/quorate/quorate/actor/fleet/internal/report/timeline"
	"github.com/quorate/quorate/store"
)

// readTimeline adds an execution's trace to its view.
func (r *request) readTimeline(v *one) error {
	steps, err := r.h.fleet.Store().ReadTrace(r.Context(), v.ID).Await(r.Context())
	if errors.Is(err, store.ErrInvalidData) {
		v.Unreadable = err.Error()
	} else if err != nil {
		return err
	}
	v.Timeline = timeline.New(steps, mostEvents)
	foreign := v.Timeline.Foreign
	for _, s := range foreign[max(0, len(foreign)-mostWaiting):] {
		if text := r.Payload(v.Execution.DefinitionID, s.Entry.Raw()); text != "" {
			v.Steps = append(v.Steps, step{s.Index, text})
		}
	}
	return nil
}

// mostEvents is how many events a timeline shows.
const mostEvents = 200

// Payload returns what may be shown of the data in a trace.
func (r *request) Payload(definition, data string) template.HTML {
	if data == "" {
		return ""
	}
	return prettyPart(r.h.data(r.Request, definition, data), 8<<10)
}

// visible returns the texts that WithData leaves as they are. A label may not be shown changed, since each becomes a link to its filter.
func (r *request) visible(definition string, labels map[string]string) map[string]string {
	if len(labels) == 0 {
		return nil
	}
	encoded, _ := json.Marshal(labels) // strings always encode
	var shown map[string]string
	_ = json.Unmarshal([]byte(r.h.data(r.Request, definition, string(encoded))), &shown) // what does not decode stays hidden
	maps.DeleteFunc(labels, func(name, value string) bool { return shown[name] != value })
	return labels
}

// span is a part of a bar, in percent. The content security policy allows no inline style, so bars
// are SVG.
type span struct{ X, Width string }

// spanOf leaves room at the right for the minimum width, which keeps a quick handler visible.
func spanOf(from, to float64) span {
	return span{fmt.Sprintf("%.2f%%", 99*from), fmt.Sprintf("%.2f%%", max(1, 99*(to-from)))}
}
