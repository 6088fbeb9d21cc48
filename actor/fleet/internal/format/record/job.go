package record

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/internal/json/jsontext"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// The commit that ends a job removes its start. That commit therefore stores a record in History, with what operators
// want to know later and what a failed job needs to run again. Releases up to 0.4 did not write the record.

const (
	jobKey            = inboxrow.JobRecord // in History: a [Job]
	mendsMeta         = "quorate_mends"    // in the Meta of a start: how often its job was mended after it had ended as failed
	errorsMeta        = "quorate_errors"   // in the Meta of a start: the errors that its job had before it was mended
	sendsMeta         = "quorate_sends"    // in the Meta of a start: the value of [SendsCursor], if release 0.13 ended its job as failed
	parentNotifiedKey = "quorate_told_of"  // in History: the parent was notified of an earlier end of this job
)

const (
	// maxJobInput limits an input that is stored only for display. A failed job's input may use all available room.
	maxJobInput = 64 << 10
	maxJobError = 1 << 10
)

// Job is the record that a finished job stores of its start and its attempts.
type Job struct {
	Sent     int64 `json:"sent"` // milliseconds since 1970; 0 if the sender has given no time
	Attempts int   `json:"attempts"`
	// Errors are the errors of the latest failed attempts, oldest first.
	Errors []string `json:"errors"`
	// Stack is the stack trace of the panic that made the job fail, or "".
	Stack string `json:"stack"`
	// Input is the data of the start, or nil if it was not stored.
	Input *store.Object `json:"input"`
	// Began, Took and By describe the last [Attempt], if it is known. Began is in milliseconds since 1970, and Took in
	// microseconds.
	Began int64  `json:"began"`
	Took  int64  `json:"took"`
	By    string `json:"by"`
	// Key and Meta are the id and Meta of the start. A failed job stores both. A cancelled job stores its Key if the
	// definition has a history. A job that has not failed stores only the part of Meta that a rerun needs, and only
	// together with its input.
	Key  string       `json:"key"`
	Meta store.Object `json:"meta"`
	// Due is the time for which a cancelled job was scheduled, in milliseconds since 1970, or 0 if it was due already.
	// It is nil for other jobs, and for those that a release up to 0.7 has cancelled.
	Due *int64 `json:"due"`
	// Labels are the labels that the job itself has set. Those in the index belong to its id. Releases up to 0.14 did not
	// store them.
	Labels map[string]string `json:"labels"`
	// Digest is [DigestOfStart], or 0 if a release up to 0.14 has ended the job.
	Digest uint32 `json:"digest"`
}

// DigestOfStart tells apart the jobs that were sent to one id in the same millisecond. startID is the id of a job's start
// event, which a retry keeps. It is FNV-1a, written out because package fnv can cost each job two allocations.
func DigestOfStart(startID string) uint32 {
	digest := uint32(2166136261)
	for i := range len(startID) {
		digest = (digest ^ uint32(startID[i])) * 16777619
	}
	return digest
}

// LabelsAfter returns the labels that remain after some were set or removed, in that order.
func LabelsAfter(changes []store.Label) map[string]string {
	labels := make(map[string]string)
	for _, l := range changes {
		labels[l.Name] = l.Value
		if l.Value == "" {
			delete(labels, l.Name)
		}
	}
	return labels
}

// SortedLabels returns labels by their names.
func SortedLabels(values map[string]string) (labels []store.Label) {
	for _, name := range slices.Sorted(maps.Keys(values)) {
		labels = append(labels, store.Label{Name: name, Value: values[name]})
	}
	return labels
}

// SentAt returns when the job was sent, or the zero time.
func (j Job) SentAt() time.Time {
	if j.Sent == 0 {
		return time.Time{}
	}
	return time.UnixMilli(j.Sent).UTC()
}

// Attempt is the last call of a job's function.
type Attempt struct {
	Began   time.Time
	Took    time.Duration
	Process string
	Stack   string // the stack trace, if the function panicked
}

// LastAttempt returns the fields of the [Attempt], or zero values.
func (j Job) LastAttempt() (began time.Time, took time.Duration, process string) {
	if j.Began == 0 {
		return time.Time{}, 0, ""
	}
	return time.UnixMilli(j.Began).UTC(), time.Duration(j.Took) * time.Microsecond, j.By
}

// JobEnd is what [KeepJob] needs to know of a job that has ended.
type JobEnd struct {
	Start    *store.Event
	Attempts int
	// Errors are the errors of the latest failed attempts, oldest first.
	Errors       []string
	Stack        string
	Last         Attempt // zero if it is not known
	WithoutInput bool
	// WithKey stores the key of the start even if the job has not failed.
	WithKey bool
	// MayHaveEmitted is true if the stream of the id may have entries of the job.
	MayHaveEmitted bool
	// Due is [Job.Due].
	Due *int64
	// Labels are the changes from which [Job.Labels] result.
	Labels []store.Label
}

// HasLargeInput reports whether the record of a job omits its input, unless the job fails.
func HasLargeInput(start *store.Event) bool { return len(start.Data.Raw()) > maxJobInput }

// KeepJob stores the [Job] record in the execution that the job has finished. A job must not fail because of its
// record, so the record omits whatever would make the execution larger than room bytes, or is nested too deeply.
func KeepJob(x *store.Execution, end JobEnd, room int) {
	x.History.Delete(jobKey)
	storeEmitter(x, end)
	room -= len(x.Context.Raw()) + len(x.Error)
	keep := func(text string) bool {
		if len(text) > room {
			return false
		}
		history, err := store.ParseObject(text)
		if err == nil {
			x.History = history
		}
		return err == nil
	}
	hasFailed := x.Status == store.StatusFailed
	wantsInput := !end.WithoutInput && (hasFailed || !HasLargeInput(end.Start))
	hasExtras := end.Stack != "" || len(end.Labels) > 0
	if hasExtras && keep(end.addTo(x.History, wantsInput, hasFailed)) {
		return
	}
	end.Stack, end.Labels = "", nil // A retry needs the input, so these are dropped first.
	if !keep(end.addTo(x.History, wantsInput, hasFailed)) {
		keep(end.addTo(x.History, false, false))
	}
}

// addTo returns the JSON of history with a [Job] added. It writes the JSON directly and in one piece, because every job
// pays for this.
func (end JobEnd) addTo(history store.Object, withInput, toMend bool) string {
	var scratch [512]byte
	start := end.Start
	text := append(scratch[:0], strings.TrimSuffix(history.Raw(), "}")...)
	if history != (store.Object{}) {
		text = append(text, ',')
	}
	text = append(text, `"`+jobKey+`":{"attempts":`...)
	text = strconv.AppendInt(text, int64(end.Attempts), 10)
	text = append(text, `,"digest":`...)
	text = strconv.AppendUint(text, uint64(DigestOfStart(start.ID)), 10)
	if !start.CreatedTime.IsZero() {
		text = append(text, `,"sent":`...)
		text = strconv.AppendInt(text, start.CreatedTime.UnixMilli(), 10)
	}
	if !end.Last.Began.IsZero() {
		text = append(text, `,"began":`...)
		text = strconv.AppendInt(text, end.Last.Began.UnixMilli(), 10)
		text = append(text, `,"took":`...)
		text = strconv.AppendInt(text, end.Last.Took.Microseconds(), 10)
		text = append(text, `,"by":`...)
		text = jsontext.AppendQuoted(text, end.Last.Process)
	}
	if len(end.Errors) > 0 {
		text = append(text, `,"errors":[`...)
		for _, failure := range end.Errors {
			text = jsontext.AppendQuoted(text, errortext.Storable(failure, maxJobError))
			text = append(text, ',')
		}
		text[len(text)-1] = ']'
	}
	if end.Stack != "" {
		text = append(text, `,"stack":`...)
		text = jsontext.AppendQuoted(text, errortext.Storable(end.Stack, errortext.MaxText))
	}
	if len(end.Labels) > 0 {
		text = append(text, `,"labels":`...)
		text = append(text, cmp.Or(inboxrow.EncodeLabels(LabelsAfter(end.Labels)), "{}")...)
	}
	var input string // It may be large, so it is copied only into the result.
	if withInput {
		text = append(text, `,"input":`...)
		input = start.Data.Raw()
	}
	inputAt := len(text)
	if toMend || end.WithKey {
		text = append(text, `,"key":`...)
		text = jsontext.AppendQuoted(text, start.ID)
	}
	if toMend {
		meta := start.Meta
		meta.Delete(sendsMeta)
		text = append(text, `,"meta":`...)
		text = append(text, meta.Raw()...)
	} else if meta := metaForRerun(start.Meta); withInput && meta != (store.Object{}) {
		text = append(text, `,"meta":`...)
		text = append(text, meta.Raw()...)
	}
	if end.Due != nil {
		text = append(text, `,"due":`...)
		text = strconv.AppendInt(text, *end.Due, 10)
	}
	return string(text[:inputAt]) + input + string(text[inputAt:]) + "}}"
}

// JobOf returns the record of a finished job, and false if there is none or it cannot be decoded.
func JobOf(x *store.Execution) (job Job, found bool) {
	found, err := x.History.Get(jobKey, &job)
	if err != nil {
		return Job{}, false
	}
	return job, found
}

// StartAgain returns the event that runs a failed job again, with its input, key and errors. It returns false if the
// record lacks the input or the key.
func (j Job) StartAgain() (store.Event, bool) {
	if j.Input == nil || j.Key == "" {
		return store.Event{}, false
	}
	start := store.Event{ID: j.Key, Kind: StartKind, Data: *j.Input, Meta: j.Meta, CreatedTime: j.SentAt()}
	// The event takes a new place in the queue, and must not be merged into another send.
	start.Meta.Delete(firstSeq)
	start.Meta.Delete(UniqueKey)
	var errors string
	for _, failure := range j.Errors {
		errors = inboxrow.AddEarlierError(errors, failure)
	}
	return start, cmp.Or(start.Meta.Set(mendsMeta, MendsOf(&start)+1), start.Meta.Set(errorsMeta, errors)) == nil
}

// ErrorsBeforeMend returns the errors that [Job.StartAgain] has put into an event, in the format of an inbox row's
// earlier errors.
func ErrorsBeforeMend(start *store.Event) string { return get[string](start.Meta, errorsMeta) }

// MendsOf returns how often the job of a start was mended with [Job.StartAgain].
func MendsOf(start *store.Event) int64 { return get[int64](start.Meta, mendsMeta) }

// WasParentNotified reports whether x is a child that runs again after its parent was notified of its failure.
func WasParentNotified(x *store.Execution) bool { return x.History.Has(parentNotifiedKey) }

// NotifyParentAgain lets a child that runs again report its next end too, since its parent may be retried.
func NotifyParentAgain(x *store.Execution) { x.History.Delete(parentNotifiedKey) }
