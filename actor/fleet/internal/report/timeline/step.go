// Package timeline holds the format of the steps that fleet.WithTrace records, and lays them out for
// the CLI and the web UI.
package timeline

import (
	"time"

	"github.com/quorate/quorate/store"
)

// Step is a commit, or the parking of an event. Its JSON is a stored format.
type Step struct {
	At      time.Time    `json:"at"`
	Handled []Event      `json:"handled"`
	Status  store.Status `json:"status"`
	// Error is the execution's.
	Error  string `json:"error,omitempty"`
	Parked *Event `json:"parked,omitempty"`
}

// Event is what happened to one event. Earlier releases wrote only its first three fields.
type Event struct {
	Kind   string `json:"kind"`
	Key    string `json:"key"`
	Failed int    `json:"failed,omitempty"` // attempts
	Error  string `json:"error,omitempty"`  // of the last failed attempt

	Due   time.Time     `json:"due,omitzero"`
	Began time.Time     `json:"began,omitzero"` // the attempt that was committed
	Took  time.Duration `json:"took_ns,omitempty"`

	Replayed  bool `json:"replayed,omitempty"`
	OnFailure bool `json:"on_failure,omitempty"`
	Skipped   bool `json:"skipped,omitempty"` // it did not change the execution
	// Rejection is why the handler of a call refused it.
	Rejection string `json:"rejection,omitempty"`

	Effects        []Effect `json:"effects,omitempty"`
	OmittedEffects int      `json:"omitted_effects,omitempty"`

	// Payload is JSON in a string, so that its depth does not count against the step's.
	Payload      string `json:"payload,omitempty"`
	OmittedBytes int    `json:"omitted_bytes,omitempty"` // of a payload that was too large
}

// Effect is something that a handler asked for.
type Effect struct {
	Verb       Verb      `json:"verb"`
	Name       string    `json:"name,omitempty"` // of the kind, timer or publisher
	Definition string    `json:"definition,omitempty"`
	ID         string    `json:"id,omitempty"`
	Due        time.Time `json:"due,omitzero"`
}

// Verb is the kind of an [Effect].
type Verb string

// The kinds of effects.
const (
	Sent      Verb = "sent"
	Scheduled Verb = "scheduled"
	Stopped   Verb = "stopped"
	Spawned   Verb = "spawned"
	Published Verb = "published"
)

// Decode returns a step, unless something other than a fleet wrote the entry.
func Decode(entry store.Object) (s Step, ok bool) {
	if entry.Decode(&s) != nil {
		return s, false
	}
	ok = !s.At.IsZero() && s.Status.Valid() && entry.Has("handled")
	return s, ok
}
