package record

import (
	"cmp"
	"encoding/json"
	"strconv"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/internal/json/jsontext"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// A job's start is removed with the commit that ends the job. So that commit keeps in History what operators want to
// know later, and what a failed job needs to run again. Releases up to 0.4 did not write it.

const (
	jobKey     = inboxrow.JobRecord // in History: a [Job]
	mendsMeta  = "quorate_mends"    // in the Meta of a start: how often its job was mended after it had ended as failed
	errorsMeta = "quorate_errors"   // in the Meta of a start: the errors that its job had before it was mended
	sendsMeta  = "quorate_sends"    // in the Meta of a start: the value of [SendsCursor] when its job ended as failed
	parentTold = "quorate_told_of"  // in History: the parent has heard of an earlier end of this job
)

const (
	// maxJobInput bounds the input that is kept only to be shown. That of a failed job may be as large as there is room.
	maxJobInput = 64 << 10
	maxJobError = 1 << 10
)

// Job is what a finished job has kept of its start.
type Job struct {
	Sent     int64 `json:"sent"` // milliseconds since 1970; 0 if the sender has given no time
	Attempts int   `json:"attempts"`
	// Errors are those of the latest attempts that failed, the last one last.
	Errors []string `json:"errors"`
	// Stack is that of the panic by which it has failed, or "".
	Stack string `json:"stack"`
	// Input is the data of the start, or nil if that was not kept.
	Input *store.Object `json:"input"`
	// Began, in milliseconds since 1970, Took, in microseconds, and By are the [Attempt], if that is known.
	Began int64  `json:"began"`
	Took  int64  `json:"took"`
	By    string `json:"by"`
	// Key and Meta are those of the start. A failed job keeps both. With a history, a cancelled one keeps its Key.
	// Any other job keeps the part of Meta that a rerun needs, if it keeps its input.
	Key  string       `json:"key"`
	Meta store.Object `json:"meta"`
	// Due is the time for which a cancelled job was scheduled, in milliseconds since 1970, or 0 if it was due already. It is nil for
	// other jobs, and for those that a release up to 0.7 has cancelled.
	Due *int64 `json:"due"`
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
	Stack   string // if it has panicked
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
	// Errors are those of the latest attempts that failed, the last one last.
	Errors       []string
	Stack        string
	Last         Attempt // zero if it is not known
	WithoutInput bool
	// WithKey lets a job that has not failed keep the key of its start.
	WithKey bool
	// MayHaveEmitted tells that the stream of the id may have entries of the job.
	MayHaveEmitted bool
	// Due is [Job.Due].
	Due *int64
}

// KeepJob notes a job in the execution that it has finished. A job must not fail for its record, so the record leaves
// out what would let the execution grow beyond room bytes, or what is nested too deeply.
func KeepJob(x *store.Execution, end JobEnd, room int) {
	x.History.Delete(jobKey)
	noteEmitter(x, end)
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
	wantsInput := !end.WithoutInput && (hasFailed || len(end.Start.Data.Raw()) <= maxJobInput)
	if end.Stack != "" && keep(end.addTo(x.History, wantsInput, hasFailed)) {
		return
	}
	end.Stack = "" // A retry needs the input, so the stack goes first.
	if !keep(end.addTo(x.History, wantsInput, hasFailed)) {
		keep(end.addTo(x.History, false, false))
	}
}

// addTo returns the JSON of a History with a [Job] in it. It writes that by hand and in one piece, since every job pays
// for it.
func (end JobEnd) addTo(history store.Object, withInput, toMend bool) string {
	var scratch [512]byte
	start := end.Start
	text := append(scratch[:0], strings.TrimSuffix(history.Raw(), "}")...)
	if history != (store.Object{}) {
		text = append(text, ',')
	}
	text = append(text, `"`+jobKey+`":{"attempts":`...)
	text = strconv.AppendInt(text, int64(end.Attempts), 10)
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
		text = append(text, `,"meta":`...)
		text = append(text, start.Meta.Raw()...)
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

// JobOf returns what a finished job has kept, if it has, and if that can be read.
func JobOf(x *store.Execution) (job Job, found bool) {
	found, err := x.History.Get(jobKey, &job)
	if err != nil {
		return Job{}, false
	}
	return job, found
}

// StartAgain returns the event that lets a failed job run again, with its input, its key and its errors. It returns
// false if the job has not kept the first two.
func (j Job) StartAgain() (store.Event, bool) {
	if j.Input == nil || j.Key == "" {
		return store.Event{}, false
	}
	start := store.Event{ID: j.Key, Kind: StartKind, Data: *j.Input, Meta: j.Meta, CreatedTime: j.SentAt()}
	// The event takes a new place in line, and no other send may stand for it.
	start.Meta.Delete(firstSeq)
	start.Meta.Delete(UniqueKey)
	var errors string
	for _, failure := range j.Errors {
		errors = inboxrow.AddEarlierError(errors, failure)
	}
	return start, cmp.Or(start.Meta.Set(mendsMeta, MendsOf(&start)+1), start.Meta.Set(errorsMeta, errors)) == nil
}

// ErrorsBeforeMend returns the errors that [Job.StartAgain] has put into an event, as the text of an inbox row has them.
func ErrorsBeforeMend(start *store.Event) string { return get[string](start.Meta, errorsMeta) }

// SetSends puts the value of [SendsCursor] into the start of a job that ends as failed.
func SetSends(start *store.Event, cursor string) error {
	return start.Meta.Set(sendsMeta, json.RawMessage(cursor))
}

// SendsIn returns that value, or "".
func SendsIn(start *store.Event) string { return string(get[json.RawMessage](start.Meta, sendsMeta)) }

// MendsOf returns how often [Job.StartAgain] has made an event.
func MendsOf(start *store.Event) int64 { return get[int64](start.Meta, mendsMeta) }

// WasParentTold reports whether an execution is a child that runs again after its parent has heard of its failure.
func WasParentTold(x *store.Execution) bool { return x.History.Has(parentTold) }

// TellParentAgain lets such a child report its next end too, since its parent may be retried.
func TellParentAgain(x *store.Execution) { x.History.Delete(parentTold) }
