package monitor

import (
	"bytes"
	"errors"
	"html/template"
	"net/http"
	"slices"
	"strings"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/admin/control"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/actor/fleet/internal/ops/fanout"
	"github.com/quorate/quorate/actor/fleet/internal/ops/oncall"
	"github.com/quorate/quorate/actor/fleet/internal/ops/runview"
	"github.com/quorate/quorate/actor/fleet/internal/ops/selection"
	"github.com/quorate/quorate/actor/fleet/internal/report/timeline"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/internal/sql/facts"
	"github.com/quorate/quorate/store"
)

const (
	// longData is how much of a state the page shows, in bytes; all of it is a click away.
	longData = 64 << 10
	// mostWaiting is how many waiting events it shows, and steps of a trace.
	mostWaiting = 100
)

// one is the view of one execution.
type one struct {
	*fleet.Inspection
	ID           string
	Standing     selection.Standing
	Times        selection.Times
	Parents      []*store.Execution // the outermost first
	Family       fanout.Summary
	Chart        runview.Folded
	MoreWaiting  int
	Stream       []emitted
	State, Shown template.HTML
	Own          *shownJob  // the job, if it is one
	Others       []shownJob // of its id
	IsOtherJob   bool       // the page is not about the job that was inspected
	Labels       map[string]string
	Keys         []shownKey
	Carried      map[string]string
	Timeline     timeline.Timeline
	Changes      table
	Messages     messageList // in the outbox
	IsRecord     bool        // that no worker handles
	Steps        []step
	Unreadable   string // the steps that cannot be read, and why
	Hidden, Cut  bool
	ShownCut     bool
	Actions      []fleet.Action
	Buttons      []rowButton
	Refused      control.Refusals // the events that cannot be retried

	isSurelyJob bool // and not a workflow that has yet to begin
}

// Trouble reports whether somebody should do something about it.
func (v *one) Trouble() bool {
	hasFailedOrHangs := func(e store.InboxEntry) bool { return e.Parked || e.Attempts > 0 || facts.IsHung(e.Error) }
	isJobAtWork := v.Job != nil && v.Job.State == fleet.JobRunning && !slices.ContainsFunc(v.Waiting, hasFailedOrHangs)
	return !isJobAtWork && selection.IsTroubled(v.Inspection)
}

// HasResult reports whether the stored state is what its job or run has returned.
func (v *one) HasResult() bool {
	isJobOrRun := v.Job != nil || v.Journal != nil
	return isJobOrRun && !v.IsOtherJob && v.Standing.Status == store.StatusDone
}

// HasState reports whether the stored state tells something. A job's is its result, or that of the job before it.
func (v *one) HasState() bool { return v.Execution != nil && (v.Job == nil || v.HasResult()) }

// HasMailbox reports whether the waiting events tell more than the rest of the page. A job's own start does not, but a
// parked one can be discarded there.
func (v *one) HasMailbox() bool {
	isOnlyOwnStart := v.isSurelyJob && len(v.Waiting) == 1 && v.Waiting[0].Event.Kind == record.StartKind && !v.Waiting[0].Parked
	return len(v.Waiting) > 0 && !isOnlyOwnStart
}

// AsksNoWorker reports whether an event is a request, as to cancel, that concerns a typed record without a worker, or an id
// that has no execution.
func (v *one) AsksNoWorker(e store.InboxEntry) bool {
	isRecord := v.Execution != nil && record.IsTypedRecord(v.Execution)
	isGone := v.Execution == nil && v.Standing.Status == ""
	return record.IsRequestToWorker(&e) && v.Definition.Processes == 0 && (isRecord || isGone)
}

// Clashes reports whether an event is for another definition than the one that has this id.
func (v *one) Clashes(e store.InboxEntry) bool { return selection.Clashes(&e, v.Execution) }

// Clash returns the first such event that is parked, or nil.
func (v *one) Clash() *store.InboxEntry { return selection.ParkedClash(v.Inspection) }

// CanSend reports whether it takes messages.
func (v *one) CanSend() bool {
	isCancelledRun := v.Journal != nil && v.Standing.Phase == record.Cancelling
	return v.Standing.Status != "" && !v.Standing.Status.Finished() && !v.isSurelyJob && !isCancelledRun && !v.IsRecord
}

// Awaited returns the message for which a run waits, or "".
func (v *one) Awaited() string {
	if v.Journal != nil {
		for _, e := range v.Journal.Entries {
			if e.Kind == "receive" && e.State == "waiting" {
				return strings.ReplaceAll(runlog.BaseName(e.Name), "##", "#") // the journal doubles that sign
			}
		}
	}
	return ""
}

// step is one of its trace, which those write that use the store without a fleet.
type step struct {
	Index int64
	Text  template.HTML
}

// event is one that waits, with its data as it may be shown.
type event struct {
	store.InboxEntry
	Data template.HTML
}

// IsAtWork reports whether a handler or step runs for it, and needs no help.
func (e event) IsAtWork() bool { return control.IsAtWork(&e.InboxEntry) }

func (r *request) execution(w http.ResponseWriter) error {
	id := r.Get("id")
	if r.values.Has("raw") {
		return r.raw(w, id)
	}
	in, err := r.h.fleet.Inspect(r.Context(), id)
	if errors.Is(err, store.ErrNotFound) {
		in, err = new(fleet.Inspection), nil // Failed jobs may have outlived the execution of their id.
	}
	if errors.Is(err, store.ErrInvalidData) {
		if x, lookErr := selection.ByID(r.Context(), r.h.fleet, id); lookErr == nil && x.Unreadable != nil {
			r.Title, r.Page, r.Body = id, "", x
			return r.show(w, http.StatusOK, "unreadable.html")
		}
	}
	if err != nil {
		return err
	}
	v := &one{Inspection: in, ID: id, Standing: selection.StandingOf(in)}
	v.MoreWaiting = max(0, len(in.Waiting)-mostWaiting)
	v.Waiting = in.Waiting[:len(in.Waiting)-v.MoreWaiting]
	if len(in.Timers) > mostWaiting {
		v.Timers, v.MoreTimers = in.Timers[:mostWaiting], true
	}
	if v.Times, err = selection.TimesOf(r.Context(), r.h.fleet, in); err != nil {
		return err
	}
	if v.Family, err = fanout.Read(r.Context(), r.h.fleet, id, in); err != nil {
		return err
	}
	if err := r.readChart(v); err != nil {
		return err
	}
	v.Carried = r.visible(in.Definition.DefinitionID, record.ValuesFor(in.Execution, in.Waiting))
	v.Stream = r.stream(in.Definition.DefinitionID, in.Stream)
	if x := in.Execution; x != nil {
		data := r.h.data(r.Request, x.DefinitionID, x.Context.Raw())
		v.Hidden = data == ""
		if v.Keys, err = r.keysOf(x, data); err != nil {
			return err
		}
		if v.HasResult() {
			data = joblist.Unpacked(data)
		}
		v.State, v.Cut = pretty(data, longData)
		if shown := record.ShownBeforeResult(x); shown != "" {
			v.Shown, v.ShownCut = pretty(r.h.data(r.Request, x.DefinitionID, shown), longData)
		}
		if v.Parents, err = r.parents(x); err != nil {
			return err
		}
		labels, err := oncall.Labels(r.Context(), r.h.fleet.Store().Sync(), x.ID)
		if err != nil {
			return err
		}
		v.Labels = r.visible(x.DefinitionID, labels)
		if err := r.readTimeline(v); err != nil {
			return err
		}
		if err := r.readRecord(v); err != nil {
			return err
		}
	}
	if err := r.hideResults(v); err != nil {
		return err
	}
	if r.CanChange() {
		if v.Refused, err = r.refusedRetries(v.Waiting); err != nil {
			return err
		}
		if v.Actions, err = selection.Offered(r.Context(), r.h.fleet, id, in); err != nil {
			return err
		}
		if v.Buttons, err = r.retryOfRun(v); err != nil {
			return err
		}
	}
	if err := r.readJob(v); err != nil {
		return err
	}
	if in.Execution == nil && len(v.Waiting)+len(v.Others) == 0 && v.Own == nil {
		return &refusal{http.StatusNotFound, "There is no execution with the id “" + id + "”, and no event for one. To find one by a label, write name=value."}
	}
	if v.Changes, err = readTable(r, oncall.Audit, oncall.Query{Execution: id, Limit: 10}); err != nil {
		return err
	}
	r.Title, r.Page, r.Body = id, "", v
	return r.show(w, http.StatusOK, "execution.html")
}

// parents returns those above an execution, up to ten.
func (r *request) parents(x *store.Execution) (above []*store.Execution, err error) {
	for len(above) < 10 && x.ParentID != "" {
		id := x.ParentID
		x, err = r.h.fleet.Store().Load(r.Context(), id).Await(r.Context())
		if errors.Is(err, store.ErrNotFound) { // it was deleted
			break
		}
		if errors.Is(err, store.ErrInvalidData) { // its own page says why
			x = &store.Execution{ID: id}
		} else if err != nil {
			return nil, err
		}
		above = append([]*store.Execution{x}, above...)
	}
	return above, nil
}

// Events returns the waiting events with what may be shown of their data.
func (r *request) Events(entries []store.InboxEntry) []event {
	events := make([]event, len(entries))
	for i, e := range entries {
		events[i].InboxEntry = e
		if e.Event.Data.Len() > 0 {
			events[i].Data, _ = pretty(r.h.data(r.Request, e.DefinitionID, e.Event.Data.Raw()), 4<<10)
		}
	}
	return events
}

// raw sends the state of an execution to the letter.
func (r *request) raw(w http.ResponseWriter, id string) error {
	x, err := r.h.fleet.Store().Load(r.Context(), id).Await(r.Context())
	if err != nil {
		return err
	}
	data := r.h.data(r.Request, x.DefinitionID, x.Context.Raw())
	if data == "" {
		return &refusal{http.StatusForbidden, "The state is not shown here."}
	}
	w.Header().Set("Content-Type", "application/json")
	_, _ = w.Write([]byte(data))
	return nil
}

// prettyPart is pretty with a mark where it has cut.
func prettyPart(data string, most int) template.HTML {
	text, cut := pretty(data, most)
	if cut {
		text += "…"
	}
	return text
}

// pretty returns JSON in lines, its numbers and texts as they are written, with its parts marked
// for colours. What is longer than most is cut.
func pretty(data string, most int) (template.HTML, bool) {
	lines, long := words.Indent(data, most)
	text := []byte(lines)
	var out bytes.Buffer
	for len(text) > 0 {
		n, class := 1, ""
		switch c := text[0]; {
		case c == '"':
			for n < len(text) && text[n] != '"' {
				if text[n] == '\\' {
					n++
				}
				n++
			}
			n, class = min(n+1, len(text)), "s"
			if n < len(text) && text[n] == ':' {
				class = "k"
			}
		case c == '-', c >= '0' && c <= '9', c >= 'a' && c <= 'z':
			for n < len(text) && !bytes.ContainsRune([]byte(",]} \n"), rune(text[n])) {
				n++
			}
			class = "n"
		default:
			for n < len(text) && bytes.IndexByte([]byte("{}[], \n:"), text[n]) >= 0 {
				n++
			}
		}
		if class != "" {
			out.WriteString(`<span class="` + class + `">`)
		}
		template.HTMLEscape(&out, text[:n])
		if class != "" {
			out.WriteString("</span>")
		}
		text = text[n:]
	}
	return template.HTML(out.String()), long
}
