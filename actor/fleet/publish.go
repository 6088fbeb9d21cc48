package fleet

import (
	"context"

	"github.com/quorate/quorate/actor/fleet/internal/executor/publishing"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/store"
)

// Message is what a handler published.
type Message struct {
	// ID is the same each time the message is delivered.
	ID string
	// Execution is the one that published it.
	Execution string
	// Data is what was published.
	Data store.Object
}

// Publisher delivers messages to the world outside: a mail server, a broker. If it returns no error,
// they are done with. Otherwise all of them come again, but for those that [Delivered] tells of.
// Whoever must not get a message twice has to know it by its ID: after a crash it may come again too.
type Publisher func(ctx context.Context, messages []Message) error

// Publisher sets what delivers the messages for a target. In each process one call runs at a
// time, unless it takes more than a second, with all messages that wait. Those of one execution
// come in order, and each from one process at a time. Where a call fails, each execution's messages are delivered one by one, in
// calls beside each other; what fails then is tried again after a pause, and holds up only those
// that the same execution published later. Of the options of [Define], those mean nothing here that
// are about an execution's state; [WithConcurrency] bounds the executions whose messages are under
// way, 256 by default. Publisher panics if the target is empty or taken, or an option is wrong.
//
// The order holds for each target by itself. Once a message is parked, the later ones of its execution pass it.
func (f *Fleet) Publisher(target string, publish Publisher, opts ...Option) {
	inherited := f.options
	inherited.maxAttempts = 300
	o, err := inherited.with(ofPublisher, opts)
	if target == "" || publish == nil {
		err = &store.InvalidError{Field: "Publisher", Reason: "has no target or no function"}
	}
	must("publisher "+target, err)
	preset(&o.concurrency, 256)
	d := f.newDefinition(record.PublisherPrefix+target, o)
	d.worker.Publisher, d.worker.NewExecutor = true, publishing.Define(target, o.policy(), publish)
	f.define(d)
}
