package monitor

import (
	"encoding/json"
	"errors"
	"slices"
	"strings"

	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/data/replies"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/store"
)

// The result of a child or a call is also stored with the execution that has asked for it: in its mailbox, its journal and
// its timeline. There it first passes through WithData under the definition that has produced it, so that it is hidden
// wherever it is shown. If that definition is not known, it stays hidden.

// producers are the definitions whose results an execution has.
type producers struct {
	ofCalls    map[string]string   // by the id of the event that replies
	ofEntries  map[int]string      // of calls, by their places in the journal
	ofChildren map[string][]string // by id; two children may have had one
}

// hideResults changes the view of an execution accordingly.
func (r *request) hideResults(v *one) error {
	if !r.h.hidesData {
		return nil
	}
	p, err := r.readProducers(v)
	if err != nil {
		return err
	}
	for i, row := range v.Chart.Rows {
		switch runlog.Kind(row.Kind) {
		case runlog.Call:
			v.Chart.Rows[i].Value = r.shownResult(row.Value, p.ofEntries[row.Index])
		case runlog.Child:
			v.Chart.Rows[i].Value = r.shownResult(row.Value, p.ofChildren[row.Child]...)
		}
	}
	for i, e := range v.Waiting {
		v.Waiting[i].Event.Data = r.withShownResult(e.Event, p)
	}
	for i, row := range v.Timeline.Rows {
		if data, err := store.ParseObject(row.Payload); err == nil && row.Payload != "" {
			v.Timeline.Rows[i].Payload = r.withShownResult(store.Event{ID: row.Key, Kind: row.Kind, Data: data}, p).Raw()
		}
	}
	return nil
}

// withShownResult returns the data of an event, which it changes only for the end of a child and for a reply.
func (r *request) withShownResult(e store.Event, p producers) store.Object {
	data, member := e.Data, "Result"
	definition, endsChild := strings.CutPrefix(e.Kind, record.ChildPrefix)
	if e.Kind == record.ReplyKind {
		definition, member = p.ofCalls[e.ID], string(replies.CallReplied)
	} else if !endsChild {
		return data
	}
	var result json.RawMessage
	_, _ = data.Get(member, &result) // any value fits
	if endsChild {
		result = json.RawMessage(joblist.Unpacked(string(result)))
	}
	data.Delete(member)
	if shown := r.shownResult(result, definition); shown != nil {
		_ = data.Set(member, shown) // after an error it stays hidden
	}
	return data
}

// shownResult returns what each of some definitions lets be shown of a value, or nil.
func (r *request) shownResult(value json.RawMessage, definitions ...string) json.RawMessage {
	if len(value) == 0 || len(definitions) == 0 || slices.Contains(definitions, "") {
		return nil
	}
	for _, name := range definitions {
		value = json.RawMessage(joblist.ShownOfJob(r.shower(), name, value))
		if !json.Valid(value) { // WithData gets it once more, and is promised JSON.
			return nil
		}
	}
	return value
}

func (r *request) readProducers(v *one) (p producers, err error) {
	if v.Journal == nil {
		return p, nil
	}
	header, _, _ := runlog.HeaderOf(v.Execution) // the page reports a broken journal
	entries, err := tables.ReadJournal(r.Context(), r.h.fleet.Store().Sync(), v.Execution, header.Entries)
	if err != nil && !errors.Is(err, store.ErrInvalidData) {
		return p, err
	}
	p.ofCalls = make(map[string]string)
	p.ofEntries = make(map[int]string)
	for _, e := range entries {
		if e.Kind == runlog.Call {
			p.ofCalls[replies.EventID(e.Event)] = e.Definition
			p.ofEntries[e.Index] = e.Definition
		}
	}
	p.ofChildren, err = r.definitionsOfChildren(v)
	return p, err
}

// definitionsOfChildren asks the parent about the children in its chart, since retention may have removed those.
func (r *request) definitionsOfChildren(v *one) (map[string][]string, error) {
	definitions := make(map[string][]string)
	note := func(id string, c store.Child) {
		if !slices.Contains(definitions[id], c.RootPath) {
			definitions[id] = append(definitions[id], c.RootPath)
		}
	}
	q := store.ChildQuery{ParentID: v.ID, IDs: []string{}}
	for _, row := range v.Chart.Rows {
		if runlog.Kind(row.Kind) != runlog.Child || row.Child == "" || row.Value == nil {
			continue
		}
		var inline store.Child
		if found, _ := v.Execution.Children.Get(row.Child, &inline); found {
			note(row.Child, inline)
		}
		q.IDs = append(q.IDs, row.Child)
	}
	for {
		rows, err := r.h.fleet.Store().Sync().Children(r.Context(), q)
		if len(rows) == 0 {
			return definitions, err
		}
		for _, row := range rows {
			note(row.ID, row.Child)
			q.After = row.Position
		}
	}
}
