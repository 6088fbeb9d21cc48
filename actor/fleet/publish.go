package fleet

import (
	"context"

	"github.com/quorate/quorate/actor/fleet/internal/executor/publishing"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/store"
)

// Message is a message that was published with [Publish] or [Step.Publish].
type Message struct {
	// ID is the same each time the message is delivered.
	ID string
	// Execution is the id of the execution that published the message.
	Execution string
	// Data is what was published.
	Data store.Object
}

// Publisher is a function that delivers messages to an external system, such as a mail server or a message
// broker. If it returns nil, all messages count as delivered. If it returns an error, all are retried, unless
// it reports partial success with [Delivered].
//
// Delivery is at least once, and a crash can also cause a repeat. Receivers that must not process a message
// twice should deduplicate by its ID.
type Publisher func(ctx context.Context, messages []Message) error

// Publisher registers the function that delivers the messages published to target. Each call has up to 100 messages
// of one execution, and runs in the trace that has published them. Calls for different executions run concurrently.
// For a broker that needs larger batches, see [WithMixedBatches].
//
// Messages from one execution to one target are delivered in order, by one process at a time. If a message is
// parked, the execution's later messages are still delivered.
//
// If a call with several messages fails, they are delivered one per call. A message that fails on its own is retried
// with backoff, and blocks only the later messages of the same execution.
//
// Publisher accepts the options for retries, timeouts and priority. [WithConcurrency] limits the number of
// executions whose messages are being delivered, 256 by default. Publisher panics if the target is empty or
// already registered, or if an option is invalid.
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
	d.worker.Publisher, d.worker.NewExecutor = true, publishing.Define(target, o.policy(), o.mixedBatches, publish)
	f.define(d)
}

// WithMixedBatches gives each call of a [Publisher] the waiting messages of all executions. A process then makes one call
// at a time, unless a call takes more than a second. Pass the option to [Fleet.Publisher].
//
// Use it for a broker that accepts a whole batch in one request and ignores duplicates. The executions in a call share
// its fate: they all wait for a slow call, and get their messages again after a failed one. The call runs in the trace
// of only one of them.
func WithMixedBatches() Option {
	return func(o *options) { o.at(ofPublisher, "WithMixedBatches", true); o.mixedBatches = true }
}
