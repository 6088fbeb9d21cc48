package telemetry

import (
	"context"
	"errors"
	"slices"
	"sync"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/metric"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/overload"
)

// ObserveQueues reports the length and age of a store's queues, and its caches, until the store is closed. Call it
// for a store without a fleet. A fleet calls it for its own store.
func (t *Observer) ObserveQueues(s *actor.Store) {
	q := &t.queues
	q.mu.Lock()
	defer q.mu.Unlock()
	q.stores = slices.DeleteFunc(q.stores, func(other *actor.Store) bool {
		return isSame(other, s) || isClosed(other)
	})
	q.stores = append(q.stores, s)
}

// queues reads the queues of stores when metrics are collected, so the gauges stay current in an outage.
type queues struct {
	mu     sync.Mutex
	stores []*actor.Store
}

func createQueueGauges(m metric.Meter, siblings func() []*Observer) error {
	length, lengthErr := m.Int64ObservableGauge("quorate.store.queue.length",
		metric.WithUnit("{operation}"), metric.WithDescription("Operations of the store that are queued or in flight."))
	age, ageErr := m.Float64ObservableGauge("quorate.store.queue.age",
		metric.WithUnit("s"), metric.WithDescription("Time since the oldest of these operations was accepted."))
	_, err := m.RegisterCallback(func(_ context.Context, o metric.Observer) error {
		for name, depth := range queueDepths(siblings()) {
			queue := metric.WithAttributes(attribute.String("quorate.queue", name))
			o.ObserveInt64(length, int64(depth.Length), queue)
			o.ObserveFloat64(age, depth.Age.Seconds(), queue)
		}
		return nil
	}, length, age)
	return errors.Join(lengthErr, ageErr, err)
}

func (q *queues) openStores() []*actor.Store {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.stores = slices.DeleteFunc(q.stores, isClosed)
	return slices.Clone(q.stores)
}

// distinctStores returns the observers' open stores. A store with several observers occurs once.
func distinctStores(siblings []*Observer) (stores []*actor.Store) {
	for _, t := range siblings {
		for _, s := range t.queues.openStores() {
			if !slices.ContainsFunc(stores, func(other *actor.Store) bool { return isSame(other, s) }) {
				stores = append(stores, s)
			}
		}
	}
	return stores
}

// queueDepths adds up the queues of the observers' open stores, by name.
func queueDepths(siblings []*Observer) map[string]overload.Depth {
	sums := make(map[string]overload.Depth)
	for _, s := range distinctStores(siblings) {
		writes, reads := hidden.Of(s).Depths()
		sums["writes"] = sums["writes"].Plus(writes)
		sums["reads"] = sums["reads"].Plus(reads)
	}
	return sums
}

// isSame also holds for a store and the result of its method Try.
func isSame(a, b *actor.Store) bool { return hidden.Of(a) == hidden.Of(b) }

func isClosed(s *actor.Store) bool { return hidden.Of(s).IsClosed() }
