package monitor

import (
	"context"
	"html/template"
	"net/http"
	"net/url"
	"strconv"

	"github.com/quorate/quorate/actor/fleet/internal/ops/oncall"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
)

// outboxFilters select the messages of the list.
var outboxFilters = []string{"target", "execution"}

// messageList is the view of waiting messages, on their own page or on their record's.
type messageList struct {
	Items  []shownMessage
	Next   template.URL // where the search continues, or ""
	Queues []oncall.StoreQueue
}

// shownMessage is a message with what may be shown of its data.
type shownMessage struct {
	tables.OutboxMessage
	Shown template.HTML
}

func (r *request) outboxTable() tables.Outbox { return tables.Outbox{Store: r.h.fleet.Store().Sync()} }

func (r *request) outbox(w http.ResponseWriter) error {
	if err := r.checkFilters(outboxFilters); err != nil {
		return err
	}
	after, _ := strconv.ParseInt(r.Get("after"), 10, 64)
	l, err := r.readMessages(tables.OutboxQuery{Target: r.Get("target"), Execution: r.Get("execution"), After: after, Limit: pageSize})
	if err != nil {
		return err
	}
	o, err := r.h.recent.getFor(r, r.h.look)
	if err != nil {
		return err
	}
	for _, q := range o.StoreQueues {
		if q.IsOutbox() && (r.Get("target") == "" || r.Get("target") == q.Name) {
			l.Queues = append(l.Queues, q)
		}
	}
	r.Title, r.Page, r.Body = "Outbox", "outbox", l
	return r.show(w, http.StatusOK, "outbox.html")
}

func (r *request) readMessages(q tables.OutboxQuery) (l messageList, _ error) {
	messages, next, err := r.outboxTable().List(r.Context(), q)
	if err != nil {
		return l, err
	}
	for _, m := range messages {
		l.Items = append(l.Items, shownMessage{m, r.dataOfMessage(&m)})
	}
	if next > 0 {
		l.Next = link("view", "outbox", "target", q.Target, "execution", q.Execution, "after", next)
	}
	return l, nil
}

// dataOfMessage passes a message's data through WithData, under its record's definition. If that is not known, WithData
// cannot judge the data, so it is hidden.
func (r *request) dataOfMessage(m *tables.OutboxMessage) template.HTML {
	if m.Data.Len() == 0 || m.Definition == "" && r.h.hidesData {
		return ""
	}
	return prettyPart(r.h.data(r.Request, m.Definition, m.Data.Raw()), 4<<10)
}

// namedMessage returns the message to discard.
func (r *request) namedMessage(*deed) (*target, error) {
	seq, err := strconv.ParseInt(r.Get("seq"), 10, 64)
	if err != nil {
		return nil, badRequest("“%s” is not a sequence number.", r.Get("seq"))
	}
	m, err := r.outboxTable().Find(r.Context(), seq)
	if err != nil {
		return nil, err
	}
	confirmedMark := r.Get("sure") // It is empty until the user has confirmed.
	isReplaced := m != nil && confirmedMark != "" && confirmedMark != m.Mark
	if m == nil || isReplaced {
		return nil, &refusal{http.StatusConflict, "This message is no longer waiting. Nothing was changed."}
	}
	t := &target{What: m.Describe(), sure: m.Mark, executions: m.Executions()}
	if m.Execution != "" {
		t.Remarks = []string{"It was emitted by " + m.Execution + "."}
	}
	t.do = atOnce(func(ctx context.Context) (int, error) { return r.outboxTable().Discard(ctx, m) })
	return t, nil
}

// messageTable is what the template of that table needs.
type messageTable struct {
	Request *request
	Items   []shownMessage
}

// WithMessages returns the argument of the template "messages".
func (r *request) WithMessages(l messageList) messageTable { return messageTable{r, l.Items} }

// MessagePlace returns what leads back to the page that lists a message.
func (r *request) MessagePlace() url.Values { return r.keep(append([]string{"id"}, outboxFilters...)) }
