//go:build extra

package model

import (
	"fmt"
	"slices"
)

// Outages and renamed fields: docs/workflows.md and docs/jobs.md.

// shipping is how an order reaches the carrier.
type shipping string

const (
	asJob           shipping = "as a job, without a run"
	inStep          shipping = "in a step"
	byCall          shipping = "by a call"
	byChild         shipping = "by a child"
	withOwnAttempts shipping = "in a step with its own attempts"
	refused         shipping = "in a step with a permanent error"
)

const price = 500

// The cases that the scripts have to bring about.
const (
	metParked    = "an outage parks an order"
	metOtherCode = "an order waits for other code"
	metContinued = "a retry ships a parked order"
	metOutlasted = "a step outlasts an outage without a retry"
	metRefunded  = "an outage uses up chosen attempts"
)

type order struct {
	id                             string
	way                            shipping
	isRenamed, isParked, wasParked bool
	// isRetrying tells that its step has failed more often than the default attempts of a job.
	isRetrying bool
}

// orderBook is the reference of TestOrders.
type orderBook struct {
	isDown, isRenamed bool
	open              []order
	effects           []string
	seen              map[string]bool
}

func shipment(id string, cents int) string { return fmt.Sprint(id, " is shipped for ", cents) }
func refund(id string, cents int) string   { return fmt.Sprint(id, " is refunded with ", cents) }

func (b *orderBook) retry() {
	for i := range b.open {
		b.open[i].isParked = false
	}
}

// settle takes each order as far as it gets without a person.
func (b *orderBook) settle() {
	for _, o := range slices.Clone(b.open) {
		b.open = b.open[1:]
		switch {
		case o.isParked:
			b.open = append(b.open, o)
		case o.isRenamed != b.isRenamed:
			b.seen[metOtherCode] = true
			b.open = append(b.open, o)
		case o.way == refused:
			b.effects = append(b.effects, refund(o.id, price))
		case !b.isDown:
			b.seen[metContinued] = b.seen[metContinued] || o.wasParked
			b.seen[metOutlasted] = b.seen[metOutlasted] || o.isRetrying
			b.effects = append(b.effects, shipment(o.id, price))
		case o.way == withOwnAttempts:
			b.seen[metRefunded] = true
			b.effects = append(b.effects, refund(o.id, price))
		case o.way == inStep:
			o.isRetrying = true
			b.open = append(b.open, o)
		default:
			b.seen[metParked] = true
			o.isParked, o.wasParked = true, true
			b.open = append(b.open, o)
		}
	}
}
