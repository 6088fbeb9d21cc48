package cli

import (
	"fmt"
	"strconv"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
)

// outboxPage is how many messages one request lists.
const outboxPage = 100

// outbox lists the waiting messages.
func outbox(c *call) error {
	q := tables.OutboxQuery{Execution: c.exec}
	if len(c.args) > 0 {
		q.Target = c.args[0]
	}
	var found []tables.OutboxMessage
	hasMore := true
	for hasMore && len(found) < c.limit {
		q.Limit = min(c.limit-len(found), outboxPage)
		page, next, err := tables.Outbox{Store: c.Store().Sync()}.List(c, q)
		if err != nil {
			return err
		}
		found = append(found, page...)
		q.After, hasMore = next, next > 0
	}
	if len(found) == 0 {
		return c.noneFound("No such message waits.")
	}
	if c.json {
		return printEach(c, found)
	}
	c.printMessages("", found)
	if hasMore {
		c.footer("These are the first %d: add -limit %d.", len(found), 10*c.limit)
	}
	c.footer("To give one up: %s discard-message SEQ", c.self)
	return nil
}

func (c *call) printMessages(indent string, messages []tables.OutboxMessage) {
	t := newTable(indent, " SEQ", "TARGET", "RECORD", "KIND", " CREATED", "LATEST ERROR")
	for _, m := range messages {
		t.add(fmt.Sprint(m.Seq), line(m.Target, 30), line(m.Execution, idWidth), line(m.Kind, 30), words.Ago(m.CreatedAt), errorLine(m.Error, 100))
	}
	t.print(c.out)
}

// messagesOf returns the first waiting messages of what was inspected. Jobs and runs emit none.
func (c *call) messagesOf(id string, in *fleet.Inspection) []tables.OutboxMessage {
	const most = 50
	if in.Execution == nil || isJobOrRun(in) {
		return nil
	}
	messages, next, err := tables.Outbox{Store: c.Store().Sync()}.List(c, tables.OutboxQuery{Execution: id, Limit: most})
	if err != nil { // The application may lock or restrict its outbox. The rest of the inspection is still shown.
		c.note("The outbox cannot be read: %s", errorLine(err.Error(), 200))
	}
	if next > 0 {
		c.note("The outbox may have more messages of this record: %s outbox -execution %s", c.self, quote(id))
	}
	return messages
}

// discardMessage deletes one message of the outbox.
func discardMessage(c *call) error {
	seq, err := strconv.ParseInt(c.args[0], 10, 64)
	if err != nil {
		return usagef(`%q is not a sequence number: see "quorate outbox"`, c.args[0])
	}
	messages := tables.Outbox{Store: c.Store().Sync()}
	m, err := messages.Find(c, seq)
	if err != nil {
		return err
	}
	if m == nil {
		return fmt.Errorf("%w: no message with the number %d waits", errNoMatch, seq)
	}
	if err := c.confirm("Discard " + m.Describe() + "? It is never delivered."); err != nil {
		return err
	}
	c.beginChange([]string{m.Describe()}, m.Executions())
	if c.audit.Changed, err = messages.Discard(c, m); err != nil {
		return err
	}
	return c.done("Discarded: %s", number(c.audit.Changed, "message"))
}
