package record

import "github.com/quorate/quorate/store"

// The jobs of an id share its stream, and the keys of their entries distinguish them. A follower therefore needs the
// key of the job that has finished the execution. It also needs the status of the previous job, which may be replaced
// between two of its reads. An id whose jobs succeed without emitting stores neither. Releases up to 0.12 never stored
// them.

// These are keys of History.
const (
	emitterKey      = "quorate_emitter"       // the key of the finished job
	priorEmitterKey = "quorate_prior_emitter" // a priorEmitter
)

// priorEmitter is the key and final status of the job that the current one has replaced.
type priorEmitter struct {
	Key    string       `json:"key"`
	Status store.Status `json:"status"`
}

// storeEmitter stores the key of a job that has finished x, if the id's stream may have entries or the job has not
// succeeded.
func storeEmitter(x *store.Execution, end JobEnd) {
	if end.MayHaveEmitted || x.Status != store.StatusDone || x.History.Has(priorEmitterKey) {
		_ = x.History.Set(emitterKey, end.Start.ID)
	}
}

// copyPriorEmitter copies the key and status of a finished job into the next job of its id.
func copyPriorEmitter(next, finished *store.Execution) {
	if key := EmitterOf(finished); key != "" {
		_ = next.History.Set(priorEmitterKey, priorEmitter{key, finished.Status})
	}
}

// EmitterOf returns the key of the job that has finished x, or "" if that is not stored.
func EmitterOf(x *store.Execution) string { return get[string](x.History, emitterKey) }

// StatusOfPriorEmitter returns the final status of the job with the given key if x has replaced that job, and ""
// otherwise.
func StatusOfPriorEmitter(x *store.Execution, key string) store.Status {
	if prior := get[priorEmitter](x.History, priorEmitterKey); prior.Key == key {
		return prior.Status
	}
	return ""
}
