package monitor

import (
	"encoding/json"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
)

// emitted is an entry of a stream, with its data as it may be shown.
type emitted struct {
	Key, From, Attempt, Data string
	At                       time.Time
}

func (r *request) stream(definition string, entries []fleet.Entry[json.RawMessage]) (shown []emitted) {
	const most = 300 // characters
	for _, e := range entries {
		data := r.h.data(r.Request, definition, string(e.Data))
		if runes := []rune(data); len(runes) > most {
			data = string(runes[:most]) + "…"
		}
		shown = append(shown, emitted{e.Key, words.Key(e.Key), e.Attempt, data, e.At})
	}
	return shown
}
