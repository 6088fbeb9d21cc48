package telemetry

import (
	"context"
	"errors"
	"time"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/metric"
)

type queueName struct{ table, definition, name string }

type queueGauges struct {
	waiting   int
	late      time.Duration
	isFailing bool
}

// queuesOf adds up the store's queues in the databases of the observers.
func queuesOf(siblings []*Observer) map[queueName]queueGauges {
	sums := make(map[queueName]queueGauges)
	for _, t := range siblings {
		all := t.status.current()
		if len(all) == 0 {
			continue
		}
		// StoreQueues covers the whole database, so the status of any definition will do.
		for _, q := range all[0].StoreQueues.ByName.All() {
			name := queueName{q.Table, q.DefinitionID, q.Name}
			sum := sums[name]
			sum.waiting += q.Waiting.N
			sum.late = max(sum.late, q.Late())
			sum.isFailing = sum.isFailing || q.IsFailing()
			sums[name] = sum
		}
	}
	return sums
}

func (s *status) createQueueGauges(m metric.Meter, siblings func() []*Observer) error {
	waiting, waitingErr := m.Int64ObservableGauge("quorate.store.queue.waiting", metric.WithUnit("{row}"),
		metric.WithDescription("Messages of a target, overdue timers of a name, or expired records. 1000 stands for more too."))
	late, lateErr := m.Float64ObservableGauge("quorate.store.queue.late", metric.WithUnit("s"),
		metric.WithDescription("For how long the oldest of them has waited."))
	failing, failingErr := m.Int64ObservableGauge("quorate.store.queue.failing",
		metric.WithDescription("1 if Relay or RunTimers fails or hangs on them, otherwise 0."))
	_, err := m.RegisterCallback(func(_ context.Context, o metric.Observer) error {
		if len(s.current()) == 0 {
			return nil
		}
		for name, g := range queuesOf(siblings()) {
			queue := of(name.definition, text("quorate.queue", name.name), attribute.String("quorate.table", name.table))
			o.ObserveInt64(waiting, int64(g.waiting), queue)
			o.ObserveFloat64(late, g.late.Seconds(), queue)
			o.ObserveInt64(failing, oneIf(g.isFailing), queue)
		}
		return nil
	}, waiting, late, failing)
	return errors.Join(waitingErr, lateErr, failingErr, err)
}
