package record

import (
	"cmp"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store"
)

// The keys of an event's Meta.
const (
	ParentMeta     = "parent"
	creatorSeqMeta = "quorate_first"
	traceparent    = "traceparent"  // the span that sent it, as W3C Trace Context writes it
	tracestate     = "tracestate"   // the W3C trace state of that span
	callMeta       = "quorate_call" // asks for a reply: plainCall or onceCall

	TickKey = inboxrow.TickKey // the time for which a tick was scheduled
)

// Span is the two headers of W3C Trace Context. The zero value is no span.
type Span struct{ Parent, State string }

// SpanOf returns the span that has sent an event.
func SpanOf(e *store.Event) Span {
	return Span{Parent: TraceOf(e), State: get[string](e.Meta, tracestate)}
}

// SetSpan replaces the span that has sent an event.
func SetSpan(e *store.Event, s Span) error {
	if err := e.Meta.Set(traceparent, s.Parent); err != nil {
		return err
	}
	if s.State == "" {
		e.Meta.Delete(tracestate)
		return nil
	}
	return e.Meta.Set(tracestate, s.State)
}

// TraceOf returns the traceparent of the span that has sent an event, or "".
func TraceOf(e *store.Event) string { return get[string](e.Meta, traceparent) }

// SetTrace is SetSpan for a span of which only the traceparent is known.
func SetTrace(e *store.Event, parent string) error { return SetSpan(e, Span{Parent: parent}) }

// SetCreatorSeq stores in a request to cancel the sequence number of the event that creates its execution. That saves a
// search of the inbox.
func SetCreatorSeq(cancel *store.Event, seq int64) { _ = cancel.Meta.Set(creatorSeqMeta, seq) }

// CreatorSeq returns the number that [SetCreatorSeq] has set, or 0.
func CreatorSeq(cancel *store.Event) int64 { return get[int64](cancel.Meta, creatorSeqMeta) }

// HoldKey makes an event keep a Once key from expiring while it waits. digest is the result of [plan.KeyOfSend].
func HoldKey(e *store.Event, digest string) { _ = e.Meta.Set(plan.HeldKey, digest) }

// SetRequest records for which request an event with a Once key is sent: see [plan.RequestKey].
func SetRequest(e *store.Event, digests []string) { _ = e.Meta.Set(plan.RequestKey, digests) }

// MarkReplaceable records that each plain event of a timer's execution replaces the timer.
func MarkReplaceable(timer *store.Event) error { return timer.Meta.Set(inboxrow.Replaceable, true) }

// IsReplaceable reports whether [MarkReplaceable] was called for a timer.
func IsReplaceable(timer *store.Event) bool { return timer.Meta.Has(inboxrow.Replaceable) }

// Schedule is a repeating timer. It names one pending tick, and only the end of that tick sets the next one, in a
// commit of the execution. A repeated or replayed event therefore cannot start a second series.
type Schedule struct {
	Expr string    `json:"expr"`
	Zone string    `json:"zone,omitempty"`
	Tick time.Time `json:"tick"`
	Key  string    `json:"key"` // the id of the tick's event
	// Last is the previous tick. Releases up to 0.5 did not write it.
	Last time.Time `json:"last,omitzero"`
}

// ScheduleOf returns the schedule of a timer, and whether it has one that can be read.
func ScheduleOf(x *store.Execution, timer string) (c Schedule, ok bool, err error) {
	found, err := x.History.Get(schedulePrefix+timer, &c)
	return c, found && err == nil, err
}

// Scheduled returns the timers that have a schedule.
func Scheduled(x *store.Execution) (timers []string) {
	for _, key := range x.History.Keys() {
		if timer, ok := strings.CutPrefix(key, schedulePrefix); ok {
			timers = append(timers, timer)
		}
	}
	return timers
}

// SetSchedule stores a schedule, and makes an event its pending tick.
func SetSchedule(x *store.Execution, timer string, c Schedule, tick *store.Event) error {
	c.Tick, c.Key = c.Tick.UTC(), tick.ID
	return cmp.Or(tick.Meta.Set(TickKey, c.Tick), x.History.Set(schedulePrefix+timer, c))
}

// Unschedule removes a timer's schedule, if it has one.
func Unschedule(x *store.Execution, timer string) { x.History.Delete(schedulePrefix + timer) }

// IsTick reports whether an event is the tick of a schedule.
func IsTick(e *store.Event) bool {
	return strings.HasPrefix(e.Kind, TimerPrefix) && e.Meta.Has(TickKey)
}

// TickOf returns the time for which a tick was scheduled. It is zero for other events.
func TickOf(e *store.Event) (t time.Time) {
	if IsTick(e) {
		_, _ = e.Meta.Get(TickKey, &t)
	}
	return t
}

const (
	// CallIDLength is the length of a call's id, with which the id of its event begins.
	CallIDLength = 32
	// CallerPrefix goes before the id of a call among the [Callers] of a run.
	CallerPrefix = "quorate_caller:"
	// ReplyLife is the minimum time for which a reply is stored.
	ReplyLife = 10 * time.Minute

	plainCall, onceCall = "plain", "once"
	onceLife            = 24 * time.Hour // counted from the call, so that the reply does not outlive its key
)

// AskForReply turns an event into a call. once is true if the call has a key.
func AskForReply(e *store.Event, once bool) {
	if once {
		_ = e.Meta.Set(callMeta, onceCall)
	} else {
		_ = e.Meta.Set(callMeta, plainCall)
	}
}

// IsCall reports whether an event's sender has asked for a reply.
func IsCall(e *store.Event) bool { return e.Meta.Has(callMeta) && len(e.ID) >= CallIDLength }

// CallID returns the id of a call.
func CallID(e *store.Event) string { return e.ID[:CallIDLength] }

// ReplyExpiry returns when the reply to a call expires, if it is given now.
func ReplyExpiry(e *store.Event) time.Time {
	expires := time.Now().Add(ReplyLife)
	if meta := get[string](e.Meta, callMeta); meta == onceCall && KeyedReplyExpiry(e.CreatedTime).After(expires) {
		return KeyedReplyExpiry(e.CreatedTime)
	}
	return expires
}

// KeyedReplyExpiry returns until when a key needs the reply to work that began at the given time and ends now. Work
// that outlasts the key's usual lifetime holds the key, and the lifetime starts again when the work ends.
func KeyedReplyExpiry(began time.Time) time.Time {
	if HasOutlastedKeys(began) {
		began = time.Now()
	}
	return began.Add(onceLife)
}

// HasOutlastedKeys reports whether work that began at the given time has run for longer than a key's usual lifetime,
// and so has had to hold its keys.
func HasOutlastedKeys(began time.Time) bool { return time.Since(began) >= onceLife }

// Callers are the calls that wait for the end of a run. Each key is [CallerPrefix] followed by a call's id. The value
// is the earliest expiry of the reply, in milliseconds since 1970.
type Callers map[string]int64

// AddCaller adds a call to the [Callers] of x, and returns their new number.
func AddCaller(x *store.Execution, call *store.Event) (int, error) {
	var all Callers
	if _, err := x.History.Get(callers, &all); err != nil {
		return 0, err
	} else if all == nil {
		all = make(Callers)
	}
	all[CallerPrefix+CallID(call)] = ReplyExpiry(call).UnixMilli()
	if run, ok := CallingRunOf(call); ok {
		runs := CallingRuns(x)
		runs[CallID(call)] = run
		if err := SetCallingRuns(x, runs); err != nil {
			return 0, err
		}
	}
	return len(all), SetCallers(x, all)
}

// SetCallers replaces the [Callers] of x.
func SetCallers(x *store.Execution, all Callers) error { return x.History.Set(callers, all) }

// TakeCallers removes and returns the [Callers] of x. If the list cannot be decoded, its calls get no reply.
func TakeCallers(x *store.Execution) Callers {
	defer x.History.Delete(callers)
	return get[Callers](x.History, callers)
}

const (
	// UniqueKey is in the Meta of a job's start that may be merged with its duplicates. It is exported for SQL.
	UniqueKey = "quorate_unique"
	// UniqueCheckpoint is the name of the checkpoint that such an event gets before its first attempt. Its value is
	// a [DuplicateChoice].
	UniqueCheckpoint = OwnPrefix + "unique"
)

// MarkUnique makes an event unique.
func MarkUnique(e *store.Event) { _ = e.Meta.Set(UniqueKey, true) }

// IsUnique reports whether [MarkUnique] was called for an event.
func IsUnique(e *store.Event) bool { return e.Meta.Has(UniqueKey) }

// firstSeq is in the Meta of an event that was sent again, and of the successor of a job.
const firstSeq = inboxrow.FirstSeq

// KeepSeq prepares an event for being sent again, so that [SeqOf] stays the same.
func KeepSeq(e *store.InboxEntry) { _ = e.Event.Meta.Set(firstSeq, SeqOf(e)) }

// SeqOf returns the sequence number that an event got when it was first sent. That number decides whether a request to
// cancel covers the event.
func SeqOf(e *store.InboxEntry) int64 { return cmp.Or(get[int64](e.Event.Meta, firstSeq), e.Seq) }

// MarkSuccessor makes a start the next run of the job that has sent it to its own id. A request to cancel that covers
// the job then covers the successor too, even if the successor is stored later.
func MarkSuccessor(start *store.Event, job *store.InboxEntry) {
	_ = start.Meta.Set(firstSeq, SeqOf(job))
	if transaction := get[string](job.Event.Meta, plan.TransactionKey); transaction != "" {
		_ = start.Meta.Set(plan.TransactionKey, transaction)
	}
}

// OwnCancel is the data of a request to cancel that a running job has sent to its own id.
type OwnCancel struct {
	// Job is the sequence number of the job's start.
	Job int64 `json:"quorate_by_job"`
}

// CancellingJob returns [OwnCancel.Job] of a request to cancel, or 0 if the request is somebody else's.
func CancellingJob(request *store.InboxEntry) int64 {
	return get[int64](request.Event.Data, "quorate_by_job")
}

// LastCancelledBy returns the highest [SeqOf] that a request to cancel covers.
func LastCancelledBy(request *store.InboxEntry) int64 {
	if CancellingJob(request) > 0 {
		return request.Seq - 1 // The job's replacement counts under the request's number.
	}
	return request.Seq
}

// MarkReplacement is [MarkSuccessor] for a job that has cancelled itself, by the request with the given number. Only later
// requests cover the start.
func MarkReplacement(start *store.Event, request int64) { _ = start.Meta.Set(firstSeq, request) }

// DuplicateChoice names the last duplicate that a unique job has merged.
type DuplicateChoice struct {
	// Seq is the duplicate's sequence number, or 0 if none was waiting when the job began.
	Seq int64 `json:"stands_for_event,omitempty"`
}
