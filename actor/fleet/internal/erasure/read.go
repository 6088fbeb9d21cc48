package erasure

import (
	"context"
	"strings"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/store"
)

// page is how many rows a request returns.
const page = tables.ErasurePage

func (e *Erasure) tables() tables.Erasure { return tables.Erasure{DB: e.db} }

// listCovered adds the ids that the target covers, and then the children of such ids.
func (s *scan) listCovered(ctx context.Context) error {
	list := func(id string) {
		if s.Target.covers(id) && s.addRoot(id, s.roomForListed()) != nil {
			s.byID[id].listed = true
		}
	}
	var err error
	if s.Target.Prefix {
		err = s.tables().IDsBetween(ctx, s.Target.Text, s.Target.end(), list, func() bool { return s.full })
	} else {
		err = s.tables().FindID(ctx, s.Target.Text, list)
	}
	if err != nil {
		return err
	}
	if err := s.findChildrenBetween(ctx, s.Target.Text, s.Target.end()); err != nil {
		return err
	}
	written, err := s.tables().WrittenByParentsBetween(ctx, s.Target.Text, s.Target.end())
	s.addWriters(written)
	return err
}

// addWriters adds the chosen ids to whose streams children have emitted. Other work may have used these ids since.
func (s *scan) addWriters(written tables.Written) {
	for _, id := range written.IDs {
		s.add(id).chosen = true
	}
	s.full = s.full || written.More
}

// row is what an erasure needs to know about an execution. It can be read even if the execution's JSON is invalid.
type row struct {
	origin
	definition            string
	created               int64
	finished, hasChildren bool
	chosen, called        bool // a parent has chosen the id; a run has called it
	isRun, isReusable     bool // it is a workflow run; its definition has WithReuse
}

func (e *Erasure) readRows(ctx context.Context, ids []string) (map[string]*row, error) {
	found, err := e.tables().Executions(ctx, ids)
	rows := make(map[string]*row)
	for _, x := range found {
		rows[x.ID] = &row{
			definition: x.Definition, created: x.Created, finished: x.Finished,
			origin:      origin{parent: x.Parent, onBehalfOf: x.OnBehalfOf},
			hasChildren: x.HasChildren, chosen: x.Chosen, called: x.Called,
			isRun: x.IsRun, isReusable: x.IsReusable,
		}
	}
	return rows, err
}

// event is a row of the inbox.
type event struct {
	cleanup.Event
	origin
	definition     string
	parked, wake   bool
	chosen, called bool // the parent has chosen the id; a run has sent it as a call
}

func eventOf(e tables.ErasedEvent) event {
	return event{
		Event:      e.Event,
		origin:     origin{parent: e.Parent, onBehalfOf: e.OnBehalfOf},
		definition: e.Definition,
		parked:     e.Parked,
		wake:       e.IsWake,
		chosen:     e.Chosen,
		called:     e.Called,
	}
}

// isMessage reports whether the execution has published e, rather than received it.
func (e event) isMessage() bool {
	return !e.wake && strings.HasPrefix(e.definition, record.PublisherPrefix)
}

// visitEntries reads events from the inbox, and visits those that are unchanged since the scan.
func (e *Erasure) visitEntries(ctx context.Context, events []event, visit func(*store.InboxEntry)) error {
	refs := make([]tables.Ref, len(events))
	for i, ev := range events {
		refs[i] = tables.Ref{ID: ev.ID, Seq: ev.Seq, Parked: ev.parked}
	}
	return e.VisitEntries(ctx, refs, visit)
}

func (e *Erasure) lastingOf(ctx context.Context, ids []string) (events []event, _ error) {
	found, err := e.tables().LastingEvents(ctx, ids)
	for _, ev := range found {
		events = append(events, eventOf(ev))
	}
	return events, err
}

// scanInbox visits the events that are due or parked.
func (e *Erasure) scanInbox(ctx context.Context, visit func(event)) error {
	return e.tables().ScanInbox(ctx, func(found tables.ErasedEvent) { visit(eventOf(found)) })
}
